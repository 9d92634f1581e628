/**
 * Defines how Kubernetes leader election is drawn, using only data and pure functions. The API
 * server appears above the candidates, and the leader's lease is two countdown arcs.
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
import { buildCaptionFunctions, buildCaptionTexts } from '../../../sdk/ruleTable';
import { deviationsFromClientGo } from './deviationsFromRealSystem';
import { isLeaseHolder, getNodeIdFromHolderIdentity } from '../protocol/candidateHandlers';
import { API_SERVER_ID, getMaxRetryInterval } from '../protocol/params';
import { kubernetesRuleTable } from './rules';
import { kubernetesEnglishTexts } from './texts';
import type {
  KubernetesCandidateState,
  KubernetesParams,
  KubernetesApiServerState,
  ApiServerStore,
} from '../protocol/types';

function createMessageStyle(
  word: string,
  initial: string,
  shape: MessageStyle['shape'],
  color: MessageStyle['color'],
): MessageStyle {
  return { word: `word.${word}`, initial, shape, color };
}

const createWriteReplyStyler =
  (initial: string) =>
  ({ done }: AnyMessage): MessageStyle =>
    done === true
      ? createMessageStyle('written', initial, 'grant', 'yes')
      : createMessageStyle('refused', initial, 'refusal', 'no');

const styleGetReply = ({ found, holder }: AnyMessage): MessageStyle => {
  if (found !== true) return createMessageStyle('GetReply.none', 'GR', 'answer', 'quiet');
  if (typeof holder !== 'string')
    return createMessageStyle('GetReply.free', 'GR', 'answer', 'lead');
  return {
    ...createMessageStyle('GetReply', 'GR', 'answer', 'quiet'),
    carries: getNodeIdFromHolderIdentity(holder),
  };
};

const messageStyles: Presentation['messages'] = {
  Get: () => createMessageStyle('Get', 'G', 'request', 'quiet'),
  GetReply: styleGetReply,
  Create: () => createMessageStyle('Create', 'C', 'request', 'ask'),
  CreateReply: createWriteReplyStyler('CR'),
  Update: ({ holder, acquireTime, renewTime }) => {
    if (holder === null) return createMessageStyle('Update.free', 'U', 'announce', 'ask');
    // A candidate that acquires the lease sets `acquireTime` and `renewTime` to the same value.
    const isAcquiring = acquireTime === renewTime;
    return isAcquiring
      ? createMessageStyle('Create', 'U', 'request', 'ask')
      : createMessageStyle('Update', 'U', 'request', 'ask');
  },
  UpdateReply: createWriteReplyStyler('UR'),
  Reset: ({ number }) =>
    createMessageStyle(number === undefined ? 'Reset' : 'Reset.refused', 'RST', 'refusal', 'no'),
};

const getServerStore = (world: WorldView): ApiServerStore =>
  world.node(API_SERVER_ID).durable as ApiServerStore;

/**
 * Returns the earliest time at which another process could take over the lease, and the clock it is
 * measured on. A candidate that has not seen the current record must read it first and then wait a
 * full lease duration.
 */
function getEarliestTakeover(leader: NodeId, world: WorldView): Deadline {
  const { leaseUs } = world.params as KubernetesParams;
  const { resourceVersion, record } = getServerStore(world);
  const fullLease = { untilUs: world.node(leader).clock.localUs + leaseUs, clock: leader };
  let first: { readonly untilUs: number; readonly clock: NodeId } | null = null;
  let minRemainingUs = Infinity;
  for (const id of world.candidates) {
    const { up, state, clock } = world.node(id);
    const { identity, observedTime, version } = state as KubernetesCandidateState;
    if (!up || identity === record?.holder) continue;
    if (observedTime === null || version !== resourceVersion) continue;
    const remainingUs = observedTime + leaseUs - clock.localUs;
    if (remainingUs >= minRemainingUs) continue;
    minRemainingUs = remainingUs;
    first = { untilUs: observedTime + leaseUs, clock: id };
  }
  return first ?? fullLease;
}

/**
 * Describes the lease that blocks an election while there is no leader: the record still names a
 * holder, so the other candidates must wait for it to expire.
 */
function findHeldLease(world: WorldView): BlockingLease | null {
  const holder = getServerStore(world).record?.holder ?? null;
  if (holder === null) return null;
  const of = getNodeIdFromHolderIdentity(holder);
  const { up, state } = world.node(of);
  const { identity, observed, pending } = state as KubernetesCandidateState;
  const isHolderProcess = up && identity === holder;
  // The holder has only just acquired the lease, or is releasing it.
  if (isHolderProcess && (observed === null || (pending?.record ?? null) !== null)) return null;
  const { leaseUs } = world.params as KubernetesParams;
  return {
    what: 'held.lease',
    of,
    isOld: up && !isHolderProcess,
    until: getEarliestTakeover(of, world),
    wholeUs: leaseUs,
    label: 'mark.observed',
  };
}

