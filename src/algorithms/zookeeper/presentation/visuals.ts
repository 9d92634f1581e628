/**
 * Presentation of the ZooKeeper recipe, as data and pure functions. Servers appear above the
 * candidates, and each candidate is linked to its server and its watched znode. A session is two
 * arcs: the server's timeout outside and the client's inside. The embedded FLE layer supplies its
 * own styles.
 */
import type {
  AnyMessage,
  Face,
  Held,
  Json,
  KindFace,
  MessageFace,
  NodeId,
  Ornament,
  PartState,
  Until,
  WorldView,
} from '../../../engine/protocol';
import { embeddedFace, embeddingIn } from '../../zookeeper-fle/embedded';
import { blocksOnDisk } from '../../shared/deviations';
import { isServer, newestTree } from '../protocol/authority';
import { NEVER, table } from './rules';
import { sentencesOf, textsOf } from '../../../sdk/ruleTable';
import { en } from './texts';
import { treeOf } from '../protocol/tree';
import type { ClientState, ServerState, ZooKeeperParams } from '../protocol/types';

/** Describes how the ensemble's election is embedded in `replica` nodes. */
export const EMBEDDING = embeddingIn('replica');
const fle = embeddedFace(EMBEDDING, NEVER);

function looks(
  word: string,
  initial: string,
  shape: MessageFace['shape'],
  colour: MessageFace['colour'],
): () => MessageFace {
  return () => ({ word: `word.${word}`, initial, shape, colour });
}

/** Chooses between two styles based on the message's content. */
function either(
  isYes: (message: AnyMessage) => boolean,
  yes: () => MessageFace,
  no: () => MessageFace,
): (message: AnyMessage) => MessageFace {
  return (message) => (isYes(message) ? yes() : no());
}

const messages: Face['messages'] = {
  Connect: either(
    ({ session }) => session === null,
    looks('Connect.new', 'CN', 'request', 'ask'),
    looks('Connect.again', 'CN', 'request', 'ask'),
  ),
  ConnectReply: either(
    ({ session }) => session !== null,
    looks('ConnectReply.yes', 'CNR', 'grant', 'yes'),
    looks('ConnectReply.no', 'CNR', 'refusal', 'no'),
  ),
  Gone: looks('Gone', 'G', 'refusal', 'no'),
  Closed: looks('Closed', 'CLD', 'refusal', 'no'),
  Create: looks('Create', 'CR', 'request', 'ask'),
  CreateReply: looks('CreateReply', 'CRR', 'grant', 'yes'),
  GetChildren: looks('GetChildren', 'GC', 'request', 'quiet'),
  GetChildrenReply: looks('GetChildrenReply', 'GCR', 'answer', 'quiet'),
  Exists: looks('Exists', 'E', 'request', 'ask'),
  ExistsReply: either(
    ({ exists }) => exists === true,
    looks('ExistsReply.yes', 'ER', 'answer', 'yes'),
    looks('ExistsReply.no', 'ER', 'answer', 'no'),
  ),
  Delete: looks('Delete', 'D', 'request', 'ask'),
  DeleteReply: looks('DeleteReply', 'DR', 'grant', 'yes'),
  Ping: looks('Ping', 'PI', 'routine', 'quiet'),
  PingReply: looks('PingReply', 'PIR', 'routine', 'quiet'),
  NodeDeleted: looks('NodeDeleted', 'ND', 'announce', 'lead'),
  Request: looks('Request', 'RQ', 'request', 'ask'),
  Revalidate: looks('Revalidate', 'RV', 'request', 'ask'),
  RevalidateReply: looks('RevalidateReply', 'RVR', 'grant', 'yes'),
  Touch: looks('Touch', 'T', 'routine', 'quiet'),
  ...fle.messages,
};

const ROUTINE: readonly string[] = [
  'Ping',
  'PingReply',
  'GetChildren',
  'GetChildrenReply',
  'Touch',
];

// ------------------------------------------------------------------------------ decorations

