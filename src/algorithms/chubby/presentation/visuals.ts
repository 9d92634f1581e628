/**
 * Defines how Chubby is drawn, using only data and pure functions. Replicas appear above the
 * clients, and each client has a line to its master. A lease is two countdown arcs: the outer one
 * as the grantor sees it, the inner one as the holder sees it.
 */
import type {
  AnyMessage,
  LeaderlessExplanation,
  Presentation,
  BlockingLease,
  Json,
  NodeKindStyle,
  MessageStyle,
  NodeId,
  NodeDecoration,
  LayerState,
  WorldView,
} from '../../../engine/protocol';
import { getMajoritySize, getHighestReachedByMajority } from '../../shared/quorum';
import { findActiveMaster } from '../protocol/findActiveMaster';
import { buildCaptionFunctions, buildCaptionTexts } from '../../../sdk/ruleTable';
import { getChubbyCaptionDurations, chubbyRuleTable } from './rules';
import { chubbyEnglishTexts } from './texts';
import type { ChubbyParams, ChubbyClientState, ChubbyReplicaState } from '../protocol/types';

function createStyle(
  word: string,
  initial: string,
  shape: MessageStyle['shape'],
  color: MessageStyle['color'],
): () => MessageStyle {
  return () => ({ word: `word.${word}`, initial, shape, color });
}

/** Styles a reply as a grant or a rejection, depending on one message field. */
function createYesNoStyle(
  word: string,
  initial: string,
  field: string,
  carries?: string,
): (message: AnyMessage) => MessageStyle {
  return (message) => {
    const isYes = message[field] !== false && message[field] !== null;
    return {
      word: `word.${word}.${isYes ? 'yes' : 'no'}`,
      initial,
      shape: isYes ? 'grant' : 'refusal',
      color: isYes ? 'yes' : 'no',
      ...(carries !== undefined && isYes && { carries: Number(message[carries]) }),
    };
  };
}

/** Extends a message style with a number taken from the message. */
function withCarriedValue(
  presentation: () => MessageStyle,
  field: string,
): (message: AnyMessage) => MessageStyle {
  return (message) => ({ ...presentation(), carries: Number(message[field]) });
}

const messages: Presentation['messages'] = {
  VOTE_REQ: createStyle('VOTE_REQ', 'VR', 'request', 'ask'),
  VOTE: createYesNoStyle('VOTE', 'V', 'granted'),
  RENEW: createStyle('RENEW', 'R', 'routine', 'quiet'),
  RENEW_ACK: createStyle('RENEW_ACK', 'RA', 'routine', 'quiet'),
  WRITE: createStyle('WRITE', 'W', 'request', 'ask'),
  WRITE_ACK: createStyle('WRITE_ACK', 'WA', 'answer', 'yes'),
  WHO_IS_MASTER: createStyle('WHO_IS_MASTER', 'WIM', 'request', 'ask'),
  MASTER: ({ master }) =>
    master === null
      ? { word: 'word.MASTER.none', initial: 'M', shape: 'refusal', color: 'no' }
      : {
          word: 'word.MASTER',
          initial: 'M',
          shape: 'answer',
          color: 'lead',
          carries: String(master),
        },
  OPEN: createStyle('OPEN', 'O', 'request', 'ask'),
  OPENED: withCarriedValue(createStyle('OPENED', 'OD', 'grant', 'yes'), 'session'),
  KEEPALIVE: createStyle('KEEPALIVE', 'KA', 'request', 'quiet'),
  KEEPALIVE_REPLY: createStyle('KEEPALIVE_REPLY', 'KAR', 'grant', 'yes'),
  WRONG_EPOCH: withCarriedValue(createStyle('WRONG_EPOCH', 'WE', 'refusal', 'no'), 'epoch'),
  SESSION_EXPIRED: createStyle('SESSION_EXPIRED', 'SE', 'refusal', 'no'),
  ACQUIRE: createStyle('ACQUIRE', 'A', 'request', 'ask'),
  LOCK: createYesNoStyle('LOCK', 'L', 'generation', 'generation'),
  SET_CONTENTS: withCarriedValue(
    createStyle('SET_CONTENTS', 'SC', 'request', 'lead'),
    'generation',
  ),
  CONTENTS_SET: createYesNoStyle('CONTENTS_SET', 'CS', 'done', 'generation'),
  RELEASE: withCarriedValue(createStyle('RELEASE', 'REL', 'announce', 'ask'), 'generation'),
};

