/** Lists and describes the closing rows: the outcome of each chapter, or an exercise's answer. */
import type { OutcomeText } from '../../narration/outcomes/describeOutcome';
import { describeOutcome } from '../../narration/outcomes/describeOutcome';
import { listOutcomes } from '../../narration/outcomes/findOutcomes';
import type { ListOptions } from '../../narration/outcomes/listedSteps';
import { isToldInRounds } from '../../narration/steps/chapters';
import type { PhraseFormatter } from '../../narration/phraseFormat';
import {
  explainResult,
  formatElectionCost,
  formatOutcome,
  getResultState,
} from '../../session/exercises/describeAnswer';
import { getExerciseProgress, isAnswerReached } from '../../session/exercises/exerciseAnswer';
import type { Playhead, RunView } from '../../session/types';

/** As in the Overview, an exercise's answer shows only while the playhead is at its end. */
function findAnswerPosition(run: RunView): Playhead | null {
  const event = run.trace.length;
  const isShown = event > 0 && isAnswerReached(run) && getExerciseProgress(run)?.answer;
  return isShown ? { event, us: run.trace.timeUs(event - 1) } : null;
}

/** Lists the closing rows that have at least `from` events before them, up to the position `to`. */
export function listOutcomeRows(
  run: RunView,
  from: number,
  to: Playhead,
  { everyEvent, hidesOutcomes }: ListOptions,
): readonly Playhead[] {
  if (hidesOutcomes) return [];
  if (isToldInRounds(run)) {
    const answer = to.event < run.trace.length ? null : findAnswerPosition(run);
    return answer ? [answer] : [];
  }
  return everyEvent ? [] : listOutcomes(run, from, to.event).filter(({ us }) => us <= to.us);
}

export function describeOutcomeRow(
  run: RunView,
  position: Playhead,
  say: PhraseFormatter,
): OutcomeText {
  const answer = isToldInRounds(run) ? getExerciseProgress(run)?.answer : null;
  if (!answer) return describeOutcome(run, position, say);
  const details = [
    explainResult(run, answer),
    answer.isOnlyAboutLog ? '' : `${formatElectionCost(run.scenario, answer)}.`,
  ];
  return {
    state: getResultState(answer),
    title: formatOutcome(answer),
    detail: details.filter(Boolean).join(' '),
  };
}
