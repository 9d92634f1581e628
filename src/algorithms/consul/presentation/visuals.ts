/**
 * Presentation of Consul: servers above, candidates below with a line to their server, and each
 * session as two arcs. Raft supplies its own decorations. Contains only data and pure functions.
 */
import type {
  AnyMessage,
  Face,
  Held,
  Json,
  MessageFace,
  NodeId,
  Ornament,
  PartState,
  WorldView,
} from '../../../engine/protocol';
import { embeddedFace } from '../../raft/embedded';
import { sentencesOf, textsOf } from '../../../sdk/ruleTable';
import type { RaftState } from '../../raft/protocol/types';
import { deviations } from './deviations';
import { RAFT, latest } from '../protocol/authority';
import { NO_KEY } from '../protocol/database';
import { table } from './rules';
import { en } from './texts';
import type { ClientState, ConsulParams, ServerState } from '../protocol/types';

const raft = embeddedFace(RAFT);

function look(
  word: string,
  initial: string,
  shape: MessageFace['shape'],
  colour: MessageFace['colour'],
): MessageFace {
  return { word: `word.${word}`, initial, shape, colour };
}

function carrying(face: MessageFace, value: unknown): MessageFace {
  return { ...face, carries: typeof value === 'string' ? value : Number(value) };
}

/** Styles a reply as a rejection if its session no longer exists. */
const unlessGone =
  (face: MessageFace) =>
  ({ done }: AnyMessage): MessageFace =>
    done === true ? face : look('SessionRenewReply.gone', face.initial, 'refusal', 'no');

const messages: Face['messages'] = {
  SessionCreate: () => look('SessionCreate', 'SC', 'request', 'ask'),
  SessionCreateReply: ({ session }) =>
    carrying(look('SessionCreateReply', 'SCR', 'grant', 'yes'), session),
  SessionRenew: () => look('SessionRenew', 'SR', 'routine', 'quiet'),
  SessionRenewReply: unlessGone(look('SessionRenewReply', 'SRR', 'routine', 'quiet')),
  SessionDestroy: ({ session }) =>
    carrying(look('SessionDestroy', 'SD', 'announce', 'ask'), session),
  SessionDestroyReply: unlessGone(look('SessionDestroyReply', 'SDR', 'answer', 'yes')),
  Acquire: () => look('Acquire', 'A', 'request', 'ask'),
  AcquireReply: (message) =>
    message['done'] === true
      ? carrying(look('AcquireReply.yes', 'AR', 'grant', 'yes'), message['lockIndex'])
      : look('AcquireReply.no', 'AR', 'refusal', 'no'),
  Release: () => look('Release', 'R', 'announce', 'ask'),
  ReleaseReply: ({ done }) =>
    done === true
      ? look('ReleaseReply', 'RR', 'answer', 'yes')
      : look('ReleaseReply.no', 'RR', 'refusal', 'no'),
  Query: ({ index }) =>
    Number(index) > 0
      ? look('Query.blocking', 'Q', 'request', 'quiet')
      : look('Query', 'Q', 'request', 'ask'),
  QueryReply: ({ holder }: AnyMessage) =>
    typeof holder === 'string'
      ? carrying(look('QueryReply', 'QR', 'answer', 'quiet'), holder)
      : look('QueryReply.free', 'QR', 'answer', 'lead'),
  NotLeader: () => look('NotLeader', 'NL', 'refusal', 'no'),
  Closed: () => look('Closed', 'CLD', 'refusal', 'no'),
  ...raft.messages,
};

const ROUTINE: readonly string[] = ['SessionRenew', 'SessionRenewReply'];

// Decorations

/**
 * Returns when a session expires on the Raft leader's clock, or null if no running server has a
 * timer for it.
 */
function keptBy(
  session: number,
  world: WorldView,
): { readonly untilUs: number; readonly clock: NodeId } | null {
  for (const id of world.ids) {
    const { kind, up, state } = world.node(id);
    if (kind !== 'replica' || !up) continue;
    const found = (state as ServerState).timers.find((one) => one.session === session);
    if (found !== undefined) return { untilUs: found.endUs, clock: id };
  }
  return null;
}

/**
 * While there is no leader, finds what blocks the lock: a former holder's session or the
 * lock-delay.
 */
function heldBy(world: WorldView): Held | null {
  const { ttlUs, lockDelayUs } = world.params as ConsulParams;
  const key = latest(world)?.key ?? null;
  if (key !== null && key.holder !== null && key.session !== null) {
    const { holder: of, session } = key;
    const until = keptBy(session, world);
    const { up, state } = world.node(of);
    // A live client that still uses this session holds the lock and is about to learn that.
    if (until === null || (up && (state as ClientState).session === session)) return null;
    const wholeUs = 2 * ttlUs;
    return { what: 'held.session', of, isOld: up, until, wholeUs, label: 'mark.held' };
  }
  for (const id of world.ids) {
    const { kind, up, state } = world.node(id);
    if (kind !== 'replica' || !up) continue;
    const { role, freeAt } = state as ServerState;
    if (role !== 'leader' || freeAt === null) continue;
    const until = { untilUs: freeAt, clock: id };
    return { what: 'held.lock', of: null, until, wholeUs: lockDelayUs, label: 'mark.lockDelay' };
  }
  return null;
}

