/**
 * Reads a solutions document, which maps scene titles to the timed user commands that solve their
 * tasks. Solutions are kept in a separate file so that sharing a lesson does not reveal them.
 */
import { isJsonObject, copyAsPlainJson } from '../scenario/copyAsPlainJson';
import {
  formatOrList,
  createValidationProblem,
  formatValueForErrorMessage,
  failWithProblems,
  failWithProblem,
} from '../scenario/validation/validationProblems';
import { validateScenario } from '../scenario/validation/validateScenario';
import type { Command } from '../engine/protocol';
import type { Problem, Result } from '../scenario/types';
import { findTaskByTitle } from './findByCurrentOrFormerTitle';
import type { LoadedLesson } from './readLesson';

/** The user commands that solve each task, by the title of its lesson step. */
export type TaskSolutions = ReadonlyMap<string, readonly Command[]>;

/**
 * Validates a solutions document against a lesson. Commands are checked by the scenario validator.
 */
export function readTaskSolutions(
  document: unknown,
  { scenes }: LoadedLesson,
): Result<TaskSolutions> {
  const plain = copyAsPlainJson(document);
  if (!plain.ok) return plain;
  const hint = 'Example: {"Scene title": [{"atMs": 1000, "do": "crash", "node": "leader"}]}.';
  if (!isJsonObject(plain.value)) {
    return failWithProblem(
      '',
      `The solutions must be a JSON object, not ${formatValueForErrorMessage(plain.value)}.`,
      hint,
    );
  }
  const tasks = scenes.filter(({ scene }) => scene.task !== undefined);
  const solutions = new Map<string, readonly Command[]>();
  const problems: Problem[] = [];
  for (const [title, commands] of Object.entries(plain.value)) {
    const taskScene = findTaskByTitle(scenes, title);
    if (taskScene === undefined) {
      const titles = tasks.map(({ scene }) => scene.title);
      const known =
        titles.length === 0 ? 'The lesson has no tasks.' : `Tasks: ${formatOrList(titles)}.`;
      problems.push(
        createValidationProblem(
          [title],
          `No scene titled ${formatValueForErrorMessage(title)} contains a task.`,
          known,
        ),
      );
      continue;
    }
    const read = validateScenario({ ...taskScene.scenario, commands }, taskScene.algorithm, 'link');
    if (read.ok) solutions.set(taskScene.scene.title, read.value.commands ?? []);
    else {
      for (const { path, problem, hint: what } of read.problems) {
        problems.push(createValidationProblem(`["${title}"] ${path}`, problem, what));
      }
    }
  }
  return problems.length > 0 ? failWithProblems(problems) : { ok: true, value: solutions };
}
