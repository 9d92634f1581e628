/**
 * Pseudocode and captions for a ZooKeeper server: client connections, requests and ensemble
 * coordination.
 */
import type { NodeId, RuleConditionValues, Step } from '../../../engine/protocol';
import { groupBy } from '../../../lib/collections/groupBy';
import { formatNodeNames } from '../../../lib/nodeNames';
import type { RuleCaptionContext, TypedRuleTable } from '../../../sdk/ruleTable';
import { nameSession } from '../../shared/nameSession';
import { getLatestDataTree } from '../protocol/dataTree';
import type { Params, ServerState } from '../protocol/types';
import { findMessageRecipient } from './clientRules';

const SERVER = 'ZooKeeperServer.java';
const TRACKER = 'SessionTrackerImpl.java, ExpiryQueue.java';
const LEARNER = 'Learner.java, LearnerHandler.java';
const PREP = 'PrepRequestProcessor.java';

type ServerRuleStep = RuleCaptionContext<ServerState, Params>;

/**
 * Returns the first client that the step accepted or, if `isAccepted` is false, notified of an
 * expired session.
 */
function findConnectReplyRecipient({ effects }: Step, isAccepted: boolean): NodeId {
  for (const effect of effects) {
    if (effect.do !== 'send' || effect.message.type !== 'ConnectReply') continue;
    if ((effect.message['session'] !== null) === isAccepted) return effect.to;
  }
  return '';
}

function formatNotifiedWatchers({ effects }: Step): string {
  const found = effects.flatMap((effect) =>
    effect.do === 'send' && effect.message.type === 'NodeDeleted' ? [effect.to] : [],
  );
  return [...new Set(found)].join(', ');
}

const getTimeoutValues = ({ params }: ServerRuleStep): RuleConditionValues => ({
  timeoutMs: Math.round(params.sessionTimeoutUs) / 1000,
});
const getServerCountValues = ({ params }: ServerRuleStep): RuleConditionValues => ({
  servers: params.replicas === 1 ? 'one' : 'several',
});

function findSessionClient(state: ServerState, session: number): NodeId {
  return (
    getLatestDataTree(state).sessions.find((one) => one.session === session)?.client ?? 'a client'
  );
}

/** Returns, for example, "the session of n1 and the old session of n2". */
function nameSessions(state: ServerState, ids: readonly number[]): string {
  const byKind = groupBy(ids, (id) => nameSession(getLatestDataTree(state).sessions, id));
  const names = [...byKind].map(([kind, own]) => {
    const clients = new Set(own.map((id) => findSessionClient(state, id)));
    return `the ${kind}${own.length > 1 ? 's' : ''} of ${formatNodeNames(...clients)}`;
  });
  return names.join(' and ');
}

/** Returns the sessions that the step closed or started closing. */
function getClosedSessions({ before, after }: ServerRuleStep): readonly number[] {
  const kept = after.tracked.filter(({ session }) => !after.closing.includes(session));
  return before.tracked
    .map(({ session }) => session)
    .filter(
      (session) =>
        !before.closing.includes(session) && !kept.some((one) => one.session === session),
    );
}

const onConnect = { group: 'On Connect', source: SERVER };
const onAdmit = { group: 'To admit a client', source: SERVER };
const onExists = { group: 'On Exists', source: SERVER };
const onWrite = { group: 'To write' };
const onCommitted = { group: 'On commit', source: SERVER };
const onDeletion = { group: 'When an operator deletes the lowest znode', source: PREP };
const onRoleChange = { group: 'On a role change in the ensemble' };

