/** Comments do not affect a run, so a faulty one is left out with a warning, and the run still opens. */
import { MAX_COMMENTS } from '../limits';
import { findEventConditionKeyProblem } from '../schema/eventConditionSchema';
import { commentSchemas } from '../schema/scenarioSchema';
import { parseWithSchema } from '../schema/schemaErrors';
import type { Problem, ScenarioComment } from '../types';

function keepValidComments(value: unknown, notes: Problem[]): readonly ScenarioComment[] {
  if (!Array.isArray(value)) {
    const problem = 'Comments must be a list such as [{ "say": "n1 leads." }].';
    notes.push({ path: 'comments', problem, hint: 'The run opens without them.' });
    return [];
  }
  if (value.length > MAX_COMMENTS) {
    const problem = `There are ${value.length} comments, and the limit is ${MAX_COMMENTS}.`;
    notes.push({ path: 'comments', problem, hint: 'The run opens without the later ones.' });
  }
  return value.slice(0, MAX_COMMENTS).flatMap((one: unknown, index) => {
    const read = parseWithSchema(...commentSchemas, one, 'file');
    const report = ({ path, problem, hint }: Problem, outcome: string): number =>
      notes.push({
        path: `comments[${index}]${path && '.'}${path}`,
        problem,
        hint: `${hint} ${outcome}`.trim(),
      });
    if (read.ok) {
      const { when } = read.value;
      const mismatch = when && findEventConditionKeyProblem({ ...read.value, when });
      for (const note of read.notes ?? []) report(note, '');
      if (!mismatch) return read.value;
      report({ ...mismatch, path: mismatch.key }, 'The run opens without this comment.');
    } else report(read.problems[0]!, 'The run opens without this comment.');
    return [];
  });
}

export function omitFaultyComments(document: object, notes: Problem[]): object {
  if (!('comments' in document)) return document;
  const { comments: given, ...rest } = document;
  const comments = keepValidComments(given, notes);
  return comments.length === 0 ? rest : { ...rest, comments };
}
