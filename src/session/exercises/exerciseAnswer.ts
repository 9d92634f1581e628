/**
 * Computes the answer to an exercise from a run under textbook timing: the winner, the messages by
 * type, the time in message delays, and the formulas and conventions to compare them with.
 */
import type { NodeId, SentMessageRecord, Topology, WorldView } from '../../engine/protocol';
import { getGraphSize } from '../../lib/graphs/graphSearch';
import { getConventionValues } from '../../scenario/exercise/conventions';
import { findDefinition } from '../../scenario/exercise/definitions';
import { getCandidateIds } from '../../scenario/expandNodeList';
import { TEXTBOOK_DELAY_US } from '../../scenario/textbookTiming';
import type {
  Convention,
  ConventionValues,
  ExerciseDefinition,
  MessageFormula,
  Scenario,
} from '../../scenario/types';
import type { Consensus } from './consensus';
import { hasConsensus, readConsensus } from './consensus';
import { explainConsensus } from './describeConsensus';
import { formatNodes, formatNodesInSentence } from './describeExercise';
import { toMessageDelays } from '../../scenario/displayUnit';
import type { ElectionTimes } from './exerciseElections';
import {
  findCrashedWinner,
  findElectionResult,
  findLeadership,
  findMajorityWin,
  formatAttemptSuffix,
  groupByElection,
  isSuspicion,
  measureElection,
} from './exerciseElections';
import { findQuestionEnd, hasExplicitTiming, isUntimed } from './exerciseTime';
import type { LogAnswer } from './logAnswer';
import { computeLogAnswer } from './logAnswer';
import { hasLogAnswer, startsWithLog } from './logTopic';
import { isVoteGrantMessage } from '../goals/isVoteGrantMessage';
import { findBelievedLeader } from '../../measure/beliefs';
import type { ElectionResult } from '../../measure/electionResult';
import { readResult } from '../../measure/electionResult';
import { findMessageThatCausedEvent } from '../../measure/markElectionMessages';
import { describeRunEndReason } from '../runEndReasonAndTime';
import type { Playhead, RunView } from '../types';
import { getClockUs } from '../clockTime';

export interface MessageTypeCount {
  readonly type: string;
  readonly count: number;
}

export interface EvaluatedFormula extends Pick<
  MessageFormula,
  'case' | 'when' | 'text' | 'starters' | 'types'
> {
  /** What the formula counts, such as "ELECTION messages". */
  readonly counts: string;
  readonly n: number;
  /** The number of edges and the diameter. Present only if the run has a topology. */
  readonly m?: number;
  readonly diameter?: number;
  readonly value: number;
}

/** A convention with its selected option. Pass it to `applyConvention` to switch it. */
export interface ConventionInForce extends Convention {
  readonly value: string | boolean;
  readonly valueLabel: string;
}

export interface ElectionCounts extends ElectionTimes {
  /** The established leader at the end of a run, or the node that one election chose. */
  readonly winner: NodeId | null;
  /** The counted election messages, in the order in which their types first occur. */
  readonly messages: readonly MessageTypeCount[];
  readonly total: number;
  /** The counted types that only detect the failure, if the algorithm has any. */
  readonly pingTypes?: readonly string[];
}

export interface ExerciseElection extends ElectionCounts {
  /** The time of the election's first message, in message delays since the run began. */
  readonly startsAt: number;
}

export interface ExerciseCounts extends ElectionCounts {
  /** The number of election messages that the counting conventions leave out. */
  readonly uncounted: number;
  /** Messages that are not part of the election, such as acknowledgments and log replication. */
  readonly otherMessages: readonly MessageTypeCount[];
  /** Omits counting conventions that cannot matter, for example because no node has crashed. */
  readonly conventions: readonly ConventionInForce[];
  /** Set if a leader replicates its log and no election is held, so that the election's counts answer nothing. */
  readonly isOnlyAboutLog?: true;
}

