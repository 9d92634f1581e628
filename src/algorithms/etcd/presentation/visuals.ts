/**
 * Defines how etcd is drawn, using only data and pure functions. Servers appear above the
 * candidates, each candidate has a line to its server, and each lease is two countdown arcs. The
 * queue of election keys is also shown. Raft draws its own details.
 */
import type {
  AnyMessage,
  LeaderlessExplanation,
  Presentation,
  BlockingLease,
  Json,
  MessageStyle,
  NodeId,
  NodeDecoration,
  LayerState,
  TranslatablePhrase,
  WorldView,
} from '../../../engine/protocol';
import { createEmbeddedRaftPresentation } from '../../raft/embedded';
import type { RaftState } from '../../raft/protocol/types';
import { deviationsFromEtcd } from './deviationsFromRealSystem';
import { ETCD_RAFT_EMBEDDING, findLatestEtcdDatabase } from '../protocol/effectiveLeader';
import { getElectionQueue } from '../protocol/replicatedStateMachine';
import { buildCaptionFunctions, buildCaptionTexts } from '../../../sdk/ruleTable';
import { etcdRuleTable } from './rules';
import { etcdEnglishTexts } from './texts';
import type { EtcdClientState, EtcdParams, EtcdServerState } from '../protocol/types';

const raft = createEmbeddedRaftPresentation(ETCD_RAFT_EMBEDDING);

type ShapeAndColor = Pick<MessageStyle, 'shape' | 'color'>;

const REQUEST_STYLE: ShapeAndColor = { shape: 'request', color: 'ask' };
const REPLY_STYLE: ShapeAndColor = { shape: 'answer', color: 'yes' };
const ROUTINE_STYLE: ShapeAndColor = { shape: 'routine', color: 'quiet' };
const REJECTION_STYLE: ShapeAndColor = { shape: 'refusal', color: 'no' };

function createFixedStyle(word: string, initial: string, style: ShapeAndColor): () => MessageStyle {
  return () => ({ word: `word.${word}`, initial, ...style });
}

/** Styles a reply as a success or a rejection, depending on its `done` field. */
function createOutcomeStyle(word: string, initial: string): (message: AnyMessage) => MessageStyle {
  return ({ done }) =>
    done === true
      ? { word: `word.${word}.yes`, initial, ...REPLY_STYLE }
      : { word: `word.${word}.no`, initial, ...REJECTION_STYLE };
}

const createNotFoundStyle = (word: string, initial: string): MessageStyle => ({
  word: `word.${word}.gone`,
  initial,
  ...REJECTION_STYLE,
});

const messages: Presentation['messages'] = {
  LeaseGrant: createFixedStyle('LeaseGrant', 'LG', REQUEST_STYLE),
  LeaseGrantReply: createFixedStyle('LeaseGrantReply', 'LGR', REPLY_STYLE),
  LeaseKeepAlive: createFixedStyle('LeaseKeepAlive', 'KA', ROUTINE_STYLE),
  LeaseKeepAliveReply: ({ ttl }) =>
    ttl === 0
      ? createNotFoundStyle('LeaseKeepAliveReply', 'KAR')
      : { word: 'word.LeaseKeepAliveReply', initial: 'KAR', ...ROUTINE_STYLE },
  LeaseRevoke: createFixedStyle('LeaseRevoke', 'LR', REQUEST_STYLE),
  LeaseRevokeReply: createFixedStyle('LeaseRevokeReply', 'LRR', REPLY_STYLE),
  Campaign: createFixedStyle('Campaign', 'C', REQUEST_STYLE),
  CampaignReply: ({ rev }) =>
    rev === 0
      ? createNotFoundStyle('CampaignReply', 'CR')
      : { word: 'word.CampaignReply', initial: 'CR', ...REPLY_STYLE },
  Range: createFixedStyle('Range', 'RG', REQUEST_STYLE),
  RangeReply: ({ before, mine, owner }) => {
    if (mine !== true) return createNotFoundStyle('RangeReply', 'RGR');
    return before === 0
      ? { word: 'word.RangeReply.first', initial: 'RGR', shape: 'grant', color: 'lead' }
      : { word: 'word.RangeReply', initial: 'RGR', ...REPLY_STYLE, carries: String(owner) };
  },
  Proclaim: createFixedStyle('Proclaim', 'P', REQUEST_STYLE),
  ProclaimReply: createOutcomeStyle('ProclaimReply', 'PR'),
  Resign: createFixedStyle('Resign', 'RS', REQUEST_STYLE),
  ResignReply: createOutcomeStyle('ResignReply', 'RSR'),
  Watch: createFixedStyle('Watch', 'W', REQUEST_STYLE),
  Deleted: createFixedStyle('Deleted', 'D', { shape: 'announce', color: 'lead' }),
  Leader: ({ owner }) =>
    owner === null
      ? { word: 'word.Leader.none', initial: 'L', shape: 'announce', color: 'quiet' }
      : {
          word: 'word.Leader',
          initial: 'L',
          shape: 'announce',
          color: 'quiet',
          carries: String(owner),
        },
  NotLeader: createFixedStyle('NotLeader', 'NL', REJECTION_STYLE),
  Closed: createFixedStyle('Closed', 'CLD', REJECTION_STYLE),
  ...raft.messages,
};

