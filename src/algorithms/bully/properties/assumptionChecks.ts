/**
 * Checks whether Bully's assumptions held during a run: delays fit within the timeouts, no messages
 * are lost and no node pauses. The check uses what actually happened in the run.
 */
import type { BullyParams, GarciaMolinaState } from '../protocol/types';
import type { NodeId, Step, Micros } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import { createRewindableValue, createRewindableMap } from '../../../properties/rewindableState';
import type { Rewindable } from '../../../properties/rewindableState';
import type { PropertyAssumptionStatus, FaultStats } from '../../../properties/types';
import {
  isElectionMessageType,
  isGarciaMolinaVariant,
  getBullyNodeTransition,
} from './stateAccessors';
import type { AnyBullyParams } from './stateAccessors';
import { listParamSets } from '../../../properties/paramHistory';
import { describeLongestPause } from '../../../properties/describeFaults';

export const BULLY_ASSUMPTIONS_TEXT =
  'Every reply arrives before its timeout, no messages are lost, the network is not partitioned, clocks run at the same rate, and no node pauses for long.';

/**
 * Tracks the data needed to check Bully's assumptions: messages in flight, timers that the user
 * fired early or held back, and timeout settings.
 */
export interface BullyAssumptionTracker {
  /**
   * The tracker's mutable state. It must be rewound whenever the property checker that owns the
   * tracker is rewound.
   */
  readonly memory: readonly Rewindable[];
  see(step: Step): void;
  /** The number of election messages in flight. */
  countInFlight(): number;
  /** Every timeout setting used so far. The user can change the settings during a run. */
  readonly timeouts: TimeoutHistory;
  /**
   * Describes how the user interfered with a timeout, so that its expiry no longer proves a crash.
   * Returns an empty string if the user did not.
   */
  describeInterference(): string;
}

/** Every parameter set that the run has used, starting with the initial one. */
interface TimeoutHistory {
  all(): readonly AnyBullyParams[];
  /** Returns the largest value that each timeout has had in this run, for computing time bounds. */
  longest(): AnyBullyParams;
}

function getLongest(
  sets: readonly AnyBullyParams[],
  name: keyof AnyBullyParams & `${string}Us`,
): Micros {
  return sets.reduce((longest, params) => Math.max(longest, params[name]), 0);
}

function createTimeoutHistory(
  first: AnyBullyParams,
): TimeoutHistory & { see(step: Step): void; memory: Rewindable[] } {
  const versions = createRewindableValue<readonly AnyBullyParams[]>([first]);
  const longest = createRewindableValue(first);
  const periodsSeen = createRewindableValue(0);
  return {
    memory: [versions, longest, periodsSeen],
    see: ({ world }) => {
      if (periodsSeen.now === world.paramHistory.length) return;
      periodsSeen.now = world.paramHistory.length;
      const sets = listParamSets<AnyBullyParams>(world);
      // A node that waits for COORDINATOR must allow for the reply timeout of any higher node.
      versions.now = [
        ...sets,
        ...listParamSets<AnyBullyParams>(world, (own, all) => ({
          ...own,
          okWaitUs: getLongest(all, 'okWaitUs'),
        })),
      ];
      longest.now = {
        ...first,
        okWaitUs: getLongest(sets, 'okWaitUs'),
        coordinatorWaitUs: getLongest(sets, 'coordinatorWaitUs'),
        pingEveryUs: getLongest(sets, 'pingEveryUs'),
        pingWaitUs: getLongest(sets, 'pingWaitUs'),
      };
    },
    all: () => versions.now,
    longest: () => longest.now,
  };
}

