/**
 * Checks whether the assumptions of the ring elections held during a run: the ring is intact, no
 * message is lost, and any acknowledgments arrive in time. The check uses what actually happened in
 * the run.
 */
import type { RingParams, RingNodeState } from '../protocol/types';
import type { NodeId, NodeView, Step, Micros, WorldView } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import { createRewindableValue, createRewindableMap } from '../../../properties/rewindableState';
import type { Rewindable } from '../../../properties/rewindableState';
import type {
  PropertyAssumptionStatus,
  FaultStats,
  CheckerRunInfo,
} from '../../../properties/types';
import {
  hasStartedElection,
  getReceivedRingMessage,
  isRingMessage,
  getSentRingMessages,
  getRingNodeTransition,
  isElectionParticipant,
} from './stateAccessors';
import { describeLongestPause } from '../../../properties/describeFaults';

export const RING_ASSUMPTIONS_TEXT =
  'No node crashes or pauses, and no message is lost, duplicated or late. Overlapping elections require FIFO channels.';

/** Tracks the messages and initiators of the current ring election. */
export interface RingElectionTracker {
  readonly memory: readonly Rewindable[];
  see(step: Step): void;
  /** True if no election message is in flight and no live node may still resend one. */
  isOver(world: WorldView): boolean;
  /** True if a node started another election before the current one was over. */
  hasOverlap(): boolean;
  /**
   * The nodes that initiated the current election, in order. Excludes nodes that joined because of
   * a message.
   */
  initiators(): readonly NodeId[];
  /** The time at which a node last started an election, or null if none has. */
  lastStartUs(): Micros | null;
  /** The numbers of election and announcement messages sent in the current election. */
  counts(): { readonly election: number; readonly announced: number };
  /** Call this when an election is over, so that the next one is counted separately. */
  reset(): void;
  /**
   * Describes an interrupted election that was already in progress when checking began. Returns an
   * empty string if there was none.
   */
  unfinishedElection(): string;
  /**
   * Describes the first node that started an election while a leader was still being announced.
   * Returns an empty string if none did.
   */
  lateStart(): string;
  /**
   * Describes the first ACK timeout that was shorter than configured, as a scenario's random first
   * timers can be. Returns an empty string if there was none.
   */
  shortAckTimeout(): string;
}

interface MessageCounts {
  readonly election: number;
  readonly announced: number;
}

/**
 * A node that is waiting for an ACK resends its message to the next node when the ACK timeout
 * expires.
 */
function isAwaitingAck({ up, state }: NodeView): boolean {
  return up && (state as RingNodeState).unacked.length > 0;
}

/** True if an ACK timer fires before even one set at time 0 could have run its full length. */
function isShortAckTimeout({ event, params }: Step): boolean {
  return event.timer?.name === 'ackWait' && event.us < ((params as RingParams).ackWaitUs ?? 0);
}