const ROUTINE_MESSAGES: readonly string[] = ['RENEW', 'RENEW_ACK'];

// Returns the decorations drawn on a replica.

function getReplicaDecorations(
  s: ChubbyReplicaState,
  world: WorldView,
  node: NodeId,
): readonly NodeDecoration[] {
  const { leaseUs, lockDelayUs } = world.params as ChubbyParams;
  if (s.role === 'candidate') {
    const voteOf = (id: NodeId): 'yes' | 'no' | 'pending' => {
      const vote = s.votes.find((one) => one.node === id);
      if (vote === undefined) return 'pending';
      return vote.granted ? 'yes' : 'no';
    };
    return [
      {
        kind: 'voters',
        notch: getMajoritySize(world.candidates.length),
        voters: world.candidates.map((id) => ({ node: id, vote: voteOf(id) })),
        areVotes: true,
        label: 'mark.promises',
      },
    ];
  }
  if (s.role !== 'master' || s.leaseEnd === null) {
    const { belief, clock } = world.node(node);
    const isBound = s.promiseUntil !== null && s.promiseUntil > clock.localUs;
    // If the replica knows of no master, show the node that it promised to support. The replica
    // cannot vote for another node until that promise expires.
    return isBound && s.promisedTo !== null && belief.leader === null
      ? [{ kind: 'backs', node: s.promisedTo, label: 'mark.promised' }]
      : [];
  }
  const delay: readonly NodeDecoration[] =
    s.freeAt === null
      ? []
      : [
          {
            kind: 'arc',
            until: { untilUs: s.freeAt, clock: node },
            wholeUs: lockDelayUs,
            label: 'mark.lockDelay',
          },
        ];
  return [
    {
      kind: 'lease',
      wholeUs: leaseUs,
      holder: { untilUs: s.leaseEnd, clock: node },
      service: findMajorityPromiseEnd(node, world),
      label: 'mark.lease',
    },
    ...delay,
  ];
}

/** Returns the time at which this master stops holding promises from a majority. */
function findMajorityPromiseEnd(
  master: NodeId,
  world: WorldView,
): { readonly untilUs: number; readonly clock: NodeId } | null {
  const ends = world.candidates.map((id) => {
    const { up, state, clock } = world.node(id);
    const { promisedTo, promiseUntil } = state as ChubbyReplicaState;
    const isBound = up && promisedTo === master && promiseUntil !== null;
    return { id, promiseUntil, left: isBound ? Math.max(0, promiseUntil - clock.localUs) : 0 };
  });
  const left = getHighestReachedByMajority(ends.map((end) => end.left));
  const last = ends.find((end) => end.left === left);
  if (left === 0 || last === undefined || last.promiseUntil === null) return null;
  return { untilUs: last.promiseUntil, clock: last.id };
}

/**
 * Finds a former master's lease that still prevents an election, because too many replicas have
 * promised not to vote until it expires.
 */
function findBlockingLease(world: WorldView): BlockingLease | null {
  const live = world.candidates.filter((id) => world.node(id).up);
  const bound = live.flatMap((id) => {
    const { state, clock } = world.node(id);
    const { promisedTo: of, promiseUntil: untilUs } = state as ChubbyReplicaState;
    const left = untilUs === null ? 0 : untilUs - clock.localUs;
    return of === null || untilUs === null || left <= 0 ? [] : [{ id, of, untilUs, left }];
  });
  const free = live.length - getMajoritySize(world.candidates.length);
  const last = bound.sort((a, b) => b.left - a.left)[free];
  if (last === undefined || bound.some(({ of }) => of !== last.of)) return null;
  const { of, id: clock, untilUs } = last;
  const { up, state } = world.node(of);
  // If the promised node is a running candidate, the promises are votes in its election and not an
  // old lease.
  if (up && (state as ChubbyReplicaState).role === 'candidate') return null;
  const { leaseUs: wholeUs } = world.params as ChubbyParams;
  return { what: 'held.lease', of, until: { untilUs, clock }, wholeUs, label: 'mark.held' };
}