export interface ExerciseAnswer extends ExerciseCounts {
  /** False if events remain, so that the numbers may still change. */
  readonly isFinal: boolean;
  /** How the run ends. With two leaders, `winner` is the one that was established last. */
  readonly result: ElectionResult;
  /** Why there is no winner, in full sentences. Empty if there is one. */
  readonly noWinnerReason: string;
  /** The live nodes besides the winner that consider themselves the leader at the end. */
  readonly otherLeaders: readonly NodeId[];
  /** The live nodes that follow a node other than the winner at the end. */
  readonly otherFollowers: readonly NodeId[];
  /** For algorithms with majority votes: the other nodes whose vote reached each candidate in its last attempt. */
  readonly votes: readonly { readonly candidate: NodeId; readonly voters: readonly NodeId[] }[];
  readonly formulas: readonly EvaluatedFormula[];
  /** The run's elections. Their messages add up to `total`. */
  readonly elections: readonly ExerciseElection[];
  /** Present if the nodes choose one value, which they can do without having a leader. */
  readonly consensus?: Consensus;
  /** Present only if the exercise has log entries. */
  readonly log?: LogAnswer;
}

type EventRange = readonly [from: number, to: number];

export function countByType(
  sends: readonly { readonly type: string }[],
): readonly MessageTypeCount[] {
  const counts = new Map<string, number>();
  for (const { type } of sends) counts.set(type, (counts.get(type) ?? 0) + 1);
  return [...counts].map(([type, count]) => ({ type, count }));
}

/** True if a node sent this message to its own leader at the moment it suspected that leader. */
function isToSuspectedLeader(run: RunView, { from, to, sentBy }: SentMessageRecord): boolean {
  return isSuspicion(run, sentBy) && findBelievedLeader(run, from, sentBy) === to;
}

function isCounted(
  run: RunView,
  send: SentMessageRecord,
  { suspicionMessage }: ExerciseDefinition,
  conventions: ConventionValues,
): boolean {
  if (send.fate !== 'crashed') return true;
  if (conventions['toCrashedNodes'] === false) return false;
  if (conventions['toSuspectedLeader'] !== false) return true;
  return send.type !== suspicionMessage || !isToSuspectedLeader(run, send);
}

/** Returns a test for whether a message, given by its index in the trace, is in the answer's total. */
export function createCountingTest(run: RunView): (index: number) => boolean {
  const { scenario, trace } = run;
  const definition = findDefinition(scenario);
  if (definition === null) return () => false;
  const conventions = getConventionValues(scenario, definition.conventions);
  return (index) =>
    !trace.isCopy(index) &&
    trace.isElectionMessage(index) &&
    isCounted(run, trace.sent(index), definition, conventions);
}

/** Lists the other nodes whose vote among `sends` reached the candidate that started at `event`. */
export function listVoters(
  run: RunView,
  sends: readonly SentMessageRecord[],
  candidate: NodeId,
  event: number,
): readonly NodeId[] {
  const answersThisAttempt = ({ sentBy }: SentMessageRecord): boolean => {
    if (run.algorithm.formerBehavior?.countsLateVotes) return true;
    const cause = findMessageThatCausedEvent(run.trace, sentBy);
    const askedAt = cause < 0 ? event : run.trace.sent(cause).sentBy;
    // A request from before belongs to an earlier attempt, and one from a later timeout to a pre-vote.
    return askedAt === event || (askedAt > event && !isSuspicion(run, askedAt));
  };
  const grants = sends.filter(
    ({ to, sentBy, fate, index }) =>
      to === candidate && sentBy > event && fate === 'delivered' && isVoteGrantMessage(run, index),
  );
  return [...new Set(grants.filter(answersThisAttempt).map(({ from }) => from))];
}

function listVotes(run: RunView, sends: readonly SentMessageRecord[]): ExerciseAnswer['votes'] {
  const started = new Map<NodeId, number>();
  for (const fact of run.facts) if (fact.fact === 'attempt') started.set(fact.node, fact.event);
  // Only a candidate's last attempt is listed.
  return [...started].map(([candidate, event]) => ({
    candidate,
    voters: listVoters(run, sends, candidate, event),
  }));
}

