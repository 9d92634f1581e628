/**
 * The Consul server and client rules by ID, with pseudocode, conditions and captions. The handlers
 * decide which rule applies. The Raft rules come from the embedded Raft layer.
 */
import type { PseudocodeRule, RuleConditionValues } from '../../../engine/protocol';
import { toMs } from '../../../lib/milliseconds';
import type { TypedRuleTable, RuleCaptionContext } from '../../../sdk/ruleTable';
import { nameSession } from '../../shared/nameSession';
import { createDeletionRules, readyServerRule } from '../../shared/raftStore/presentation';
import type { ClientState, Params, ServerState } from '../protocol/types';

const SERVER = 'hashicorp/consul agent/consul/leader.go';
const TTL = 'hashicorp/consul agent/consul/session_ttl.go';
const KVS = 'hashicorp/consul agent/consul/kvs_endpoint.go, state/kvs.go';
const QUERY = 'hashicorp/consul agent/consul/rpc.go: blocking queries';
const LOCK = 'hashicorp/consul api/lock.go';
const SESSION = 'hashicorp/consul api/session.go';

type ServerRuleInput = RuleCaptionContext<ServerState, Params>;

const getSessionLifetimeValue = ({ params }: ServerRuleInput): RuleConditionValues => ({
  wholeMs: 2 * toMs(params.ttlUs),
});

/** Describes the last entry applied in this step that acquired or freed the lock, or else a request that came too late. */
function getLockChangeValues({ step }: ServerRuleInput): RuleConditionValues {
  let turn: RuleConditionValues = { turn: 'none' };
  for (const { rule, values } of step.reasons ?? []) {
    const { held = null, holder = null, lost = false, op } = values;
    const isDenied = op === 'acquire' && held !== null && held !== step.from;
    if (rule === 'AP1' && isDenied && step.message?.type === 'Acquire' && turn['turn'] === 'none')
      turn = { turn: 'taken', holder: held };
    if (rule !== 'AP1' || (held === null) === (holder === null)) continue;
    if (holder !== null) turn = { ...values, turn: 'stored' };
    else if (op === 'delete') turn = { turn: 'none' };
    else turn = { turn: lost === true ? 'lost' : 'freed', holder: held };
  }
  return turn;
}

const onApplied = { group: 'When a log entry is committed' };
const onAny = { group: 'On a client request', source: SERVER };
const onRenew = { group: 'On SessionRenew', source: TTL };
const onQuery = { group: 'On Query{index}', source: QUERY };

