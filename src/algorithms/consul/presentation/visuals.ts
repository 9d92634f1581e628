/**
 * Presentation of Consul: servers are drawn above the candidates, each candidate has a line to its
 * server, and each session is drawn as two countdown arcs. Contains only data and pure functions.
 */
import type {
  AnyMessage,
  Presentation,
  BlockingLease,
  Json,
  MessageStyle,
  NodeId,
  NodeDecoration,
  LayerState,
  WorldView,
} from '../../../engine/protocol';
import { createEmbeddedRaftPresentation } from '../../raft/embedded';
import { buildCaptionFunctions, buildCaptionTexts } from '../../../sdk/ruleTable';
import type { RaftState } from '../../raft/protocol/types';
import { deviationsFromConsul } from './deviationsFromRealSystem';
import { CONSUL_RAFT_EMBEDDING, findLatestConsulDatabase } from '../protocol/effectiveLeader';
import { EMPTY_LOCK_KEY } from '../protocol/replicatedStateMachine';
import { consulRuleTable } from './rules';
import { consulEnglishTexts } from './texts';
import type { ConsulClientState, ConsulParams, ConsulServerState } from '../protocol/types';

const raft = createEmbeddedRaftPresentation(CONSUL_RAFT_EMBEDDING);

function createMessageStyle(
  word: string,
  initial: string,
  shape: MessageStyle['shape'],
  color: MessageStyle['color'],
): MessageStyle {
  return { word: `word.${word}`, initial, shape, color };
}

function withCarriedValue(presentation: MessageStyle, value: unknown): MessageStyle {
  return { ...presentation, carries: typeof value === 'string' ? value : Number(value) };
}

/** Styles a reply as a rejection if its session no longer exists. */
const styleSessionReply =
  (presentation: MessageStyle) =>
  ({ done }: AnyMessage): MessageStyle =>
    done === true
      ? presentation
      : createMessageStyle('SessionRenewReply.gone', presentation.initial, 'refusal', 'no');

const messages: Presentation['messages'] = {
  SessionCreate: () => createMessageStyle('SessionCreate', 'SC', 'request', 'ask'),
  SessionCreateReply: ({ session }) =>
    withCarriedValue(createMessageStyle('SessionCreateReply', 'SCR', 'grant', 'yes'), session),
  SessionRenew: () => createMessageStyle('SessionRenew', 'SR', 'routine', 'quiet'),
  SessionRenewReply: styleSessionReply(
    createMessageStyle('SessionRenewReply', 'SRR', 'routine', 'quiet'),
  ),
  SessionDestroy: ({ session }) =>
    withCarriedValue(createMessageStyle('SessionDestroy', 'SD', 'announce', 'ask'), session),
  SessionDestroyReply: styleSessionReply(
    createMessageStyle('SessionDestroyReply', 'SDR', 'answer', 'yes'),
  ),
  Acquire: () => createMessageStyle('Acquire', 'A', 'request', 'ask'),
  AcquireReply: (message) =>
    message['done'] === true
      ? withCarriedValue(
          createMessageStyle('AcquireReply.yes', 'AR', 'grant', 'yes'),
          message['lockIndex'],
        )
      : createMessageStyle('AcquireReply.no', 'AR', 'refusal', 'no'),
  Release: () => createMessageStyle('Release', 'R', 'announce', 'ask'),
  ReleaseReply: ({ done }) =>
    done === true
      ? createMessageStyle('ReleaseReply', 'RR', 'answer', 'yes')
      : createMessageStyle('ReleaseReply.no', 'RR', 'refusal', 'no'),
  Query: ({ index }) =>
    Number(index) > 0
      ? createMessageStyle('Query.blocking', 'Q', 'request', 'quiet')
      : createMessageStyle('Query', 'Q', 'request', 'ask'),
  QueryReply: ({ holder }: AnyMessage) =>
    typeof holder === 'string'
      ? withCarriedValue(createMessageStyle('QueryReply', 'QR', 'answer', 'quiet'), holder)
      : createMessageStyle('QueryReply.free', 'QR', 'answer', 'lead'),
  NotLeader: () => createMessageStyle('NotLeader', 'NL', 'refusal', 'no'),
  Closed: () => createMessageStyle('Closed', 'CLD', 'refusal', 'no'),
  ...raft.messages,
};

const ROUTINE_MESSAGE_TYPES: readonly string[] = ['SessionRenew', 'SessionRenewReply'];

/**
 * Returns when a session expires on the Raft leader's clock, or null if no running server has a
 * timer for it.
 */
function findServerSessionExpiry(
  session: number,
  world: WorldView,
): { readonly untilUs: number; readonly clock: NodeId } | null {
  for (const id of world.ids) {
    const { kind, up, state } = world.node(id);
    if (kind !== 'replica' || !up) continue;
    const found = (state as ConsulServerState).timers.find(
      (describeVariable) => describeVariable.session === session,
    );
    if (found !== undefined) return { untilUs: found.endUs, clock: id };
  }
  return null;
}

/**
 * While there is no leader, finds what blocks the lock: a former holder's session or the
 * lock-delay.
 */
