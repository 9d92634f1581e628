/** The parameters of the ZooKeeper recipe. Durations are measured on each node's own clock. */
import type { Micros, ScenarioParams } from '../../../engine/protocol';
import { numberNodes } from '../../../sdk/nodeKinds';
import type { NodeList } from '../../../sdk/nodeKinds';
import type { DerivedParams, ParamDefinitions, ResolvedParams } from '../../../sdk/params';
import { SERVERS_READY } from '../../shared/serversReady';
import type { Params as FleParams } from '../../zookeeper-fle/protocol/types';

/** Larger ensembles are not used in practice, because each additional server slows down writes. */
const REPLICAS_MAX = 7;

export const params = {
  sessionTimeoutMs: {
    isMainTimeout: true,
    default: 600,
    label: 'Session timeout',
    help: 'How long ZooKeeper keeps a session alive without hearing from its client. The server limits this value to between 2 and 20 ticks.',
    source: 'one tenth of Kafka’s former default of 6 s; ZooKeeper 3.9.3 allows 2 to 20 ticks',
  },
  tickMs: {
    default: 200,
    advanced: true,
    label: 'Tick length',
    help: 'ZooKeeper’s basic unit of time (tickTime). Sessions expire on tick boundaries, and the ensemble’s own timeouts are measured in ticks.',
    source:
      'one tenth of tickTime in ZooKeeper 3.9.3’s zoo_sample.cfg, as in the ZooKeeper Fast Leader Election simulation',
  },
  careful: {
    default: false,
    perNode: true,
    label: 'Step down when disconnected (careful)',
    help: 'When on, a leader that loses its connection stops acting as leader until it reconnects, as the ZooKeeper documentation recommends. When off, it keeps acting as leader until its session expires, which is the client library’s default.',
    source:
      'off matches the ZooKeeper 3.9.3 client library; on follows its documentation (recipes, error handling)',
  },
  wallClock: {
    default: false,
    advanced: true,
    label: 'Expire sessions by the wall clock',
    help: 'When on, session expiry uses the server’s wall clock, which can jump, as in older ZooKeeper versions. When off, it uses a monotonic clock.',
    source:
      'on matches ZooKeeper before 3.5.1 (ZOOKEEPER-1366); later versions of ExpiryQueue.java use a monotonic clock',
  },
  replicas: {
    default: 1,
    min: 1,
    max: REPLICAS_MAX,
    typical: 3,
    label: 'Number of servers',
    help: 'The number of servers in the ensemble. With two or more, the servers elect an ensemble leader.',
    source: 'one server for simplicity; real ensembles have 3 or 5',
  },
  watchOnly: {
    default: false,
    label: 'Wait without polling',
    help: 'When on, a waiting candidate only pings and waits for its watch, so it does not know who leads. When off, it also polls the queue, which is how every candidate learns the leader.',
    source: 'on follows the ZooKeeper recipes, Leader Election; off is a choice of this simulator',
  },
  serversReady: SERVERS_READY,
} as const satisfies ParamDefinitions;

/** Lists the servers s1, s2 and so on. A count that is out of range gives one server. */
export function listServers(given: ScenarioParams): ReturnType<NodeList> {
  return numberNodes('s', given['replicas'], REPLICAS_MAX, 1).map((id, index) => ({
    id,
    priority: index + 1,
  }));
}

/** Clamps the requested session timeout to between 2 and 20 ticks, as ZooKeeper does. */
export function negotiateSessionTimeout(requestedUs: Micros, tickUs: Micros): Micros {
  return Math.max(2 * tickUs, Math.min(requestedUs, 20 * tickUs));
}

/** Returns the timeouts of the ensemble's own election. The first three do not scale with the tick. */
function deriveEnsembleParams(tickUs: Micros): FleParams {
  return {
    finalizeWaitUs: 200_000,
    resendUs: 200_000,
    connectUs: 100_000,
    pingEveryUs: Math.max(1, Math.floor(tickUs / 2)),
    initLimitUs: 10 * tickUs,
    syncLimitUs: 5 * tickUs,
  };
}

const RECONNECT_US = 100_000;
/**
 * A client pings at least this often, however long its session timeout is. Source:
 * MAX_SEND_PING_INTERVAL.
 */
const MAX_PING_INTERVAL_US = 10_000_000;

export function deriveParams(resolved: ResolvedParams<typeof params>, given: ScenarioParams) {
  const sessionTimeoutUs = negotiateSessionTimeout(resolved.sessionTimeoutUs, resolved.tickUs);
  const replicas = listServers(given).length;
  const silenceUs = Math.max(1, Math.floor((2 * sessionTimeoutUs) / 3));
  return {
    variant: given['variant'] === 'herd' ? ('herd' as const) : ('successor' as const),
    sessionTimeoutUs,
    replicas,
    /** Only `scenario/versions/formerReleases.ts` turns this off. */
    ignoresLateConnect: given['ignoresLateConnect'] !== false,
    /** The read timeout after which a client disconnects. */
    silenceUs,
    /** A client treats its session as expired after hearing from no server for this long. */
    expiryUs: Math.floor((4 * sessionTimeoutUs) / 3),
    /** The idle time after which a client pings. */
    idleUs: Math.min(MAX_PING_INTERVAL_US, Math.max(1, Math.floor(silenceUs / 2))),
    /** The timeout for one connection attempt. */
    connectWaitUs: Math.max(1, Math.floor(sessionTimeoutUs / replicas)),
    /** The maximum delay before a client tries the next server. */
    reconnectUs: Math.min(RECONNECT_US, Math.floor(sessionTimeoutUs / 6)),
    ...deriveEnsembleParams(resolved.tickUs),
  };
}

export type Params = DerivedParams<typeof params, typeof deriveParams>;
