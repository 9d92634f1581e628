/**
 * Properties of Kubernetes candidates: when they may take over (K2), when they must step down (K5),
 * liveness (K6), and at most one leader at a time (K7).
 */
import type { Micros, NodeId, Step, WorldView } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { formatRoundedTime } from '../../../lib/textFormats';
import { defineProperty } from '../../../properties/defineProperty';
import { describeLongestPause } from '../../../properties/describeFaults';
import { createFailoverProperty } from '../../../properties/election/failoverProperty';
import { explainForAnyParams, listParamSets } from '../../../properties/paramHistory';
import { createRewindableMap, createRewindableValue } from '../../../properties/rewindableState';
import { isStartOrRestart } from '../../../properties/stepAccessors';
import type { FaultStats } from '../../../properties/types';
import type { GetReply, Params, WriteReply } from '../protocol/types';
import { SERVER, describeLostLease, getCandidateTransition } from './stateAccessors';
import { formatClaimants } from '../../../properties/formatClaimants';

/**
 * Returns the reply delivered in this step if it matches the candidate's pending request, otherwise
 * null.
 */
function getAwaitedReply<M>(step: Step, ...types: readonly string[]): M | null {
  const { event, message } = step;
  if (event.kind !== 'deliver' || message === null || !types.includes(message.type)) return null;
  const { pending } = getCandidateTransition(step)?.before ?? { pending: null };
  return pending?.number === message['number'] ? (message as unknown as M) : null;
}

/** A serialized Lease record and the local time at which a candidate first saw it. */
interface ObservedRecord {
  readonly record: string;
  readonly us: Micros;
}

function serializeRecord(m: GetReply): string {
  const { holder, leaseDuration, acquireTime, renewTime, leaderTransitions } = m;
  return JSON.stringify([holder, leaseDuration, acquireTime, renewTime, leaderTransitions]);
}

export const waitsForExpiry = defineProperty({
  id: 'K2',
  isInternal: true,
  claim: 'A candidate never takes over a lease that its holder has renewed in time.',
  source: 'client-go, leaderelection.go: isLeaseValid, from the locally observed time',
  memory: () => ({ observedByNode: createRewindableMap<NodeId, ObservedRecord>() }),
  holds(step, { observedByNode }) {
    const transition = getCandidateTransition(step);
    if (transition === null) return true;
    const { node, after } = transition;
    if (isStartOrRestart(step)) observedByNode.delete(node);
    const read = getAwaitedReply<GetReply>(step, 'GetReply');
    if (read === null || !read.found) return true;
    const now = step.world.node(node).clock.localUs;
    const record = serializeRecord(read);
    const known = observedByNode.get(node);
    const first = known?.record === record ? known : { record, us: now };
    if (first !== known) observedByNode.set(node, first);
    const sendsUpdate = step.effects.some(
      (effect) => effect.do === 'send' && effect.message.type === 'Update',
    );
    if (!sendsUpdate || read.holder === null || read.holder === after.identity) return true;
    const waitedUs = now - first.us;
    if (waitedUs >= (step.params as Params).leaseUs) return true;
    return `${formatNode(node)} took over the lease from ${formatNode(read.holder)} after only ${formatRoundedTime(waitedUs / 1000)}`;
  },
});

