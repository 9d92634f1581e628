/**
 * Reads a solutions document, which maps scene titles to the timed user commands that solve their
 * tasks. Solutions are kept in a separate file so that sharing a lesson does not reveal them.
 */
import { isJsonObject, plainJson } from '../scenario/plain';
import { oneOf, problemAt, quote, refuse, refuseAt } from '../scenario/problems';
import { validate } from '../scenario/schema';
import type { Command, Problem, Result } from '../scenario/types';
import { findTaskByTitle } from './formerTitles';
import type { LoadedLesson } from './read';

/** Solution commands by scene title. */
export type Solutions = ReadonlyMap<string, readonly Command[]>;

/**
 * Validates a solutions document against a lesson. Commands are checked by the scenario validator.
 */
export function readSolutions(document: unknown, { scenes }: LoadedLesson): Result<Solutions> {
  const plain = plainJson(document);
  if (!plain.ok) return plain;
  const hint = 'Example: {"Scene title": [{"atMs": 1000, "do": "crash", "node": "leader"}]}.';
  if (!isJsonObject(plain.value)) {
    return refuseAt('', `The solutions must be a JSON object, not ${quote(plain.value)}.`, hint);
  }
  const tasks = scenes.filter(({ scene }) => scene.task !== undefined);
  const solutions = new Map<string, readonly Command[]>();
  const problems: Problem[] = [];
  for (const [title, commands] of Object.entries(plain.value)) {
    const of = findTaskByTitle(scenes, title);
    if (of === undefined) {
      const titles = tasks.map(({ scene }) => scene.title);
      const known = titles.length === 0 ? 'The lesson has no tasks.' : `Tasks: ${oneOf(titles)}.`;
      problems.push(problemAt([title], `No scene titled ${quote(title)} contains a task.`, known));
      continue;
    }
    const read = validate({ ...of.scenario, commands }, of.algorithm, 'link');
    if (read.ok) solutions.set(of.scene.title, read.value.commands ?? []);
    else {
      for (const { path, problem, hint: what } of read.problems) {
        problems.push(problemAt(`["${title}"] ${path}`, problem, what));
      }
    }
  }
  return problems.length > 0 ? refuse(problems) : { ok: true, value: solutions };
}