/** Returns the server IDs in the order in which candidates index them. */
function serversIn(world: WorldView): readonly NodeId[] {
  return world.ids.filter((id) => isServer(world.node(id)));
}

/**
 * Returns when the ensemble leader will expire the session, or null if no live server tracks it.
 */
function keptUntil(session: number | null, world: WorldView): Until | null {
  for (const id of serversIn(world)) {
    const { up, state, clock } = world.node(id);
    const tracked = (state as ServerState).tracked.find((one) => one.session === session);
    if (!up || tracked === undefined) continue;
    const { wallClock } = world.params as ZooKeeperParams;
    const aheadUs = wallClock ? clock.wallUs - clock.localUs : 0;
    return { untilUs: tracked.expireUs - aheadUs, clock: id };
  }
  return null;
}

/**
 * Finds the session that blocks a new leader: the first candidate in the queue is down or
 * disconnected, and its znode remains until its session expires.
 */
function heldBy(world: WorldView): Held | null {
  const first = newestTree(world)?.nodes[0];
  const until = first === undefined ? null : keptUntil(first.session, world);
  if (first === undefined || until === null) return null;
  const { owner: of, session } = first;
  const { up, state } = world.node(of);
  const { session: own, link } = state as ClientState;
  const isIt = up && own === session;
  // The owner is still connected, so it will learn that it is first.
  if (isIt && link === 'connected') return null;
  const { sessionTimeoutUs: wholeUs } = world.params as ZooKeeperParams;
  return { what: 'held.session', of, isOld: up && !isIt, until, wholeUs, label: 'mark.held' };
}

function ofClient(s: ClientState, world: WorldView, node: NodeId): readonly Ornament[] {
  const { sessionTimeoutUs, careful } = world.params as ZooKeeperParams;
  const worn: Ornament[] = [];
  if (s.link === 'connected') worn.push({ kind: 'tie', to: s.server, label: 'mark.tie' });
  const nodes = newestTree(world)?.nodes ?? [];
  const place = nodes.findIndex((one) => one.owner === node && one.node === s.node);
  // Each candidate shows one number: its queue position while waiting, or its fencing token while
  // leading.
  if (place >= 0 && !s.leads) {
    worn.push({ kind: 'queue', place: place + 1, label: 'mark.queue' });
  }
  const watched = nodes.find((one) => one.node === s.watching);
  if (watched !== undefined && watched.owner !== node) {
    worn.push({ kind: 'sight', to: watched.owner, label: 'mark.sight' });
  }
  if (s.leads && s.czxid !== null) {
    worn.push({ kind: 'token', value: s.czxid, spent: place < 0, label: 'mark.token' });
  }
  // A connected client trusts its session until the read timeout. With `careful` off, a
  // disconnected client trusts it until the session timer expires.
  const timer = s.link === 'connected' ? 'silence' : 'expiry';
  const isArmed = world.node(node).timers.some(({ name }) => name === timer);
  const holder = isArmed && !(careful && timer === 'expiry') ? { timer, of: node } : null;
  const service = keptUntil(s.session, world);
  if (s.session !== null && (holder !== null || service !== null)) {
    worn.push({
      kind: 'lease',
      wholeUs: sessionTimeoutUs,
      holder,
      service,
      label: 'mark.session',
    });
  }
  return worn;
}

function ornaments(state: PartState, world: WorldView, node: NodeId): readonly Ornament[] {
  const { kind } = world.node(node);
  if (kind === 'client') return ofClient(state as ClientState, world, node);
  return kind === 'replica' ? fle.ornaments(world, node).filter((one) => one.kind !== 'log') : [];
}

// -------------------------------------------------------------------------------- variables

function one(name: string, value: Json, durable = false) {
  return { name, value, durable, help: `var.${name}` };
}