const listClaimants = ({ selfBeliefs, world }: RunView): readonly NodeId[] =>
  world.ids.filter((id) => selfBeliefs.some(({ node, toUs }) => node === id && toUs === null));

/** Of consensus, which explains itself, says only why the run stopped. */
function explainNoWinner(
  run: RunView,
  { noWinnerHint, majority: needsMajority }: ExerciseDefinition,
  sends: readonly SentMessageRecord[],
  { votes, result }: Pick<ExerciseAnswer, 'votes' | 'result'>,
): string {
  const { ended, scenario } = run;
  if (ended === null) return 'The election is still in progress.';
  if (ended.reason !== 'quiet') {
    if (ended.reason !== 'until' || findQuestionEnd(scenario) === null)
      return `The run stopped because ${describeRunEndReason(ended.reason)}.`;
    if (needsMajority === undefined || sends.some(({ endedBy }) => endedBy < 0))
      return 'No leader is established when the run stops.';
  }
  if (hasConsensus(run)) return '';
  const last = sends.at(-1);
  if (last === undefined) return 'No node started an election.';
  const claimants = listClaimants(run);
  const subject = (...nodes: readonly NodeId[]): string => formatNodes(run, nodes);
  const name = (...nodes: readonly NodeId[]): string => formatNodesInSentence(run, nodes);
  if (claimants.length > 1) return `${subject(...claimants)} each claim to be the leader.`;
  if (claimants.length === 1)
    return `${subject(...claimants)} considers itself the leader, but too few nodes both follow it and can reach it.`;
  const agreement =
    result.kind === 'leaderDown'
      ? `The live nodes agree on ${name(result.leader)}, which has crashed.`
      : '';
  const deposed = run.leadershipPeriods.at(-1);
  if (deposed !== undefined && (deposed.toEvent ?? 0) > Math.max(last.sentBy, last.endedBy))
    return agreement
      ? `${agreement} No node has started a new election since then.`
      : `${subject(deposed.leader)} is no longer the leader, and no node has started a new election since then.`;
  if (needsMajority !== undefined && agreement) return agreement;
  if (needsMajority !== undefined) {
    const n = getCandidateIds(scenario.nodes).length;
    const only = votes.length === 1 ? votes[0] : undefined;
    const needed = Math.floor(n / 2) + 1;
    const areAllVoters = (run.algorithm.voters?.(run.world, null) ?? null) === null;
    const majority = areAllVoters ? `a majority (${needed} of ${n})` : 'a majority';
    // The only candidate may have won and then been deposed, and a failed pre-vote is no attempt.
    if (only === undefined || only.voters.length + 1 >= needed || !areAllVoters) {
      const former = findMajorityWin(run, -1, run.trace.length)?.winner ?? deposed?.leader;
      return former === undefined
        ? `No candidate has the support of ${majority}${votes.some(({ voters }) => voters.length + 1 >= needed) ? ' at the end' : ''}.`
        : `${subject(former)} is no longer the leader, and no candidate has the support of ${majority} at the end.`;
    }
    const got =
      only.voters.length === 0
        ? 'no vote from another node'
        : `votes only from ${name(...only.voters)}`;
    return `${subject(only.candidate)} gets ${got}${formatAttemptSuffix(run, only.candidate)}, so it has ${only.voters.length + 1} of the ${needed} votes that it needs.`;
  }
  const crashed = findCrashedWinner(run, sends[0]?.sentBy ?? 0, run.trace.length)?.winner ?? null;
  if (crashed !== null)
    return `${subject(crashed)} declares itself the leader and later crashes, and the others still follow it at the end.`;
  // If the sender has accepted a leader since, the fate of its message explains nothing.
  const followed = findBelievedLeader(run, last.from, run.trace.length);
  if (followed !== null && followed !== findBelievedLeader(run, last.from, last.sentBy + 1))
    return (
      agreement ||
      `${subject(last.from)} ends up following ${name(followed)}, but no live node considers itself the leader.`
    );
  if (last.fate === 'delivered')
    return (
      `${noWinnerHint ?? ''} ${agreement}`.trim() ||
      'No messages are left, and the nodes have not agreed on a leader.'
    );
  const loss =
    last.fate === 'crashed'
      ? `is lost because ${name(last.to)} is down`
      : `to ${name(last.to)} is lost`;
  return `${last.type} from ${name(last.from)} ${loss}, and no node sends another election message. ${agreement}`.trim();
}

