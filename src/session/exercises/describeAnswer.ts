/** The sentences about an exercise's answer that the Overview, Compare, the worked solution and the CLI share. */
import { formatNameList } from '../../lib/formatNameList';
import type { Scenario } from '../../scenario/types';
import { describeAdoptions } from './describeConsensus';
import { formatNodes, formatNodesInSentence } from './describeExercise';
import type { ElectionCounts, ExerciseAnswer } from './exerciseAnswer';
import { findQuestionEnd, formatDuration, formatInstant } from './exerciseTime';
import type { RunView } from '../types';

type CountedTypes = Pick<ElectionCounts, 'messages' | 'pingTypes'>;

const omitPings = ({ messages = [], pingTypes }: Partial<CountedTypes>): CountedTypes['messages'] =>
  messages.filter(({ type }) => !pingTypes?.includes(type));

/** Formats the cost of an election, as in "15 messages in 4 message delays". Pings are set apart, so that algorithms compare. */
export function formatElectionCost(
  scenario: Scenario,
  counts: Pick<ElectionCounts, 'total' | 'duration'> & Partial<CountedTypes>,
): string {
  const { total, duration, pingTypes } = counts;
  const rest = omitPings(counts).reduce((sum, { count }) => sum + count, 0);
  const aside = rest < total && pingTypes ? ` (${rest} without pings)` : '';
  return `${total} message${total === 1 ? '' : 's'}${aside} in ${formatDuration(scenario, duration)}`;
}

/** Formats the messages by type, as in "6 ELECTION + 3 OK", or "5 LEADER, and 5 PING + 4 ALIVE". */
export function formatMessageSum(counts: CountedTypes): string {
  const add = (some: CountedTypes['messages']): string =>
    some.map(({ type, count }) => `${count}\u00A0${type}`).join(' + ');
  const pings = counts.messages.filter(({ type }) => counts.pingTypes?.includes(type));
  return [add(omitPings(counts)), add(pings)].filter(Boolean).join(', and ');
}

/** Returns a sentence about the nodes that disagree with the winner about who leads, or ''. */
export function describeDisagreement(
  run: Pick<RunView, 'scenario'>,
  { winner, result, otherLeaders, otherFollowers }: ExerciseAnswer,
): string {
  if (winner !== null && result.kind === 'splitBrain')
    return `${formatNodes(run, result.leaders)} each lead at the end, so the nodes do not agree. ${formatNodes(run, [winner])} was elected last.`;
  if (otherLeaders.length === 0)
    return otherFollowers.length === 0
      ? ''
      : `${formatNodes(run, otherFollowers)} follow${otherFollowers.length === 1 ? 's' : ''} another leader at the end, so the nodes do not agree.`;
  const verb = otherLeaders.length === 1 ? 'considers itself' : 'consider themselves';
  return `${formatNodes(run, otherLeaders)} also ${verb} the leader at the end, so the nodes do not agree.`;
}

/** Says why there is no winner, or who disagrees with it. Empty if all agree. */
export const explainResult = (run: Pick<RunView, 'scenario'>, answer: ExerciseAnswer): string =>
  answer.winner === null ? answer.noWinnerReason : describeDisagreement(run, answer);

export function getResultState({ winner, result }: ExerciseAnswer): 'leader' | 'conflict' | 'none' {
  if (result.kind === 'splitBrain') return 'conflict';
  return winner === null ? 'none' : 'leader';
}

/** Returns "two leaders" or "3 leaders" for a split brain, and otherwise ''. */
export function formatLeaderCount({ result }: Pick<ExerciseAnswer, 'result'>): string {
  if (result.kind !== 'splitBrain') return '';
  return `${result.leaders.length === 2 ? 'two' : result.leaders.length} leaders`;
}

/** Names the winner, or all leaders of a split brain. */
export const formatWinners = ({ result, winner }: ExerciseAnswer): string | null =>
  result.kind === 'splitBrain' ? formatNameList(result.leaders) : winner;

/** Says who has to adopt the winner's value, or returns ''. Without a winner, the reason says so. */
export function describeAdoptedWinner(
  run: Pick<RunView, 'scenario'>,
  { winner, consensus }: ExerciseAnswer,
): string {
  return winner === null || consensus === undefined ? '' : describeAdoptions(run, consensus);
}

/** True if the elections' winners do not tell who leads at the end, as when a challenger fails or the winner crashes. */
export function differsFromElections({ winner, elections }: ExerciseAnswer): boolean {
  if (winner === null) return elections.some((one) => one.winner !== null);
  return elections.every((one) => one.winner !== winner);
}

/** Returns the answer's heading, such as "Winner: n3". */
export function formatOutcome(answer: ExerciseAnswer): string {
  const chosen = answer.consensus?.value ?? answer.winner;
  if (chosen !== answer.winner) return `Chosen value: ${chosen}`;
  const { result } = answer;
  if (result.kind === 'splitBrain')
    return `${result.leaders.length === 2 ? 'Two' : result.leaders.length} leaders: ${formatWinners(answer)}`;
  const differs = differsFromElections(answer);
  if (answer.winner === null) return differs ? 'No leader at the end' : 'No winner';
  return `${differs ? 'Leader at the end' : 'Winner'}: ${answer.winner}`;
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
    return `Election ${at + 1} starts at ${formatInstant(run.scenario, startsAt)} and takes ${formatElectionCost(run.scenario, election)}. ${result}.`;
  });
}

/** Returns a sentence if the run stopped at the time that the question names, or else ''. */
export function describeAnswerEnd(
  { scenario }: Pick<RunView, 'scenario'>,
  { isFinal }: ExerciseAnswer,
): string {
  const end = isFinal ? null : findQuestionEnd(scenario);
  return end === null ? '' : `The answer covers the run up to ${formatInstant(scenario, end)}.`;
}

/** Says what the answer's time measures. */
export function describeAnswerTime(
  { scenario }: Pick<RunView, 'scenario'>,
  { delays, duration, elections }: ExerciseAnswer,
): string {
  const pauses = elections.length > 1 ? ', including the time between the elections' : '';
  const untimed =
    scenario.timing !== 'textbook' && scenario.initial?.down?.length
      ? ' A message to a crashed node adds time only if its delay is given.'
      : '';
  if (duration === delays)
    return `Time runs from the first election message until the last one arrives or is lost${pauses}.${untimed}`;
  const lastArrival =
    elections.length === 0
      ? ''
      : ` The last message arrives after ${formatDuration(scenario, delays)}.`;
  return `Time runs from the start of the election until the nodes have decided on the winner${pauses}.${lastArrival}${untimed}`;
}