/**
 * Returns when a lease expires on the Raft leader's clock, or null if no running server tracks it.
 */
function findServerLeaseExpiry(
  lease: number | null,
  world: WorldView,
): { readonly untilUs: number; readonly clock: NodeId } | null {
  const { wallClock } = world.params as EtcdParams;
  for (const id of world.ids) {
    const { kind, up, state, clock } = world.node(id);
    if (kind !== 'replica' || !up) continue;
    const found = (state as EtcdServerState).expiries.find(
      (describeVariable) => describeVariable.lease === lease,
    );
    const aheadUs = wallClock ? clock.wallUs - clock.localUs : 0;
    if (found !== undefined) return { untilUs: found.endUs - aheadUs, clock: id };
  }
  return null;
}

/**
 * While there is no leader, finds a former leader's lease that keeps its key at the front of the
 * queue.
 */
function findLingeringLease(world: WorldView): BlockingLease | null {
  const database = findLatestEtcdDatabase(world);
  const first = database === null ? undefined : getElectionQueue(database)[0];
  const until = first === undefined ? null : findServerLeaseExpiry(first.lease, world);
  if (first === undefined || until === null) return null;
  const { owner: of, lease } = first;
  const { up, state } = world.node(of);
  const ownerUsesLease = up && (state as EtcdClientState).lease === lease;
  // The lease's owner is first in the election queue and is about to learn that it is the leader.
  if (ownerUsesLease) return null;
  const { ttlUs: wholeUs } = database?.leases.find(
    (describeVariable) => describeVariable.lease === lease,
  ) ?? { ttlUs: 0 };
  return { what: 'held.lease', of, isOld: up, until, wholeUs, label: 'mark.held' };
}

/** Explains a missing leader when the candidate that is or will be first in the queue is paused. */
function describePausedSuccessor(world: WorldView): LeaderlessExplanation | null {
  const database = findLatestEtcdDatabase(world);
  const held = findLingeringLease(world);
  const next = (database === null ? [] : getElectionQueue(database))[held === null ? 0 : 1]?.owner;
  if (next === undefined || !world.node(next).paused) return null;
  if (held?.of === next) return null;
  if (held === null) return { key: 'awaits.first', values: { next } };
  return { key: 'awaits.next', values: { of: held.of ?? '', next }, until: held.until };
}

/** Reports a candidate that is still waiting although its key was deleted with its lease. */
function describeDroppedCandidate(world: WorldView, leader: NodeId): TranslatablePhrase | null {
  const database = findLatestEtcdDatabase(world);
  if (database === null) return null;
  const node = world.candidates.find((id) => {
    const { up, role, state } = world.node(id);
    const { rev } = state as EtcdClientState;
    return (
      up &&
      role === 'waiting' &&
      !getElectionQueue(database).some(({ createRev }) => createRev === rev)
    );
  });
  return node === undefined ? null : { key: 'under.dropped', values: { leader, node } };
}

function getClientDecorations(
  s: EtcdClientState,
  world: WorldView,
  node: NodeId,
): readonly NodeDecoration[] {
  const decorations: NodeDecoration[] = [];
  if (s.store !== null) decorations.push({ kind: 'tie', to: s.store, label: 'mark.tie' });
  const database = findLatestEtcdDatabase(world);
  const keys = database === null ? [] : getElectionQueue(database);
  const place = keys.findIndex(({ createRev }) => createRev === s.rev);
  if (s.rev !== null && place > 0) {
    decorations.push({ kind: 'queue', place: place + 1, label: 'mark.queue' });
  } else if (s.rev !== null) {
    const spent = database !== null && place < 0;
    decorations.push({ kind: 'token', value: s.rev, spent, label: 'mark.key' });
  }
  if (s.before !== null && s.before.owner !== node && world.ids.includes(s.before.owner)) {
    decorations.push({ kind: 'sight', to: s.before.owner, label: 'mark.sight' });
  }
  if (s.lease !== null && s.leaseEnd !== null) {
    decorations.push({
      kind: 'lease',
      wholeUs: s.leaseLengthUs,
      holder: { untilUs: s.leaseEnd, clock: node },
      service: findServerLeaseExpiry(s.lease, world),
      label: 'mark.lease',
    });
  }
  return decorations;
}

// Builds one row of the list of state variables shown for a node.

