/** The sentences about an exercise's answer that the Overview, Compare, the worked solution and the CLI share. */
import { formatMessageDelays, formatNodes, formatNodesInSentence } from './describeExercise';
import type { ElectionCounts, ExerciseAnswer } from './exerciseAnswer';
import type { RunView } from './types';

/** Formats the cost of an election, as in "15 messages in 4 message delays". */
export function formatElectionCost({ total, duration }: ElectionCounts): string {
  return `${total} message${total === 1 ? '' : 's'} in ${formatMessageDelays(duration)}`;
}

/** Returns a sentence about the nodes that disagree with the winner about who leads, or ''. */
export function describeOtherLeaders(
  run: Pick<RunView, 'scenario'>,
  { otherLeaders }: ExerciseAnswer,
): string {
  if (otherLeaders.length === 0) return '';
  const verb = otherLeaders.length === 1 ? 'considers itself' : 'consider themselves';
  return `${formatNodes(run, otherLeaders)} also ${verb} the leader at the end, so the nodes do not agree.`;
}

/** Returns one sentence per election, or none if the run has only one. */
export function describeElections(
  run: Pick<RunView, 'scenario'>,
  { elections }: ExerciseAnswer,
): readonly string[] {
  if (elections.length < 2) return [];
  return elections.map((election, at) => {
    const { startsAt, winner } = election;
    const result =
      winner === null
        ? 'It has no winner'
        : `The winner is ${formatNodesInSentence(run, [winner])}`;
    return `Election ${at + 1} starts at time ${startsAt} and takes ${formatElectionCost(election)}. ${result}.`;
  });
}

/** Says what the answer's time measures. */
export function describeAnswerTime({ delays, duration, elections }: ExerciseAnswer): string {
  const pauses = elections.length > 1 ? ', including the time between the elections' : '';
  if (duration === delays)
    return `Time runs from the first election message until the last one arrives${pauses}.`;
  const lastArrival =
    elections.length === 0 ? '' : ` The last message arrives after ${formatMessageDelays(delays)}.`;
  return `Time runs until the nodes have decided on the winner${pauses}.${lastArrival}`;
}