/**
 * Explains the missing master when too few replicas can vote, because restarted replicas must first
 * wait one lease period.
 */
function findRestartWait({ candidates, node }: WorldView): LeaderlessExplanation | null {
  const live = candidates.filter((id) => node(id).up);
  const waiting = live.flatMap((id) => {
    const due = node(id).timers.find(({ name }) => name === 'wait')?.dueUs;
    return due === undefined ? [] : [{ id, due }];
  });
  const free = live.length - getMajoritySize(candidates.length);
  const next = [...waiting].sort((a, b) => b.due - a.due)[free];
  if (next === undefined) return null;
  const nodes = waiting.filter(({ due }) => due >= next.due).map(({ id }) => id);
  const until = { timer: 'wait', of: next.id };
  return { key: 'awaits.promises', values: { nodes: nodes.join(', ') }, until };
}

function getClientDecorations(
  s: ChubbyClientState,
  world: WorldView,
  node: NodeId,
): readonly NodeDecoration[] {
  const { sessionLeaseUs, graceUs } = world.params as ChubbyParams;
  const found: NodeDecoration[] = [];
  if (s.master !== null) found.push({ kind: 'tie', to: s.master, label: 'mark.tie' });
  if (s.holds !== null) {
    const spent = isSequencerStale(s, world);
    found.push({ kind: 'token', value: s.holds, spent, label: 'mark.lock' });
  }
  if (s.status === 'jeopardy' && s.graceEnd !== null) {
    const until = { untilUs: s.graceEnd, clock: node };
    found.push({ kind: 'arc', until, wholeUs: graceUs, label: 'mark.grace', danger: true });
  } else if (s.leaseEnd !== null) {
    found.push({
      kind: 'lease',
      wholeUs: sessionLeaseUs,
      holder: { untilUs: s.leaseEnd, clock: node },
      service: findSessionLeaseEnd(s, world),
      label: 'mark.session',
    });
  }
  return found;
}

/**
 * True if the master would reject this client's sequencer (its proof of holding the lock) as out of
 * date.
 */
function isSequencerStale({ holds, session }: ChubbyClientState, world: WorldView): boolean {
  const master = findActiveMaster(world)?.leader;
  if (master === undefined) return false;
  const { generation, holder } = (world.node(master).state as ChubbyReplicaState).stable.database;
  return generation !== holds || holder !== session;
}

/** Returns the time at which the master's lease for this client's session expires. */
function findSessionLeaseEnd(
  { master, session }: ChubbyClientState,
  world: WorldView,
): { readonly untilUs: number; readonly clock: NodeId } | null {
  if (master === null || !world.candidates.includes(master) || !world.node(master).up) return null;
  const { leases } = world.node(master).state as ChubbyReplicaState;
  const lease = leases.find((one) => one.session === session);
  return lease === undefined ? null : { untilUs: lease.endUs, clock: master };
}

// Builds one row of the list of state variables shown for a node.

function one(name: string, value: Json, durable = false) {
  return { name, value, durable, help: `var.${name}` };
}

const formatMs = (us: number | null): Json => (us === null ? null : `${us / 1000} ms`);

function getReplicaVariables(state: LayerState): ReturnType<Presentation['variables']> {
  const s = state as ChubbyReplicaState;
  const { promisedBallot, acceptedMaster, acceptedBallot, version, database } = s.stable;
  return [
    one('promisedBallot', promisedBallot, true),
    one('acceptedMaster', acceptedMaster, true),
    one('acceptedBallot', acceptedBallot, true),
    one('version', version, true),
    one('masterEpoch', database.epoch, true),
    one(
      'sessions',
      database.sessions.map(({ session, client }) => `${session}: ${client}`),
      true,
    ),
    one('generation', database.generation, true),
    one('holder', database.holder, true),
    one('delayed', database.delayed, true),
    one('primary', database.primary, true),
    one('role', s.role),
    one('master', s.master),
    one('promiseUntil', formatMs(s.promiseUntil)),
    one('promisedTo', s.promisedTo),
    one('waitUntil', formatMs(s.waitUntil)),
    one('ballot', s.ballot),
    one('leaseEnd', formatMs(s.leaseEnd)),
    one('stage', s.stage),
    one('committed', s.committed),
    one(
      'leases',
      s.leases.map(({ session, endUs }) => `${session}: ${endUs / 1000} ms`),
    ),
    one('freeAt', formatMs(s.freeAt)),
  ];
}