function ofClient(s: ClientState, world: WorldView, node: NodeId): readonly Ornament[] {
  const { ttlUs } = world.params as ConsulParams;
  const worn: Ornament[] = [];
  if (s.store !== null) worn.push({ kind: 'tie', to: s.store, label: 'mark.tie' });
  if (s.lockIndex !== null) {
    const key = latest(world)?.key;
    const spent = key !== undefined && key?.holder !== node;
    worn.push({ kind: 'token', value: s.lockIndex, spent, label: 'mark.lock' });
  }
  if (s.session !== null) {
    worn.push({
      kind: 'lease',
      wholeUs: 2 * ttlUs,
      holder: s.sessionEnd === null ? null : { untilUs: s.sessionEnd, clock: node },
      service: keptBy(s.session, world),
      label: 'mark.session',
    });
  }
  return worn;
}

function ofServer(s: ServerState, world: WorldView, node: NodeId): readonly Ornament[] {
  const { lockDelayUs } = world.params as ConsulParams;
  const isShown = s.role === 'leader' && s.freeAt !== null;
  if (!isShown || s.freeAt === null || world.node(node).clock.localUs >= s.freeAt) {
    return raft.ornaments(world, node);
  }
  const until = { untilUs: s.freeAt, clock: node };
  return [
    { kind: 'arc', until, wholeUs: lockDelayUs, label: 'mark.lockDelay' },
    ...raft.ornaments(world, node),
  ];
}

// Variables

function one(name: string, value: Json, durable = false) {
  return { name, value, durable, help: `var.${name}` };
}

const ms = (us: number | null): Json => (us === null ? null : `${us / 1000} ms`);

function clientVariables(state: PartState): ReturnType<Face['variables']> {
  const s = state as ClientState;
  return [
    one('id', s.stable.id, true),
    one('store', s.store),
    one('session', s.session),
    one('sessionEnd', ms(s.sessionEnd)),
    one('held', s.lockIndex),
    one('token', s.token),
    one('request', s.awaited?.what ?? null),
  ];
}

function serverVariables(state: PartState): ReturnType<Face['variables']> {
  const { database, ...s } = state as ServerState;
  const key = database.key ?? NO_KEY;
  return [
    one('id', s.stable.id, true),
    one('storeLeader', s.leader),
    one('ready', s.ready),
    one('applied', s.applied),
    one('index', database.index),
    one('holder', key.holder),
    one('lockIndex', key.lockIndex),
    one('modifyIndex', database.modifyIndex),
    one(
      'sessions',
      database.sessions.map(({ session, client }) => `${session}: ${client}`),
    ),
    one(
      'timers',
      s.timers.map(({ session, endUs }) => `${session}: ${endUs / 1000} ms`),
    ),
    one('freeAt', ms(s.freeAt)),
    one(
      'blocked',
      s.blocked.map(({ client }) => client),
    ),
  ];
}

export const face: Face = {
  roles: {
    outside: { glyph: 'plain', word: 'role.outside' },
    standby: { glyph: 'plain', word: 'role.standby' },
    leader: { glyph: 'crown', word: 'role.leader' },
    storeFollower: { glyph: 'plain', word: 'role.storeFollower' },
    storeCandidate: { glyph: 'electing', word: 'role.storeCandidate', does: 'mark.storeCandidate' },
    storeLeader: { glyph: 'keeps', word: 'role.storeLeader' },
  },
  kinds: {
    replica: {
      glyph: 'store',
      word: 'kind.replica',
      place: 'service',
      variables: serverVariables,
      parts: { raft: { variables: (state) => raft.variables(state as RaftState) } },
    },
    candidate: { glyph: 'client', word: 'kind.candidate', place: 'main' },
  },
  messages,
  routine: (message) =>
    raft.routine(message) || (ROUTINE.includes(message.type) && message['done'] !== false),
  waits: {
    ...raft.waits,
    session: { word: 'wait.session', arc: false, detection: true },
    block: { word: 'wait.block', arc: false },
    answer: { word: 'wait.answer', arc: false },
    renew: { word: 'wait.renew', arc: false },
    sessionEnd: { word: 'wait.sessionEnd', arc: false },
    retry: { word: 'wait.retry', arc: true, until: 'until.retry' },
    connection: { word: 'wait.connection', arc: false },
  },
  periods: (params) => {
    const { ttlUs, lockDelayUs, retryUs } = params as ConsulParams;
    return {
      routineUs: Math.max(1, Math.floor(ttlUs / 2)),
      detectionUs: 2 * ttlUs + lockDelayUs + retryUs,
    };
  },
  attemptWord: 'attempt.lock',
  leadsBy: 'why.locked',
  heldBy,
  badge: () => null,
  sentences: { ...sentencesOf(table), ...raft.sentences },
  variables: clientVariables,
  ornaments: (state, world, node) =>
    world.node(node).kind === 'replica'
      ? ofServer(state as ServerState, world, node)
      : ofClient(state as ClientState, world, node),
  about: {
    assumes: ['about.assumes.1', 'about.assumes.2'],
    differs: [
      'about.differs.1',
      'about.differs.2',
      'about.differs.3',
      'about.differs.4',
      'about.differs.disk',
      'about.differs.wipe',
    ],
  },
  deviations,
  layout: 'tiers',
  texts: { en: { ...raft.texts, ...en, ...textsOf(table) } },
};
