/**
 * Pseudocode, conditions and captions for each rule, using the names of the Go library and of etcd's lessor. The
 * handlers decide which rule applies.
 */
import { toMs } from '../../../lib/milliseconds';
import type { TypedRuleTable } from '../../../sdk/ruleTable';
import { getQueueHead } from '../protocol/database';
import type { ClientState, Params, ServerState } from '../protocol/types';

const ELECTION = 'client/v3/concurrency/election.go';
const SESSION = 'client/v3/concurrency/session.go';
const LEASE = 'client/v3/lease.go';
const LESSOR = 'server/lease/lessor.go';
const SERVER = 'server/etcdserver/v3_server.go';

const onProclaimed = { group: 'On ProclaimReply', source: ELECTION };
const onRenewed = { group: 'On LeaseKeepAliveReply', source: LEASE };
const onRanged = { group: 'On RangeReply', source: ELECTION };

const clientRules = {
  SE1: {
    group: 'To start a session',
    source: SESSION,
    do: 'send LeaseGrant{ttl} to a server',
    caption: {
      by: 'event',
      restart: '{{node}} restarts without a session and sends LeaseGrant to request a lease.',
      other: '{{node}} starts and sends LeaseGrant to request a lease.',
    },
    getValues: ({ step }) => ({ event: step.event.kind }),
  },
  SE2: {
    group: 'On LeaseGrantReply',
    source: LEASE,
    do: ['lease := the granted ID; leaseEnd := now + 5 s', 'send LeaseKeepAlive{lease}; campaign'],
    caption:
      '{{node}} is granted a lease with a TTL of {{ttlMs, duration}} and sends Campaign to join the queue.',
    getValues: ({ message }) => ({ ttlMs: toMs(Number(message['ttl'])) }),
  },
  SE3: {
    group: 'When the keep-alive timer fires',
    source: LEASE,
    if: 'the previous keep-alive was answered',
    do: 'send LeaseKeepAlive{lease}',
    caption: '{{node}} sends LeaseKeepAlive to {{store}} to renew its lease.',
    getValues: ({ after }) => ({ store: after.store }),
  },
  SE4: {
    ...onRenewed,
    if: 'ttl = 0',
    do: 'mark the session as done',
  },
  SE5: {
    ...onRenewed,
    do: 'else: leaseEnd := now + ttl',
    caption: '{{node}} receives confirmation that its lease was renewed.',
  },
  SE6: {
    group: 'Every second',
    source: LEASE,
    if: 'now > leaseEnd',
    do: 'treat the lease as expired; mark the session as done',
  },
  DO1: {
    group: 'When the session is done',
    source: SESSION,
    if: 'the application watches session.Done()',
    do: 'step down; leave the queue; start a new session',
    caption: {
      by: 'role',
      leader:
        '{{node}} notices that its session has ended. It steps down and requests a new lease.',
      other: '{{node}} notices that its session has ended and requests a new lease.',
    },
    getValues: ({ before }) => ({ role: before.role }),
  },
  DO2: {
    group: 'When the session is done',
    source: SESSION,
    do: 'else: stop sending keep-alives, but keep the current role',
    caption: {
      by: 'role',
      leader:
        '{{node}}’s session has ended, but the application does not check. It still believes it is the leader.',
      other: '{{node}}’s session has ended, but the application does not check and keeps running.',
    },
    getValues: ({ before }) => ({ role: before.role }),
  },
  DO3: {
    group: 'When a reply shows that the session has ended',
    source: SESSION,
    do: 'if Campaign found no lease or the session was closed: start a new session',
    caption: '{{node}} no longer has a session, so it requests a new lease.',
  },
  CN1: {
    group: 'On request timeout',
    source: 'client/v3',
    do: 'connect to the next server; resend the request',
    caption: {
      by: 'moved',
      true: '{{node}} gets no result from {{old}}, so it switches to {{store}}.',
      false: '{{node}} gets no result from {{store}}, so it retries.',
    },
    getValues: ({ before, after }) => ({
      moved: before.store !== after.store,
      old: before.store,
      store: after.store,
    }),
  },
  CN2: {
    group: 'On NotLeader{leader}',
    source: 'client/v3',
    if: 'my server names another server as the Raft leader',
    do: 'connect to that server; resend the request',
    caption: '{{from}} is not the Raft leader, so {{node}} switches to {{store}}.',
    getValues: ({ after }) => ({ store: after.store }),
  },
  CN3: {
    group: 'On Closed',
    source: 'client/v3/watch.go; client/v3/lease.go',
    if: 'the sender is my current server',
    do: [
      'connect to the next server; resend the request and the watch',
      'resend any unanswered keep-alive after 500 ms',
    ],
    caption: {
      by: 'moved',
      true: '{{node}} loses its connection to {{from}} and switches to {{store}}.',
      false: '{{node}} loses its connection to {{from}} and has no other server to try.',
    },
    getValues: ({ before, after }) => ({ moved: before.store !== after.store, store: after.store }),
  },
  EL1: {
    group: 'To campaign',
    source: ELECTION,
    do: 'if createRev(my key) = 0: create the key with my lease; else: read the key',
  },
  EL2: {
    group: 'On CampaignReply{rev}',
    source: ELECTION,
    if: 'my lease still exists',
    do: 'myRev := rev',
    caption: '{{node}} now has a key in the queue.',
  },
  EL3: {
    group: 'To campaign',
    source: ELECTION,
    do: 'send Range to find the key with the largest createRev <= myRev - 1',
  },
  EL4: {
    ...onRanged,
    if: 'another key precedes mine',
    do: 'watch that key; when it is deleted, send Range again',
    caption: '{{node}} is behind {{owner}} in the queue, so it watches {{owner}}’s key.',
    getValues: ({ message }) => ({ owner: String(message['owner']) }),
  },
  EL5: {
    ...onRanged,
    source: 'client/v3/concurrency/mutex.go',
    if: ['checkKey is on', 'my key has been deleted'],
    do: 'start a new session',
    caption:
      '{{node}} finds that its own key was deleted, so it requests a new lease instead of becoming the leader.',
  },
  EL6: {
    ...onRanged,
    do: 'else: become the leader',
    caption: {
      by: 'mine',
      true: '{{node}}’s key has the lowest create revision, so {{node}} becomes the leader.',
      false:
        '{{node}} finds no older key and believes it is the leader. It has not noticed that its own key was deleted.',
    },
    getValues: ({ message }) => ({ mine: message['mine'] === true }),
  },
  PR1: {
    group: 'To proclaim a value v',
    source: ELECTION,
    do: 'if createRev(my key) = myRev: write v to my key',
    caption: '{{node}} sends Proclaim to set the value of its key to "{{value}}".',
  },
  PR2: {
    ...onProclaimed,
    if: 'the write succeeded',
    do: 'value := v',
    caption: '{{node}}’s key now has the value "{{value}}".',
    getValues: ({ after }) => ({ value: after.value }),
  },
  PR3: {
    ...onProclaimed,
    do: 'else: step down; start a new session',
    caption: '{{node}}’s Proclaim is rejected because its key no longer exists.',
  },
  RE1: {
    group: 'To resign or close the session',
    source: ELECTION,
    do: 'step down; then send Resign or LeaseRevoke',
    caption: {
      by: 'was',
      leader: '{{node}} steps down as leader and asks etcd to remove it from the queue.',
      queued: '{{node}} stops waiting and asks etcd to remove it from the queue.',
    },
    getValues: ({ before: { role, rev } }) => ({
      was: rev === null ? 'outside' : role === 'leader' ? 'leader' : 'queued',
    }),
  },
  RE2: {
    group: 'On ResignReply',
    source: ELECTION,
    do: 'campaign again from the back of the queue',
  },
  OB2: {
    group: 'On Leader{rev}',
    source: ELECTION,
    do: 'follow the owner of the key with the lowest createRev',
    caption: { by: 'told', true: '{{node}} learns that {{owner}} is first in the queue.' },
    getValues: ({ before, after: { observed } }) => ({
      told: observed !== null && before.role !== 'leader',
      owner: observed?.owner ?? null,
    }),
  },
} satisfies TypedRuleTable<ClientState, Params>;

const onKeepAlive = { group: 'On LeaseKeepAlive', source: LESSOR };
const onRequest = { group: 'On a client request', source: SERVER };

const serverRules = {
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
    if: ['the log has been replayed', 'the lease does not exist'],
    do: 'reply with ttl = 0',
    caption: '{{node}} cannot renew {{from}}’s lease because it has no record of it.',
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
    priority: 1,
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
    caption: 'The key that {{from}} wants to watch is not in {{node}}’s database.',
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
      null: 'The queue is empty, so {{node}} notifies its subscribers that there is no leader.',
      other: '{{node}} notifies its subscribers that {{owner}} is first in the queue.',
    },
    getValues: ({ after }) => {
      const first = getQueueHead(after.database);
      return { owner: first?.owner ?? null, rev: first?.rev ?? null };
    },
  },
} satisfies TypedRuleTable<ServerState, Params>;

export const rules = { ...clientRules, ...serverRules };
