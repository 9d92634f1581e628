/**
 * The rules by id, of servers and of clients: pseudocode, conditions and sentences. The handlers decide them;
 * nothing in here does. Raft's own come from Raft.
 */
import type { Json, RuleText, Values } from '../../engine/protocol';
import { embeddedRules } from '../raft/embedded';
import { pseudocodeOf } from '../shared/ruleTable';
import type { Rules, Told } from '../shared/ruleTable';
import type { ClientState, ConsulParams, ServerState } from './types';

const SERVER = 'hashicorp/consul agent/consul/leader.go';
const TTL = 'hashicorp/consul agent/consul/session_ttl.go';
const KVS = 'hashicorp/consul agent/consul/kvs_endpoint.go, state/kvs.go';
const QUERY = 'hashicorp/consul agent/consul/rpc.go: blocking queries';
const LOCK = 'hashicorp/consul api/lock.go';
const SESSION = 'hashicorp/consul api/session.go';

const ms = (us: number): number => Math.round(us) / 1000;

// ------------------------------------------------------------------------------------ servers

type OnServer = Told<ServerState, ConsulParams>;

const keptMs = ({ params }: OnServer): Values => ({ wholeMs: 2 * ms(params.ttlUs) });

/** What a request asks for. */
function askedFor({ step }: OnServer): Values {
  const type = step.message?.type ?? '';
  return { what: { SessionCreate: 'a session', Acquire: 'the lock' }[type] ?? 'a change' };
}

/** What the last entry of a step did that changed who holds the lock. */
function turned({ step }: OnServer): Values {
  let turn: Values = { turn: 'none' };
  for (const { rule, values } of step.reasons ?? []) {
    const { held = null, holder = null, lost = false } = values;
    if (rule !== 'AP1' || (held === null) === (holder === null)) continue;
    if (holder !== null) turn = { ...values, turn: 'stored' };
    else turn = { turn: lost === true ? 'lost' : 'freed', holder: held };
  }
  return turn;
}

const onApplied = { group: 'An entry is committed' };
const onAny = { group: 'On any request', source: SERVER };
const onRenew = { group: 'On SessionRenew', source: TTL };
const onQuery = { group: 'On Query{index}', source: QUERY };

const server = {
  SV1: {
    group: 'A server starts',
    source: SERVER,
    do: 'the log is on disk; start Raft',
    say: {
      by: 'call',
      start: '{{node}} starts with an empty log.',
      restart: '{{node}} is back: what it knows comes from the log on its disk.',
    },
  },
  SV2: {
    group: 'Leading',
    source: SERVER,
    if: 'the first entry of my term is applied',
    do: ['every session: timer := now + 2 x ttlMs'],
    say: '{{node}} is the head of the servers now. Every session has its whole {{wholeMs}} ms again.',
    tell: keptMs,
  },
  SV3: {
    group: 'Leading no more',
    source: SERVER,
    do: 'drop the timers; let go of blocked queries',
    say: '{{node}} is no longer the head of the servers.',
  },
  SV4: {
    ...onAny,
    if: 'I do not lead, or not yet',
    do: 'NotLeader{leader}',
    say: {
      by: 'knows',
      true: '{{node}} is not the head of the servers and sends {{from}} on to {{leader}}, the head.',
      false: '{{node}} cannot help {{from}}: the servers have no head that it knows of.',
    },
    tell: ({ values }) => ({ knows: typeof values['leader'] === 'string' }),
  },
  SV5: {
    ...onAny,
    do: 'else, if it changes something: into the log',
    say: '{{from}} asks for {{what}}: {{node}} writes that into the log first.',
    tell: askedFor,
  },
  AP1: {
    ...onApplied,
    source: SERVER,
    do: 'apply it to the database',
    say: {
      by: 'turn',
      stored: '{{node}} stores that {{holder}} holds the lock.',
      freed: '{{node}} stores that {{holder}} has let go of the lock.',
      lost: '{{node}} stores that the session of {{holder}}, which held the lock, has ended.',
    },
    tell: turned,
  },
  LD1: {
    group: 'On Acquire',
    source: KVS,
    if: 'now < freeAt',
    do: 'AcquireReply{no}, and nothing goes into the log',
    say: '{{node}} refuses {{from}}: after a lost leader, nobody gets the lock for a while (lock-delay).',
  },
  LD2: {
    ...onApplied,
    source: KVS,
    if: 'a session ended that held the lock',
    do: ['release or delete the key', 'freeAt := now + lockDelayMs'],
    say: 'The session that held the lock has ended: {{node}} gives the lock to nobody for {{delayMs}} ms (lock-delay).',
    tell: ({ params }) => ({ delayMs: ms(params.lockDelayUs) }),
  },
  SE1: {
    ...onRenew,
    if: 'the session is known',
    do: 'timer := now + 2 x ttlMs',
    say: '{{node}} keeps the session of {{from}} for another {{wholeMs}} ms.',
    tell: keptMs,
  },
  SE2: {
    ...onRenew,
    do: 'else: there is no such session',
    say: '{{node}} cannot renew the session of {{from}}: it is over.',
  },
  SE3: { ...onApplied, source: TTL, if: 'sessions ended that have timers', do: 'drop those' },
  SE4: {
    group: 'Session timer',
    source: TTL,
    if: 'now >= timer',
    do: 'its end into the log',
    say: 'A session was not renewed for {{wholeMs}} ms: {{node}} ends it.',
    tell: keptMs,
  },
  BQ1: {
    ...onQuery,
    if: 'it waits for no change, or the key has changed since',
    do: 'answer',
    say: '{{node}} tells {{from}} who holds the lock.',
  },
  BQ2: {
    ...onQuery,
    do: 'else: hold it until the key changes, or its wait is over',
    say: '{{node}} will answer {{from}} as soon as the lock changes hands.',
  },
  BQ3: {
    ...onApplied,
    source: QUERY,
    if: ['the key has changed', 'queries wait for that'],
    do: 'answer them',
  },
  BQ4: {
    group: 'Wait over',
    source: QUERY,
    if: 'the query is still held',
    do: 'answer, unchanged',
    say: '{{node}} answers after a long wait: the lock has not changed hands.',
  },
} satisfies Rules<ServerState, ConsulParams>;