function getCandidateDecorations(
  s: KubernetesCandidateState,
  world: WorldView,
  node: NodeId,
): readonly NodeDecoration[] {
  const { leaseUs } = world.params as KubernetesParams;
  const found: NodeDecoration[] = [{ kind: 'tie', to: API_SERVER_ID, label: 'mark.tie' }];
  if (s.leading && s.deadline !== null) {
    const isHolder = getServerStore(world).record?.holder === s.identity;
    found.push({
      kind: 'lease',
      wholeUs: leaseUs,
      holder: { untilUs: s.deadline, clock: node },
      service: isHolder ? getEarliestTakeover(node, world) : null,
      label: 'mark.lease',
    });
    const value = s.observed?.leaderTransitions ?? 0;
    found.push({ kind: 'token', value, spent: !isHolder, label: 'mark.transitions' });
  } else if (s.observed !== null && s.observed.holder !== null && s.observedTime !== null) {
    if (isLeaseHolder(s)) return found;
    const until = { untilUs: s.observedTime + leaseUs, clock: node };
    found.push({ kind: 'arc', until, wholeUs: leaseUs, label: 'mark.observed' });
  }
  return found;
}

function getServerDecorations({
  stable: { record },
}: KubernetesApiServerState): readonly NodeDecoration[] {
  if (record === null) return [];
  return [{ kind: 'token', value: record.leaderTransitions, label: 'mark.transitions' }];
}

// Builds one row of the list of state variables shown for a node.

function createVariable(name: string, value: Json, durable = false) {
  return { name, value, durable, help: `var.${name}` };
}

const formatMs = (us: number | null | undefined): Json =>
  us === null || us === undefined ? null : `${us / 1000} ms`;

function getCandidateVariables(state: LayerState): ReturnType<Presentation['variables']> {
  const s = state as KubernetesCandidateState;
  return [
    createVariable('identity', s.identity),
    createVariable('leading', s.leading),
    createVariable('observedHolder', s.observed?.holder ?? null),
    createVariable('leaderTransitions', s.observed?.leaderTransitions ?? null),
    createVariable('observedVersion', s.version),
    createVariable('observedTime', formatMs(s.observedTime)),
    createVariable('deadline', formatMs(s.deadline)),
    createVariable('request', s.pending?.what ?? null),
  ];
}

function getServerVariables(state: LayerState): ReturnType<Presentation['variables']> {
  const { record, resourceVersion } = (state as KubernetesApiServerState).stable;
  return [
    createVariable('holder', record?.holder ?? null, true),
    createVariable('leaderTransitions', record?.leaderTransitions ?? null, true),
    createVariable('resourceVersion', resourceVersion, true),
    createVariable('leaseDuration', formatMs(record?.leaseDuration), true),
    createVariable('acquireTime', formatMs(record?.acquireTime), true),
    createVariable('renewTime', formatMs(record?.renewTime), true),
  ];
}

const apiServerStyle: NodeKindStyle = {
  glyph: 'store',
  word: 'kind.replica',
  place: 'service',
  variables: getServerVariables,
};

export const presentation: Presentation = {
  roles: {
    server: { glyph: 'plain', word: 'role.server' },
    standby: { glyph: 'plain', word: 'role.standby' },
    leader: { glyph: 'crown', word: 'role.leader' },
  },
  kinds: {
    replica: apiServerStyle,
    candidate: { glyph: 'server', word: 'kind.candidate', place: 'main' },
  },
  messages: messageStyles,
  // Polls and successful lease renewals repeat forever, so the UI treats them as background
  // traffic.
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
    return { routineUs: of.retryUs, detectionUs: of.leaseUs + 2 * getMaxRetryInterval(of) };
  },
  attemptWord: 'attempt.transition',
  leadsBy: 'why.acquired',
  heldBy: findHeldLease,
  badge: () => null,
  sentences: buildCaptionFunctions(kubernetesRuleTable),
  variables: getCandidateVariables,
  keyVariables: ['observedVersion', 'holder', 'resourceVersion'],
  decorations: (state, world, node) =>
    world.node(node).kind === 'replica'
      ? getServerDecorations(state as KubernetesApiServerState)
      : getCandidateDecorations(state as KubernetesCandidateState, world, node),
  about: {
    assumes: ['about.assumes.1', 'about.assumes.2', 'about.assumes.3'],
    differs: ['about.differs.1', 'about.differs.2', 'about.differs.3'],
  },
  deviations: deviationsFromClientGo,
  layout: 'tiers',
  texts: { en: { ...kubernetesEnglishTexts, ...buildCaptionTexts(kubernetesRuleTable) } },
};
