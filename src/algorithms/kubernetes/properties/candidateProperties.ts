/**
 * Properties of Kubernetes candidates: when they may take over (K2), when they must step down (K5),
 * liveness (K6), and at most one leader at a time (K7).
 */
import type { GetLeaseReply, KubernetesParams, LeaseWriteReply } from '../protocol/types';
import type { NodeId, Step, Micros, WorldView } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableValue,
  createRewindableMap,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import { createFailoverProperty } from '../../../properties/election/failoverProperty';
import type { FaultStats, Property } from '../../../properties/types';
import {
  getKubernetesCandidateTransition,
  explainDiskWipeViolation,
  getLocalTime,
  getKubernetesParams,
  SERVER,
} from './stateAccessors';
import { explainForAnyParams, listParamSets } from '../../../properties/paramHistory';
import { describeLongestPause } from '../../../properties/describeFaults';

const isStartOrRestart = ({ event }: Step): boolean =>
  event.kind === 'start' || event.kind === 'restart';

/**
 * Returns the reply delivered in this step if it matches the candidate's pending request, otherwise
 * null.
 */
function getAwaitedReply<M>(step: Step, ...types: readonly string[]): M | null {
  const { event, message } = step;
  if (event.kind !== 'deliver' || message === null || !types.includes(message.type)) return null;
  const { pending } = getKubernetesCandidateTransition(step)?.before ?? { pending: null };
  return pending?.number === message['number'] ? (message as unknown as M) : null;
}

/** A serialized Lease record and the local time at which a candidate first saw it. */
interface ObservedRecord {
  readonly record: string;
  readonly us: Micros;
}

function serializeRecord(m: GetLeaseReply): string {
  const { holder, leaseDuration, acquireTime, renewTime, leaderTransitions } = m;
  return JSON.stringify([holder, leaseDuration, acquireTime, renewTime, leaderTransitions]);
}

export const waitsForLeaseExpiryProperty: Property = {
  id: 'K2',
  kind: 'MUST',
  isInternal: true,
  claim: 'A candidate never takes over a lease that its holder has renewed in time.',
  assumes: '',
  source: 'client-go, leaderelection.go: isLeaseValid, from the locally observed time',
  start: () => {
    const observedByNode = createRewindableMap<NodeId, ObservedRecord>();
    return createStatefulChecker([observedByNode], {
      see: (step) => {
        const transition = getKubernetesCandidateTransition(step);
        if (transition === null) return null;
        const { node, after } = transition;
        if (isStartOrRestart(step)) observedByNode.delete(node);
        const read = getAwaitedReply<GetLeaseReply>(step, 'GetReply');
        if (read === null || !read.found) return null;
        const now = getLocalTime(step, node);
        const record = serializeRecord(read);
        const known = observedByNode.get(node);
        const first = known?.record === record ? known : { record, us: now };
        if (first !== known) observedByNode.set(node, first);
        const sendsUpdate = step.effects.some(
          (effect) => effect.do === 'send' && effect.message.type === 'Update',
        );
        if (!sendsUpdate || read.holder === null || read.holder === after.identity) return null;
        const waitedUs = now - first.us;
        if (waitedUs >= getKubernetesParams(step).leaseUs) return null;
        const why = formatClause`${node} took over the lease from ${read.holder} after only ${waitedUs / 1000} ms`;
        return createViolation(step, why, [node]);
      },
    });
  },
};

export const stepsDownByDeadlineProperty: Property = {
  id: 'K5',
  kind: 'MUST',
  isInternal: true,
  claim:
    'A leader acts for at most one retry period plus the renew deadline after its last renewal.',
  assumes: '',
  source: 'client-go, leaderelection.go: renew',
  start: () => {
    /** The time at which each candidate sent its pending write. */
    const sent = createRewindableMap<NodeId, Micros>();
    const accepted = createRewindableMap<NodeId, Micros>();
    return createStatefulChecker([sent, accepted], {
      see: (step) => {
        const transition = getKubernetesCandidateTransition(step);
        if (transition === null) return null;
        const { node, after } = transition;
        const now = getLocalTime(step, node);
        if (isStartOrRestart(step)) accepted.delete(node);
        const reply = getAwaitedReply<LeaseWriteReply>(step, 'CreateReply', 'UpdateReply');
        const sentUs = sent.get(node);
        if (reply?.done === true && sentUs !== undefined) {
          // A clock can jump backward, so keep the latest local send time of any accepted write.
          accepted.set(node, Math.max(sentUs, accepted.get(node) ?? sentUs));
        }
        for (const effect of step.effects) {
          if (effect.do !== 'send' || effect.message.type === 'Get') continue;
          sent.set(node, now);
        }
        if (!after.leading) return null;
        const last = accepted.get(node);
        if (last === undefined)
          return createViolation(
            step,
            formatClause`${node} is acting as leader without having written to the Lease object`,
            [node],
          );
        const { retryUs, deadlineUs } = getKubernetesParams(step);
        if (now - last < retryUs + deadlineUs) return null;
        const why = formatClause`${node} is still acting as leader ${(now - last) / 1000} ms after its last renewal`;
        return createViolation(step, why, [node]);
      },
    });
  },
};

