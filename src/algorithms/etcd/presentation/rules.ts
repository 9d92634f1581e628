/**
 * Pseudocode, conditions and captions for each rule, using the names of the Go library and of etcd's lessor. The
 * handlers decide which rule applies.
 */
import { toMs } from '../../../lib/milliseconds';
import type { TypedRuleTable } from '../../../sdk/ruleTable';
import { createDeletionRules, readyServerRule } from '../../shared/raftStore/presentation';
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
    row: 'ask[s|] for a lease',
    caption: {
      by: 'event',
      restart:
        '{{node, Node}} {{restarts}}. It has no session, and sends LeaseGrant to request a lease.',
      other: '{{node, Node}} starts and sends LeaseGrant to request a lease.',
    },
    getValues: ({ step }) => ({ event: step.event.kind }),
  },
  SE2: {
    group: 'On LeaseGrantReply',
    source: LEASE,
    do: ['lease := the granted ID; leaseEnd := now + 5 s', 'send LeaseKeepAlive{lease}; campaign'],
    row: 'ask[s|] to join the queue',
    reason: 'now that [it has|they have] a lease',
    caption:
      '{{node, Node}} is granted a lease with a TTL of {{ttlMs, duration}} and sends Campaign to join the queue.',
    getValues: ({ message }) => ({ ttlMs: toMs(Number(message['ttl'])) }),
  },
  SE3: {
    group: 'When the keep-alive timer fires',
    source: LEASE,
    if: 'the previous keep-alive was answered',
    do: 'send LeaseKeepAlive{lease}',
    row: 'ask[s|] to renew [its|their] lease',
    caption: '{{node, Node}} sends LeaseKeepAlive to {{store, node}} to renew its lease.',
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
    row: 'get[s|] a longer lease',
    caption: '{{node, Node}} receives confirmation that its lease was renewed.',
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
    row: { leader: 'step[s|] down: session ended', other: 'see[s|] [its|their] session end' },
    action: { leader: 'resignForSession' },
    reason: 'and ask[s|] for a new lease',
    caption: {
      by: 'role',
      leader:
        '{{node, Node}} notices that its session has ended. It steps down and requests a new lease.',
      other: '{{node, Node}} notices that its session has ended and requests a new lease.',
    },
    getValues: ({ before }) => ({ role: before.role }),
  },
  DO2: {
    group: 'When the session is done',
    source: SESSION,
    do: 'else: stop sending keep-alives, but keep the current role',
    row: { leader: 'lead[s|] on without a session', other: 'run[s|] on without a session' },
    caption: {
      by: 'role',
      leader:
        '{{node, Node}}’s session has ended, but the application does not check. It still believes it is the leader.',
      other:
        '{{node, Node}}’s session has ended, but the application does not check and keeps running.',
    },
    getValues: ({ before }) => ({ role: before.role }),
  },
  DO3: {
    group: 'When a reply shows that the session has ended',
    source: SESSION,
    do: 'if Campaign found no lease or the session was closed: start a new session',
    row: 'ask[s|] for a new lease',
    caption: '{{node, Node}} no longer has a session, so it requests a new lease.',
  },
  CN1: {
    group: 'On request timeout',
    source: 'client/v3',
    do: 'connect to the next server; resend the request',
    row: 'resend[s|] a request to {{store, node}}',
    action: 'resendRequest',
    reason: 'because [it|they] got no result in time',
    caption: {
      by: 'moved',
      true: '{{node, Node}} gets no result from {{old, node}}, so it switches to {{store, node}}.',
      false: '{{node, Node}} gets no result from {{store, node}}, so it retries.',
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
    row: 'turn[s|] to {{store, node}}',
    reason: 'because the server that [it|they] asked is not the Raft leader',
    caption:
      '{{from, Node}} is not the Raft leader, so {{node, node}} switches to {{store, node}}.',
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
    row: 'lose[s|] [its|their] connection',
    caption: {
      by: 'moved',
      true: '{{node, Node}} loses its connection to {{from, node}} and switches to {{store, node}}.',
      false:
        '{{node, Node}} loses its connection to {{from, node}} and has no other server to try.',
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
    row: 'get[s|] <key {{rev}}|keys> in the queue',
    action: 'getKey(rev)',
    caption: '{{node, Node}} now has key {{rev}} in the queue. The number is its create revision.',
  },
  EL3: {
    group: 'To campaign',
    source: ELECTION,
    do: 'send Range to find the key with the largest createRev <= myRev - 1',
    importance: 'main',
    row: '[is|are] notified and reread[s|] the queue',
    reason: 'because the key ahead was deleted',
    caption: {
      by: 'cause',
      Deleted: '{{node, Node}}’s watch on key {{rev}} fires, so it checks the queue again.',
    },
    getValues: ({ step }) => ({
      cause: step.message?.type ?? null,
      rev: Number(step.message?.['rev'] ?? 0),
    }),
  },
  EL4: {
    ...onRanged,
    if: 'another key precedes mine',
    do: 'watch that key; when it is deleted, send Range again',
    row: {
      true: 'wait[s|] behind the key of [its|their] old lease',
      other: 'wait[s|] behind {{owner, node}}',
    },
    action: 'waitBehind',
    reason: 'and watch[es|] <key {{before}}|the keys ahead>',
    caption: {
      by: 'isOwn',
      true: '{{node, Node}} is behind the key of its own old lease, so it watches key {{before}}.',
      false: '{{node, Node}} is behind {{owner, node}} in the queue, so it watches key {{before}}.',
    },
    getValues: ({ message, step }) => ({
      owner: String(message['owner']),
      isOwn: message['owner'] === step.node,
    }),
  },
  EL5: {
    ...onRanged,
    source: 'client/v3/concurrency/mutex.go',
    if: ['checkKey is on', 'my key has been deleted'],
    do: 'start a new session',
    row: 'find[s|] [its|their] key deleted',
    caption:
      '{{node, Node}} finds that its own key was deleted, so it requests a new lease instead of becoming the leader.',
  },
  EL6: {
    ...onRanged,
    do: 'else: become the leader',
    importance: 'main',
    row: { true: '[has|have] the oldest key and lead[s|]', other: 'lead[s|] without a key' },
    caption: {
      by: 'mine',
      true: '{{node, Node}}’s key {{rev}} is the oldest, so {{node, node}} becomes the leader.',
      false:
        '{{node, Node}} finds no older key and believes it is the leader. It has not noticed that its own key was deleted.',
    },
    getValues: ({ message }) => ({ mine: message['mine'] === true }),
  },
  PR1: {
    group: 'To proclaim a value v',
    source: ELECTION,
    do: 'if createRev(my key) = myRev: write v to my key',
    row: 'proclaim[s|] <a value|values>',
    caption: '{{node, Node}} sends Proclaim to set the value of its key to "{{value}}".',
  },
  PR2: {
    ...onProclaimed,
    if: 'the write succeeded',
    do: 'value := v',
    row: '[has|have] a new value',
    caption: '{{node, Node}}’s key now has the value "{{value}}".',
    getValues: ({ after }) => ({ value: after.value }),
  },
  PR3: {
    ...onProclaimed,
    do: 'else: step down; start a new session',
    row: 'fail[s|] to proclaim',
    caption: '{{node, Node}}’s Proclaim is rejected because its key no longer exists.',
  },
  RE1: {
    group: 'To resign or close the session',
    source: ELECTION,
    do: 'step down; then send Resign or LeaseRevoke',
    row: { leader: 'resign[s|]', other: 'leave[s|] the queue' },
    caption: {
      by: 'was',
      leader: '{{node, Node}} steps down as leader and asks etcd to remove it from the queue.',
      queued: '{{node, Node}} stops waiting and asks etcd to remove it from the queue.',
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
    row: {
      old: 'learn[s|] that the key of [its|their] old lease is first',
      other: 'learn[s|] that {{owner, node}} is first',
    },
    action: 'learnFirst',
    reason: 'because [it|they] observe[s|] the election',
    caption: {
      by: 'told',
      true: '{{node, Node}} learns that {{owner, node}} is first in the queue.',
      old: '{{node, Node}} learns that the key of its own old lease is first in the queue.',
    },
    getValues: ({ step, before, after: { observed, lease } }) => {
      const isTold = observed !== null && before.role !== 'leader';
      // The client may not know the revision of its new key yet, so only the server can tell the two apart.
      const { keys } = (step.world.node(step.from!).state as ServerState).database;
      const key = keys.find(({ createRev }) => createRev === observed?.rev);
      const isOld = key?.owner === step.node && key.lease !== lease;
      return { told: isTold && (isOld ? 'old' : true), owner: observed?.owner ?? null };
    },
  },
} satisfies TypedRuleTable<ClientState, Params>;

const onKeepAlive = { group: 'On LeaseKeepAlive', source: LESSOR };
const onRequest = { group: 'On a client request', source: SERVER };

const serverRules = {
  SV0: readyServerRule,
  SV1: {
    group: 'On server start',
    source: SERVER,
    do: 'start Raft; rebuild the database from the log',
  },
  SV2: {
    group: 'On becoming the Raft leader',
    source: LESSOR,
    do: 'become the primary lessor; for every lease: leaseEnd := now + ttl + election timeout',
    row: '[is|are] elected Raft leader',
    action: 'winElection',
    caption:
      '{{node, Node}} is now the Raft leader and resets every lease to its full TTL plus one election timeout.',
  },
  SV3: {
    group: 'On losing Raft leadership',
    source: LESSOR,
    do: 'stop tracking lease expiry',
    row: 'step[s|] down as Raft leader',
    caption: '{{node, Node}} is no longer the Raft leader.',
  },
  SV4: {
    ...onRequest,
    if: 'this server is not the Raft leader',
    do: 'reply NotLeader{leader}',
    row: { null: 'turn[s|] {{peers}} away: not ready', other: 'redirect[s|] {{peers}}' },
    reason: {
      null: 'because [it|they] know[s|] of no Raft leader',
      other: 'because only the Raft leader handles requests',
    },
    caption: {
      by: 'leader',
      null: '{{node, Node}} is not the Raft leader and does not know which server is.',
      other:
        '{{node, Node}} is not the Raft leader, so it redirects {{from, node}} to {{leader, node}}.',
    },
    getValues: ({ before }) => ({ leader: before.leader }),
  },
  SV5: {
    ...onRequest,
    do: 'else: propose the request to Raft; reply once it is applied',
    row: 'append[s|] <a request|requests>',
    caption: '{{node, Node}} appends {{from, node}}’s request to its Raft log.',
  },
  AP1: {
    group: 'When a log entry is committed',
    source: SERVER,
    do: 'apply the entry to the database; if any key changed: revision += 1',
  },
  ...createDeletionRules('etcd API: DeleteRange', 'lease'),
  LK1: {
    ...onKeepAlive,
    if: ['the log has been replayed', 'the lease does not exist'],
    do: 'reply with ttl = 0',
    row: 'refuse[s|] <a renewal|renewals>',
    caption: '{{node, Node}} cannot renew {{from, node}}’s lease because it has no record of it.',
  },
  LK2: {
    ...onKeepAlive,
    if: 'the lease has expired',
    do: 'reply once it has been revoked',
    row: 'hold[s|] <a late renewal|late renewals>',
    caption:
      '{{from, Node}}’s lease has already expired, so {{node, node}} will not reply until the lease is revoked.',
  },
  LK3: {
    ...onKeepAlive,
    do: 'else: leaseEnd := now + ttl',
    row: 'renew[s|] <a lease|leases>',
    reason: 'because a renewal came in time',
    caption: '{{node, Node}} renews {{from, node}}’s lease.',
  },
  LE1: {
    group: 'Every 500 ms',
    source: LESSOR,
    if: 'any leases have expired',
    do: 'propose revoking them',
    priority: 1,
    importance: 'main',
    row: 'revoke[s|] expired leases',
    caption: {
      by: 'what',
      leases_one: '{{node, Node}} finds an expired lease and starts revoking it.',
      leases_other: '{{node, Node}} finds {{count}} expired leases and starts revoking them.',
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
    if: 'my database has reached this revision, and the key is gone',
    do: 'reply Deleted immediately',
    row: 'find[s|] no key to watch',
    caption:
      'The key that {{from, node}} wants to watch is no longer in {{node, node}}’s database.',
  },
  WA2: {
    group: 'When a key is deleted',
    source: ELECTION,
    if: 'any client is watching the key',
    do: 'send Deleted to each watcher',
    row: 'delete[s|] a watched key',
    caption: 'A watched key has been deleted, so {{node, node}} notifies {{woken, node}}.',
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
    if: 'my database has reached the revision of an observer',
    do: 'send Leader{rev} to each such observer',
    row: { null: 'report[s|] an empty queue', other: 'report[s|] {{owner, node}} as first' },
    caption: {
      by: 'rev',
      null: 'The queue is empty, so {{node, node}} notifies its subscribers that there is no leader.',
      other: '{{node, Node}} notifies its subscribers that {{owner, node}} is first in the queue.',
    },
    getValues: ({ after }) => {
      const first = getQueueHead(after.database);
      return { owner: first?.owner ?? null, rev: first?.rev ?? null };
    },
  },
} satisfies TypedRuleTable<ServerState, Params>;

export const rules = { ...clientRules, ...serverRules };