const serverRules = {
  SV0: readyServerRule,
  SV1: {
    group: 'On server start',
    source: SERVER,
    do: 'load the log from disk; start Raft',
    row: { restart: 'recover[s|] from disk', other: 'start[s|] up' },
    action: { restart: 'recover', other: 'startUp' },
    caption: {
      by: 'call',
      start: '{{node, Node}} starts with an empty log.',
      restart: '{{node, Node}} {{restarts}} and will rebuild its state from the log on its disk.',
    },
  },
  SV2: {
    group: 'On becoming the Raft leader',
    source: SERVER,
    if: 'the first entry of the current term has been applied',
    do: ['for each session: timer := now + 2 x ttlMs'],
    row: '[is|are] elected Raft leader',
    action: 'winElection',
    caption:
      '{{node, Node}} is now the Raft leader and resets every session timer to {{wholeMs, duration}}.',
    getValues: getSessionLifetimeValue,
  },
  SV3: {
    group: 'On losing Raft leadership',
    source: SERVER,
    do: 'cancel the session timers; reply NotLeader to all blocking queries',
    row: 'step[s|] down as Raft leader',
    caption: '{{node, Node}} is no longer the Raft leader.',
  },
  SV4: {
    ...onAny,
    if: 'this server is not the Raft leader or is not ready yet',
    do: 'reply NotLeader{leader}',
    row: { true: 'redirect[s|] {{peers}}', other: 'turn[s|] {{peers}} away: not ready' },
    reason: {
      true: 'because only the Raft leader handles requests',
      other: 'because [it|they] know[s|] of no active Raft leader',
    },
    caption: {
      by: 'knows',
      true: '{{node, Node}} is not the Raft leader, so it redirects {{from, node}} to {{leader, node}}.',
      false:
        '{{node, Node}} rejects {{from, node}}’s request because it knows of no active Raft leader.',
    },
    getValues: ({ values }) => ({ knows: typeof values['leader'] === 'string' }),
  },
  SV5: {
    ...onAny,
    do: 'else, if the request is a write: append it to the log',
    row: 'append[s|] <a request|requests>',
    caption: '{{node, Node}} receives {{what}} from {{from, node}} and appends it to the Raft log.',
    getValues: ({ step }) => ({ what: step.message?.type ?? 'a request' }),
  },
  AP1: {
    ...onApplied,
    source: SERVER,
    do: 'apply the entry to the database',
    row: {
      stored: 'record[s|] {{holder, node}} as lock holder',
      taken: '[denies|deny] {{peers}} the lock: already taken',
      other: 'free[s|] the lock',
    },
    reason: {
      taken: 'because another client was faster',
      other: 'now that the change is committed',
    },
    caption: {
      by: 'turn',
      stored: '{{node, Node}} records that {{holder, node}} holds the lock.',
      taken: '{{node, Node}} denies {{from, node}} the lock because {{holder, node}} holds it.',
      freed: '{{node, Node}} records that {{holder, node}} has released the lock.',
      lost: '{{node, Node}} records that {{holder, node}}’s session has ended, which frees the lock.',
    },
    getValues: getLockChangeValues,
  },
  ...createDeletionRules(KVS, 'session'),
  LD1: {
    group: 'On Acquire',
    source: KVS,
    if: 'now < freeAt',
    do: 'reply AcquireReply{false} without writing to the log',
    importance: 'main',
    row: '[denies|deny] {{peers}} the lock for a fixed time (lock-delay): its last holder may still be working',
    reason: 'because the lock-delay after the last holder has not ended',
    caption:
      '{{node, Node}} denies {{from, node}} the lock because the lock-delay is still in effect.',
  },
  LD2: {
    ...onApplied,
    source: KVS,
    if: 'the lock holder’s session was invalidated',
    do: ['release the lock or delete the key', 'freeAt := now + lockDelayMs'],
    row: 'start[s|] a lock-delay',
    caption:
      'The lock holder’s session has ended, so {{node, node}} starts a lock-delay of {{delayMs, duration}}.',
    getValues: ({ params }) => ({ delayMs: toMs(params.lockDelayUs) }),
  },
  SE1: {
    ...onRenew,
    if: 'the session exists',
    do: 'timer := now + 2 x ttlMs',
    row: 'renew[s|] <a session|sessions>',
    caption: '{{node, Node}} renews {{from, node}}’s session for another {{wholeMs, duration}}.',
    getValues: getSessionLifetimeValue,
  },
  SE2: {
    ...onRenew,
    do: 'else: reply that the session does not exist',
    row: 'refuse[s|] <a renewal|renewals>',
    caption:
      '{{node, Node}} cannot renew {{from, node}}’s session because the session has already ended.',
  },
  SE3: {
    ...onApplied,
    source: TTL,
    if: 'an invalidated session still has a timer',
    do: 'cancel that timer',
  },
  SE4: {
    group: 'When a session timer fires',
    source: TTL,
    if: 'now >= timer',
    do: 'append the session’s invalidation to the log',
    priority: 1,
    importance: 'main',
    row: 'end[s|] <the {{kind}} of {{client, node}}|sessions>: not renewed',
    reason: 'because no renewal came in time',
    caption:
      '{{client, Node}} has not renewed its {{kind}} for at least {{wholeMs, duration}}, so {{node, node}} invalidates it.',
    getValues: (input) => {
      const { before, step } = input;
      const owner = before.database.sessions.find(
        ({ session }) => `${session}` === step.event.timer?.key,
      );
      const kind = nameSession(before.database.sessions, owner?.session);
      return { ...getSessionLifetimeValue(input), client: owner?.client ?? 'A client', kind };
    },
  },
  BQ1: {
    ...onQuery,
    if: 'the query is non-blocking or the key has changed since the given index',
    do: 'reply immediately',
    row: 'tell[s|] <{{peers}}|clients> the lock’s state',
    unlisted: 'always',
    reason: 'in reply to a query',
    caption: '{{node, Node}} replies to {{from, node}} with its view of the lock.',
  },
  BQ2: {
    ...onQuery,
    do: 'else: block until the key changes or the wait time expires',
    row: 'will tell <{{peers}}|clients> when the lock changes',
    unlisted: 'always',
    reason: 'and hold[s|] the reply until then',
    caption:
      '{{node, Node}} holds {{from, node}}’s blocking query and will reply when the lock changes.',
  },
  BQ3: {
    ...onApplied,
    source: QUERY,
    if: ['the key has changed', 'blocking queries with a lower index are pending'],
    do: 'reply to each of them',
  },
  BQ4: {
    group: 'When a blocking query times out',
    source: QUERY,
    if: 'the query is still pending',
    do: 'reply with the unchanged key',
    importance: 'routine',
    row: 'report[s|] that the lock is unchanged',
    unlisted: 'always',
    reason: 'because the wait has timed out',
    caption: 'A blocking query times out, so {{node, node}} replies that the lock has not changed.',
  },
} satisfies TypedRuleTable<ServerState, Params>;

