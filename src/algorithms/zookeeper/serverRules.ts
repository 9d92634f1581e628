/** A server, its clients and its ensemble: rules by id, with what is said of them. */
import type { NodeId, Step, Values } from '../../engine/protocol';
import type { Rules, Told } from '../shared/ruleTable';
import { sentTo } from './clientRules';
import { treeOf } from './tree';
import type { ServerState, ZooKeeperParams } from './types';

const SERVER = 'ZooKeeperServer.java';
const TRACKER = 'SessionTrackerImpl.java, ExpiryQueue.java';
const LEARNER = 'Learner.java, LearnerHandler.java';
const PREP = 'PrepRequestProcessor.java';

type OfServer = Told<ServerState, ZooKeeperParams>;

/** The first client that a step connected, or told that its session has expired. */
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
const letIn = { group: 'Let in', source: SERVER };

const connections = {
  ST1: {
    group: 'A server starts',
    source: SERVER,
    do: ['alone: serve', '  else: find a leader'],
    say: {
      by: 'servers',
      one: '{{node}} starts and serves.',
      several: '{{node}} starts. First the servers need a head of their own.',
    },
    tell: howMany,
  },
  ST2: {
    group: 'A server restarts',
    source: SERVER,
    do: 'read the disk; begin as ever',
    say: {
      by: 'servers',
      one: '{{node}} is back and serves. Every session has its whole time again.',
      several: '{{node}} is back and looks for the head of the servers.',
    },
    tell: howMany,
  },
  CN3: {
    ...onConnect,
    if: 'I do not serve',
    do: 'Closed',
    say: '{{node}} turns {{from}} away: it serves only once a head of the servers has taken over.',
  },
  CN1: {
    ...onConnect,
    if: 'it has no session',
    do: 'write(open session)',
    say: '{{node}} opens a session for {{from}}.',
  },
  CN2: {
    ...onConnect,
    source: LEARNER,
    do: ['else: its session now speaks over this connection', '  a follower asks its leader'],
    say: {
      by: 'isAsking',
      true: '{{from}} comes back with its session: {{node}} asks the head of the servers about it.',
      false: '{{from}} comes back with its session: {{node}} first ends what it has begun.',
    },
    tell: ({ step }) => ({ isAsking: sentTo(step, 'Revalidate') !== '' }),
  },
  RV1: {
    group: 'On Revalidate',
    source: LEARNER,
    do: ['the session speaks over that server now', '  RevalidateReply{all I have begun}'],
    say: '{{node}} notes that {{client}} is {{known}} connected to {{from}}.',
    tell: ({ step, message, after }) => {
      const { client, session } = message;
      const isOwned = after.tracked.some((one) => one.session === session && one.via === step.from);
      return { client: String(client), known: isOwned ? 'now' : 'no longer' };
    },
  },
  CN4: {
    ...letIn,
    if: 'its session is there, and all that it waits for is applied',
    do: 'ConnectReply{session}',
    say: '{{client}} has a session at {{node}}. It lasts until {{client}} is silent for {{timeoutMs}} ms.',
    tell: (told) => ({ ...timeout(told), client: greeted(told.step, true) }),
  },
  CN5: {
    ...letIn,
    do: 'else: there is no such session, ConnectReply{none}',
    say: '{{node}} tells {{client}} that its session has expired.',
    tell: ({ step }) => ({ client: greeted(step, false) }),
  },
} satisfies Rules<ServerState, ZooKeeperParams>;

const onExists = { group: 'On Exists', source: SERVER };
const onWrite = { group: 'Write' };

