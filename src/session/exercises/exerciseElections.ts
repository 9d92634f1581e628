/** Divides an exercise into its elections, and measures who wins each and how long it takes. */
import type { Fact, Micros, NodeId, SentMessageRecord } from '../../engine/protocol';
import { TEXTBOOK_DELAY_US } from '../../scenario/textbookTiming';
import { findBelievedLeader } from '../../measure/beliefs';
import { readResult } from '../../measure/electionResult';
import { findMessageThatCausedEvent } from '../../measure/markElectionMessages';
import type { LeadershipPeriod, RunView } from '../types';
import { findChoice } from './consensus';

/** All times are in message delays since the first election message, timeouts included. */
export interface ElectionTimes {
  /** The time until the last election message arrives. */
  readonly delays: number;
  /** The time until the last node decides on the winner. Null if there is no winner, or no node knows it. */
  readonly decidedAt: number | null;
  /** The time that the election takes: the later of `delays` and `decidedAt`. */
  readonly duration: number;
}

interface Win {
  readonly winner: NodeId | null;
  /** The event count at which the result is read. */
  readonly end: number;
}

/** Returns the newest leadership period that is in force after the first `events` events. */
export function findLeadership(
  { leadershipPeriods }: Pick<RunView, 'leadershipPeriods'>,
  events: number,
): LeadershipPeriod | undefined {
  return leadershipPeriods.findLast(
    ({ fromEvent, toEvent }) => fromEvent < events && (toEvent === null || toEvent >= events),
  );
}

/**
 * Returns the last decision of a node on `winner`, which can be after a silent timeout. A follower
 * that learns the result from later traffic, such as AppendEntries, does so after the election.
 */
function findDecision({ facts, trace }: RunView, winner: NodeId, events: number): Fact | undefined {
  return facts.findLast((fact) => {
    if (fact.fact !== 'belief' || fact.leader !== winner || fact.event >= events) return false;
    const cause = findMessageThatCausedEvent(trace, fact.event);
    return fact.node === winner || cause < 0 || trace.isElectionMessage(cause);
  });
}

/** `sends` are the election messages that were sent from event `fromEvent` up to event `toEvent`. */
export function measureElection(
  run: RunView,
  sends: readonly SentMessageRecord[],
  fromEvent: number,
  toEvent: number,
  winner: NodeId | null,
): ElectionTimes {
  // A node that is alone can win without sending anything.
  const startUs =
    sends[0]?.sentUs ??
    run.facts.find(({ fact, event }) => fact === 'attempt' && event >= fromEvent)?.us ??
    0;
  const toDelays = (us: Micros): number => Math.max(0, us - startUs) / TEXTBOOK_DELAY_US;
  const delays = toDelays(
    sends.reduce((latest, { sentUs, endedUs }) => Math.max(latest, sentUs, endedUs), startUs),
  );
  const decision = winner === null ? undefined : findDecision(run, winner, toEvent);
  const decidedAt = decision === undefined ? null : toDelays(decision.us);
  return { delays, decidedAt, duration: Math.max(delays, decidedAt ?? 0) };
}

/** True if the event is the timeout at which a node gives up on its leader. */
export function isSuspicion({ trace, algorithm }: RunView, event: number): boolean {
  const { timer } = trace.event(event);
  const kind = algorithm.kinds[algorithm.candidates];
  return timer !== null && timer.name === kind?.parts[timer.part]?.suspect;
}

/** Returns " in its last attempt" if the candidate made several, because only those votes are listed. */
export function formatAttemptSuffix({ facts }: Pick<RunView, 'facts'>, candidate: NodeId): string {
  const attempts = facts.filter((one) => one.fact === 'attempt' && one.node === candidate);
  return attempts.length > 1 ? ' in its last attempt' : '';
}

/** Finds the last node that a majority elected in these events, whether or not its followers ever heard of it. */
export function findMajorityWin(
  { algorithm, facts }: RunView,
  after: number,
  before: number,
): Win | undefined {
  if (algorithm.leadershipRule !== 'majority') return undefined;
  const win = facts.findLast(
    (fact) =>
      fact.fact === 'belief' &&
      fact.leader === fact.node &&
      fact.event > after &&
      fact.event < before,
  );
  return win?.fact === 'belief' ? { winner: win.node, end: win.event + 1 } : undefined;
}

/** The initial leader has won nothing by starting after another node's first message. */
function findNewMajorityWin(run: RunView, after: number, before: number): Win | undefined {
  const win = findMajorityWin(run, after, before);
  if (win === undefined || win.winner !== run.scenario.initial?.leader) return win;
  return run.trace.kind(win.end - 1) === 'start' ? undefined : win;
}

/** Finds a node that claims the leadership in these events and crashes, and that all live nodes then follow. */
export function findCrashedWinner(run: RunView, from: number, end: number): Win | undefined {
  const result = readResult(run, end);
  if (result.kind !== 'leaderDown') return undefined;
  const { leader: winner } = result;
  const hasClaimed = run.facts
    .filter(({ event }) => event >= from && event < end)
    .some((one) => one.fact === 'belief' && one.node === winner && one.leader === winner);
  return hasClaimed ? { winner, end } : undefined;
}

