/**
 * Property Z7 (liveness): while ZooKeeper is available, a leader is elected within a bounded time.
 */
import type { ZooKeeperParams } from '../protocol/types';
import type { NodeId, Step, WorldView } from '../../../engine/protocol';
import { createRewindableValue, createStatefulChecker } from '../../../properties/rewindable';
import type { FaultStats, Property } from '../../../properties/types';
import { getServerIds } from './stateAccessors';

/**
 * The number of session timeouts to allow, since several sessions may expire in turn and connection
 * attempts may fail.
 */
const MAX_SESSION_TIMEOUTS = 12;

const isLive = (world: WorldView, id: NodeId): boolean => {
  const { up, paused } = world.node(id);
  return up && !paused;
};

const canReachEachOther = (world: WorldView, a: NodeId, b: NodeId): boolean =>
  world.linked(a, b) && world.linked(b, a);

/** Returns the reason why no leader can be expected, or an empty string if one can. */
function findConnectivityProblem(world: WorldView, candidates: readonly NodeId[]): string {
  const servers = getServerIds(world);
  const live = servers.filter((id) => isLive(world, id));
  if (live.length * 2 <= servers.length) return 'fewer than a majority of the servers are up';
  const isFullyConnected = live.every((a) =>
    live.every((b) => a === b || canReachEachOther(world, a, b)),
  );
  if (!isFullyConnected) return 'some servers cannot reach each other';
  const up = candidates.filter((id) => isLive(world, id));
  if (up.length === 0) return 'no candidate is up';
  const reach = up.every((id) => {
    const count = live.filter((server) => canReachEachOther(world, id, server)).length;
    return count === 0 || count === live.length;
  });
  if (!reach) return 'a candidate can reach only some of the servers';
  const isReached = up.some((id) => live.every((server) => canReachEachOther(world, id, server)));
  return isReached ? '' : 'no candidate can reach the servers';
}

/**
 * Returns the violated assumption about message, disk or clock speed, or an empty string if all
 * hold.
 */
function findTimingProblem(
  { silenceUs, tickUs, idleUs }: ZooKeeperParams,
  faultStats: FaultStats,
): string {
  const tripUs = faultStats.delayUsMax + faultStats.writeUsMax;
  if (12 * tripUs > Math.min(silenceUs, idleUs, tickUs))
    return 'message delays are too long for the session timeout';
  if (faultStats.fastestPpm > 1.25 * faultStats.slowestPpm) return 'clock rates differ too much';
  return '';
}

/** True if the step dropped a message although the receiver and the link were up. */
function losesMessage({ event, node, from, world }: Step): boolean {
  if (event.kind !== 'drop' || node === null || from === null) return false;
  return world.node(node).up && world.linked(from, node);
}

export const eventualLeader: Property = {
  id: 'Z7',
  kind: 'IF',
  liveness: true,
  claim: 'After a fault, a new leader is elected once the old sessions have expired.',
  assumes:
    'A majority of the servers are up and reachable, no messages are lost or held back, and message delays are short.',
  source: 'ZooKeeper recipes, Leader Election; SessionTrackerImpl.java',
  start: (run) => {
    const lost = createRewindableValue<number>(0);
    return createStatefulChecker([lost], {
      see: (step) => {
        if (losesMessage(step)) lost.now = step.event.us;
        return null;
      },
      judge: (world, faultStats) => {
        const params = run.params as ZooKeeperParams;
        const { sessionTimeoutUs, tickUs, replicas, syncLimitUs, initLimitUs } = params;
        const waitedUs = world.us - Math.max(faultStats.lastFaultUs ?? 0, lost.now);
        if (world.leaderships.length > 0 || findConnectivityProblem(world, run.candidates) !== '')
          return null;
        const electUs = replicas > 1 ? 20 * (syncLimitUs + initLimitUs) : 0;
        if (waitedUs <= MAX_SESSION_TIMEOUTS * (sessionTimeoutUs + tickUs) + electUs) return null;
        const why = `there was no leader for ${waitedUs / 1000} ms although ZooKeeper was available`;
        return { event: world.events - 1, us: world.us, why, nodes: [] };
      },
      assumed: (faultStats, world) => {
        const held = world.holding.length > 0 ? 'events are being held for manual delivery' : '';
        const manual = faultStats.byHand > 0 ? 'messages or timers were controlled manually' : '';
        const why =
          findConnectivityProblem(world, run.candidates) ||
          held ||
          manual ||
          findTimingProblem(run.params as ZooKeeperParams, faultStats);
        return { held: why === '', why };
      },
      remark: (world) => findConnectivityProblem(world, run.candidates),
    });
  },
};