function serverVariables(state: PartState): ReturnType<Face['variables']> {
  const s = state as ServerState;
  const { zxid, sessions, nodes } = treeOf(s);
  const isKept = s.stable.tree !== null;
  return [
    one('role', s.role),
    one('zxid', zxid, isKept),
    one(
      'nodes',
      nodes.map(({ node, owner }) => `n_${node}: ${owner}`),
      isKept,
    ),
    one(
      'sessions',
      sessions.map(({ session, client }) => `${session}: ${client}`),
      isKept,
    ),
    one(
      'connections',
      s.conns.map(({ client }) => client),
    ),
    one(
      'watches',
      s.watches.map(({ node, client }) => `${client} watches n_${node}`),
    ),
    one(
      'expires',
      s.tracked.map(({ session, expireUs }) => `${session}: ${expireUs / 1000} ms`),
    ),
    one('touched', [...s.touched]),
  ];
}

function clientVariables(state: PartState): ReturnType<Face['variables']> {
  const s = state as ClientState;
  return [
    one('link', s.link),
    one('session', s.session),
    one('node', s.node === null ? null : `n_${s.node}`),
    one('guid', s.guid),
    one('czxid', s.czxid),
    one('leads', s.leads),
    one('watching', s.watching === null ? null : `n_${s.watching}`),
    one('first', s.first?.owner ?? null),
    one('asked', [...s.asked]),
  ];
}

const server: KindFace = {
  glyph: 'store',
  word: 'kind.server',
  place: 'service',
  variables: serverVariables,
};

const replica: KindFace = {
  ...server,
  parts: { fle: { variables: fle.variables } },
};

export const face: Face = {
  roles: {
    outside: { glyph: 'plain', word: 'role.outside' },
    queued: { glyph: 'plain', word: 'role.queued' },
    leader: { glyph: 'crown', word: 'role.leader' },
    suspended: { glyph: 'waiting', word: 'role.suspended' },
    apart: { glyph: 'waiting', word: 'role.apart' },
    serving: { glyph: 'plain', word: 'role.serving' },
    looking: { glyph: 'waiting', word: 'fle.role.looking' },
    joining: { glyph: 'plain', word: 'fle.role.joining' },
    following: { glyph: 'plain', word: 'fle.role.following' },
    elected: { glyph: 'hand', word: 'fle.role.elected' },
    leading: { glyph: 'keeps', word: 'role.leading' },
  },
  kinds: {
    client: { glyph: 'client', word: 'kind.client', place: 'main' },
    server,
    replica,
  },
  messages,
  routine: (message) => ROUTINE.includes(message.type) || fle.routine(message),
  waits: {
    ...fle.waits,
    silence: { word: 'wait.silence', arc: false, detection: true },
    expiry: { word: 'wait.expiry', arc: false },
    connectWait: { word: 'wait.connectWait', arc: false },
    reconnect: { word: 'wait.reconnect', arc: false },
    reply: { word: 'wait.reply', arc: false },
    idle: { word: 'wait.idle', arc: false },
    tick: { word: 'wait.tick', arc: false },
    touch: { word: 'wait.touch', arc: false },
  },
  periods: (params) => {
    const { idleUs, sessionTimeoutUs, tickUs } = params as ZooKeeperParams;
    return { routineUs: idleUs, detectionUs: sessionTimeoutUs + tickUs };
  },
  attemptWord: 'attempt.transaction',
  leadsBy: 'why.smallest',
  heldBy,
  badge: () => null,
  sentences: { ...fle.sentences, ...sentencesOf(table) },
  variables: clientVariables,
  ornaments,
  about: {
    assumes: ['about.assumes.1', 'about.assumes.2'],
    differs: [
      'about.differs.1',
      'about.differs.2',
      'about.differs.3',
      'about.differs.4',
      'about.differs.disk',
    ],
  },
  deviations: [
    {
      key: 'about.differs.disk',
      appliesTo: (step) =>
        blocksOnDisk(step, (step.params as ZooKeeperParams).pingEveryUs) &&
        ['server', 'replica'].includes(step.world.node(step.node ?? '').kind),
    },
  ],
  layout: 'tiers',
  texts: { en: { ...fle.texts, ...en, ...textsOf(table) } },
};
