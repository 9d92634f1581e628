/**
 * Pseudocode and captions for a ZooKeeper server: client connections, requests and ensemble
 * coordination.
 */
import type { NodeId, Step, Values } from '../../../engine/protocol';
import type { Rules, Told } from '../../../sdk/ruleTable';
import { sentTo } from './clientRules';
import { treeOf } from '../protocol/tree';
import type { ServerState, ZooKeeperParams } from '../protocol/types';

const SERVER = 'ZooKeeperServer.java';
const TRACKER = 'SessionTrackerImpl.java, ExpiryQueue.java';
const LEARNER = 'Learner.java, LearnerHandler.java';
const PREP = 'PrepRequestProcessor.java';

type OfServer = Told<ServerState, ZooKeeperParams>;

/**
 * Returns the first client that the step accepted or, if `isAccepted` is false, notified of an
 * expired session.
 */
function greeted({ effects }: Step, isIn: boolean): NodeId {
  for (const effect of effects) {
    if (effect.do !== 'send' || effect.message.type !== 'ConnectReply') continue;
    if ((effect.message['session'] !== null) === isIn) return effect.to;
  }
  return '';
}

function toldOf({ effects }: Step): string {
  const found = effects.flatMap((effect) =>
    effect.do === 'send' && effect.message.type === 'NodeDeleted' ? [effect.to] : [],
  );
  return found.join(', ');
}

const timeout = ({ params }: OfServer): Values => ({
  timeoutMs: Math.round(params.sessionTimeoutUs) / 1000,
});
const howMany = ({ params }: OfServer): Values => ({
  servers: params.replicas === 1 ? 'one' : 'several',
});

const onConnect = { group: 'On Connect', source: SERVER };
const letIn = { group: 'To admit a client', source: SERVER };

const connections = {
  ST1: {
    group: 'On server start',
    source: SERVER,
    do: ['if standalone: serve clients', 'else: start an ensemble election'],
    say: {
      by: 'servers',
      one: '{{node}} starts and accepts client connections.',
      several: '{{node}} starts. It cannot serve clients until an ensemble leader is elected.',
    },
    tell: howMany,
  },
  ST2: {
    group: 'On server restart',
    source: SERVER,
    do: 'load the state from disk; start as usual',
    say: {
      by: 'servers',
      one: '{{node}} restarts and accepts client connections. Every session timeout is reset.',
      several: '{{node}} restarts and looks for the ensemble leader.',
    },
    tell: howMany,
  },
  CN3: {
    ...onConnect,
    if: 'not serving',
    do: 'reply Closed',
    say: '{{node}} rejects {{from}}’s connection. It cannot serve clients until it has an active ensemble leader.',
  },
  CN1: {
    ...onConnect,
    if: 'the client has no session',
    do: 'write(open session)',
    say: '{{node}} opens a session for {{from}}.',
  },
  CN2: {
    ...onConnect,
    source: LEARNER,
    do: [
      'else: move the session to this connection',
      '  on a follower: send Revalidate to the ensemble leader',
    ],
    say: {
      by: 'isAsking',
      true: '{{from}} reconnects with its existing session, so {{node}} asks the ensemble leader to revalidate it.',
      false:
        '{{from}} reconnects with its existing session, but {{node}} must first apply its pending transactions.',
    },
    tell: ({ step }) => ({ isAsking: sentTo(step, 'Revalidate') !== '' }),
  },
  RV1: {
    group: 'On Revalidate',
    source: LEARNER,
    do: [
      'move the session to the sending server',
      'reply RevalidateReply{last proposed transaction}',
    ],
    say: '{{node}} records that {{client}} is {{known}} connected to {{from}}.',
    tell: ({ step, message, after }) => {
      const { client, session } = message;
      const isOwned = after.tracked.some((one) => one.session === session && one.via === step.from);
      return { client: String(client), known: isOwned ? 'now' : 'no longer' };
    },
  },
  CN4: {
    ...letIn,
    if: 'the session exists once all pending transactions are applied',
    do: 'send ConnectReply{session}',
    say: '{{node}} confirms {{client}}’s session. The session expires if {{client}} is silent for {{timeoutMs}} ms.',
    tell: (told) => ({ ...timeout(told), client: greeted(told.step, true) }),
  },
  CN5: {
    ...letIn,
    do: 'else: send ConnectReply{none} (session expired)',
    say: '{{node}} notifies {{client}} that its session has expired.',
    tell: ({ step }) => ({ client: greeted(step, false) }),
  },
} satisfies Rules<ServerState, ZooKeeperParams>;

const onExists = { group: 'On Exists', source: SERVER };
const onWrite = { group: 'To write' };

