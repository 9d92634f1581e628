/**
 * Presentation of the ZooKeeper recipe, as data and pure functions. Servers appear above the
 * candidates, and each candidate is linked to its server and its watched znode. A session is two
 * arcs: the server's timeout outside and the client's inside. The embedded FLE layer supplies its
 * own styles.
 */
import type {
  AnyMessage,
  Presentation,
  BlockingLease,
  Json,
  NodeKindStyle,
  MessageStyle,
  NodeId,
  NodeDecoration,
  LayerState,
  Deadline,
  WorldView,
} from '../../../engine/protocol';
import { createEmbeddedFlePresentation, createFleEmbedding } from '../../zookeeper-fle/embedded';
import { didStepBlockOnDisk } from '../../shared/stepPredicates';
import { isZooKeeperServerNode, findNewestDataTree } from '../protocol/effectiveLeader';
import { UNREACHABLE_FLE_RULES, zooKeeperRuleTable } from './rules';
import { buildCaptionFunctions, buildCaptionTexts } from '../../../sdk/ruleTable';
import { zooKeeperEnglishTexts } from './texts';
import { getLatestDataTree } from '../protocol/dataTree';
import type {
  ZooKeeperClientState,
  ZooKeeperServerState,
  ZooKeeperParams,
} from '../protocol/types';

/** Tells the shared Fast Leader Election code which nodes run it: the ensemble's servers. */
export const FLE_EMBEDDING = createFleEmbedding('replica');
const flePresentation = createEmbeddedFlePresentation(FLE_EMBEDDING, UNREACHABLE_FLE_RULES);

function createMessageStyle(
  word: string,
  initial: string,
  shape: MessageStyle['shape'],
  color: MessageStyle['color'],
): () => MessageStyle {
  return () => ({ word: `word.${word}`, initial, shape, color });
}

/** Chooses between two styles based on the message's content. */
function chooseStyle(
  isYes: (message: AnyMessage) => boolean,
  yes: () => MessageStyle,
  no: () => MessageStyle,
): (message: AnyMessage) => MessageStyle {
  return (message) => (isYes(message) ? yes() : no());
}

const messages: Presentation['messages'] = {
  Connect: chooseStyle(
    ({ session }) => session === null,
    createMessageStyle('Connect.new', 'CN', 'request', 'ask'),
    createMessageStyle('Connect.again', 'CN', 'request', 'ask'),
  ),
  ConnectReply: chooseStyle(
    ({ session }) => session !== null,
    createMessageStyle('ConnectReply.yes', 'CNR', 'grant', 'yes'),
    createMessageStyle('ConnectReply.no', 'CNR', 'refusal', 'no'),
  ),
  Gone: createMessageStyle('Gone', 'G', 'refusal', 'no'),
  Closed: createMessageStyle('Closed', 'CLD', 'refusal', 'no'),
  Create: createMessageStyle('Create', 'CR', 'request', 'ask'),
  CreateReply: createMessageStyle('CreateReply', 'CRR', 'grant', 'yes'),
  GetChildren: createMessageStyle('GetChildren', 'GC', 'request', 'ask'),
  GetChildrenReply: createMessageStyle('GetChildrenReply', 'GCR', 'answer', 'quiet'),
  Exists: createMessageStyle('Exists', 'E', 'request', 'ask'),
  ExistsReply: chooseStyle(
    ({ exists }) => exists === true,
    createMessageStyle('ExistsReply.yes', 'ER', 'answer', 'yes'),
    createMessageStyle('ExistsReply.no', 'ER', 'answer', 'no'),
  ),
  Delete: createMessageStyle('Delete', 'D', 'request', 'ask'),
  DeleteReply: createMessageStyle('DeleteReply', 'DR', 'grant', 'yes'),
  Ping: createMessageStyle('Ping', 'PI', 'routine', 'quiet'),
  PingReply: createMessageStyle('PingReply', 'PIR', 'routine', 'quiet'),
  NodeDeleted: createMessageStyle('NodeDeleted', 'ND', 'announce', 'lead'),
  Request: createMessageStyle('Request', 'RQ', 'request', 'ask'),
  Revalidate: createMessageStyle('Revalidate', 'RV', 'request', 'ask'),
  RevalidateReply: createMessageStyle('RevalidateReply', 'RVR', 'grant', 'yes'),
  Touch: createMessageStyle('Touch', 'T', 'routine', 'quiet'),
  ...flePresentation.messages,
};

const ROUTINE_MESSAGES: readonly string[] = [
  'Ping',
  'PingReply',
  'GetChildren',
  'GetChildrenReply',
  'Touch',
];

/** Returns the server IDs in the order in which candidates index them. */
function getServerIds(world: WorldView): readonly NodeId[] {
  return world.ids.filter((id) => isZooKeeperServerNode(world.node(id)));
}

/**
 * Returns when the ensemble leader will expire the session, or null if no live server tracks it.
 */
