/**
 * The rules of a replica by id, with the names of etcd's lessor and server: pseudocode, conditions and
 * sentences. The handlers decide them; nothing in here does.
 */
import type { Rules } from '../shared/ruleTable';
import { head } from './database';
import type { EtcdParams, StoreState } from './types';

const ELECTION = 'client/v3/concurrency/election.go';
const LESSOR = 'server/lease/lessor.go';
const SERVER = 'server/etcdserver/v3_server.go';

const onKeepAlive = { group: 'On LeaseKeepAlive', source: LESSOR };
const onRequest = { group: 'On a request', source: SERVER };

export const storeRules = {
  SV1: {
    group: 'A replica starts',
    source: SERVER,
    do: 'Raft starts; the database is made from its log',
  },
  SV2: {
    group: 'Raft made me leader',
    source: LESSOR,
    do: 'primary lessor: every lease gets its full ttl',
    say: '{{node}} is the head of the servers now. Every lease has its full time again.',
  },
  SV3: {
    group: 'Raft leads elsewhere',
    source: LESSOR,
    do: 'no lease ends by my clock',
    say: '{{node}} is no longer the head of the servers.',
  },
  SV4: {
    ...onRequest,
    if: 'I do not lead the store',
    do: 'NotLeader{leader}',
    say: {
      by: 'leader',
      null: '{{node}} is not the head of the servers and does not know who is.',
      other:
        '{{node}} is not the head of the servers and sends {{from}} on to {{leader}}, the head.',
    },
    tell: ({ before }) => ({ leader: before.leader }),
  },
  SV5: {
    ...onRequest,
    do: 'else: propose it; answer when it is applied',
    say: '{{node}} puts the request of {{from}} into its log.',
  },
  AP1: {
    group: 'An entry is committed',
    source: SERVER,
    do: 'apply it to the database; revision += 1 if keys change',
  },
  LK1: {
    ...onKeepAlive,
    if: 'there is no such lease',
    do: 'ttl := 0',
    say: '{{node}} cannot renew the lease of {{from}}: it is over.',
  },
  LK2: {
    ...onKeepAlive,
    if: 'it has run out',
    do: 'answer when it is revoked',
    say: 'The lease of {{from}} has run out: {{node}} ends it before it answers.',
  },
  LK3: {
    ...onKeepAlive,
    do: 'else: leaseEnd := now + ttl',
    say: '{{node}} renews the lease of {{from}}.',
  },
  LE1: {
    group: 'Every 500 ms',
    source: LESSOR,
    if: 'leases have run out',
    do: 'propose their revocation',
    say: {
      by: 'what',
      leases_one: '{{node}} finds a lease that has run out.',
      leases_other: '{{node}} finds {{count}} leases that have run out.',
    },
    tell: () => ({ what: 'leases' }),
  },
  LE2: {
    group: 'A lease is revoked',
    source: LESSOR,
    if: 'leases are gone',
    do: 'their keys go with them, at one revision',
  },
  WA1: {
    group: 'On Watch{rev}',
    source: ELECTION,
    if: 'no key has this createRev',
    do: 'Deleted at once',
    say: 'Whom {{from}} waits for has left the queue already.',
  },
  WA2: {
    group: 'A key is deleted',
    source: ELECTION,
    if: 'somebody watches it',
    do: 'Deleted to those who do',
    say: 'Somebody has left the queue: {{node}} tells {{woken}}.',
    // One step can apply several entries, and wake somebody with each.
    tell: ({ step }) => {
      const woken = step.effects.flatMap((effect) =>
        effect.do === 'send' && effect.message.type === 'Deleted' ? [effect.to] : [],
      );
      return { woken: woken.join(', ') };
    },
  },
  OB1: {
    group: 'The first key changes',
    source: ELECTION,
    if: 'sessions observe it',
    do: 'Leader{rev} to all of them',
    say: {
      by: 'rev',
      null: 'The queue is empty: {{node}} tells all that nobody leads.',
      other: '{{owner}} is first in the queue now: {{node}} tells all.',
    },
    tell: ({ after }) => {
      const first = head(after.database);
      return { owner: first?.owner ?? null, rev: first?.rev ?? null };
    },
  },
} satisfies Rules<StoreState, EtcdParams>;