/**
 * Returns the reason why two leaders are possible in this run, or an empty string if they are not.
 */
function explainPossibleSplitBrain(
  faultStats: FaultStats,
  { leaseUs, actUs }: KubernetesParams,
): string {
  if (leaseUs <= actUs) {
    return 'these settings let a leader keep acting until another candidate takes over, because the stored lease duration does not exceed renewDeadlineMs + retryPeriodMs';
  }
  if (faultStats.byHand > 0) return 'messages or timers were controlled manually';
  const heldUs = (actUs * 1_000_000) / faultStats.slowestPpm;
  const waitedUs = (leaseUs * 1_000_000) / faultStats.fastestPpm;
  if (heldUs >= waitedUs) {
    return 'the ratio between clock rates exceeded leaseDurationMs / (renewDeadlineMs + retryPeriodMs)';
  }
  if (heldUs + faultStats.pauseUsMax >= waitedUs) return describeLongestPause(faultStats);
  return explainDiskWipeViolation(faultStats);
}

export const kubernetesSingleLeaderProperty: Property = {
  id: 'K7',
  kind: 'IF',
  claim: 'At most one candidate believes it is the leader at any time.',
  assumes:
    'The lease duration exceeds the renew deadline plus one retry period, the leader never pauses for long, and clocks run at nearly the same rate.',
  source: 'client-go, leaderelection.go, package comment: tolerance of clock skew rate',
  start: () => {
    const leaders = createRewindableValue<readonly NodeId[]>([]);
    const releasedEarly = createRewindableValue(false);
    return createStatefulChecker([leaders, releasedEarly], {
      see: (step, facts) => {
        for (const fact of facts) {
          if (fact.fact !== 'crashed') continue;
          leaders.now = leaders.now.filter((id) => id !== fact.node);
        }
        const transition = getKubernetesCandidateTransition(step);
        if (transition === null) return null;
        if (transition.after.pending?.what === 'release') releasedEarly.now = true;
        const others = leaders.now.filter((id) => id !== transition.node);
        const wasLeader = others.length < leaders.now.length;
        if (wasLeader === transition.after.leading) return null;
        leaders.now = transition.after.leading ? [...others, transition.node] : others;
        if (!transition.after.leading || others.length === 0) return null;
        return createViolation(
          step,
          formatClause`${leaders.now.join(' and ')} both believe they are the leader`,
          leaders.now,
        );
      },
      assumed: (faultStats, world) => {
        const early = releasedEarly.now
          ? 'a leader released the lease before stopping its work'
          : '';
        const why =
          early ||
          explainForAnyParams(listParamSets<KubernetesParams>(world), (params) =>
            explainPossibleSplitBrain(faultStats, params),
          );
        return { held: why === '', why };
      },
    });
  },
};

// Node ID of the API server.

/** Returns the reason why no leader can be elected, or an empty string if one can. */
function explainNoLeaderPossible(world: WorldView, candidates: readonly NodeId[]): string {
  const { up, paused } = world.node(SERVER);
  if (!up || paused) return 'the API server is unavailable';
  const canReachServer = candidates.some(
    (id) =>
      world.node(id).up &&
      !world.node(id).paused &&
      world.linked(id, SERVER) &&
      world.linked(SERVER, id),
  );
  return canReachServer ? '' : 'no running candidate can reach the API server';
}

/**
 * Returns the time allowed for an election: twice the worst-case takeover time, which is one lease
 * duration plus polling and message delays.
 */
function computeElectionTimeLimit(params: KubernetesParams, faultStats: FaultStats): Micros {
  const { leaseUs, retryUs } = params;
  const roundTripUs = 2 * faultStats.delayUsMax + 2 * faultStats.writeUsMax;
  const pollUs = (22 * retryUs) / 10 + 2 * roundTripUs;
  return (2 * (leaseUs + 3 * pollUs) * 1_000_000) / faultStats.slowestPpm;
}

export const kubernetesEventualLeaderProperty: Property = createFailoverProperty<KubernetesParams>({
  id: 'K6',
  claim: 'A leader is elected soon after the last fault.',
  assumes:
    'The API server is up and reachable, no messages are lost or held back, and replies arrive promptly.',
  source: 'client-go, leaderelection.go: acquire',
  findAvailabilityProblem: explainNoLeaderPossible,
  findTimingProblem: ({ callUs }, { delayUsMax, writeUsMax }) => {
    const roundTripUs = 2 * delayUsMax + 2 * writeUsMax;
    return 3 * roundTripUs >= callUs ? 'replies are too slow for the configured deadlines' : '';
  },
  getTimeLimitUs: computeElectionTimeLimit,
  formatViolation: (ms) =>
    formatClause`there was no leader for ${ms} ms although the API server was reachable`,
});