const requests = {
  CX1: {
    group: 'On any client packet',
    source: SERVER,
    if: 'the connection is unknown or an earlier packet is missing',
    do: 'reply Closed',
    say: 'A message from {{from}} was lost or is out of date, so {{node}} closes the connection.',
  },
  CX2: {
    group: 'On Gone',
    source: SERVER,
    do: 'drop the crashed client’s connection, but keep its session',
    say: '{{from}} has crashed, so {{node}} closes the connection. The session stays open until it times out.',
  },
  PG1: {
    group: 'On Ping',
    source: SERVER,
    do: 'send PingReply',
    news: -1,
    say: {
      by: 'isHead',
      true: '{{node}} receives Ping from {{from}} and extends its session.',
      other:
        '{{node}} receives Ping from {{from}} and must report it to the ensemble leader, {{leader}}, to keep the session alive.',
    },
    tell: ({ after, step }) => ({
      isHead: after.leader === null || after.leader === step.node,
      leader: after.leader ?? '',
    }),
  },
  RD1: {
    group: 'On GetChildren',
    source: SERVER,
    do: 'send GetChildrenReply{local copy of the queue}',
    news: -1,
    say: '{{node}} sends {{from}} the list of znodes in the queue, which shows who the leader is.',
  },
  RD2: {
    ...onExists,
    if: 'the znode exists',
    do: 'register a one-time watch',
    say: '{{node}} registers {{from}}’s watch and will notify {{from}} when the znode is deleted.',
  },
  RD3: {
    ...onExists,
    do: 'else: reply that the znode does not exist',
    say: '{{node}} replies that the znode {{from}} wants to watch no longer exists.',
  },
  WR1: {
    ...onWrite,
    source: LEARNER,
    do: 'on a follower: forward a Request to the ensemble leader',
    say: {
      by: 'asked',
      // Opening a session has no caption here because rule CN1 describes it.
      Create: '{{node}} forwards {{from}}’s write to the ensemble leader, {{server}}.',
      Delete: '{{node}} forwards {{from}}’s write to the ensemble leader, {{server}}.',
    },
    tell: ({ step }) => ({ asked: step.message?.type ?? '', server: sentTo(step, 'Request') }),
  },
  WR3: {
    ...onWrite,
    source: PREP,
    if: 'the session has moved to another connection or expired',
    do: 'drop the request',
    say: '{{node}} drops a stale request, because its session has moved to another connection or expired.',
  },
  WR2: { ...onWrite, source: PREP, do: 'else: propose the write as a transaction' },
} satisfies Rules<ServerState, ZooKeeperParams>;

function clientOf(state: ServerState, session: number): NodeId {
  return treeOf(state).sessions.find((one) => one.session === session)?.client ?? 'a client';
}

/** Returns the sessions that the step closed or started closing. */
function closedIn({ before, after }: OfServer): readonly number[] {
  const kept = after.tracked.filter(({ session }) => !after.closing.includes(session));
  return before.tracked
    .map(({ session }) => session)
    .filter(
      (session) =>
        !before.closing.includes(session) && !kept.some((one) => one.session === session),
    );
}

const onCommitted = { group: 'On commit', source: SERVER };
const onStanding = { group: 'On a role change in the ensemble' };

const writing = {
  TX1: { ...onCommitted, do: 'apply the transaction' },
  TX2: {
    ...onCommitted,
    do: 'if a local client requested the write: reply to that client',
    say: { by: 'what', node: '{{node}} creates {{client}}’s znode at the back of the queue.' },
    tell: ({ step }) => {
      const client = sentTo(step, 'CreateReply');
      return { client, what: client === '' ? 'none' : 'node' };
    },
  },
  NT1: {
    ...onCommitted,
    if: 'a watched znode was deleted',
    do: 'send NodeDeleted to each watcher',
    say: 'A watched znode has been deleted, so {{node}} sends NodeDeleted to {{clients}}.',
    tell: ({ step }) => ({ clients: toldOf(step) }),
  },
  TO1: {
    group: 'Every half tick',
    source: LEARNER,
    if: 'number of active sessions on this follower > 0',
    do: 'send Touch{active sessions}',
    news: -1,
    say: '{{node}} sends Touch to the ensemble leader, {{server}}, to keep its clients’ sessions alive.',
    tell: ({ step }) => ({ server: sentTo(step, 'Touch') }),
  },
  TO2: {
    group: 'On Touch',
    source: LEARNER,
    do: 'extend the listed sessions',
    news: -1,
    say: '{{node}} receives Touch from {{from}} and extends the sessions it lists.',
  },
  EX1: {
    group: 'Every tick',
    source: TRACKER,
    if: 'a session has expired',
    lines: [
      'for each session last active at t, once now >= (floor((t + timeout)/tick) + 1) x tick:',
      '  write(close the session and delete its ephemeral znodes)',
    ],
    news: 1,
    say: {
      by: 'what',
      sessions_one:
        '{{node}} has not heard from {{clients}} for {{timeoutMs}} ms. The session expires, and its ephemeral znode is deleted.',
      sessions_other:
        '{{node}} has not heard from {{clients}} for {{timeoutMs}} ms. Their sessions expire, and their ephemeral znodes are deleted.',
    },
    tell: (told) => {
      const sessions = closedIn(told);
      const clients = sessions.map((session) => clientOf(told.before, session));
      const all = { clients: [...new Set(clients)].join(', '), count: sessions.length };
      return { ...timeout(told), ...all, what: 'sessions' };
    },
  },
  LE1: {
    ...onStanding,
    source: TRACKER,
    if: 'now the ensemble leader',
    do: 'reset every session timeout',
    say: '{{node}} is now the ensemble leader and resets every session timeout to {{timeoutMs}} ms.',
    tell: timeout,
  },
  LE2: {
    ...onStanding,
    source: LEARNER,
    if: 'now a follower',
    do: 'serve clients',
    say: '{{node}} follows the ensemble leader, {{leader}}, and starts serving clients.',
    tell: ({ after }) => ({ leader: after.leader }),
  },
  LE3: {
    ...onStanding,
    source: LEARNER,
    if: 'previously serving and now without an ensemble leader',
    do: 'close all client connections',
    say: '{{node}} no longer has an ensemble leader, so it closes all client connections.',
  },
} satisfies Rules<ServerState, ZooKeeperParams>;

export const serverRules = { ...connections, ...requests, ...writing };