type ClientRuleInput = RuleCaptionContext<ClientState, Params>;

const getStoreValue = ({ after }: ClientRuleInput): RuleConditionValues => ({ store: after.store });
const getTtlValue = ({ params }: ClientRuleInput): RuleConditionValues => ({
  ttlMs: toMs(params.ttlUs),
});

const onRenewed = { group: 'On SessionRenewReply', source: SESSION };
const onAcquired = { group: 'On AcquireReply', source: LOCK };
const onRead = { group: 'On QueryReply', source: LOCK };
const MATCHES_LATEST_REQUEST = 'the reply matches my latest request';

const clientRules = {
  CL1: {
    group: 'On client start',
    source: SESSION,
    do: 'send SessionCreate',
    row: 'ask[s|] for a session',
    caption: '{{node, Node}} starts and sends SessionCreate to open a session.',
  },
  CL2: {
    group: 'On SessionCreateReply',
    source: SESSION,
    if: [MATCHES_LATEST_REQUEST, 'now < tSend + ttlMs'],
    do: ['sessionEnd := tSend + ttlMs', 'send Acquire'],
    row: 'ask[s|] for the lock',
    reason: 'now that [it has|they have] a session',
    caption: '{{node, Node}} now has a session and sends Acquire to request the lock.',
  },
  CL3: {
    group: 'Every ttlMs / 2',
    source: SESSION,
    if: 'no renewal is pending',
    do: 'send SessionRenew',
    row: 'ask[s|] to renew [its|their] session',
    caption: '{{node, Node}} sends SessionRenew to keep its session alive.',
  },
  CL4: {
    ...onRenewed,
    if: ['the reply matches my pending renewal', 'the renewal succeeded'],
    do: 'sessionEnd := tSend + ttlMs',
    row: 'get[s|] a longer session',
    caption:
      '{{node, Node}}’s renewal succeeded, so its session is valid for {{ttlMs, duration}} from when it sent the request.',
    getValues: getTtlValue,
  },
  CL5: {
    ...onRenewed,
    if: 'I am not the leader, or “careful” is on',
    lines: [
      'else, if I am not the leader or “careful” is on:',
      '  discard the session and the lock; send SessionCreate',
    ],
    row: 'learn[s|] [its|their] session ended',
    caption: '{{node, Node}} learns that its session was invalidated and requests a new one.',
  },
  CL6: {
    group: 'Before every step',
    source: SESSION,
    if: [
      'the session is still being renewed',
      'now >= sessionEnd',
      'I am not the leader, or “careful” is on',
    ],
    lines: [
      'if now >= sessionEnd and (I am not the leader or “careful” is on):',
      '  discard the session and the lock; send SessionCreate',
    ],
    row: 'give[s|] up [its|their] session',
    caption:
      '{{node, Node}} sent its last confirmed session request at least {{ttlMs, duration}} ago by its own clock, so it abandons the session.',
    getValues: getTtlValue,
  },
  CL7: {
    group: 'Before every step',
    source: 'hashicorp/consul api/session.go: RenewPeriodic, api/lock.go; issue 18271',
    do: 'else, if the session is expired or unknown: stop renewing it, but keep acting as leader',
    row: 'lead[s|] on without a session',
    caption: {
      by: 'why',
      over: 'After at least {{ttlMs, duration}} without a renewal, the client library silently gives up. {{node, Node}} keeps acting as leader.',
      unknown:
        '{{node, Node}}’s session was invalidated, but the client library does not report this. {{node, Node}} keeps acting as leader.',
    },
    getValues: getTtlValue,
  },
  CN1: {
    group: 'On request timeout',
    source: SESSION,
    do: 'resend the request to the next server',
    row: {
      true: 'get[s|] no answer, and keep[s|] leading: only a reply from {{store, node}} would stop that',
      other: 'resend[s|] a request to {{store, node}}',
    },
    action: 'resendRequest',
    unlisted: 'repeats',
    reason: { true: '', other: 'because [it|they] got no result in time' },
    caption: {
      by: 'leadsOn',
      true: '{{node, Node}}’s request has not succeeded in time, so it retries with {{store, node}}. A missing reply does not make it step down.',
      other:
        '{{node, Node}}’s request has not succeeded in time, so it retries with {{store, node}}.',
    },
    getValues: (input) => ({
      ...getStoreValue(input),
      leadsOn: input.after.role === 'leader' && !input.params.careful,
    }),
  },
  CN2: {
    group: 'On NotLeader{leader}',
    source: SESSION,
    if: 'my server names another server as the Raft leader',
    do: 'resend the request to that server',
    row: 'turn[s|] to {{store, node}}',
    reason: 'which is the Raft leader',
    caption:
      '{{node, Node}} is told that {{store, node}} is the Raft leader and resends its request there.',
    getValues: getStoreValue,
  },
  CN3: {
    group: 'On Closed',
    source: 'TCP: the operating system closes a crashed process’s connections',
    if: 'a request to that server is pending',
    do: 'resend the request to the next server',
    row: 'resend[s|] a request to {{store, node}}',
    action: 'resendRequest',
    reason: 'because the last server has crashed',
    caption: '{{from, Node}} has crashed, so {{node, node}} retries with {{store, node}}.',
    getValues: getStoreValue,
  },
  LK1: {
    ...onAcquired,
    if: [MATCHES_LATEST_REQUEST, 'the lock was granted'],
    do: ['become the leader with this LockIndex', 'send Query{modifyIndex}'],
    importance: 'main',
    row: 'get[s|] the lock and lead[s|]',
    caption: '{{node, Node}} acquires the lock and becomes the leader.',
  },
  LK2: {
    ...onAcquired,
    do: 'else: send Query{0} to find the current holder',
    row: '[is|are] denied the lock',
    unlisted: 'always',
    reason: 'and ask[s|] who holds it',
    caption: '{{node, Node}} is denied the lock and sends Query to find out who holds it.',
  },
  LK3: {
    ...onRead,
    if: [MATCHES_LATEST_REQUEST, 'my session holds the lock'],
    do: 'become or remain the leader; send Query{modifyIndex}',
    row: 'still hold[s|] the lock',
    caption: '{{node, Node}} confirms that its session holds the lock, so it is the leader.',
  },
  LK4: {
    ...onRead,
    if: 'another session holds the lock',
    do: 'send Query{modifyIndex}',
    row: {
      true: 'wait[s|] out [its|their] old session',
      other: 'see[s|] that {{holder, node}} holds the lock',
    },
    unlisted: { false: 'always' },
    reason: 'and ask[s|] to be told of any change',
    caption: {
      by: 'own',
      true: '{{node, Node}} learns that its previous session still holds the lock, so it waits for that session to expire.',
      false:
        '{{node, Node}} learns that {{holder, node}} holds the lock and sends a blocking query to wait for a change.',
    },
    getValues: ({ values, step }) => ({ own: values['holder'] === step.node }),
  },
  LK5: {
    ...onRead,
    if: 'the lock is free and I was not just denied it',
    do: 'send Acquire',
    importance: 'main',
    row: 'see[s|] that the lock has no holder, and ask[s|] for it',
    unlisted: 'repeats',
    caption: '{{node, Node}} learns that the lock is free and sends Acquire.',
  },
  LK6: {
    ...onRead,
    if: 'I was the leader',
    do: 'step down, because my session no longer holds the lock',
    row: 'lose[s|] the lock and step[s|] down',
    caption: '{{node, Node}} learns that it has lost the lock and steps down.',
  },
  LK7: {
    ...onRead,
    do: 'else (I was just denied the free lock or have released it): check again after retryMs',
    row: 'will keep asking for the lock',
    unlisted: 'repeats',
    reason: 'although it has no holder',
    caption:
      'The lock is free, but {{node, node}} waits {{retryMs, duration}} before trying again.',
    getValues: ({ params }) => ({ retryMs: toMs(params.retryUs) }),
  },
  LK8: {
    group: 'When the leader’s blocking query fails',
    source: 'hashicorp/consul api/lock.go: monitorLock',
    lines: [
      'if the server crashed or the result is 20 x ttlMs overdue (TCP timeout):',
      '  step down; send Query{0}',
    ],
    row: 'step[s|] down: query failed',
    caption: {
      by: 'why',
      closed:
        '{{from, Node}} has crashed, so {{node, node}}’s blocking query fails. {{node, Node}} steps down because it may have lost the lock.',
      silent:
        'The result of {{node, node}}’s blocking query is {{tcpMs, duration}} overdue. The query fails, and {{node, node}} finally steps down.',
    },
    getValues: ({ params }) => ({ tcpMs: toMs(params.tcpUs) }),
  },
  LK9: {
    group: 'When the retry timer fires',
    source: LOCK,
    do: 'send Query{0}',
    row: 'check[s|] the lock again',
    unlisted: 'always',
    reason: 'to see whether it can be taken now',
    caption: '{{node, Node}} checks again whether the lock is free.',
  },
  RL1: {
    group: 'To release the lock',
    source: LOCK,
    if: 'I hold the lock',
    do: 'step down; send Release',
    row: 'step[s|] down and release[s|] the lock',
    caption: '{{node, Node}} steps down and sends Release to give up the lock.',
  },
  RL2: {
    group: 'To destroy the session',
    source: SESSION,
    if: 'I have a session',
    do: 'step down; send SessionDestroy',
    row: 'end[s|] [its|their] session',
    caption: '{{node, Node}} sends SessionDestroy to end its session.',
  },
  RL3: {
    group: 'On ReleaseReply',
    source: LOCK,
    if: MATCHES_LATEST_REQUEST,
    do: 'send Query{0}',
    row: '[has|have] released the lock',
    caption:
      '{{node, Node}} receives ReleaseReply, which confirms that it no longer holds the lock.',
  },
  RL4: {
    group: 'On SessionDestroyReply',
    source: SESSION,
    if: MATCHES_LATEST_REQUEST,
    do: 'send SessionCreate',
    row: 'ask[s|] for a new session',
    caption: '{{node, Node}} learns that its session has been destroyed and requests a new one.',
  },
} satisfies TypedRuleTable<ClientState, Params>;

export const rules = { ...serverRules, ...clientRules };

/**
 * Adjusts the text of rule CQ1, because Consul's Raft leader checks its quorum twice as often as
 * standard Raft.
 */
export function withLeaderLeaseText(rule: PseudocodeRule): PseudocodeRule {
  if (rule.id !== 'raft:CQ1') return rule;
  const [, ...rest] = rule.lines;
  const source = 'hashicorp/raft: LeaderLeaseTimeout';
  return {
    ...rule,
    source,
    lines: ['if checkQuorum: as leader, every half of the minimum election timeout:', ...rest],
  };
}