/** Evaluates the algorithm's formulas for the scenario's nodes, graph and conventions, under any timing. */
export function listFormulas(
  scenario: Scenario,
  topology?: Topology | null,
): readonly EvaluatedFormula[] {
  const definition = findDefinition(scenario);
  if (definition?.getFormulas === undefined) return [];
  const down = definition.countsLiveNodesOnly ? (scenario.initial?.down?.length ?? 0) : 0;
  const n = getCandidateIds(scenario.nodes).length - down;
  const graph = getGraphSize(n, topology);
  const areAllUp =
    !scenario.initial?.down?.length &&
    !scenario.commands?.some((one) => one.do === 'crash' || one.do === 'wipe');
  const hasEarlyTimeout = scenario.commands?.some((one) => one.do === 'timeout');
  const condition = down > 0 ? ' between live nodes' : '';
  return definition
    .getFormulas(getConventionValues(scenario, definition.conventions))
    .filter(({ minNodes = 2, needsAllUp }) => n >= minNodes && (areAllUp || !needsAllUp))
    .filter(({ needsNoEarlyTimeout }) => !(needsNoEarlyTimeout && hasEarlyTimeout))
    .map(({ case: kind, when, starters, text, types, evaluate }) => ({
      case: kind,
      when,
      ...(starters && { starters }),
      ...(types && { types }),
      counts: `${types === undefined ? '' : `${types.join(' and ')} `}messages${condition}`,
      text,
      n,
      ...(topology && { m: graph.edges, diameter: graph.diameter }),
      value: evaluate(n, graph),
    }));
}

/** Returns the values that a formula was evaluated for, such as "n = 8, m = 12, D = 3". */
export function formatFormulaInputs({ n, m, diameter }: EvaluatedFormula): string {
  return m === undefined ? `n = ${n}` : `n = ${n}, m = ${m}, D = ${diameter}`;
}

/** Lists the messages that nodes sent, without the network's duplicates or random times that the question omits. */
export function listSends({ trace, scenario }: RunView): readonly SentMessageRecord[] {
  return Array.from({ length: trace.sends }, (_, index) => trace.sent(index))
    .filter(({ index }) => !trace.isCopy(index))
    .map((send) =>
      isUntimed(scenario, send) ? { ...send, dueUs: send.sentUs, endedUs: send.sentUs } : send,
    );
}

function listConventions(
  { scenario, facts, commands }: RunView,
  { conventions }: ExerciseDefinition,
  values: ConventionValues,
): readonly ConventionInForce[] {
  const hasCrash =
    facts.some(({ fact }) => fact === 'crashed') || (scenario.initial?.down?.length ?? 0) > 0;
  return conventions
    .filter(({ storedIn }) => hasCrash || storedIn !== 'counting')
    .filter(({ isAboutLog }) => !isAboutLog || hasLogAnswer({ scenario, commands }))
    .filter(({ id }) => id !== 'toSuspectedLeader' || values['toCrashedNodes'] !== false)
    .flatMap((convention) =>
      convention.options
        .filter(({ value }) => value === values[convention.id])
        .map(({ value, label }) => ({ ...convention, value, valueLabel: label })),
    );
}