function describeVariable(name: string, value: Json, durable = false) {
  return { name, value, durable, help: `var.${name}` };
}

const formatMs = (us: number | null): Json => (us === null ? null : `${us / 1000} ms`);

function describeSession({ lease, isDone }: EtcdClientState): Json {
  if (lease === null) return null;
  return isDone ? 'ended (not noticed)' : 'active';
}

function getClientVariables(state: LayerState): ReturnType<Presentation['variables']> {
  const s = state as EtcdClientState;
  return [
    describeVariable('id', s.stable.id, true),
    describeVariable('store', s.store),
    describeVariable('lease', s.lease),
    describeVariable('session', describeSession(s)),
    describeVariable('leaseEnd', formatMs(s.leaseEnd)),
    describeVariable('rev', s.rev),
    describeVariable('value', s.value),
    describeVariable('wanted', s.wanted),
    describeVariable('before', s.before === null ? null : `${s.before.rev}: ${s.before.owner}`),
    describeVariable(
      'observed',
      s.observed === null ? null : `${s.observed.rev}: ${s.observed.owner}`,
    ),
    describeVariable('awaited', s.awaited?.what ?? null),
  ];
}

function getServerVariables(state: LayerState): ReturnType<Presentation['variables']> {
  const { database, ...s } = state as EtcdServerState;
  return [
    describeVariable('id', s.stable.id, true),
    describeVariable('storeLeader', s.leader),
    describeVariable('applied', s.applied),
    describeVariable('revision', database.revision),
    describeVariable(
      'keys',
      getElectionQueue(database).map(
        ({ createRev, owner, value }) => `${createRev}: ${owner} "${value}"`,
      ),
    ),
    describeVariable(
      'leases',
      database.leases.map(({ lease, owner }) => `${lease}: ${owner}`),
    ),
    describeVariable(
      'expiries',
      s.expiries.map(({ lease, endUs }) => `${lease}: ${endUs / 1000} ms`),
    ),
    describeVariable(
      'waiting',
      s.waiting.map(({ from }) => from),
    ),
    describeVariable(
      'watchers',
      s.watchers.map(({ client, rev }) => `${client}: ${rev}`),
    ),
  ];
}

const ROUTINE_MESSAGE_TYPES: readonly string[] = ['LeaseKeepAlive', 'LeaseKeepAliveReply'];

export const presentation: Presentation = {
  roles: {
    outside: { glyph: 'plain', word: 'role.outside' },
    campaigning: { glyph: 'hand', word: 'role.campaigning' },
    waiting: { glyph: 'waiting', word: 'role.waiting' },
    leader: { glyph: 'crown', word: 'role.leader' },
    storeFollower: { glyph: 'plain', word: 'role.storeFollower' },
    storeCandidate: { glyph: 'electing', word: 'role.storeCandidate' },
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
    raft.routine(message) || (ROUTINE_MESSAGE_TYPES.includes(message.type) && message['ttl'] !== 0),
  waits: {
    ...raft.waits,
    leaseEnd: { word: 'wait.leaseEnd', arc: false, detection: true },
    answer: { word: 'wait.answer', arc: false },
    renew: { word: 'wait.renew', arc: false },
    expiry: { word: 'wait.expiry', arc: false },
  },
  periods: (params) => {
    const { keepAliveUs, ttlUs, ttlLeastUs, checkUs, electionTimeoutUsMax } = params as EtcdParams;
    return {
      routineUs: keepAliveUs,
      detectionUs: Math.max(ttlUs, ttlLeastUs) + checkUs + electionTimeoutUsMax,
    };
  },
  attemptWord: 'badge.revision',
  leadsBy: 'why.first',
  heldBy: findLingeringLease,
  explainNoLeader: describePausedSuccessor,
  underLeader: describeDroppedCandidate,
  badge: () => null,
  sentences: { ...buildCaptionFunctions(etcdRuleTable), ...raft.sentences },
  logs: raft.logs,
  variables: getClientVariables,
  keyVariables: ['lease', 'rev', 'revision'],
  summaryVariables: ['lease', 'rev', 'raft.currentTerm', 'raft.votedFor'],
  decorations: (state, world, node) =>
    world.node(node).kind === 'replica'
      ? raft.decorations(world, node)
      : getClientDecorations(state as EtcdClientState, world, node),
  about: {
    assumes: ['about.assumes.1', 'about.assumes.2'],
    differs: [
      'about.differs.1',
      'about.differs.2',
      'about.differs.3',
      'about.differs.4',
      'about.differs.silence',
      'about.differs.wipe',
    ],
  },
  deviations: deviationsFromEtcd,
  layout: 'tiers',
  hasQueue: true,
  texts: { en: { ...etcdEnglishTexts, ...buildCaptionTexts(etcdRuleTable), ...raft.texts } },
};