// ------------------------------------------------------------------------------------ clients

type OnClient = Told<ClientState, ConsulParams>;

const store = ({ after }: OnClient): Values => ({ store: after.store });
const ttlMs = ({ params }: OnClient): Json => ms(params.ttlUs);

const onRenewed = { group: 'On SessionRenewReply', source: SESSION };
const onAcquired = { group: 'On AcquireReply', source: LOCK };
const onRead = { group: 'On QueryReply', source: LOCK };
const isAnswer = 'it answers what I asked last';

const client = {
  CL1: {
    group: 'A client starts',
    source: SESSION,
    do: 'SessionCreate',
    say: '{{node}} starts and asks for a session.',
  },
  CL2: {
    group: 'On SessionCreateReply',
    source: SESSION,
    if: [isAnswer, 'now < tSend + ttlMs'],
    do: ['sessionEnd := tSend + ttlMs', 'Acquire'],
    say: '{{node}} has a session and asks for the lock.',
  },
  CL3: {
    group: 'Every ttlMs / 2',
    source: SESSION,
    if: 'no renewal is under way',
    do: 'SessionRenew',
    say: '{{node}} renews its session.',
  },
  CL4: {
    ...onRenewed,
    if: ['it answers my renewal', 'the session is renewed'],
    do: 'sessionEnd := tSend + ttlMs',
    say: '{{node}} may trust its session for {{ttlMs}} ms from when it asked to renew it.',
    tell: (told) => ({ ttlMs: ttlMs(told) }),
  },
  CL5: {
    ...onRenewed,
    if: 'I do not lead, or am careful',
    lines: [
      'else, if I do not lead, or am careful: lock and session are gone',
      '  lead no more; SessionCreate',
    ],
    say: 'The session of {{node}} is gone. It asks for another.',
  },
  CL6: {
    group: 'Before every step',
    source: SESSION,
    if: ['my session is renewed', 'now >= sessionEnd', 'I do not lead, or am careful'],
    lines: [
      'if now >= sessionEnd, and I do not lead, or am careful:',
      '  lock and session may be gone: lead no more; SessionCreate',
    ],
    say: '{{node}} could not renew its session for {{ttlMs}} ms by its own clock, so it gives it up.',
    tell: (told) => ({ ttlMs: ttlMs(told) }),
  },
  CL7: {
    group: 'Before every step',
    source: 'hashicorp/consul api/session.go: RenewPeriodic, api/lock.go; issue 18271',
    do: 'else (session over or unknown, and I lead): stop renewing, and lead on',
    say: {
      by: 'why',
      over: '{{node}} could not renew its session for {{ttlMs}} ms. The library gives up and does not tell the program: {{node}} leads on.',
      unknown:
        'The session of {{node}} is gone. The library does not tell the program: {{node}} leads on.',
    },
    tell: (told) => ({ ttlMs: ttlMs(told) }),
  },
  CN1: {
    group: 'No answer',
    source: SESSION,
    do: 'ask the next server',
    say: '{{node}} got no answer in time, so it asks {{store}}.',
    tell: store,
  },
  CN2: {
    group: 'On NotLeader{leader}',
    source: SESSION,
    if: 'my server names another',
    do: 'ask that one',
    say: '{{node}} hears that {{store}} is the head of the servers, and asks it.',
    tell: store,
  },
  CN3: {
    group: 'On Closed',
    source: 'TCP: the machine of a process that ended closes its connections',
    if: 'I wait for an answer of that server',
    do: 'ask the next server',
    say: '{{from}} has crashed, so {{node}} asks {{store}} instead.',
    tell: store,
  },
  LK1: {
    ...onAcquired,
    if: [isAnswer, 'I have the lock'],
    do: ['lead under LockIndex', 'Query{modifyIndex}'],
    say: '{{node}} has the lock, so it leads.',
  },
  LK2: {
    ...onAcquired,
    do: 'else: Query{0}, to see why',
    say: '{{node}} does not get the lock and asks who holds it.',
  },
  LK3: {
    ...onRead,
    if: [isAnswer, 'my session holds the lock'],
    do: 'lead (on); Query{modifyIndex}',
    say: '{{node}} hears that it holds the lock: it leads.',
  },
  LK4: {
    ...onRead,
    if: 'another session holds it',
    do: 'Query{modifyIndex}',
    say: {
      by: 'own',
      true: '{{node}} hears that its session from before still holds the lock, and waits until that has ended.',
      false: '{{node}} hears that {{holder}} holds the lock, and waits.',
    },
    tell: ({ values, step }) => ({ own: values['holder'] === step.node }),
  },
  LK5: {
    ...onRead,
    if: 'it is free, and I was not refused it just now',
    do: 'Acquire',
    say: '{{node}} hears that the lock is free, and asks for it.',
  },
  LK6: {
    ...onRead,
    if: 'I led',
    do: 'lead no more: my session does not hold the lock',
    say: '{{node}} no longer leads: it has lost the lock.',
  },
  LK7: {
    ...onRead,
    do: 'else (free, and I was refused it or have let go of it): look again after retryMs',
    say: 'Nobody holds the lock, but {{node}} waits {{retryMs}} ms before it asks again.',
    tell: ({ params }) => ({ retryMs: ms(params.retryUs) }),
  },
  LK8: {
    group: 'The query of a leader fails',
    source: 'hashicorp/consul api/lock.go: monitorLock',
    lines: [
      'if its server died, or its answer is so late that TCP gives up (20 x ttlMs): the query fails',
      '  lead no more; Query{0}',
    ],
    say: {
      by: 'why',
      closed:
        '{{from}} has crashed, and {{node}} has lost its connection: {{node}} stops leading and asks who holds the lock.',
      silent:
        'The answer that {{node}} waits for is {{tcpMs}} ms late: TCP gives up the connection, and only now {{node}} stops leading.',
    },
    tell: ({ params }) => ({ tcpMs: ms(params.tcpUs) }),
  },
  LK9: {
    group: 'At the retry',
    source: LOCK,
    do: 'Query{0}',
    say: '{{node}} looks again whether the lock is free.',
  },
  RL1: {
    group: 'Asked to let go',
    source: LOCK,
    if: 'I hold the lock',
    do: 'lead no more; Release',
    say: '{{node}} stops leading and lets go of the lock.',
  },
  RL2: {
    group: 'Asked to end the session',
    source: SESSION,
    if: 'I have a session',
    do: 'lead no more; SessionDestroy',
    say: '{{node}} ends its own session.',
  },
  RL3: {
    group: 'On ReleaseReply',
    source: LOCK,
    if: isAnswer,
    do: 'Query{0}',
    say: '{{node}} hears that its lock is free again.',
  },
  RL4: {
    group: 'On SessionDestroyReply',
    source: SESSION,
    if: isAnswer,
    do: 'SessionCreate',
    say: '{{node}} hears that its session has ended, and asks for another.',
  },
} satisfies Rules<ClientState, ConsulParams>;

export const table = { ...server, ...client };

/** A leader of Consul's servers looks twice as often whether a majority answers as Raft's own. */
function withLease(rule: RuleText): RuleText {
  if (rule.id !== 'raft:CQ1') return rule;
  const [, ...rest] = rule.lines;
  const source = 'hashicorp/raft: LeaderLeaseTimeout';
  return {
    ...rule,
    source,
    lines: ['if checkQuorum: each time min / 2 has gone by as leader:', ...rest],
  };
}

export const rules = [...pseudocodeOf(table), ...embeddedRules().map(withLease)];
export type ConsulRule = keyof typeof table;