/** `sends` are the election messages that were sent from event `fromEvent` up to event `toEvent`. */
function countElection(
  run: RunView,
  definition: ExerciseDefinition,
  sends: readonly SentMessageRecord[],
  [fromEvent, toEvent]: EventRange,
  winner: NodeId | null,
): ElectionCounts {
  const conventions = getConventionValues(run.scenario, definition.conventions);
  const counted = sends.filter((send) => isCounted(run, send, definition, conventions));
  const times = measureElection(run, sends, fromEvent, toEvent, winner);
  const { pingTypes } = definition;
  return {
    winner,
    messages: countByType(counted),
    total: counted.length,
    ...(pingTypes && { pingTypes }),
    ...times,
  };
}

function countMessages(
  run: RunView,
  definition: ExerciseDefinition,
  all: readonly SentMessageRecord[],
  range: EventRange,
): ExerciseCounts {
  const { scenario, trace } = run;
  const sends = all.filter(({ index }) => trace.isElectionMessage(index));
  const winner = findLeadership(run, range[1])?.leader ?? null;
  const counts = countElection(run, definition, sends, range, winner);
  const conventions = getConventionValues(scenario, definition.conventions);
  const isOnlyAboutLog = sends.length === 0 && startsWithLog(run);
  return {
    ...counts,
    uncounted: sends.length - counts.total,
    otherMessages: countByType(all.filter(({ index }) => !trace.isElectionMessage(index))),
    // The conventions on counting apply only to election messages.
    conventions: listConventions(run, definition, conventions).filter(
      ({ storedIn }) => !isOnlyAboutLog || storedIn !== 'counting',
    ),
    ...(isOnlyAboutLog && { isOnlyAboutLog }),
  };
}

function listElections(
  run: RunView,
  definition: ExerciseDefinition,
  sends: readonly SentMessageRecord[],
): readonly ExerciseElection[] {
  return groupByElection(run, sends).map((group, at, groups) => {
    const first = group[0] as SentMessageRecord;
    const { winner, end } = findElectionResult(run, first, groups[at + 1]?.[0]);
    return {
      startsAt: first.sentUs / TEXTBOOK_DELAY_US,
      ...countElection(run, definition, group, [first.sentBy, end], winner),
    };
  });
}

/** True if the run is counted as in a textbook wherever it appears, also in lessons and experiments. */
export function isExercise(scenario: Scenario): boolean {
  return scenario.timing === 'textbook' && findDefinition(scenario) !== null;
}

/** True if the run has an answer and a worked solution. */
export function hasAnswer(scenario: Scenario): boolean {
  return isExercise(scenario) || (findDefinition(scenario) !== null && hasExplicitTiming(scenario));
}

/**
 * True if the page poses the run as a question, and not as a run to explore. In milliseconds, that takes
 * a delay for each link, as the exercise form writes them: many ordinary runs have one delay for all.
 */
export function isQuestion(scenario: Scenario): boolean {
  return hasAnswer({ ...scenario, network: { links: scenario.network?.links ?? {} } });
}

/** True once the playhead has passed the last event. Events on hold may still change the answer. */
export function isAnswerReached({ ended, playhead, frontier }: RunView): boolean {
  return ended !== null && ended.reason !== 'held' && playhead.event >= frontier.event;
}

/** What the page shows of an exercise at the playhead. */
export interface ExerciseProgress {
  /** Null until the playhead has reached the end. */
  readonly answer: ExerciseAnswer | null;
  readonly counts: ExerciseCounts;
  /** The answer's duration, or the message delays so far. */
  readonly time: number;
}

/**
 * Returns null unless the run has an answer. A lesson's scene ends only the first of its `compared` runs: unless
 * the question has an end, that run has no answer while another one goes on.
 */