export function createBullyAssumptionTracker(params: AnyBullyParams): BullyAssumptionTracker {
  const waits = createTimeoutHistory(params);
  const count = createRewindableMap<'afloat', number>();
  /** The time at which each node's reply timeout is due. */
  const deadlines = createRewindableMap<NodeId, Micros>();
  const earlyTimeoutReason = createRewindableMap<'why', string>();
  const isHolding = createRewindableValue(false);

  const trackMessages = (step: Step): void => {
    const { kind, message } = step.event;
    const isEnd = (kind === 'deliver' || kind === 'drop') && message !== null;
    let change = isEnd && isElectionMessageType(step.message?.type) ? -1 : 0;
    for (const effect of step.effects) {
      if (effect.do === 'send' && effect.sent >= 0 && isElectionMessageType(effect.message.type))
        change += 1;
    }
    count.set('afloat', (count.get('afloat') ?? 0) + change);
  };
  /**
   * Garcia-Molina variant: a call that is forced to time out early does not prove that the callee
   * is down.
   */
  const trackCallTimeouts = (step: Step): void => {
    const { node, event, before } = step;
    if (node === null || before === null) return;
    const { stage } = before as GarciaMolinaState;
    const isOpen = stage !== null && stage !== 'asking';
    if (event.kind === 'timer' && event.timer?.name === 'callWait' && isOpen) {
      if (event.us < (deadlines.get(node) ?? 0))
        earlyTimeoutReason.set('why', formatClause`${node} gave up on a call early`);
    }
    for (const effect of step.effects) {
      if (effect.do !== 'setTimer' || effect.name !== 'callWait') continue;
      const armed = step.world.node(node).timers.find((timer) => timer.name === 'callWait');
      if (armed !== undefined) deadlines.set(node, armed.dueUs);
    }
  };
  const trackOkTimeouts = (step: Step): void => {
    const { node, event } = step;
    const transition = getBullyNodeTransition(step);
    if (node === null || transition === null) return;
    if (event.kind === 'timer' && event.timer?.name === 'okWait') {
      const isEarly = event.us < (deadlines.get(node) ?? 0);
      if (isEarly && transition.before.status === 'electing') {
        earlyTimeoutReason.set(
          'why',
          formatClause`${node} timed out early while waiting for an OK`,
        );
      }
    }
    if (event.kind === 'timer' && event.timer?.name === 'pingWait') {
      const { leader, awaitingPong } = transition.before;
      const { shortcut } = step.params as BullyParams;
      // Wrongly suspecting the leader is harmless unless the `shortcut` option is on. Without that
      // option, the leader receives ELECTION too and replies.
      const isWrong = leader !== null && leader !== node && step.world.node(leader).up;
      if (shortcut && isWrong && (!awaitingPong || step.byHand)) {
        earlyTimeoutReason.set(
          'why',
          formatClause`${node} suspected a coordinator that was still alive`,
        );
      }
    }
    for (const effect of step.effects) {
      if (effect.do !== 'setTimer' || effect.name !== 'okWait') continue;
      const armed = step.world.node(node).timers.find((timer) => timer.name === 'okWait');
      if (armed !== undefined) deadlines.set(node, armed.dueUs);
    }
  };

  return {
    memory: [count, deadlines, earlyTimeoutReason, isHolding, ...waits.memory],
    see: (step) => {
      isHolding.now = step.world.holding.length > 0;
      waits.see(step);
      trackMessages(step);
      if (isGarciaMolinaVariant(step.params)) trackCallTimeouts(step);
      else trackOkTimeouts(step);
    },
    countInFlight: () => count.get('afloat') ?? 0,
    timeouts: waits,
    describeInterference: () =>
      isHolding.now
        ? 'messages or timers are being held manually'
        : (earlyTimeoutReason.get('why') ?? ''),
  };
}

/**
 * Explains why a reply could arrive after its timeout with these parameters. Returns an empty
 * string if no reply can be late.
 */
function describeTimingViolation(params: AnyBullyParams, faultStats: FaultStats): string {
  const { okWaitUs, coordinatorWaitUs } = params;
  // In the Garcia-Molina variant, a false suspicion only costs an extra election, so the ping
  // timeout is not checked.
  const pingWaitUs = isGarciaMolinaVariant(params) ? okWaitUs : params.pingWaitUs;
  const { slowestPpm, fastestPpm, pauseUsMax, delayUsMax: delayUs } = faultStats;
  if (fastestPpm * 100 > slowestPpm * 101) return 'clocks drifted';
  const fits = (waitUs: Micros, neededUs: Micros): boolean =>
    waitUs * slowestPpm >= neededUs * fastestPpm;
  const ms = delayUs / 1000;
  if (!fits(okWaitUs, 2 * delayUs)) {
    return `a message took ${ms} ms, so a round trip can exceed the ${okWaitUs / 1000} ms reply timeout`;
  }
  if (!fits(pingWaitUs, 2 * delayUs)) {
    return `a message took ${ms} ms, so a round trip can exceed the ${pingWaitUs / 1000} ms ping timeout`;
  }
  if (!isGarciaMolinaVariant(params) && !fits(coordinatorWaitUs, okWaitUs + 2 * delayUs)) {
    return 'an election can take longer than the COORDINATOR timeout';
  }
  // A paused node replies late, however fast the network is.
  if (pauseUsMax > 0 && !fits(Math.min(okWaitUs, pingWaitUs), 2 * delayUs + pauseUsMax)) {
    return describeLongestPause(faultStats);
  }
  return '';
}

/**
 * Describes the first of Bully's assumptions that the run violated, ignoring network partitions.
 * Returns an empty string if there is none.
 */
export function findUnmetAssumptionIgnoringPartitions(
  faultStats: FaultStats,
  tracker: BullyAssumptionTracker,
): string {
  if (faultStats.lost > 0) return 'a message was lost';
  if (faultStats.duplicated > 0) return 'a message was duplicated';
  if (faultStats.blocked > 0) return 'messages were blocked';
  if (faultStats.byHand > 0) return 'messages or timers were scheduled manually';
  const timingViolation = tracker.timeouts
    .all()
    .map((params) => describeTimingViolation(params, faultStats))
    .find((why) => why !== '');
  return timingViolation ?? tracker.describeInterference();
}

/** Reports whether all of Bully's assumptions have held so far. */
export function checkBullyAssumptions(
  faultStats: FaultStats,
  tracker: BullyAssumptionTracker,
): PropertyAssumptionStatus {
  const wasCut = faultStats.partitions > 0 || faultStats.cut > 0;
  const cut = faultStats.wasDivided ? 'the network was partitioned' : 'a network link was down';
  const why = wasCut ? cut : findUnmetAssumptionIgnoringPartitions(faultStats, tracker);
  return { held: why === '', why };
}