export function createRingElectionTracker(candidates: readonly NodeId[]): RingElectionTracker {
  const inFlight = createRewindableMap<'n', number>();
  const initiators = createRewindableValue<readonly NodeId[]>([]);
  const lastStart = createRewindableMap<'us', Micros>();
  const counted = createRewindableValue<MessageCounts>({ election: 0, announced: 0 });
  const unfinishedElection = createRewindableValue<string | null>(null);
  const lateStart = createRewindableValue('');
  const shortAckTimeout = createRewindableValue('');
  const overlap = createRewindableValue(false);
  const checkInitialState = (step: Step): void => {
    if (unfinishedElection.now !== null) return;
    const participant = candidates.find((id) => {
      if (id === step.node && step.before !== null)
        return isElectionParticipant(step.before as RingNodeState);
      const state = step.world.node(id).state as RingNodeState | null;
      return state !== null && id !== step.node && isElectionParticipant(state);
    });
    unfinishedElection.now =
      participant === undefined
        ? ''
        : formatClause`${participant} was still a participant in an earlier election`;
  };
  return {
    memory: [
      inFlight,
      initiators,
      lastStart,
      counted,
      unfinishedElection,
      lateStart,
      shortAckTimeout,
      overlap,
    ],
    see: (step) => {
      checkInitialState(step);
      if (isShortAckTimeout(step) && shortAckTimeout.now === '')
        shortAckTimeout.now = formatClause`the first ACK timeout of ${step.node} expired early`;
      const { kind, message: index } = step.event;
      const isEnd =
        (kind === 'deliver' || kind === 'drop') && index !== null && isRingMessage(step.message);
      const sentCount = step.effects.filter(
        (effect) => effect.do === 'send' && effect.sent >= 0 && isRingMessage(effect.message),
      ).length;
      if (isEnd || sentCount > 0)
        inFlight.set('n', (inFlight.get('n') ?? 0) + sentCount - (isEnd ? 1 : 0));
      const transition = getRingNodeTransition(step);
      if (transition !== null && hasStartedElection(step)) {
        lastStart.set('us', step.event.us);
        if (getReceivedRingMessage(step) === null) {
          initiators.now = [...initiators.now, transition.node];
          const isAnnounced = counted.now.announced > 0;
          if (isAnnounced || isElectionParticipant(transition.before)) overlap.now = true;
          if (isAnnounced && lateStart.now === '') {
            lateStart.now = formatClause`${transition.node} started an election while an announcement was circulating`;
          }
        }
      }
      const messages = getSentRingMessages(step);
      if (messages.length === 0) return;
      const announced = messages.filter(({ type }) => type === 'ELECTED' || type === 'COORDINATOR');
      counted.now = {
        election: counted.now.election + messages.length - announced.length,
        announced: counted.now.announced + announced.length,
      };
    },
    isOver: (world) =>
      (inFlight.get('n') ?? 0) === 0 && !candidates.some((id) => isAwaitingAck(world.node(id))),
    hasOverlap: () => overlap.now,
    initiators: () => initiators.now,
    lastStartUs: () => lastStart.get('us') ?? null,
    counts: () => counted.now,
    reset: () => {
      initiators.now = [];
      overlap.now = false;
      counted.now = { election: 0, announced: 0 };
    },
    unfinishedElection: () => unfinishedElection.now ?? '',
    lateStart: () => lateStart.now,
    shortAckTimeout: () => shortAckTimeout.now,
  };
}

function findUnmetAssumption(faultStats: FaultStats, { ackWaitUs }: RingParams): string {
  if (faultStats.crashes > 0) return 'a node crashed';
  if (faultStats.lost > 0) return 'a message was lost';
  if (faultStats.duplicated > 0) return 'a message was duplicated';
  if (faultStats.cut > 0) return 'a message was dropped because a network link was down';
  if (faultStats.blocked > 0) return 'a message was blocked';
  if (faultStats.byHand > 0) return 'messages or timers were scheduled manually';
  if (ackWaitUs === null) return '';
  if (faultStats.pauseUsMax > 0) return describeLongestPause(faultStats);
  if (faultStats.fastestPpm !== faultStats.slowestPpm) return 'clocks drifted';
  // A round trip must be strictly shorter than the ACK timeout, which leaves a small margin for
  // slow clocks.
  if (faultStats.delayUsMax * 2 >= ackWaitUs)
    return 'an acknowledgment can arrive after the ACK timeout';
  return '';
}

/**
 * Reports whether the run has met the assumptions of properties G2 to G4 (correct winner,
 * termination and message count).
 */
export function checkRingAssumptions(
  run: CheckerRunInfo,
  faultStats: FaultStats,
  world: WorldView,
  { unfinishedElection, lateStart, shortAckTimeout }: RingElectionTracker,
): PropertyAssumptionStatus {
  // The ring consists of all nodes, even if only some of them are being checked.
  const ring = world.candidates;
  const down = ring.find((id) => !world.node(id).up);
  const areAllLinksUp = ring.every((a) => ring.every((b) => a === b || world.linked(a, b)));
  const params = run.params as RingParams;
  const why =
    findUnmetAssumption(faultStats, params) ||
    (down === undefined ? '' : formatClause`${down} is down, so the ring is broken`) ||
    (areAllLinksUp ? '' : 'a network link is down') ||
    (world.holding.length > 0 ? 'messages or timers are being held manually' : '') ||
    unfinishedElection() ||
    shortAckTimeout() ||
    // The passive variant assumes that no node becomes a candidate while a winner is being
    // announced, because the announcement would ignore that candidate.
    (params.variant === 'passive' ? lateStart() : '') ||
    // An election message that overtakes the announcement is discarded as part of the previous election.
    (faultStats.reordered > 0 && lateStart() !== ''
      ? `${lateStart()}, and messages were reordered`
      : '');
  return { held: why === '', why };
}