/** True if no timer was running when a command at time `us` started something. */
function wasIdleBeforeCommand(run: RunView, us: Micros): boolean {
  const outcome = run.commands.find((one) => one.outcome?.us === us)?.outcome;
  if (!outcome || outcome.event === 0) return false;
  const { world } = run.step(outcome.event - 1);
  return world.candidates.every((id) => world.node(id).timers.length === 0);
}

/** True if the event ends the wait for a reply to one of `requests`. */
function isReplyTimeout(
  run: RunView,
  event: number,
  requests: readonly SentMessageRecord[],
): boolean {
  const { timer, actor, us } = run.trace.event(event);
  if (timer === null || run.algorithm.presentation.waits[timer.name]?.awaitsReply !== true)
    return false;
  return requests.some(
    ({ from, sentBy, sentUs }) =>
      from === actor &&
      run
        .step(sentBy)
        .effects.some(
          (effect) =>
            effect.do === 'setTimer' && effect.name === timer.name && sentUs + effect.us === us,
        ),
  );
}

/**
 * Groups election messages by election. A node starts a new election if it restarts, suspects the
 * leader or becomes a candidate after the previous election has been won or has come to a stop.
 * Retries after a timeout and elections that overlap count as one.
 */
export function groupByElection(
  run: RunView,
  sends: readonly SentMessageRecord[],
): readonly (readonly SentMessageRecord[])[] {
  const sendingEvents = new Set(sends.map(({ sentBy }) => sentBy));
  const groups: SentMessageRecord[][] = [];
  let lastArrivalUs = 0;
  /** The last event at which a message of the current election arrives and causes another one. */
  let lastReaction = -1;
  const startsAnother = (
    { from, sentBy, sentUs }: SentMessageRecord,
    current: readonly SentMessageRecord[],
  ): boolean => {
    if (sentUs < lastArrivalUs || sentBy <= lastReaction) return false;
    const [first, last] = [current[0], current.at(-1)] as [SentMessageRecord, SentMessageRecord];
    const hasStarted = run.facts.some(
      (fact) =>
        (fact.fact === 'attempt' || fact.fact === 'up') &&
        fact.node === from &&
        fact.event > last.sentBy &&
        fact.event <= sentBy,
    );
    // A pre-vote comes before the attempt.
    const seeksLeader =
      isSuspicion(run, sentBy) && findBelievedLeader(run, from, sentBy + 1) === null;
    if ((!hasStarted && !seeksLeader) || isReplyTimeout(run, sentBy, current)) return false;
    // A command comes before the other events of its time, but a node's own timeout does not foresee them.
    const { event, byHand } = run.step(sentBy);
    const isRetry = event.kind === 'timer' && !byHand;
    const wasWon = run.leadershipPeriods.some(
      ({ fromUs, fromEvent }) =>
        fromUs > first.sentUs && (isRetry ? fromEvent <= sentBy : fromUs <= sentUs),
    );
    return (
      wasWon ||
      findNewMajorityWin(run, first.sentBy, sentBy) !== undefined ||
      wasIdleBeforeCommand(run, sentUs)
    );
  };
  for (const send of sends) {
    const current = groups.at(-1);
    if (current === undefined || startsAnother(send, current)) groups.push([send]);
    else current.push(send);
    lastArrivalUs = Math.max(lastArrivalUs, send.dueUs, send.endedUs);
    if (sendingEvents.has(send.endedBy)) lastReaction = Math.max(lastReaction, send.endedBy);
  }
  return groups;
}

/**
 * Returns an election's winner, and the event count at which its result is read. The winner may
 * crash before `next`, the first message of the next election, is sent. A leader that merely stays
 * in office, for example across a partition, has not won.
 */
export function findElectionResult(
  run: RunView,
  { from, sentBy }: SentMessageRecord,
  next: SentMessageRecord | undefined,
): Win {
  const limit = next?.sentBy ?? run.trace.length;
  // Bully's coordinator announces itself again, and Ω keeps its choice, without a new decision.
  const confirmed = findBelievedLeader(run, from, sentBy + 1);
  const results = run.leadershipPeriods
    .filter(({ fromEvent, fromUs }) => fromEvent !== limit && fromUs <= (next?.sentUs ?? Infinity))
    .map(({ leader, fromEvent, toEvent }) => ({
      winner: leader,
      end: Math.min(toEvent ?? Infinity, Math.max(limit, fromEvent + 1)),
    }))
    .filter(
      ({ winner, end }) =>
        (winner === confirmed && end > sentBy) ||
        (findDecision(run, winner, end)?.event ?? -1) >= sentBy,
    );
  return (
    results.findLast(({ end }) => end >= limit) ??
    results.at(-1) ??
    findNewMajorityWin(run, sentBy, limit) ??
    findCrashedWinner(run, sentBy, limit) ?? {
      winner: findChoice(run, sentBy, limit)?.value ?? null,
      end: limit,
    }
  );
}
