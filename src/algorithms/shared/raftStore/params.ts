/** The parameters that the stores on Raft have in common. */
import type { Micros } from '../../../engine/protocol';
import { numberNodes } from '../../../sdk/nodeKinds';
import type { NodeList } from '../../../sdk/nodeKinds';
import { SERVERS_READY } from '../serversReady';

/** Each store adds the defaults, help and sources in which it differs. */
export const STORE_PARAMS = {
  replicas: {
    default: 1,
    min: 1,
    max: 5,
    typical: 3,
    label: 'Number of servers',
    source: 'chosen for simplicity; production clusters have 3 or 5 servers',
  },
  serversReady: SERVERS_READY,
  electionTimeoutMs: {
    advanced: true,
    label: 'Raft election timeout',
    help: 'How long a server waits to hear from the Raft leader before starting an election.',
  },
  heartbeatMs: {
    advanced: true,
    label: 'Raft heartbeat interval',
    help: 'The time between heartbeats from the Raft leader.',
  },
  checkQuorum: { default: true, advanced: true, label: 'CheckQuorum' },
  preVote: {
    default: true,
    advanced: true,
    label: 'PreVote',
    help: 'When on, a server checks that it could win a Raft election before starting a new term.',
  },
} as const;

/** The Raft parameters that a scenario cannot change. */
export const FIXED_RAFT_PARAMS = { noop: true, preVoteReading: 'etcd', reads: 'log' } as const;

export const listServers: NodeList = ({ replicas }) =>
  numberNodes('s', replicas, STORE_PARAMS.replicas.max, 1);

/**
 * Returns how long a client waits for a reply before it tries another server. This is half the minimum election
 * timeout, so that a new Raft leader may be available when the client retries.
 */
export function getRequestTimeoutUs(electionTimeoutUsMin: Micros): Micros {
  return Math.max(1000, Math.floor(electionTimeoutUsMin / 2));
}