function findSessionExpiry(session: number | null, world: WorldView): Deadline | null {
  for (const id of getServerIds(world)) {
    const { up, state, clock } = world.node(id);
    const tracked = (state as ZooKeeperServerState).tracked.find((one) => one.session === session);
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
function findBlockingSession(world: WorldView): BlockingLease | null {
  const first = findNewestDataTree(world)?.nodes[0];
  const until = first === undefined ? null : findSessionExpiry(first.session, world);
  if (first === undefined || until === null) return null;
  const { owner: of, session } = first;
  const { up, state } = world.node(of);
  const { session: own, link } = state as ZooKeeperClientState;
  const ownsSession = up && own === session;
  // The first znode's owner is still connected, so it will soon learn that it is the leader.
  if (ownsSession && link === 'connected') return null;
  const { sessionTimeoutUs: wholeUs } = world.params as ZooKeeperParams;
  return {
    what: 'held.session',
    of,
    isOld: up && !ownsSession,
    until,
    wholeUs,
    label: 'mark.held',
  };
}

function getClientDecorations(
  s: ZooKeeperClientState,
  world: WorldView,
  node: NodeId,
): readonly NodeDecoration[] {
  const { sessionTimeoutUs, careful } = world.node(node).params as ZooKeeperParams;
  const decorations: NodeDecoration[] = [];
  if (s.link === 'connected') decorations.push({ kind: 'tie', to: s.server, label: 'mark.tie' });
  const nodes = findNewestDataTree(world)?.nodes ?? [];
  const place = nodes.findIndex((one) => one.owner === node && one.node === s.node);
  // Each candidate shows one number: its queue position while waiting, or its fencing token while
  // leading.
  if (place >= 0 && !s.leads) {
    decorations.push({ kind: 'queue', place: place + 1, label: 'mark.queue' });
  }
  const watched = nodes.find((one) => one.node === s.watching);
  if (watched !== undefined && watched.owner !== node) {
    decorations.push({ kind: 'sight', to: watched.owner, label: 'mark.sight' });
  }
  if (s.leads && s.czxid !== null) {
    decorations.push({ kind: 'token', value: s.czxid, spent: place < 0, label: 'mark.token' });
  }
  // Pick the timer that limits how long the client trusts its session: the read timeout while
  // connected, or the session timeout while disconnected (if `careful` is off).
  const timer = s.link === 'connected' ? 'silence' : 'expiry';
  const isArmed = world.node(node).timers.some(({ name }) => name === timer);
  const holder = isArmed && !(careful && timer === 'expiry') ? { timer, of: node } : null;
  const service = findSessionExpiry(s.session, world);
  if (s.session !== null && (holder !== null || service !== null)) {
    decorations.push({
      kind: 'lease',
      wholeUs: sessionTimeoutUs,
      holder,
      service,
      label: 'mark.session',
    });
  }
  return decorations;
}

function getDecorations(
  state: LayerState,
  world: WorldView,
  node: NodeId,
): readonly NodeDecoration[] {
  const { kind } = world.node(node);
  if (kind === 'client') return getClientDecorations(state as ZooKeeperClientState, world, node);
  return kind === 'replica'
    ? flePresentation.decorations(world, node).filter((one) => one.kind !== 'log')
    : [];
}

// Builds one row of the list of state variables shown for a node.

function one(name: string, value: Json, durable = false) {
  return { name, value, durable, help: `var.${name}` };
}

function getServerVariables(state: LayerState): ReturnType<Presentation['variables']> {
  const s = state as ZooKeeperServerState;
  const { zxid, sessions, nodes } = getLatestDataTree(s);
  const isDurable = s.stable.tree !== null;
  return [
    one('role', s.role),
    one('zxid', zxid, isDurable),
    one(
      'nodes',
      nodes.map(({ node, owner }) => `n_${node}: ${owner}`),
      isDurable,
    ),
    one(
      'sessions',
      sessions.map(({ session, client }) => `${session}: ${client}`),
      isDurable,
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

function getClientVariables(state: LayerState): ReturnType<Presentation['variables']> {
  const s = state as ZooKeeperClientState;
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

const server: NodeKindStyle = {
  glyph: 'store',
  word: 'kind.server',
  place: 'service',
  variables: getServerVariables,
};

const replica: NodeKindStyle = {
  ...server,
  parts: { fle: { variables: flePresentation.variables } },
};

export const presentation: Presentation = {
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
  routine: (message) => ROUTINE_MESSAGES.includes(message.type) || flePresentation.routine(message),
  waits: {
    ...flePresentation.waits,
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
  heldBy: findBlockingSession,
  badge: () => null,
  sentences: { ...flePresentation.sentences, ...buildCaptionFunctions(zooKeeperRuleTable) },
  variables: getClientVariables,
  keyVariables: ['node', 'watching', 'zxid'],
  logs: flePresentation.logs,
  decorations: getDecorations,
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
        didStepBlockOnDisk(step, (step.params as ZooKeeperParams).pingEveryUs) &&
        ['server', 'replica'].includes(step.world.node(step.node ?? '').kind),
    },
  ],
  layout: 'tiers',
  hasQueue: true,
  texts: {
    en: {
      ...flePresentation.texts,
      ...zooKeeperEnglishTexts,
      ...buildCaptionTexts(zooKeeperRuleTable),
    },
  },
};
