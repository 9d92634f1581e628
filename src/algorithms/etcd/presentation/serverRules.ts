/**
 * The etcd server rules by ID, with pseudocode, conditions and captions that use the names of
 * etcd's lessor and server. The handlers decide which rule applies.
 */
import type { TypedRuleTable } from '../../../sdk/ruleTable';
import { getElectionQueueHead } from '../protocol/replicatedStateMachine';
import type { EtcdParams, EtcdServerState } from '../protocol/types';

const ELECTION = 'client/v3/concurrency/election.go';
const LESSOR = 'server/lease/lessor.go';
const SERVER = 'server/etcdserver/v3_server.go';

const onKeepAlive = { group: 'On LeaseKeepAlive', source: LESSOR };
const onRequest = { group: 'On a client request', source: SERVER };

export const etcdServerRuleTable = {
  SV1: {
    group: 'On server start',
    source: SERVER,
    do: 'start Raft; rebuild the database from the log',
  },
  SV2: {
    group: 'On becoming the Raft leader',
    source: LESSOR,
    do: 'become the primary lessor; reset every lease to its full TTL',
    caption: '{{node}} is now the Raft leader and resets every lease to its full TTL.',
  },
  SV3: {
    group: 'On losing Raft leadership',
    source: LESSOR,
    do: 'stop tracking lease expiry',
    caption: '{{node}} is no longer the Raft leader.',
  },
  SV4: {
    ...onRequest,
    if: 'this server is not the Raft leader',
    do: 'reply NotLeader{leader}',
    caption: {
      by: 'leader',
      null: '{{node}} is not the Raft leader and does not know which server is.',
      other: '{{node}} is not the Raft leader, so it redirects {{from}} to {{leader}}.',
    },
    getValues: ({ before }) => ({ leader: before.leader }),
  },
  SV5: {
    ...onRequest,
    do: 'else: propose the request to Raft; reply once it is applied',
    caption: '{{node}} appends {{from}}’s request to its Raft log.',
  },
  AP1: {
    group: 'When a log entry is committed',
    source: SERVER,
    do: 'apply the entry to the database; if any key changed: revision += 1',
  },
  LK1: {
    ...onKeepAlive,
    if: 'the lease does not exist',
    do: 'reply with ttl = 0',
    caption: '{{node}} cannot renew {{from}}’s lease because the lease no longer exists.',
  },
  LK2: {
    ...onKeepAlive,
    if: 'the lease has expired',
    do: 'reply once it has been revoked',
    caption:
      '{{from}}’s lease has already expired, so {{node}} will not reply until the lease is revoked.',
  },
  LK3: {
    ...onKeepAlive,
    do: 'else: leaseEnd := now + ttl',
    caption: '{{node}} renews {{from}}’s lease.',
  },
  LE1: {
    group: 'Every 500 ms',
    source: LESSOR,
    if: 'any leases have expired',
    do: 'propose revoking them',
    caption: {
      by: 'what',
      leases_one: '{{node}} finds an expired lease and starts revoking it.',
      leases_other: '{{node}} finds {{count}} expired leases and starts revoking them.',
    },
    getValues: () => ({ what: 'leases' }),
  },
  LE2: {
    group: 'When a lease is revoked',
    source: LESSOR,
    if: 'the entry revokes any leases',
    do: 'delete their keys in a single revision',
  },
  WA1: {
    group: 'On Watch{rev}',
    source: ELECTION,
    if: 'no key has this createRev',
    do: 'reply Deleted immediately',
    caption: 'The key that {{from}} wants to watch has already been deleted.',
  },
  WA2: {
    group: 'When a key is deleted',
    source: ELECTION,
    if: 'any client is watching the key',
    do: 'send Deleted to each watcher',
    caption: 'A watched key has been deleted, so {{node}} notifies {{woken}}.',
    // One simulation step can apply several log entries, and each entry can notify a client that
    // watches a key.
    getValues: ({ step }) => {
      const woken = step.effects.flatMap((effect) =>
        effect.do === 'send' && effect.message.type === 'Deleted' ? [effect.to] : [],
      );
      return { woken: woken.join(', ') };
    },
  },
  OB1: {
    group: 'When the first key changes',
    source: ELECTION,
    if: 'any client is observing the election',
    do: 'send Leader{rev} to each observer',
    caption: {
      by: 'rev',
      null: 'The queue is empty, so {{node}} notifies its clients that there is no leader.',
      other: '{{node}} notifies its clients that {{owner}} is first in the queue.',
    },
    getValues: ({ after }) => {
      const first = getElectionQueueHead(after.database);
      return { owner: first?.owner ?? null, rev: first?.rev ?? null };
    },
  },
} satisfies TypedRuleTable<EtcdServerState, EtcdParams>;
