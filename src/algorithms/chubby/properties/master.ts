/**
 * Chubby's master properties: one master per epoch (M1), one valid lease at a time (C1), no service
 * without a lease (C8), and timely election (C6).
 */
import type { Micros, NodeId, WorldView } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { formatRoundedTime } from '../../../lib/textFormats';
import { defineProperty } from '../../../properties/defineProperty';
import { createFailoverProperty } from '../../../properties/election/failoverProperty';
import { findLargestLiveGroup } from '../../../properties/livenessConditionHelpers';
import { createRewindableMap, createRewindableValue } from '../../../properties/rewindableState';
import type { FaultStats } from '../../../properties/types';
import type { Params, ReplicaState } from '../protocol/types';
import {
  DURABILITY_ASSUMPTION,
  describeDrift,
  describeWipedReplica,
  findFirstSentType,
  getLocalTime,
  getReplicaTransition,
  isActiveMaster,
  hasClients,
} from './stateAccessors';
import { formatClaimants } from '../../../properties/formatClaimants';

/** True for a master whose lease has not expired by its own clock. */
function hasValidLease({ role, leaseEnd }: ReplicaState, now: Micros): boolean {
  return role === 'master' && leaseEnd !== null && now < leaseEnd;
}

export const oneMasterPerEpoch = defineProperty({
  id: 'M1',
  claim: 'Each epoch has at most one master.',
  assumes: DURABILITY_ASSUMPTION,
  unless: describeWipedReplica,
  source: 'Burrows 2006, section 2.9: a new master picks a new epoch number',
  memory: () => ({ masterOf: createRewindableMap<number, string>() }),
  holds(step, { masterOf }) {
    const transition = getReplicaTransition(step);
    if (transition === null || !isActiveMaster(transition.after)) return true;
    const { epoch } = transition.after.stable.database;
    const name = `${formatNode(transition.node)} (ballot ${transition.after.ballot})`;
    const first = masterOf.get(epoch);
    if (first === undefined) masterOf.set(epoch, name);
    if (first === undefined || first === name) return true;
    return `${name} is the master in epoch ${epoch}, which already belonged to ${first}`;
  },
});

export const oneValidLease = defineProperty({
  id: 'C1',
  kind: 'IF',
  claim: 'There are never two masters at the same time.',
  assumes: 'Clocks run at nearly the same rate, and no disk is wiped.',
  source:
    'Burrows 2006, section 2.1: replicas promise not to elect a different master during the lease',
  rules: ['RN3'],
  memory: (run) => ({
    params: run.params as Params,
    /** Replicas that believe they are the master. */
    masters: createRewindableValue<readonly NodeId[]>([]),
  }),
  holds(step, { masters }) {
    const transition = getReplicaTransition(step);
    if (transition !== null) {
      const { node, after } = transition;
      const isMaster = after.role === 'master';
      if (isMaster !== masters.now.includes(node))
        masters.now = isMaster ? [...masters.now, node] : masters.now.filter((id) => id !== node);
    }
    if (masters.now.length < 2) return true;
    const valid = masters.now.filter((id) => {
      const { up, state } = step.world.node(id);
      return up && hasValidLease(state as ReplicaState, getLocalTime(step, id));
    });
    if (valid.length < 2) return true;
    return {
      why: `${formatClaimants(valid)} hold a valid master lease`,
      nodes: valid,
    };
  },
  findUnmetAssumption: ({ params }, faultStats, world) =>
    describeDrift(faultStats, params) || describeWipedReplica(faultStats, world),
});

const CLIENT_REPLY_TYPES = ['KEEPALIVE_REPLY', 'OPENED', 'LOCK', 'CONTENTS_SET'];

export const noServiceAfterLease = defineProperty({
  id: 'C8',
  appliesTo: hasClients,
  isInternal: true,
  claim: 'A master does not serve clients after its lease has expired.',
  source: 'Burrows 2006, section 2.1: the master lease',
  holds(step) {
    const transition = getReplicaTransition(step);
    if (transition === null) return true;
    const { node, after } = transition;
    if (hasValidLease(after, getLocalTime(step, node))) return true;
    const reply = findFirstSentType(step, CLIENT_REPLY_TYPES);
    return reply === null || `${formatNode(node)} sends ${reply} without a valid lease`;
  },
});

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
  return isFullyConnected ? '' : 'the largest group of nodes is not fully connected';
}

/**
 * Explains why messages, disks or clocks were too slow for an election; returns '' if they were
 * not.
 */
function explainTimingFailure(params: Params, faultStats: FaultStats): string {
  const { leaseUs, marginPpm, renewEveryUs, backoffUs } = params;
  const trustUs = leaseUs - (leaseUs / 1_000_000) * marginPpm;
  const roundTripUs = 2 * faultStats.delayUsMax + 2 * faultStats.writeUsMax;
  if (renewEveryUs + 3 * roundTripUs > trustUs) return 'renewals take too long for the lease';
  if (backoffUs[1] - backoffUs[0] < 5 * (faultStats.delayUsMax + faultStats.writeUsMax)) {
    return 'the backoff range is too narrow to prevent repeated split votes';
  }
  return describeDrift(faultStats, params);
}

export const eventualMaster = createFailoverProperty<Params>({
  id: 'C6',
  claim: 'A master is elected soon after the last fault.',
  assumes:
    'A majority is running and fully connected, no messages are lost or held, and message delays are short.',
  source: 'Burrows 2006, sections 2.1 and 4.1: elections take a few seconds',
  findAvailabilityProblem: explainNoQuorum,
  findTimingProblem: explainTimingFailure,
  getTimeLimitUs: ({ leaseUs, backoffUs }) => LEASES_TO_ELECT * (leaseUs + backoffUs[1]),
  formatViolation: (ms) =>
    `there has been no master for ${formatRoundedTime(ms)}, even though a majority is running and connected`,
  manualControlTexts: {
    holding: 'messages or timers are being held manually',
    scheduled: 'messages or timers were scheduled manually',
  },
});