export const serverRules: TypedRuleTable<ServerState, Params> = {
  ST1: {
    group: 'On server start',
    source: SERVER,
    do: ['if standalone: serve clients', 'else: start an ensemble election'],
    row: 'start[s|] up',
    action: 'startUp',
    caption: {
      by: 'servers',
      one: '{{node, Node}} starts and accepts client connections.',
      several:
        '{{node, Node}} starts. It cannot serve clients until an ensemble leader is elected.',
    },
    getValues: getServerCountValues,
  },
  ST2: {
    group: 'On server restart',
    source: SERVER,
    do: 'load the state from disk; start as usual',
    row: 'recover[s|] from disk',
    action: 'recover',
    caption: {
      by: 'servers',
      one: '{{node, Node}} {{restarts}} and accepts client connections. Every session timeout is reset.',
      several: '{{node, Node}} {{restarts}} and looks for the ensemble leader.',
    },
    getValues: getServerCountValues,
  },
  CN3: {
    ...onConnect,
    if: 'not serving',
    do: 'reply Closed',
    row: 'turn[s|] {{peers}} away: not ready',
    action: 'turnAway',
    reason: 'because [it has|they have] no active ensemble leader',
    caption:
      '{{node, Node}} rejects {{from, node}}’s connection. It cannot serve clients until it has an active ensemble leader.',
  },
  CN1: {
    ...onConnect,
    if: 'the client has no session',
    do: 'write(open session)',
    row: 'open[s|] <a session|sessions>',
    caption: '{{node, Node}} begins to open a session for {{from, node}}.',
  },
  CN2: {
    ...onConnect,
    source: LEARNER,
    do: [
      'else: move the session to this connection',
      '  on a follower: send Revalidate to the ensemble leader',
    ],
    row: 'check[s|] <a session|sessions>',
    action: 'checkSession',
    caption: {
      by: 'isAsking',
      true: '{{from, Node}} reconnects with its existing session, so {{node, node}} asks the ensemble leader to revalidate it.',
      false:
        '{{from, Node}} reconnects with its existing session, but {{node, node}} must first apply its pending transactions.',
    },
    getValues: ({ step }) => ({ isAsking: findMessageRecipient(step, 'Revalidate') !== '' }),
  },
  RV1: {
    group: 'On Revalidate',
    source: LEARNER,
    do: [
      'move the session to the sending server',
      'reply RevalidateReply{last proposed transaction}',
    ],
    row: 'check[s|] <a session|sessions>',
    action: 'checkSession',
    caption: '{{node, Node}} {{action}} {{client, node}}’s session for {{from, node}}.',
    getValues: ({ step, message, after }) => {
      const { client, session } = message;
      const isOwned = after.tracked.some((one) => one.session === session && one.via === step.from);
      return { client: String(client), action: isOwned ? 'revalidates' : 'cannot revalidate' };
    },
  },
  CN4: {
    ...onAdmit,
    if: 'the session exists once all pending transactions are applied',
    do: 'send ConnectReply{session}',
    row: 'confirm[s|] <a session|sessions>',
    reason: 'valid until the client is silent for <{{timeoutMs, duration}}|too long>',
    caption:
      '{{node, Node}} confirms {{client, node}}’s session. The session expires if {{client, node}} is silent for {{timeoutMs, duration}}.',
    getValues: (ruleStep) => ({
      ...getTimeoutValues(ruleStep),
      client: findConnectReplyRecipient(ruleStep.step, true),
    }),
  },
  CN5: {
    ...onAdmit,
    do: 'else: send ConnectReply{none} (session expired)',
    row: 'report[s|] <an expired session|expired sessions>',
    caption: '{{node, Node}} notifies {{client, node}} that its session has expired.',
    getValues: ({ step }) => ({ client: findConnectReplyRecipient(step, false) }),
  },
  CX1: {
    group: 'On any client packet',
    source: SERVER,
    if: 'the connection is unknown or an earlier packet is missing',
    do: 'reply Closed',
    row: 'close[s|] the connection to {{peers}}',
    action: 'closeConnection',
    caption:
      'A message from {{from, node}} was lost or is out of date, so {{node, node}} closes the connection.',
  },
  CX2: {
    group: 'On Gone',
    source: SERVER,
    do: 'drop the crashed client’s connection, but keep its session',
    row: 'lose[s|] the connection to {{peers}}, but keep[s|] the session for now',
    action: 'closeConnection',
    caption:
      '{{from, Node}} has crashed, so {{node, node}} closes the connection. The session stays open until it times out.',
  },
  PG1: {
    group: 'On Ping',
    source: SERVER,
    do: 'send PingReply',
    priority: -1,
    row: 'get[s|] <a ping|pings>',
    caption: {
      by: 'isHead',
      true: '{{node, Node}} receives Ping from {{from, node}} and extends its session.',
      other:
        '{{node, Node}} receives Ping from {{from, node}} and must report it to the ensemble leader, {{leader, node}}, to keep the session alive.',
    },
    getValues: ({ after, step }) => ({
      isHead: after.leader === null || after.leader === step.node,
      leader: after.leader ?? '',
    }),
  },
  RD1: {
    group: 'On GetChildren',
    source: SERVER,
    do: 'send GetChildrenReply{local copy of the queue}',
    priority: -1,
    row: 'list[s|] the queue',
    caption:
      '{{node, Node}} sends {{from, node}} the list of znodes in the queue, which shows who the leader is.',
  },
  RD2: {
    ...onExists,
    if: 'the znode exists',
    do: 'register a one-time watch',
    row: 'set[s|] <a watch|watches>< for {{peers}}|>',
    reason: 'and will report when the znode is deleted',
    caption:
      '{{node, Node}} registers {{from, node}}’s watch and will notify {{from, node}} when the znode is deleted.',
  },
  RD3: {
    ...onExists,
    do: 'else: reply that the znode does not exist',
    row: 'find[s|] no znode to watch',
    caption:
      '{{node, Node}} replies that the znode {{from, node}} wants to watch no longer exists.',
  },
  WR1: {
    ...onWrite,
    source: LEARNER,
    do: 'on a follower: forward a Request to the ensemble leader',
    row: 'forward[s|] <a write|writes>',
    caption: {
      by: 'asked',
      // Opening a session has no caption here because rule CN1 describes it.
      Create:
        '{{node, Node}} forwards {{from, node}}’s write to the ensemble leader, {{server, node}}.',
      Delete:
        '{{node, Node}} forwards {{from, node}}’s write to the ensemble leader, {{server, node}}.',
    },
    getValues: ({ step }) => ({
      asked: step.message?.type ?? '',
      server: findMessageRecipient(step, 'Request'),
    }),
  },
  WR3: {
    ...onWrite,
    source: PREP,
    if: 'the session has moved to another connection or expired',
    do: 'drop the request',
    row: 'drop[s|] <a stale request|stale requests>',
    caption:
      '{{node, Node}} drops a stale request, because its session has moved to another connection or expired.',
  },
  WR2: { ...onWrite, source: PREP, do: 'else: propose the write as a transaction' },
  TX1: { ...onCommitted, do: 'apply the transaction' },
  TX2: {
    ...onCommitted,
    do: 'if a local client requested the write: reply to that client',
    row: 'add[s|] <{{client, node}}|clients> to the queue',
    reason: 'at the back, in the order of the requests',
    caption: {
      by: 'what',
      node: '{{node, Node}} creates {{client, node}}’s znode at the back of the queue.',
    },
    getValues: ({ step }) => {
      const client = findMessageRecipient(step, 'CreateReply');
      return { client, what: client === '' ? 'none' : 'node' };
    },
  },
  OP3: {
    ...onCommitted,
    if: 'an operator deletes a znode that exists',
    do: 'delete the znode; keep its session',
    priority: 2,
    row: 'delete[s|] {{holder, node}}’s znode for an operator',
    caption:
      '{{node, Node}} deletes {{holder, node}}’s znode for an operator. This does not end the session.',
  },
  NT1: {
    ...onCommitted,
    if: 'a watched znode was deleted',
    do: 'send NodeDeleted to each watcher',
    row: 'delete[s|] a watched znode',
    caption:
      'A watched znode has been deleted, so {{node, node}} sends NodeDeleted to {{clients, node}}.',
    getValues: ({ step }) => ({ clients: formatNotifiedWatchers(step) }),
  },
  OP1: {
    ...onDeletion,
    if: 'this server is standalone or the ensemble leader',
    do: 'write(delete the znode)',
    row: 'propose[s|] an operator’s deletion',
    caption: '{{node, Node}} accepts an operator’s request to delete a znode.',
  },
  OP2: {
    ...onDeletion,
    do: 'else: send Remove to the ensemble leader',
    row: 'forward[s|] an operator’s deletion',
    caption:
      '{{node, Node}} forwards the operator’s request to the ensemble leader, {{leader, node}}.',
  },
  TO1: {
    group: 'Every half tick',
    source: LEARNER,
    if: 'number of active sessions on this follower > 0',
    do: 'send Touch{active sessions}',
    priority: -1,
    row: 'report[s|] live sessions',
    caption:
      '{{node, Node}} sends Touch to the ensemble leader, {{server, node}}, to keep its clients’ sessions alive.',
    getValues: ({ step }) => ({ server: findMessageRecipient(step, 'Touch') }),
  },
  TO2: {
    group: 'On Touch',
    source: LEARNER,
    do: 'extend the listed sessions',
    priority: -1,
    row: 'extend[s|] sessions',
    caption: '{{node, Node}} receives Touch from {{from, node}} and extends the sessions it lists.',
  },
  EX1: {
    group: 'Every tick',
    source: TRACKER,
    if: 'a session has expired',
    lines: [
      'for each session last active at t, once now >= (floor((t + timeout)/tick) + 1) x tick:',
      '  write(close the session and delete its ephemeral znodes)',
    ],
    priority: 1,
    importance: 'main',
    row: 'expire[s|] <{{sessions}}|sessions>: no activity',
    caption: {
      by: 'what',
      sessions_one:
        '{{node, Node}} has seen no activity in {{sessions}} for {{timeoutMs, duration}}. It starts to expire the session and delete any znode it owns.',
      sessions_other:
        '{{node, Node}} has seen no activity in {{sessions}} for {{timeoutMs, duration}}. It starts to expire them and delete any znodes they own.',
    },
    getValues: (ruleStep) => {
      const sessions = getClosedSessions(ruleStep);
      const clients = sessions.map((session) => findSessionClient(ruleStep.before, session));
      const all = { clients: [...new Set(clients)].join(', '), count: sessions.length };
      const names = nameSessions(ruleStep.before, sessions);
      return { ...getTimeoutValues(ruleStep), ...all, sessions: names, what: 'sessions' };
    },
  },
  LE1: {
    ...onRoleChange,
    source: TRACKER,
    if: 'now the ensemble leader',
    do: 'reset every session timeout',
    row: 'lead[s|] the ensemble',
    caption:
      '{{node, Node}} is now the ensemble leader and resets every session timeout to {{timeoutMs, duration}}.',
    getValues: getTimeoutValues,
  },
  LE2: {
    ...onRoleChange,
    source: LEARNER,
    if: 'now a follower',
    do: 'serve clients',
    row: 'start[s|] serving clients',
    caption:
      '{{node, Node}} follows the ensemble leader, {{leader, node}}, and starts serving clients.',
    getValues: ({ after }) => ({ leader: after.leader }),
  },
  LE3: {
    ...onRoleChange,
    source: LEARNER,
    if: 'previously serving and now without an ensemble leader',
    do: 'close all client connections',
    row: 'stop[s|] serving clients',
    caption:
      '{{node, Node}} no longer has an ensemble leader, so it closes all client connections.',
  },
};
