/**
 * Up to version 0.6, the editor ended a question before the instant of the next fault. The range then missed
 * the step at which that fault was injected, or the end of the election that it interrupted. This finds and
 * corrects the questions whose key is wrong for that reason.
 */
import { choosesOrder, isIntervention } from '../engine/commands/commandTable';
import { msToUs } from '../scenario/parsing/timeUnits';
import type { Goal, Result } from '../scenario/types';
import { createSession } from '../session/createSession';
import { evaluateGoal } from '../session/goals/goalEvaluation';
import type { CommandRecord, Playhead, Session } from '../session/types';
import { omitCommands } from './omitCommands';
import { computeCorrectResponse } from './questions/computeCorrectResponse';
import type { LoadedLesson, LoadedLessonScene, PlayableScene } from './readLesson';
import { readLesson } from './readLesson';
import { endBeforeCommand, isWholeInstant, toSceneBoundary } from './sceneBoundaries';
import { finishSceneDryRun } from './sceneDryRun';
import { dependsOnScene, widenToQuestion } from './sceneSteps';
import type { LessonScene, TimeBoundary } from './types';

/** The suggested questions, with the explanations that the editor wrote for the keys No and Yes. */
const FORECASTS = [
  {
    text: 'Will a new leader be elected?',
    no: 'No leader was elected within {{lengthMs}}.',
    yes: 'The leader at {{endTime}} is {{leader}}.',
  },
  {
    text: 'Will two nodes claim to be the leader at the same time?',
    no: 'There was never more than one leader at a time.',
    yes: 'Two nodes each believed they were the leader at the same time.',
  },
];
const LOOKAHEAD_US = 10_000_000;

/** Returns where the goal is met, provided that it would also be met without the faults. */
function findForeseeable(
  run: Session,
  goal: Goal,
  from: Playhead,
  faults: readonly CommandRecord[],
): Playhead | null {
  const find = (one: Session): Playhead | null => {
    one.computeTo(faults[0]!.us + LOOKAHEAD_US, Infinity);
    return evaluateGoal(one, goal, from, one.frontier).at;
  };
  const met = find(run);
  return met && find(omitCommands(run, faults)) && met;
}

function findEndInRun(playable: PlayableScene): TimeBoundary | null {
  const { scene, scenario, algorithm } = playable;
  const { ask, task, until, formerUntil } = scene;
  if (!ask || !dependsOnScene(ask) || task || formerUntil || !until || 'commands' in until)
    return null;
  const [yes] = (ask.options ?? []).flatMap(({ right }) =>
    typeof right === 'object' && 'when' in right ? right : [],
  );
  const hasText = FORECASTS.some(({ text }) => text === ask.text);
  const hasReason = FORECASTS.some(({ no }) => ask.options?.some(({ because }) => because === no));
  const run = createSession(scenario, algorithm);
  const faults = run.commands
    .filter(({ command }) => isIntervention(command) && !choosesOrder(command))
    .sort((a, b) => a.us - b.us || (a.command.after ?? 0) - (b.command.after ?? 0));
  const endUs = isWholeInstant(until) ? msToUs(until.atMs) : Infinity;
  const next = faults.find(({ us }) => us > endUs);
  // The question about a new leader ended at a whole millisecond.
  const unitUs = yes?.when === 'seated' && !yes.node ? 1000 : 1;
  const isBeforeFault = next && endUs === Math.floor((next.us - 1) / unitUs) * unitUs;
  if (isBeforeFault) {
    const answerAt = (end: TimeBoundary): string =>
      JSON.stringify(computeCorrectResponse({ ...playable, scene: { ...scene, until: end } }));
    const end = endBeforeCommand(run, next);
    if (end && answerAt(end) !== answerAt({ atMs: endUs / 1000 })) return end;
  }
  // An author's own question may ask about a short range on purpose.
  const isSuggested = isBeforeFault ? hasText || hasReason : hasText && hasReason;
  if (!yes || !isSuggested) return null;
  const { from, until: given } = finishSceneDryRun(widenToQuestion(playable), run);
  const later = faults.filter(({ us }) => given && us > given.us);
  if (!from || later.length === 0 || evaluateGoal(run, yes, from, given!).met) return null;
  const met = findForeseeable(run, yes, from, later);
  return met && toSceneBoundary(run, from, met);
}

const isTemplate = ({ scene, sharedBy: [source = scene] = [] }: LoadedLessonScene): boolean =>
  source.vary !== undefined;

const isForecast = ({ ask }: Pick<LessonScene, 'ask'>): boolean =>
  ask?.options?.some(({ right }) => typeof right === 'object' && 'not' in right) === true;

/** Returns the right end if the question ends early, and that changes its answer. */
export function findCorrectedEnd(loaded: LoadedLessonScene): TimeBoundary | null {
  const end = findEndInRun(loaded);
  if (end === null || !isTemplate(loaded) || !isForecast(loaded.scene)) return end;
  // Each variant's election takes a time of its own.
  const { untilMs = Infinity } = loaded.scenario;
  return { atMs: Math.min(Math.floor(end.atMs) + LOOKAHEAD_US / 1000, untilMs) };
}

/** Returns the keys to change. `formerUntil` keeps the variants, and the points of earlier answers. */
export function correctEnd(
  { until, ask }: Pick<LessonScene, 'until' | 'ask'>,
  end: TimeBoundary,
): Pick<LessonScene, 'until' | 'formerUntil' | 'ask'> {
  const options = ask?.options?.map((option) => {
    const because = FORECASTS.find(({ no }) => no === option.because)?.yes;
    return because ? { ...option, because } : option;
  });
  return {
    until: end,
    ...(until && { formerUntil: until }),
    ...(ask?.options && options && { ask: { ...ask, options } }),
  };
}

export const listEarlyEnds = ({ scenes }: LoadedLesson): readonly string[] =>
  scenes.flatMap((one) => (findCorrectedEnd(one) ? one.scene.title : []));

/** For the CLI. */
export const EARLY_END_PROBLEM =
  'The answer key is wrong, because the question’s range ends too early. Correct it with "conclave lesson FILE --correct NEW_FILE", and grade with the new file.';

export function correctEarlyEnds({ lesson, scenes }: LoadedLesson): Promise<Result<LoadedLesson>> {
  const corrected = scenes.map((one) => {
    const end = findCorrectedEnd(one);
    return end ? { ...one.scene, ...correctEnd(one.scene, end) } : one.scene;
  });
  return readLesson({ ...lesson, scenes: corrected }, 'link');
}
