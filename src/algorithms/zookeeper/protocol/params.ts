/** Parameter definitions for the ZooKeeper recipe and their conversion for the handlers. */
import type { NonCandidateNode, Json, ParamSpec, Micros } from '../../../engine/protocol';
import type { ZooKeeperParams } from './types';

/** Four hours, the longest duration a scenario may specify. */
const MAX_DURATION_MS = 14_400_000;
/** Larger ensembles are not used in practice, because each additional server slows down writes. */
const REPLICAS_MAX = 7;

export const zooKeeperParamSpecs: readonly ParamSpec[] = [
  {
    name: 'sessionTimeoutMs',
    unit: 'ms',
    shape: 'number',
    default: 600,
    min: 0.001,
    max: MAX_DURATION_MS,
    source: 'one tenth of Kafka’s former default of 6 s; ZooKeeper 3.9.3 allows 2 to 20 ticks',
    help: 'param.sessionTimeoutMs',
  },
  {
    name: 'tickMs',
    advanced: true,
    unit: 'ms',
    shape: 'number',
    default: 200,
    min: 0.001,
    max: MAX_DURATION_MS,
    source:
      'one tenth of tickTime in ZooKeeper 3.9.3’s zoo_sample.cfg, as in the ZooKeeper FLE simulation',
    help: 'param.tickMs',
  },
  {
    name: 'careful',
    perNode: true,
    unit: 'flag',
    shape: 'flag',
    default: false,
    source:
      'off matches the ZooKeeper 3.9.3 client library; on follows its documentation (recipes, error handling)',
    help: 'param.careful',
  },
  {
    name: 'wallClock',
    advanced: true,
    unit: 'flag',
    shape: 'flag',
    default: false,
    source:
      'on matches ZooKeeper before 3.5.1 (ZOOKEEPER-1366); later versions of ExpiryQueue.java use a monotonic clock',
    help: 'param.wallClock',
  },
  {
    name: 'replicas',
    unit: 'count',
    shape: 'number',
    default: 1,
    min: 1,
    max: REPLICAS_MAX,
    typical: 3,
    source: 'one server for simplicity; real ensembles have 3 or 5',
    help: 'param.replicas',
  },
];

/** Returns the number of servers, or 1 if the unvalidated parameter is out of range. */
function getReplicaCount(given: { readonly [name: string]: Json }): number {
  const count = Number(given['replicas']);
  return Number.isSafeInteger(count) && count >= 1 && count <= REPLICAS_MAX ? count : 1;
}

/**
 * Creates the servers s1, s2 and so on. They run their own election only if there is more than one.
 */
export function createZooKeeperServerNodes(given: {
  readonly [name: string]: Json;
}): readonly NonCandidateNode[] {
  const count = getReplicaCount(given);
  const kind = count === 1 ? 'server' : 'replica';
  return Array.from({ length: count }, (_, index) => ({
    id: `s${index + 1}`,
    kind,
    priority: index + 1,
  }));
}

/** Clamps the requested session timeout to between 2 and 20 ticks, as ZooKeeper does. */
export function negotiateSessionTimeout(requestedUs: Micros, tickUs: Micros): Micros {
  return Math.max(2 * tickUs, Math.min(requestedUs, 20 * tickUs));
}

/** Timeouts of the embedded election that do not scale with `tickMs`. */
const FIXED_FLE_TIMEOUTS = {
  finalizeWaitUs: 200_000,
  resendUs: 200_000,
  connectUs: 100_000,
} as const;
const RECONNECT_US = 100_000;
/**
 * A client pings at least this often, however long its session timeout is. Source:
 * MAX_SEND_PING_INTERVAL.
 */
const MAX_PING_INTERVAL_US = 10_000_000;

/**
 * Converts the parameters to microseconds and derives the other timeouts, once at the start of a
 * run.
 */
export function resolveZooKeeperParams(given: { readonly [name: string]: Json }): ZooKeeperParams {
  const tickUs = Math.round(Number(given['tickMs']) * 1000);
  const requestedUs = Math.round(Number(given['sessionTimeoutMs']) * 1000);
  const sessionTimeoutUs = negotiateSessionTimeout(requestedUs, tickUs);
  const replicas = getReplicaCount(given);
  const silenceUs = Math.max(1, Math.floor((2 * sessionTimeoutUs) / 3));
  return {
    variant: given['variant'] === 'herd' ? 'herd' : 'successor',
    sessionTimeoutUs,
    tickUs,
    careful: given['careful'] === true,
    wallClock: given['wallClock'] === true,
    replicas,
    silenceUs,
    expiryUs: Math.floor((4 * sessionTimeoutUs) / 3),
    idleUs: Math.min(MAX_PING_INTERVAL_US, Math.max(1, Math.floor(silenceUs / 2))),
    connectWaitUs: Math.max(1, Math.floor(sessionTimeoutUs / replicas)),
    reconnectUs: Math.min(RECONNECT_US, Math.floor(sessionTimeoutUs / 6)),
    ...FIXED_FLE_TIMEOUTS,
    pingEveryUs: Math.max(1, Math.floor(tickUs / 2)),
    initLimitUs: 10 * tickUs,
    syncLimitUs: 5 * tickUs,
  };
}
