/**
 * Presentation of Kubernetes leader election: the API server above the candidates, and the leader's
 * lease as two arcs. Contains only data and pure functions of state.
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
import { sentencesOf, textsOf } from '../../../sdk/ruleTable';
import { deviations } from './deviations';
import { isMine, nodeOf } from '../protocol/electing';
import { SERVER, longestRetry } from '../protocol/params';
import { table } from './rules';
import { en } from './texts';
import type { CandidateState, KubernetesParams, ServerState, Stored } from '../protocol/types';

function look(
  word: string,
  initial: string,
  shape: MessageFace['shape'],
  colour: MessageFace['colour'],
): MessageFace {
  return { word: `word.${word}`, initial, shape, colour };
}

const written =
  (initial: string) =>
  ({ done }: AnyMessage): MessageFace =>
    done === true
      ? look('written', initial, 'grant', 'yes')
      : look('refused', initial, 'refusal', 'no');

const leased = ({ found, holder }: AnyMessage): MessageFace => {
  if (found !== true) return look('GetReply.none', 'GR', 'answer', 'quiet');
  if (typeof holder !== 'string') return look('GetReply.free', 'GR', 'answer', 'lead');
  return { ...look('GetReply', 'GR', 'answer', 'quiet'), carries: nodeOf(holder) };
};

const messages: Face['messages'] = {
  Get: () => look('Get', 'G', 'request', 'quiet'),
  GetReply: leased,
  Create: () => look('Create', 'C', 'request', 'ask'),
  CreateReply: written('CR'),
  Update: ({ holder, acquireTime, renewTime }) => {
    if (holder === null) return look('Update.free', 'U', 'announce', 'ask');
    // A candidate that acquires the lease sets `acquireTime` and `renewTime` to the same value.
    const isTaken = acquireTime === renewTime;
    return isTaken ? look('Create', 'U', 'request', 'ask') : look('Update', 'U', 'request', 'ask');
  },
  UpdateReply: written('UR'),
  Reset: ({ number }) =>
    look(number === undefined ? 'Reset' : 'Reset.refused', 'RST', 'refusal', 'no'),
};

// Decorations

const storedIn = (world: WorldView): Stored => world.node(SERVER).durable as Stored;

/**
 * Returns the earliest time at which another process could take over the lease, and the clock it is
 * measured on. A candidate that has not seen the current record must read it first and then wait a
 * full lease duration.
 */
function takenFrom(leader: NodeId, world: WorldView): Until {
  const { leaseUs } = world.params as KubernetesParams;
  const { resourceVersion, record } = storedIn(world);
  const whole = { untilUs: world.node(leader).clock.localUs + leaseUs, clock: leader };
  let first: { readonly untilUs: number; readonly clock: NodeId } | null = null;
  let least = Infinity;
  for (const id of world.candidates) {
    const { up, state, clock } = world.node(id);
    const { identity, observedTime, version } = state as CandidateState;
    if (!up || identity === record?.holder) continue;
    if (observedTime === null || version !== resourceVersion) continue;
    const left = observedTime + leaseUs - clock.localUs;
    if (left >= least) continue;
    least = left;
    first = { untilUs: observedTime + leaseUs, clock: id };
  }
  return first ?? whole;
}

/**
 * Describes the lease that blocks an election while there is no leader: the record still names a
 * holder, so the other candidates must wait for it to expire.
 */
function heldBy(world: WorldView): Held | null {
  const holder = storedIn(world).record?.holder ?? null;
  if (holder === null) return null;
  const of = nodeOf(holder);
  const { up, state } = world.node(of);
  const { identity, observed, pending } = state as CandidateState;
  const isIt = up && identity === holder;
  // The holder has only just acquired the lease, or is releasing it.
  if (isIt && (observed === null || (pending?.record ?? null) !== null)) return null;
  const { leaseUs } = world.params as KubernetesParams;
  return {
    what: 'held.lease',
    of,
    isOld: up && !isIt,
    until: takenFrom(of, world),
    wholeUs: leaseUs,
    label: 'mark.observed',
  };
}