export function getExerciseProgress(
  run: RunView,
  compared: readonly RunView[] = [],
): ExerciseProgress | null {
  const isCutShort =
    run.ended?.reason === 'until' &&
    findQuestionEnd(run.scenario) === null &&
    !compared.every(isAnswerReached);
  const answer = isAnswerReached(run) && !isCutShort ? computeExerciseAnswer(run) : null;
  const counts = answer ?? countUpToPlayhead(run);
  return (
    counts && {
      answer,
      counts,
      time: answer?.duration ?? toMessageDelays(Math.round(counts.delays * TEXTBOOK_DELAY_US)),
    }
  );
}

/**
 * Counts the messages sent before the playhead, using nothing that happens after it. Returns null
 * unless the run has an answer.
 */
export function countUpToPlayhead(run: RunView): ExerciseCounts | null {
  const to = { event: run.playhead.event, us: getClockUs(run) };
  return hasAnswer(run.scenario) ? countRange(run, 0, to, () => run.world) : null;
}

/** Under textbook timing, counts the messages sent from event `fromEvent` until `to`, whose state `getWorld` returns. */
export function countBetween(...range: Parameters<typeof countRange>): ExerciseCounts | null {
  return isExercise(range[0].scenario) ? countRange(...range) : null;
}

function countRange(
  run: RunView,
  fromEvent: number,
  to: Playhead,
  getWorld: () => WorldView,
): ExerciseCounts | null {
  const definition = findDefinition(run.scenario);
  if (definition === null) return null;
  let world: WorldView | undefined;
  const sends = listSends(run)
    .filter(({ sentBy }) => sentBy >= fromEvent && sentBy < to.event)
    .map((send): SentMessageRecord => {
      if (send.endedBy >= 0 && send.endedBy < to.event) return send;
      // A message on its way to a crashed node is treated as lost, so that the count never drops.
      return {
        ...send,
        endedUs: isUntimed(run.scenario, send) ? send.sentUs : to.us,
        fate: (world ??= getWorld()).node(send.to).up ? 'flying' : 'crashed',
      };
    });
  return countMessages(run, definition, sends, [fromEvent, to.event]);
}

/**
 * Returns the answer's counts for the messages sent from event `fromEvent` on, without the work of
 * explaining them. Returns null unless the scenario uses textbook timing.
 */
export function countToEnd(run: RunView, fromEvent = 0): ExerciseCounts | null {
  const definition = findDefinition(run.scenario);
  if (run.scenario.timing !== 'textbook' || definition === null) return null;
  const sends = listSends(run).filter(({ sentBy }) => sentBy >= fromEvent);
  return countMessages(run, definition, sends, [fromEvent, run.trace.length]);
}

/**
 * Returns the answer for the part of the run that has been computed, regardless of the playhead.
 * Returns null unless the run has an answer.
 */
export function computeExerciseAnswer(run: RunView): ExerciseAnswer | null {
  const { scenario, trace } = run;
  const definition = findDefinition(scenario);
  if (!hasAnswer(scenario) || definition === null) return null;
  const all = listSends(run);
  const sends = all.filter(({ index }) => trace.isElectionMessage(index));
  const { winner, ...counts } = countMessages(run, definition, all, [0, trace.length]);
  const log = computeLogAnswer(run);
  const votes = definition.majority === 'votes' ? listVotes(run, sends) : [];
  const consensus = hasConsensus(run) ? readConsensus(run) : null;
  const result = readResult(run, trace.length);
  const reason = winner === null ? explainNoWinner(run, definition, sends, { votes, result }) : '';
  return {
    isFinal: run.ended?.reason === 'quiet',
    winner,
    result,
    noWinnerReason:
      winner === null && consensus ? [...explainConsensus(run), reason].join(' ').trim() : reason,
    otherLeaders: winner === null ? [] : listClaimants(run).filter((node) => node !== winner),
    otherFollowers: run.world.candidates.filter(
      (node) =>
        winner !== null &&
        ![null, node, winner].includes(findBelievedLeader(run, node, trace.length)),
    ),
    ...counts,
    elections: listElections(run, definition, sends),
    votes,
    formulas: listFormulas(scenario, run.world.topology),
    ...(consensus && { consensus }),
    ...(log && { log }),
  };
}
