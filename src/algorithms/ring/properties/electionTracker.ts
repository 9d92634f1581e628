/**
 * Tracks the current election for properties G2 to G4, and checks whether their assumptions held
 * during the run: the ring is intact, no message is lost, and any acknowledgments arrive in time.
 */
import type { NodeId, NodeView, Step, Micros, WorldView } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { describeLongestPause } from '../../../properties/describeFaults';
import { explainForAnyParams, listParamSets } from '../../../properties/paramHistory';
import { createRewindableValue } from '../../../properties/rewindableState';
import type { FaultStats, CheckerRunInfo } from '../../../properties/types';
import type { Params, State } from '../protocol/types';
import {
  getParams,
  getReceivedMessage,
  getSentMessages,
  getTransition,
  hasStartedElection,
  isAnnouncement,
  isParticipant,
  isRingMessage,
} from './stateAccessors';

export const ASSUMPTIONS =
  'No node crashes or pauses, and no message is lost, duplicated or late. Overlapping elections require FIFO channels.';

export function createTracker(run: CheckerRunInfo) {
  return {
    run,
    inFlight: createRewindableValue(0),
    /** The nodes that initiated the current election, in order. Excludes nodes that joined because of a message. */
    initiators: createRewindableValue<readonly NodeId[]>([]),
    /** The numbers of election and announcement messages sent in the current election. */
    counts: createRewindableValue({ election: 0, announced: 0 }),
    /** True if a node started another election before the current one was over. */
    hasOverlap: createRewindableValue(false),
    /** The time at which a node last became a candidate, or null if none has. */
    lastStartUs: createRewindableValue<Micros | null>(null),
    /** Describes an election that was already in progress when checking began. Null before the first step. */
    unfinishedElection: createRewindableValue<string | null>(null),
    /** Describes the first node that started or joined an election while a leader was still being announced. */
    lateStart: createRewindableValue(''),
    /** Describes the first ACK timeout that was shorter than configured, as a scenario's random first timers can be. */
    shortAckTimeout: createRewindableValue(''),
  };
}

export type Tracker = ReturnType<typeof createTracker>;

/**
 * A node that is waiting for an ACK resends its message to the next node when the ACK timeout
 * expires.
 */
function isAwaitingAck({ up, state }: NodeView): boolean {
  return up && (state as State).unacked.length > 0;
}

/** True if an ACK timer fires before even one set at time 0 could have run its full length. */
function isShortAckTimeout({ event, params }: Step): boolean {
  return event.timer?.name === 'ackWait' && event.us < ((params as Params).ackWaitUs ?? 0);
}

function describeUnfinishedElection(step: Step, candidates: readonly NodeId[]): string {
  const participant = candidates.find((id) => {
    const state = id === step.node ? step.before : step.world.node(id).state;
    return state !== null && isParticipant(state as State);
  });
  if (participant === undefined) return '';
  return `${formatNode(participant)} was still a participant in an earlier election`;
}

function trackStart(step: Step, tracker: Tracker): void {
  const transition = getTransition(step);
  if (transition === null || !hasStartedElection(step)) return;
  const { lastStartUs, initiators, counts, hasOverlap, lateStart } = tracker;
  lastStartUs.now = step.event.us;
  if (getReceivedMessage(step) !== null) return;
  initiators.now = [...initiators.now, transition.node];
  const isAnnounced = counts.now.announced > 0;
  if (isAnnounced || isParticipant(transition.before)) hasOverlap.now = true;
  if (isAnnounced && lateStart.now === '')
    lateStart.now = `${formatNode(transition.node)} started an election while an announcement was circulating`;
}

/** In these variants, a message that arrives after the announcement looks like the start of another election. */
const REJOINING_VARIANTS: readonly Params['variant'][] = ['chang-roberts', 'hirschberg-sinclair'];

function trackLateMessage(step: Step, { counts, lateStart }: Tracker): void {
  if (counts.now.announced === 0 || !REJOINING_VARIANTS.includes(getParams(step).variant)) return;
  const transition = getTransition(step);
  if (transition !== null && !isParticipant(transition.before) && isParticipant(transition.after))
    lateStart.now ||= `an election message reached ${formatNode(transition.node)} after the announcement`;
}

