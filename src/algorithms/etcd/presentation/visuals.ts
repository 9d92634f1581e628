/**
 * Presentation of etcd: servers above, candidates below with a line to their server, each lease as
 * two arcs, and the queue of keys. Raft supplies its own decorations. Contains only data and pure
 * functions.
 */
import type {
  AnyMessage,
  Awaited,
  Face,
  Held,
  Json,
  MessageFace,
  NodeId,
  Ornament,
  PartState,
  Phrase,
  WorldView,
} from '../../../engine/protocol';
import { embeddedFace } from '../../raft/embedded';
import type { RaftState } from '../../raft/protocol/types';
import { deviations } from './deviations';
import { RAFT, latest } from '../protocol/authority';
import { queue } from '../protocol/database';
import { sentencesOf, textsOf } from '../../../sdk/ruleTable';
import { table } from './rules';
import { en } from './texts';
import type { ClientState, EtcdParams, StoreState } from '../protocol/types';

const raft = embeddedFace(RAFT);

type Look = Pick<MessageFace, 'shape' | 'colour'>;

const ASK: Look = { shape: 'request', colour: 'ask' };
const TELL: Look = { shape: 'answer', colour: 'yes' };
const QUIET: Look = { shape: 'routine', colour: 'quiet' };
const NO: Look = { shape: 'refusal', colour: 'no' };

function looks(word: string, initial: string, look: Look): () => MessageFace {
  return () => ({ word: `word.${word}`, initial, ...look });
}

/** Styles a reply as a success or a rejection, depending on its `done` field. */
function answers(word: string, initial: string): (message: AnyMessage) => MessageFace {
  return ({ done }) =>
    done === true
      ? { word: `word.${word}.yes`, initial, ...TELL }
      : { word: `word.${word}.no`, initial, ...NO };
}

const gone = (word: string, initial: string): MessageFace => ({
  word: `word.${word}.gone`,
  initial,
  ...NO,
});

const messages: Face['messages'] = {
  LeaseGrant: looks('LeaseGrant', 'LG', ASK),
  LeaseGrantReply: looks('LeaseGrantReply', 'LGR', TELL),
  LeaseKeepAlive: looks('LeaseKeepAlive', 'KA', QUIET),
  LeaseKeepAliveReply: ({ ttl }) =>
    ttl === 0
      ? gone('LeaseKeepAliveReply', 'KAR')
      : { word: 'word.LeaseKeepAliveReply', initial: 'KAR', ...QUIET },
  LeaseRevoke: looks('LeaseRevoke', 'LR', ASK),
  LeaseRevokeReply: looks('LeaseRevokeReply', 'LRR', TELL),
  Campaign: looks('Campaign', 'C', ASK),
  CampaignReply: ({ rev }) =>
    rev === 0
      ? gone('CampaignReply', 'CR')
      : { word: 'word.CampaignReply', initial: 'CR', ...TELL },
  Range: looks('Range', 'RG', ASK),
  RangeReply: ({ before, mine, owner }) => {
    if (mine !== true) return gone('RangeReply', 'RGR');
    return before === 0
      ? { word: 'word.RangeReply.first', initial: 'RGR', shape: 'grant', colour: 'lead' }
      : { word: 'word.RangeReply', initial: 'RGR', ...TELL, carries: String(owner) };
  },
  Proclaim: looks('Proclaim', 'P', ASK),
  ProclaimReply: answers('ProclaimReply', 'PR'),
  Resign: looks('Resign', 'RS', ASK),
  ResignReply: answers('ResignReply', 'RSR'),
  Watch: looks('Watch', 'W', ASK),
  Deleted: looks('Deleted', 'D', { shape: 'announce', colour: 'lead' }),
  Leader: ({ owner }) =>
    owner === null
      ? { word: 'word.Leader.none', initial: 'L', shape: 'announce', colour: 'quiet' }
      : {
          word: 'word.Leader',
          initial: 'L',
          shape: 'announce',
          colour: 'quiet',
          carries: String(owner),
        },
  NotLeader: looks('NotLeader', 'NL', NO),
  Closed: looks('Closed', 'CLD', NO),
  ...raft.messages,
};

// Decorations

/**
 * Returns when a lease expires on the Raft leader's clock, or null if no running server tracks it.
 */
function keptBy(
  lease: number | null,
  world: WorldView,
): { readonly untilUs: number; readonly clock: NodeId } | null {
  const { wallClock } = world.params as EtcdParams;
  for (const id of world.ids) {
    const { kind, up, state, clock } = world.node(id);
    if (kind !== 'replica' || !up) continue;
    const found = (state as StoreState).expiries.find((one) => one.lease === lease);
    const aheadUs = wallClock ? clock.wallUs - clock.localUs : 0;
    if (found !== undefined) return { untilUs: found.endUs - aheadUs, clock: id };
  }
  return null;
}

/**
 * While there is no leader, finds a former leader's lease that keeps its key at the front of the
 * queue.
 */
function heldBy(world: WorldView): Held | null {
  const database = latest(world);
  const first = database === null ? undefined : queue(database)[0];
  const until = first === undefined ? null : keptBy(first.lease, world);
  if (first === undefined || until === null) return null;
  const { owner: of, lease } = first;
  const { up, state } = world.node(of);
  const isIt = up && (state as ClientState).lease === lease;
  // The owner is first in the queue and is about to learn that.
  if (isIt) return null;
  const { ttlUs: wholeUs } = database?.leases.find((one) => one.lease === lease) ?? { ttlUs: 0 };
  return { what: 'held.lease', of, isOld: up, until, wholeUs, label: 'mark.held' };
}

