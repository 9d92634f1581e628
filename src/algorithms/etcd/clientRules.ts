/**
 * The rules of a client by id, with the names of the Go library: pseudocode, conditions and sentences. The
 * handlers decide them; nothing in here does.
 */
import type { Rules } from '../shared/ruleTable';
import type { ClientState, EtcdParams } from './types';

const ELECTION = 'client/v3/concurrency/election.go';
const SESSION = 'client/v3/concurrency/session.go';
const LEASE = 'client/v3/lease.go';

const ms = (us: number): number => Math.round(us) / 1000;

const onProclaimed = { group: 'On ProclaimReply', source: ELECTION };
const onRenewed = { group: 'On LeaseKeepAliveReply', source: LEASE };
const onRanged = { group: 'On RangeReply', source: ELECTION };

export const clientRules = {
  SE1: {
    group: 'A session begins',
    source: SESSION,
    do: 'LeaseGrant{ttl} to a replica',
    say: {
      by: 'event',
      restart: '{{node}} is back without a session and asks for a lease.',
      other: '{{node}} starts and asks for a lease.',
    },
    tell: ({ step }) => ({ event: step.event.kind }),
  },
  SE2: {
    group: 'On LeaseGrantReply',
    source: LEASE,
    do: ['lease := its id; leaseEnd := now + 5 s', 'LeaseKeepAlive{lease}; campaign'],
    say: '{{node}} has a lease for {{ttlMs}} ms and joins the queue.',
    tell: ({ message }) => ({ ttlMs: ms(Number(message['ttl'])) }),
  },
  SE3: {
    group: 'Time to renew',
    source: LEASE,
    if: 'the last keep-alive was answered',
    do: 'LeaseKeepAlive{lease}',
    say: '{{node}} asks {{store}} to renew its lease.',
    tell: ({ after }) => ({ store: after.store }),
  },
  SE4: {
    ...onRenewed,
    if: 'ttl = 0',
    do: 'the lease is gone, and the session is done',
  },
  SE5: {
    ...onRenewed,
    do: 'else: leaseEnd := now + ttl',
    say: 'The lease of {{node}} is renewed.',
  },
  SE6: {
    group: 'Every second',
    source: LEASE,
    if: 'now > leaseEnd',
    do: 'no answer for a whole lease: the session is done',
  },
  DO1: {
    group: 'The session is done',
    source: SESSION,
    if: 'the program watches session.Done()',
    do: 'lead no more, leave the queue; begin a new session',
    say: {
      by: 'role',
      leader:
        'The session of {{node}} is over. Its program sees that, stops leading and asks for a new lease.',
      other: 'The session of {{node}} is over. Its program sees that and asks for a new lease.',
    },
    tell: ({ before }) => ({ role: before.role }),
  },
  DO2: {
    group: 'The session is done',
    source: SESSION,
    do: 'else: go on as if nothing had happened',
    say: {
      by: 'role',
      leader:
        'The session of {{node}} is over, but its program does not look: it still believes that it leads.',
      other:
        'The session of {{node}} is over, but its program does not look: it goes on as if it had one.',
    },
    tell: ({ before }) => ({ role: before.role }),
  },
  DO3: {
    group: 'A call says that the session is over',
    source: SESSION,
    do: 'Campaign found no lease, or I closed it: begin a new session',
    say: '{{node}} has no session any more and asks for a new lease.',
  },
  CN1: {
    group: 'No answer in time',
    source: 'client/v3',
    do: 'connect to the next replica; ask again there',
    say: {
      by: 'moved',
      true: '{{node}} has no answer from {{old}} and turns to {{store}}.',
      false: '{{node}} has no answer from {{store}} and asks it again.',
    },
    tell: ({ before, after }) => ({
      moved: before.store !== after.store,
      old: before.store,
      store: after.store,
    }),
  },
  CN2: {
    group: 'On NotLeader{leader}',
    source: 'client/v3',
    if: 'my replica says that another leads',
    do: 'connect to it; ask again there',
    say: '{{from}} is not the head of the servers. {{node}} turns to {{store}}.',
    tell: ({ after }) => ({ store: after.store }),
  },
  CN3: {
    group: 'On Closed',
    source: 'client/v3/watch.go; client/v3/lease.go',
    if: 'it was my replica',
    do: [
      'connect to the next one; ask and watch there',
      'an unanswered keep-alive goes out in 500 ms',
    ],
    say: {
      by: 'moved',
      true: '{{from}} has closed its connection to {{node}}, which turns to {{store}}.',
      false: '{{from}} has closed its connection to {{node}}, which knows no other replica.',
    },
    tell: ({ before, after }) => ({ moved: before.store !== after.store, store: after.store }),
  },
  EL1: {
    group: 'Campaign',
    source: ELECTION,
    do: 'if createRev(my key) = 0: put it with my lease; else read it',
  },
  EL2: {
    group: 'On CampaignReply{rev}',
    source: ELECTION,
    if: 'my lease is there',
    do: 'myRev := rev',
    say: '{{node}} has a place in the queue.',
  },
  EL3: {
    group: 'Campaign',
    source: ELECTION,
    do: 'Range: the key with the largest createRev <= myRev - 1',
  },
  EL4: {
    ...onRanged,
    if: 'a key is before mine',
    do: 'Watch its deletion; then look again',
    say: '{{node}} waits behind {{owner}} in the queue.',
    tell: ({ message }) => ({ owner: String(message['owner']) }),
  },
  EL5: {
    ...onRanged,
    source: 'client/v3/concurrency/mutex.go',
    if: ['I look at my own key (checkKey)', 'it is gone'],
    do: 'begin a new session',
    say: '{{node}} has lost its place in the queue, so it does not lead. It asks for a new lease.',
  },
  EL6: {
    ...onRanged,
    do: 'else: I am leader',
    say: {
      by: 'mine',
      true: '{{node}} is first in the queue, so it leads.',
      false:
        'Nobody is before {{node}}, so it believes that it leads. It does not see that it has lost its own place.',
    },
    tell: ({ message }) => ({ mine: message['mine'] === true }),
  },
  PR1: {
    group: 'Proclaim{v}',
    source: ELECTION,
    do: 'if createRev(my key) = myRev: put v',
    say: '{{node}} wants its entry in the queue to say "{{value}}".',
  },
  PR2: {
    ...onProclaimed,
    if: 'done',
    do: 'my key says v',
    say: 'The entry of {{node}} says "{{value}}" now.',
    tell: ({ after }) => ({ value: after.value }),
  },
  PR3: {
    ...onProclaimed,
    do: 'else: I am not leader; the session is done',
    say: '{{node}} has lost its place in the queue: its write was refused.',
  },
  RE1: {
    group: 'Resign, or close',
    source: ELECTION,
    do: 'lead no more; then tell the store',
    say: {
      by: 'was',
      leader: '{{node}} resigns: it stops leading, and then leaves the queue.',
      queued: '{{node}} stops waiting, and then leaves the queue.',
    },
    tell: ({ before: { role, rev } }) => ({
      was: rev === null ? 'outside' : role === 'leader' ? 'leader' : 'queued',
    }),
  },
  RE2: {
    group: 'On ResignReply',
    source: ELECTION,
    do: 'campaign again, from the end of the queue',
  },
  OB2: {
    group: 'On Leader{rev}',
    source: ELECTION,
    do: 'the one with the smallest createRev leads',
    say: { by: 'told', true: '{{node}} hears that {{owner}} is first in the queue.' },
    tell: ({ before, after: { observed } }) => ({
      told: observed !== null && before.role !== 'leader',
      owner: observed?.owner ?? null,
    }),
  },
} satisfies Rules<ClientState, EtcdParams>;