function trackMessages(step: Step, { inFlight, counts, unfinishedElection }: Tracker): void {
  const { kind, message: index } = step.event;
  const isEnd =
    (kind === 'deliver' || kind === 'drop') && index !== null && isRingMessage(step.message);
  const sentCount = step.effects.filter(
    (effect) => effect.do === 'send' && effect.sent >= 0 && isRingMessage(effect.message),
  ).length;
  if (isEnd && inFlight.now === 0)
    unfinishedElection.now ||= 'a message from an earlier election was still in flight';
  inFlight.now += sentCount - (isEnd ? 1 : 0);
  const messages = getSentMessages(step);
  if (messages.length === 0) return;
  const announced = messages.filter(isAnnouncement).length;
  counts.now = {
    election: counts.now.election + messages.length - announced,
    announced: counts.now.announced + announced,
  };
}

export function track(step: Step, tracker: Tracker): void {
  const { run, unfinishedElection, shortAckTimeout } = tracker;
  unfinishedElection.now ??= describeUnfinishedElection(step, run.candidates);
  if (isShortAckTimeout(step) && shortAckTimeout.now === '')
    shortAckTimeout.now = `the first ACK timeout of ${formatNode(step.node)} expired early`;
  trackStart(step, tracker);
  trackLateMessage(step, tracker);
  trackMessages(step, tracker);
}

/** True if an election has started, none of its messages is in flight, and no live node may still resend one. */
export function hasElectionEnded(
  { run, initiators, inFlight }: Tracker,
  world: WorldView,
): boolean {
  if (initiators.now.length === 0 || inFlight.now !== 0) return false;
  return !run.candidates.some((id) => isAwaitingAck(world.node(id)));
}

/** Call this when an election has ended, so that the next one is counted separately. */
export function resetElection({ initiators, hasOverlap, counts }: Tracker): void {
  initiators.now = [];
  hasOverlap.now = false;
  counts.now = { election: 0, announced: 0 };
}

function describeFault(faultStats: FaultStats, { ackWaitUs }: Params): string {
  if (faultStats.crashes > 0) return 'a node crashed';
  if (faultStats.lost > 0) return 'a message was lost';
  if (faultStats.duplicated > 0) return 'a message was duplicated';
  if (faultStats.cut > 0) return 'a message was dropped on a cut link';
  if (faultStats.blocked > 0) return 'a message was blocked';
  if (faultStats.byHand > 0) return 'messages or timers were scheduled or dropped manually';
  if (ackWaitUs === null) return '';
  if (faultStats.pauseUsMax > 0) return describeLongestPause(faultStats);
  if (faultStats.fastestPpm !== faultStats.slowestPpm) return 'clocks drifted';
  // A round trip must be strictly shorter than the ACK timeout, which leaves a small margin for
  // slow clocks.
  if (faultStats.delayUsMax * 2 >= ackWaitUs)
    return 'an acknowledgment can arrive after the ACK timeout';
  return '';
}

/** Returns the first assumption that the run has not met, or an empty string. */
export function findUnmetAssumption(
  { run, unfinishedElection, lateStart, shortAckTimeout }: Tracker,
  faultStats: FaultStats,
  world: WorldView,
): string {
  // The ring consists of all nodes, even if only some of them are being checked.
  const ring = world.candidates;
  const down = ring.find((id) => !world.node(id).up);
  const areAllLinksUp = ring.every((a) => ring.every((b) => a === b || world.linked(a, b)));
  const params = run.params as Params;
  return (
    // Failure detection can turn ACKs on during a run.
    explainForAnyParams(listParamSets<Params>(world), (one) => describeFault(faultStats, one)) ||
    (down === undefined ? '' : `${formatNode(down)} is down, so the ring is broken`) ||
    (areAllLinksUp ? '' : 'a network link is down') ||
    (world.holding.length > 0 ? 'messages or timers are being held manually' : '') ||
    unfinishedElection.now ||
    shortAckTimeout.now ||
    // The passive variant assumes that no node becomes a candidate while a winner is being
    // announced, because the announcement would ignore that candidate.
    (params.variant === 'passive' ? lateStart.now : '') ||
    // An election message that overtakes the announcement is discarded as part of the previous election.
    (faultStats.reordered > 0 && lateStart.now !== ''
      ? `${lateStart.now}, and messages were reordered`
      : '')
  );
}