export const stepsDownInTime = defineProperty({
  id: 'K5',
  isInternal: true,
  claim:
    'A leader acts for at most one retry period plus the renew deadline after its last renewal.',
  source: 'client-go, leaderelection.go: renew',
  memory: () => ({
    /** The time at which each candidate sent its pending write. */
    sent: createRewindableMap<NodeId, Micros>(),
    accepted: createRewindableMap<NodeId, Micros>(),
  }),
  holds(step, { sent, accepted }) {
    const transition = getCandidateTransition(step);
    if (transition === null) return true;
    const { node, after } = transition;
    const now = step.world.node(node).clock.localUs;
    if (isStartOrRestart(step)) accepted.delete(node);
    const reply = getAwaitedReply<WriteReply>(step, 'CreateReply', 'UpdateReply');
    const sentUs = sent.get(node);
    if (reply?.done === true && sentUs !== undefined) {
      // A clock can jump backward, so keep the latest local send time of any accepted write.
      accepted.set(node, Math.max(sentUs, accepted.get(node) ?? sentUs));
    }
    for (const effect of step.effects) {
      if (effect.do !== 'send' || effect.message.type === 'Get') continue;
      sent.set(node, now);
    }
    if (!after.leading) return true;
    const last = accepted.get(node);
    if (last === undefined)
      return `${formatNode(node)} is acting as leader without having written to the Lease object`;
    const { retryPeriodUs, renewDeadlineUs } = step.params as Params;
    if (now - last < retryPeriodUs + renewDeadlineUs) return true;
    return `${formatNode(node)} is still acting as leader ${formatRoundedTime((now - last) / 1000)} after its last renewal`;
  },
});

/**
 * Returns the reason why two leaders are possible in this run, or an empty string if they are not.
 */
function explainPossibleSplitBrain(faultStats: FaultStats, { leaseUs, actUs }: Params): string {
  if (leaseUs <= actUs) {
    return 'these settings let a leader keep acting until another candidate takes over: the stored lease duration does not exceed renewDeadlineMs + retryPeriodMs';
  }
  if (faultStats.byHand > 0) return 'messages or timers were controlled manually';
  const heldUs = (actUs * 1_000_000) / faultStats.slowestPpm;
  const waitedUs = (leaseUs * 1_000_000) / faultStats.fastestPpm;
  if (heldUs >= waitedUs) {
    return 'the ratio between clock rates exceeded leaseDurationMs / (renewDeadlineMs + retryPeriodMs)';
  }
  if (heldUs + faultStats.pauseUsMax >= waitedUs) return describeLongestPause(faultStats);
  return '';
}

export const singleLeader = defineProperty({
  id: 'K7',
  kind: 'IF',
  claim: 'At most one candidate believes it is the leader at any time.',
  assumes:
    'The lease duration exceeds the renew deadline plus one retry period, the leader never pauses for long, clocks run at nearly the same rate, and no operator deletes the Lease object.',
  source: 'client-go, leaderelection.go, package comment: tolerance of clock skew rate',
  memory: () => ({
    leaders: createRewindableValue<readonly NodeId[]>([]),
    releasedEarly: createRewindableValue(false),
  }),
  holds(step, { leaders, releasedEarly }, facts) {
    for (const fact of facts) {
      if (fact.fact !== 'crashed') continue;
      leaders.now = leaders.now.filter((id) => id !== fact.node);
    }
    const transition = getCandidateTransition(step);
    if (transition === null) return true;
    if (transition.after.pending?.what === 'release') releasedEarly.now = true;
    const others = leaders.now.filter((id) => id !== transition.node);
    const wasLeader = others.length < leaders.now.length;
    if (wasLeader === transition.after.leading) return true;
    leaders.now = transition.after.leading ? [...others, transition.node] : others;
    if (!transition.after.leading || others.length === 0) return true;
    const why = `${formatClaimants(leaders.now)} believe they are the leader`;
    return { why, nodes: leaders.now };
  },
  findUnmetAssumption: ({ releasedEarly }, faultStats, world) =>
    releasedEarly.now
      ? 'a leader released the lease before stopping its work'
      : describeLostLease(faultStats) ||
        explainForAnyParams(listParamSets<Params>(world), (params) =>
          explainPossibleSplitBrain(faultStats, params),
        ),
});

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
function computeElectionTimeLimit(params: Params, faultStats: FaultStats): Micros {
  const { leaseUs, retryPeriodUs } = params;
  const roundTripUs = 2 * faultStats.delayUsMax + 2 * faultStats.writeUsMax;
  const pollUs = (22 * retryPeriodUs) / 10 + 2 * roundTripUs;
  return (2 * (leaseUs + 3 * pollUs) * 1_000_000) / faultStats.slowestPpm;
}

export const eventualLeader = createFailoverProperty<Params>({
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
    `there was no leader for at least ${formatRoundedTime(ms)} although the API server was reachable`,
});
