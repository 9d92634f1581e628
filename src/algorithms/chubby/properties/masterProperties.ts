/**
 * Chubby's master properties: one master per epoch (M1), one valid lease at a time (C1), and timely
 * election (C6).
 */
import type { ChubbyParams, ChubbyReplicaState } from '../protocol/types';
import type { NodeId, Step, WorldView } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableValue,
  createRewindableMap,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import { createFailoverProperty } from '../../../properties/election/failoverProperty';
import { findLargestLiveGroup } from '../../../properties/livenessConditionHelpers';
import type { FaultStats, Property } from '../../../properties/types';
import {
  DURABILITY_ASSUMPTION_TEXT,
  explainClockDriftViolation,
  explainDiskWipeViolation,
  isActiveMaster,
  hasValidMasterLease,
  getLocalTime,
  getChubbyReplicaTransition,
} from './stateAccessors';

export const oneMasterPerEpochProperty: Property = {
  id: 'M1',
  kind: 'MUST',
  claim: 'Each epoch has at most one master.',
  assumes: DURABILITY_ASSUMPTION_TEXT,
  unless: explainDiskWipeViolation,
  source: 'Burrows 2006, section 2.9: a new master picks a new epoch number',
  start: () => {
    const masterOf = createRewindableMap<number, string>();
    return createStatefulChecker([masterOf], {
      see: (step) => {
        const transition = getChubbyReplicaTransition(step);
        if (transition === null || !isActiveMaster(transition.after)) return null;
        const { epoch } = transition.after.stable.database;
        const name = formatClause`${transition.node} (ballot ${transition.after.ballot})`;
        const first = masterOf.get(epoch);
        if (first === undefined) masterOf.set(epoch, name);
        if (first === undefined || first === name) return null;
        return createViolation(
          step,
          formatClause`${name} is the master in epoch ${epoch}, which already belonged to ${first}`,
          [transition.node],
        );
      },
    });
  },
};

export const oneValidLeaseProperty: Property = {
  id: 'C1',
  kind: 'IF',
  claim: 'There are never two masters at the same time.',
  assumes: 'Clocks run at nearly the same rate, and no disk is wiped.',
  source:
    'Burrows 2006, section 2.1: replicas promise not to elect a different master during the lease',
  start: (run) => {
    /** Replicas that believe they are the master. */
    const masters = createRewindableValue<readonly NodeId[]>([]);
    const trackMasters = (step: Step): void => {
      const transition = getChubbyReplicaTransition(step);
      if (transition === null) return;
      const isMaster = transition.after.role === 'master';
      if (isMaster === masters.now.includes(transition.node)) return;
      const others = masters.now.filter((id) => id !== transition.node);
      masters.now = isMaster ? [...others, transition.node] : others;
    };
    return createStatefulChecker([masters], {
      see: (step) => {
        trackMasters(step);
        if (masters.now.length < 2) return null;
        const { world } = step;
        const valid = masters.now.filter((id) => {
          const { up, state } = world.node(id);
          return up && hasValidMasterLease(state as ChubbyReplicaState, getLocalTime(step, id));
        });
        if (valid.length < 2) return null;
        return createViolation(
          step,
          formatClause`${valid.join(' and ')} both hold a valid master lease`,
          valid,
        );
      },
      assumed: (faultStats, world) => {
        const why =
          explainClockDriftViolation(faultStats, run.params as ChubbyParams) ||
          explainDiskWipeViolation(faultStats, world);
        return { held: why === '', why };
      },
    });
  },
};

const CLIENT_REPLY_TYPES: readonly string[] = ['KEEPALIVE_REPLY', 'OPENED', 'LOCK', 'CONTENTS_SET'];

export const noServiceAfterLeaseProperty: Property = {
  id: 'C8',
  kind: 'MUST',
  isInternal: true,
  claim: 'A master does not serve clients after its lease has expired.',
  assumes: '',
  source: 'Burrows 2006, section 2.1: the master lease',
  start: () =>
    createStatefulChecker([], {
      see: (step) => {
        const transition = getChubbyReplicaTransition(step);
        if (
          transition === null ||
          hasValidMasterLease(transition.after, getLocalTime(step, transition.node))
        )
          return null;
        for (const effect of step.effects) {
          if (effect.do !== 'send' || !CLIENT_REPLY_TYPES.includes(effect.message.type)) continue;
          const why = formatClause`${transition.node} sends ${effect.message.type} without a valid lease`;
          return createViolation(step, why, [transition.node]);
        }
        return null;
      },
    }),
};

/**
 * A master must be elected within this many periods, each one lease plus one backoff long. The
 * limit allows for occasional split votes.
 */
const LEASES_TO_ELECT = 20;

/** Explains why no master can be elected; returns '' if one can. */
function explainNoQuorum(world: WorldView, voters: readonly NodeId[]): string {
  const live = findLargestLiveGroup(world);
  if (live.length * 2 <= voters.length)
    return 'no majority of nodes is running and able to communicate';
  const isFullyConnected = live.every((a) => live.every((b) => a === b || world.linked(a, b)));
  return isFullyConnected ? '' : 'the nodes in the majority are not fully connected';
}

/**
 * Explains why messages, disks or clocks were too slow for an election; returns '' if they were
 * not.
 */
function explainTimingFailure(params: ChubbyParams, faultStats: FaultStats): string {
  const { leaseUs, marginPpm, renewEveryUs, backoffUs } = params;
  const trustUs = leaseUs - (leaseUs / 1_000_000) * marginPpm;
  const roundTripUs = 2 * faultStats.delayUsMax + 2 * faultStats.writeUsMax;
  if (renewEveryUs + 3 * roundTripUs > trustUs) return 'renewals take too long for the lease';
  if (backoffUs[1] - backoffUs[0] < 5 * (faultStats.delayUsMax + faultStats.writeUsMax)) {
    return 'the backoff range is too narrow to prevent repeated split votes';
  }
  return explainClockDriftViolation(faultStats, params);
}

export const masterEventuallyElectedProperty: Property = createFailoverProperty<ChubbyParams>({
  id: 'C6',
  claim: 'A master is elected soon after the last fault.',
  assumes:
    'A majority is running and fully connected, no messages are lost or held, and message delays are short.',
  source: 'Burrows 2006, sections 2.1 and 4.1: elections take a few seconds',
  findAvailabilityProblem: explainNoQuorum,
  findTimingProblem: explainTimingFailure,
  getTimeLimitUs: ({ leaseUs, backoffUs }) => LEASES_TO_ELECT * (leaseUs + backoffUs[1]),
  formatViolation: (ms) =>
    formatClause`there has been no master for ${ms} ms, even though a majority is running and connected`,
  manualControlTexts: {
    holding: 'messages or timers are being held manually',
    scheduled: 'messages or timers were scheduled manually',
  },
});