function findLockBlocker(world: WorldView): BlockingLease | null {
  const { ttlUs, lockDelayUs } = world.params as ConsulParams;
  const key = findLatestConsulDatabase(world)?.key ?? null;
  if (key !== null && key.holder !== null && key.session !== null) {
    const { holder: of, session } = key;
    const until = findServerSessionExpiry(session, world);
    const { up, state } = world.node(of);
    // If a running client still uses this session, that client holds the lock and will soon be told
    // so.
    if (until === null || (up && (state as ConsulClientState).session === session)) return null;
    const wholeUs = 2 * ttlUs;
    return { what: 'held.session', of, isOld: up, until, wholeUs, label: 'mark.held' };
  }
  for (const id of world.ids) {
    const { kind, up, state } = world.node(id);
    if (kind !== 'replica' || !up) continue;
    const { role, freeAt } = state as ConsulServerState;
    if (role !== 'leader' || freeAt === null) continue;
    const until = { untilUs: freeAt, clock: id };
    return { what: 'held.lock', of: null, until, wholeUs: lockDelayUs, label: 'mark.lockDelay' };
  }
  return null;
}

function getClientDecorations(
  s: ConsulClientState,
  world: WorldView,
  node: NodeId,
): readonly NodeDecoration[] {
  const { ttlUs } = world.params as ConsulParams;
  const decorations: NodeDecoration[] = [];
  if (s.store !== null) decorations.push({ kind: 'tie', to: s.store, label: 'mark.tie' });
  if (s.lockIndex !== null) {
    const key = findLatestConsulDatabase(world)?.key;
    const spent = key !== undefined && key?.holder !== node;
    decorations.push({ kind: 'token', value: s.lockIndex, spent, label: 'mark.lock' });
  }
  if (s.session !== null) {
    decorations.push({
      kind: 'lease',
      wholeUs: 2 * ttlUs,
      holder: s.sessionEnd === null ? null : { untilUs: s.sessionEnd, clock: node },
      service: findServerSessionExpiry(s.session, world),
      label: 'mark.session',
    });
  }
  return decorations;
}

function getServerDecorations(
  s: ConsulServerState,
  world: WorldView,
  node: NodeId,
): readonly NodeDecoration[] {
  const { lockDelayUs } = world.params as ConsulParams;
  const isShown = s.role === 'leader' && s.freeAt !== null;
  if (!isShown || s.freeAt === null || world.node(node).clock.localUs >= s.freeAt) {
    return raft.decorations(world, node);
  }
  const until = { untilUs: s.freeAt, clock: node };
  return [
    { kind: 'arc', until, wholeUs: lockDelayUs, label: 'mark.lockDelay' },
    ...raft.decorations(world, node),
  ];
}

// Builds one row of the list of state variables shown for a node.

function describeVariable(name: string, value: Json, durable = false) {
  return { name, value, durable, help: `var.${name}` };
}

const formatMs = (us: number | null): Json => (us === null ? null : `${us / 1000} ms`);

function getClientVariables(state: LayerState): ReturnType<Presentation['variables']> {
  const s = state as ConsulClientState;
  return [
    describeVariable('id', s.stable.id, true),
    describeVariable('store', s.store),
    describeVariable('session', s.session),
    describeVariable('sessionEnd', formatMs(s.sessionEnd)),
    describeVariable('held', s.lockIndex),
    describeVariable('token', s.token),
    describeVariable('request', s.awaited?.what ?? null),
  ];
}

function getServerVariables(state: LayerState): ReturnType<Presentation['variables']> {
  const { database, ...s } = state as ConsulServerState;
  const key = database.key ?? EMPTY_LOCK_KEY;
  return [
    describeVariable('id', s.stable.id, true),
    describeVariable('storeLeader', s.leader),
    describeVariable('ready', s.ready),
    describeVariable('applied', s.applied),
    describeVariable('index', database.index),
    describeVariable('holder', key.holder),
    describeVariable('lockIndex', key.lockIndex),
    describeVariable('modifyIndex', database.modifyIndex),
    describeVariable(
      'sessions',
      database.sessions.map(({ session, client }) => `${session}: ${client}`),
    ),
    describeVariable(
      'timers',
      s.timers.map(({ session, endUs }) => `${session}: ${endUs / 1000} ms`),
    ),
    describeVariable('freeAt', formatMs(s.freeAt)),
    describeVariable(
      'blocked',
      s.blocked.map(({ client }) => client),
    ),
  ];
}

export const presentation: Presentation = {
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
      variables: getServerVariables,
      parts: { raft: { variables: (state) => raft.variables(state as RaftState) } },
    },
    candidate: { glyph: 'client', word: 'kind.candidate', place: 'main' },
  },
  messages,
  routine: (message) =>
    raft.routine(message) ||
    (ROUTINE_MESSAGE_TYPES.includes(message.type) && message['done'] !== false),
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
  heldBy: findLockBlocker,
  badge: () => null,
  sentences: { ...buildCaptionFunctions(consulRuleTable), ...raft.sentences },
  logs: raft.logs,
  variables: getClientVariables,
  keyVariables: ['session', 'holder', 'lockIndex'],
  summaryVariables: ['session', 'holder', 'raft.currentTerm', 'raft.votedFor'],
  decorations: (state, world, node) =>
    world.node(node).kind === 'replica'
      ? getServerDecorations(state as ConsulServerState, world, node)
      : getClientDecorations(state as ConsulClientState, world, node),
  about: {
    assumes: ['about.assumes.1', 'about.assumes.2'],
    differs: [
      'about.differs.1',
      'about.differs.2',
      'about.differs.3',
      'about.differs.4',
      'about.differs.disk',
      'about.differs.wipe',
      'about.differs.backoff',
    ],
  },
  deviations: deviationsFromConsul,
  layout: 'tiers',
  texts: { en: { ...raft.texts, ...consulEnglishTexts, ...buildCaptionTexts(consulRuleTable) } },
};