const requests = {
  CX1: {
    group: 'On a packet',
    source: SERVER,
    if: 'it is of no connection, or one is missing before it',
    do: 'Closed',
    say: 'A message of {{from}} was lost or is too old: {{node}} closes the connection.',
  },
  CX2: {
    group: 'On Gone',
    source: SERVER,
    do: 'the process of a client has ended: forget its connection; its session runs on',
    say: '{{from}} has crashed: {{node}} closes the connection, but the session has yet to run out.',
  },
  PG1: {
    group: 'On Ping',
    source: SERVER,
    do: 'PingReply',
    news: -1,
    say: {
      by: 'isHead',
      true: '{{node}} hears that {{from}} is alive, so the session of {{from}} lasts.',
      other:
        '{{node}} hears that {{from}} is alive. So must {{leader}}, the head of the servers, or the session of {{from}} runs out.',
    },
    tell: ({ after, step }) => ({
      isHead: after.leader === null || after.leader === step.node,
      leader: after.leader ?? '',
    }),
  },
  RD1: {
    group: 'On GetChildren',
    source: SERVER,
    do: 'GetChildrenReply{the queue as applied here}',
    news: -1,
    say: '{{node}} tells {{from}} who is in the queue, and so who leads.',
  },
  RD2: {
    ...onExists,
    if: 'it is there',
    do: 'keep the watch, once',
    say: '{{node}} will tell {{from}} when the one it watches leaves the queue.',
  },
  RD3: {
    ...onExists,
    do: 'else: say so',
    say: '{{node}} tells {{from}} that the one it wants to watch has left the queue.',
  },
  WR1: {
    ...onWrite,
    source: LEARNER,
    do: 'I follow: Request to my leader',
    say: {
      by: 'asked',
      // Of a session that is opened its own rule tells.
      Create: '{{node}} passes what {{from}} asks for on to {{server}}.',
      Delete: '{{node}} passes what {{from}} asks for on to {{server}}.',
    },
    tell: ({ step }) => ({ asked: step.message?.type ?? '', server: sentTo(step, 'Request') }),
  },
  WR3: {
    ...onWrite,
    source: PREP,
    if: 'another connection speaks for the session, or it is over',
    do: 'drop it',
    say: '{{node}} drops an old request: who sent it is connected elsewhere by now.',
  },
  WR2: { ...onWrite, source: PREP, do: 'else: make a transaction of it' },
} satisfies Rules<ServerState, ZooKeeperParams>;

/** Whose session this is. */
function clientOf(state: ServerState, session: number): NodeId {
  return treeOf(state).sessions.find((one) => one.session === session)?.client ?? 'somebody';
}

/** Sessions that were closed, or are being closed, by a step. */
function closedIn({ before, after }: OfServer): readonly number[] {
  const kept = after.tracked.filter(({ session }) => !after.closing.includes(session));
  return before.tracked
    .map(({ session }) => session)
    .filter(
      (session) =>
        !before.closing.includes(session) && !kept.some((one) => one.session === session),
    );
}

const onCommitted = { group: 'Committed', source: SERVER };
const onStanding = { group: 'The ensemble' };

const writing = {
  TX1: { ...onCommitted, do: 'apply it' },
  TX2: {
    ...onCommitted,
    do: 'my client asked for it: answer',
    say: { by: 'what', node: '{{node}} gives {{client}} a place in the queue.' },
    tell: ({ step }) => {
      const client = sentTo(step, 'CreateReply');
      return { client, what: client === '' ? 'none' : 'node' };
    },
  },
  NT1: {
    ...onCommitted,
    if: 'a node that somebody watches is gone',
    do: 'NodeDeleted to each who watched it',
    say: 'Somebody has left the queue: {{node}} tells {{clients}}.',
    tell: ({ step }) => ({ clients: toldOf(step) }),
  },
  TO1: {
    group: 'Every half tick',
    source: LEARNER,
    if: 'I follow, and sessions heard > none',
    do: 'Touch{sessions heard}',
    news: -1,
    say: '{{node}} tells {{server}}, the head of the servers, which candidates are alive, so that their sessions last.',
    tell: ({ step }) => ({ server: sentTo(step, 'Touch') }),
  },
  TO2: {
    group: 'On Touch',
    source: LEARNER,
    do: 'those sessions live on',
    news: -1,
    say: '{{node}} hears from {{from}} which candidates are alive, so their sessions last.',
  },
  EX1: {
    group: 'Every tick',
    source: TRACKER,
    if: 'a session is over',
    lines: [
      'for sessions not heard since (floor((t + timeout)/tick) + 1) x tick:',
      '  write(close session and delete its nodes)',
    ],
    news: 1,
    say: {
      by: 'what',
      sessions_one:
        '{{node}} has not heard from {{clients}} for {{timeoutMs}} ms: it ends the session, and the place in the queue is free.',
      sessions_other:
        '{{node}} has not heard from {{clients}} for {{timeoutMs}} ms: it ends their sessions, and their places in the queue are free.',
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
    if: 'I lead now',
    do: 'every session has its whole timeout again',
    say: '{{node}} is the head of the servers now. Every session has its whole {{timeoutMs}} ms again.',
    tell: timeout,
  },
  LE2: {
    ...onStanding,
    source: LEARNER,
    if: 'I follow now',
    do: 'serve',
    say: '{{node}} follows {{leader}}, the head of the servers, and serves.',
    tell: ({ after }) => ({ leader: after.leader }),
  },
  LE3: {
    ...onStanding,
    source: LEARNER,
    if: 'I served, and there is no leader now',
    do: 'close all connections',
    say: '{{node}} has lost the head of the servers and closes all its connections.',
  },
} satisfies Rules<ServerState, ZooKeeperParams>;

export const serverRules = { ...connections, ...requests, ...writing };
