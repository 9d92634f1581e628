/** Poses an exercise to an audience, on a slide or in Present, with only the conventions that decide its answer. */
import { findDefinition } from '../../scenario/exercise/definitions';
import type { RunView } from '../types';
import { findDecidingConventions } from './decidingConventions';
import { describeExercise } from './describeExercise';
import type { ConventionInForce } from './exerciseAnswer';
import { asksAboutLog } from './logTopic';

export interface BriefQuestion {
  readonly givens: readonly string[];
  readonly prompt: string;
  /** The conventions that the givens leave out. */
  readonly omitted: readonly ConventionInForce[];
  /** The question about the log, if it is asked separately, after the election. */
  readonly log: {
    readonly prompt: string;
    readonly conventions: readonly ConventionInForce[];
  } | null;
}

export function poseBriefQuestion(
  run: RunView,
  algorithmName: string,
  prompt: string,
): BriefQuestion {
  const { all, election, log } = findDecidingConventions(run);
  // The default question asks about the election and then about the log.
  const logPrompt = findDefinition(run.scenario)?.logQuestions?.question ?? '';
  const isSplit = logPrompt !== '' && prompt.endsWith(` ${logPrompt}`);
  const stated = isSplit || !asksAboutLog(run) ? election : [...election, ...log];
  const omitted = all.filter((one) => !stated.includes(one));
  const describedParams = omitted.map(({ id }) => id);
  return {
    givens: describeExercise(run, algorithmName, { hasFigure: true, describedParams }),
    prompt: isSplit ? prompt.slice(0, -logPrompt.length - 1) : prompt,
    omitted,
    log: isSplit ? { prompt: logPrompt, conventions: log } : null,
  };
}