/** Explains a missing leader when the candidate that is or will be first in the queue is paused. */
function awaits(world: WorldView): Awaited | null {
  const database = latest(world);
  const held = heldBy(world);
  const next = (database === null ? [] : queue(database))[held === null ? 0 : 1]?.owner;
  if (next === undefined || !world.node(next).paused) return null;
  if (held?.of === next) return null;
  if (held === null) return { key: 'awaits.first', values: { next } };
  return { key: 'awaits.next', values: { of: held.of ?? '', next }, until: held.until };
}

/** Reports a candidate that is still waiting although its key was deleted with its lease. */
function underLeader(world: WorldView, leader: NodeId): Phrase | null {
  const database = latest(world);
  if (database === null) return null;
  const node = world.candidates.find((id) => {
    const { up, role, state } = world.node(id);
    const { rev } = state as ClientState;
    return up && role === 'waiting' && !queue(database).some(({ createRev }) => createRev === rev);
  });
  return node === undefined ? null : { key: 'under.dropped', values: { leader, node } };
}

function ofClient(s: ClientState, world: WorldView, node: NodeId): readonly Ornament[] {
  const worn: Ornament[] = [];
  if (s.store !== null) worn.push({ kind: 'tie', to: s.store, label: 'mark.tie' });
  const database = latest(world);
  const keys = database === null ? [] : queue(database);
  const place = keys.findIndex(({ createRev }) => createRev === s.rev);
  if (s.rev !== null && place > 0) {
    worn.push({ kind: 'queue', place: place + 1, label: 'mark.queue' });
  } else if (s.rev !== null) {
    const spent = database !== null && place < 0;
    worn.push({ kind: 'token', value: s.rev, spent, label: 'mark.key' });
  }
  if (s.before !== null && s.before.owner !== node && world.ids.includes(s.before.owner)) {
    worn.push({ kind: 'sight', to: s.before.owner, label: 'mark.sight' });
  }
  if (s.lease !== null && s.leaseEnd !== null) {
    worn.push({
      kind: 'lease',
      wholeUs: s.leaseLengthUs,
      holder: { untilUs: s.leaseEnd, clock: node },
      service: keptBy(s.lease, world),
      label: 'mark.lease',
    });
  }
  return worn;
}

// Variables

function one(name: string, value: Json, durable = false) {
  return { name, value, durable, help: `var.${name}` };
}

const ms = (us: number | null): Json => (us === null ? null : `${us / 1000} ms`);

function sessionOf({ lease, isDone }: ClientState): Json {
  if (lease === null) return null;
  return isDone ? 'ended (not noticed)' : 'active';
}

function clientVariables(state: PartState): ReturnType<Face['variables']> {
  const s = state as ClientState;
  return [
    one('id', s.stable.id, true),
    one('store', s.store),
    one('lease', s.lease),
    one('session', sessionOf(s)),
    one('leaseEnd', ms(s.leaseEnd)),
    one('rev', s.rev),
    one('value', s.value),
    one('wanted', s.wanted),
    one('before', s.before === null ? null : `${s.before.rev}: ${s.before.owner}`),
    one('observed', s.observed === null ? null : `${s.observed.rev}: ${s.observed.owner}`),
    one('awaited', s.awaited?.what ?? null),
  ];
}

function storeVariables(state: PartState): ReturnType<Face['variables']> {
  const { database, ...s } = state as StoreState;
  return [
    one('id', s.stable.id, true),
    one('storeLeader', s.leader),
    one('applied', s.applied),
    one('revision', database.revision),
    one(
      'keys',
      queue(database).map(({ createRev, owner, value }) => `${createRev}: ${owner} "${value}"`),
    ),
    one(
      'leases',
      database.leases.map(({ lease, owner }) => `${lease}: ${owner}`),
    ),
    one(
      'expiries',
      s.expiries.map(({ lease, endUs }) => `${lease}: ${endUs / 1000} ms`),
    ),
    one(
      'waiting',
      s.waiting.map(({ from }) => from),
    ),
    one(
      'watchers',
      s.watchers.map(({ client, rev }) => `${client}: ${rev}`),
    ),
  ];
}

const ROUTINE: readonly string[] = ['LeaseKeepAlive', 'LeaseKeepAliveReply'];

export const face: Face = {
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
      variables: storeVariables,
      parts: { raft: { variables: (state) => raft.variables(state as RaftState) } },
    },
    candidate: { glyph: 'client', word: 'kind.candidate', place: 'main' },
  },
  messages,
  routine: (message) =>
    raft.routine(message) || (ROUTINE.includes(message.type) && message['ttl'] !== 0),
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
  heldBy,
  awaits,
  underLeader,
  badge: () => null,
  sentences: { ...sentencesOf(table), ...raft.sentences },
  variables: clientVariables,
  ornaments: (state, world, node) =>
    world.node(node).kind === 'replica'
      ? raft.ornaments(world, node)
      : ofClient(state as ClientState, world, node),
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
  deviations,
  layout: 'tiers',
  texts: { en: { ...en, ...textsOf(table), ...raft.texts } },
};