function getClientVariables(state: LayerState): ReturnType<Presentation['variables']> {
  const s = state as ChubbyClientState;
  return [
    one('id', s.stable.id, true),
    one('status', s.status),
    one('session', s.session),
    one('epoch', s.epoch),
    one('master', s.master),
    one('sessionEnd', formatMs(s.leaseEnd)),
    one('graceEnd', formatMs(s.graceEnd)),
    one('sequencer', s.holds),
    one('primary', s.primary),
    one('acks', [...s.acks]),
  ];
}

const client: NodeKindStyle = {
  glyph: 'client',
  word: 'kind.client',
  place: 'main',
  // No badge: the only number shown on a client is the generation of its lock.
  badge: () => null,
  variables: getClientVariables,
};

export const presentation: Presentation = {
  roles: {
    waiting: { glyph: 'waiting', word: 'role.waiting' },
    replica: { glyph: 'plain', word: 'role.replica' },
    candidate: { glyph: 'hand', word: 'role.candidate', does: 'mark.candidate' },
    master: { glyph: 'crown', word: 'role.master' },
    outside: { glyph: 'plain', word: 'role.outside' },
    client: { glyph: 'plain', word: 'role.client' },
    primary: { glyph: 'keeps', word: 'role.primary', does: 'mark.primary' },
    jeopardy: { glyph: 'waiting', word: 'role.jeopardy' },
    expired: { glyph: 'waiting', word: 'role.expired' },
  },
  kinds: {
    replica: { glyph: 'store', word: 'kind.replica', place: 'service' },
    client,
  },
  messages,
  routine: ({ type }) => ROUTINE_MESSAGES.includes(type),
  waits: {
    backoff: { word: 'wait.backoff', arc: true, until: 'until.backoff' },
    promise: { word: 'wait.promise', arc: false, detection: true },
    wait: { word: 'wait.wait', arc: true, until: 'until.wait' },
    lease: { word: 'wait.lease', arc: false },
    renew: { word: 'wait.renew', arc: false },
    takeOver: { word: 'wait.takeOver', arc: false },
    hold: { word: 'wait.hold', arc: false },
    session: { word: 'wait.session', arc: false },
    lockDelay: { word: 'wait.lockDelay', arc: false },
    seek: { word: 'wait.seek', arc: false },
    clientLease: { word: 'wait.clientLease', arc: false },
    grace: { word: 'wait.grace', arc: false },
  },
  periods: (params) => {
    const { renewEveryUs, leaseUs, backoffUs } = params as ChubbyParams;
    return { routineUs: renewEveryUs, detectionUs: leaseUs + backoffUs[1] };
  },
  attemptWord: 'badge.ballot',
  leadsBy: 'why.votes',
  heldBy: findBlockingLease,
  explainNoLeader: findRestartWait,
  badge: (state) => ({
    word: 'badge.epoch',
    value: (state as ChubbyReplicaState).stable.database.epoch,
  }),
  sentences: buildCaptionFunctions(chubbyRuleTable, getChubbyCaptionDurations),
  variables: getReplicaVariables,
  keyVariables: ['generation', 'session', 'sequencer'],
  decorations: (state, world, node) =>
    world.node(node).kind === 'client'
      ? getClientDecorations(state as ChubbyClientState, world, node)
      : getReplicaDecorations(state as ChubbyReplicaState, world, node),
  about: {
    assumes: ['about.assumes.1', 'about.assumes.2'],
    differs: ['about.differs.1', 'about.differs.2', 'about.differs.3', 'about.differs.4'],
  },
  layout: 'tiers',
  texts: { en: { ...chubbyEnglishTexts, ...buildCaptionTexts(chubbyRuleTable) } },
};