function ofCandidate(s: CandidateState, world: WorldView, node: NodeId): readonly Ornament[] {
  const { leaseUs } = world.params as KubernetesParams;
  const found: Ornament[] = [{ kind: 'tie', to: SERVER, label: 'mark.tie' }];
  if (s.leading && s.deadline !== null) {
    const isHolder = storedIn(world).record?.holder === s.identity;
    found.push({
      kind: 'lease',
      wholeUs: leaseUs,
      holder: { untilUs: s.deadline, clock: node },
      service: isHolder ? takenFrom(node, world) : null,
      label: 'mark.lease',
    });
    const value = s.observed?.leaderTransitions ?? 0;
    found.push({ kind: 'token', value, spent: !isHolder, label: 'mark.transitions' });
  } else if (s.observed !== null && s.observed.holder !== null && s.observedTime !== null) {
    if (isMine(s)) return found;
    const until = { untilUs: s.observedTime + leaseUs, clock: node };
    found.push({ kind: 'arc', until, wholeUs: leaseUs, label: 'mark.observed' });
  }
  return found;
}

function ofServer({ stable: { record } }: ServerState): readonly Ornament[] {
  if (record === null) return [];
  return [{ kind: 'token', value: record.leaderTransitions, label: 'mark.transitions' }];
}

// Variables

function one(name: string, value: Json, durable = false) {
  return { name, value, durable, help: `var.${name}` };
}

const ms = (us: number | null | undefined): Json =>
  us === null || us === undefined ? null : `${us / 1000} ms`;

function candidateVariables(state: PartState): ReturnType<Face['variables']> {
  const s = state as CandidateState;
  return [
    one('identity', s.identity),
    one('leading', s.leading),
    one('observedHolder', s.observed?.holder ?? null),
    one('leaderTransitions', s.observed?.leaderTransitions ?? null),
    one('observedVersion', s.version),
    one('observedTime', ms(s.observedTime)),
    one('deadline', ms(s.deadline)),
    one('request', s.pending?.what ?? null),
  ];
}

function serverVariables(state: PartState): ReturnType<Face['variables']> {
  const { record, resourceVersion } = (state as ServerState).stable;
  return [
    one('holder', record?.holder ?? null, true),
    one('leaderTransitions', record?.leaderTransitions ?? null, true),
    one('resourceVersion', resourceVersion, true),
    one('leaseDuration', ms(record?.leaseDuration), true),
    one('acquireTime', ms(record?.acquireTime), true),
    one('renewTime', ms(record?.renewTime), true),
  ];
}

const replica: KindFace = {
  glyph: 'store',
  word: 'kind.replica',
  place: 'service',
  variables: serverVariables,
};

export const face: Face = {
  roles: {
    server: { glyph: 'plain', word: 'role.server' },
    standby: { glyph: 'plain', word: 'role.standby' },
    leader: { glyph: 'crown', word: 'role.leader' },
  },
  kinds: { replica, candidate: { glyph: 'server', word: 'kind.candidate', place: 'main' } },
  messages,
  // Polls and successful renewal replies never stop, so they count as routine traffic.
  routine: ({ type, done, holder, found }) => {
    if (type === 'Get') return true;
    if (type === 'GetReply') return found === true && holder !== null;
    return type === 'UpdateReply' && done === true;
  },
  waits: {
    retry: { word: 'wait.retry', arc: false, detection: true },
    call: { word: 'wait.call', arc: false },
    renewDeadline: { word: 'wait.renewDeadline', arc: false },
  },
  periods: (params) => {
    const of = params as KubernetesParams;
    return { routineUs: of.retryUs, detectionUs: of.leaseUs + 2 * longestRetry(of) };
  },
  attemptWord: 'attempt.transition',
  leadsBy: 'why.acquired',
  heldBy,
  badge: () => null,
  sentences: sentencesOf(table),
  variables: candidateVariables,
  ornaments: (state, world, node) =>
    world.node(node).kind === 'replica'
      ? ofServer(state as ServerState)
      : ofCandidate(state as CandidateState, world, node),
  about: {
    assumes: ['about.assumes.1', 'about.assumes.2', 'about.assumes.3'],
    differs: ['about.differs.1', 'about.differs.2', 'about.differs.3'],
  },
  deviations,
  layout: 'tiers',
  texts: { en: { ...en, ...textsOf(table) } },
};
