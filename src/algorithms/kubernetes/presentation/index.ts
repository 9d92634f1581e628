/**
 * Defines how Kubernetes leader election is drawn, using only data and pure functions. The API
 * server appears above the candidates, and the leader's lease is two countdown arcs.
 */
import type {
  AnyMessage,
  BlockingLease,
  Deadline,
  MessageStyle,
  NodeDecoration,
  NodeId,
  WorldView,
} from '../../../engine/protocol';
import { formatMs, listVariables } from '../../../sdk/styles';
import type { Variables } from '../../../sdk/styles';
import type { PresentationOptions } from '../../../sdk/types';
import { API_SERVER_ID } from '../protocol/apiServer';
import { getNodeOfIdentity, isLeaseHolder } from '../protocol/candidate';
import { getMaxRetryInterval } from '../protocol/params';
import type { CandidateState, Params, ServerState, Store } from '../protocol/types';
import { texts } from './texts';

const styleWriteReply =
  (initial: string) =>
  ({ done }: AnyMessage): MessageStyle =>
    done === true
      ? { initial, word: 'word.written', shape: 'grant', color: 'yes' }
      : { initial, word: 'word.refused', shape: 'refusal', color: 'no' };

const messages: NonNullable<PresentationOptions['messages']> = {
  Get: { label: 'Who holds it?', initial: 'G', color: 'quiet' },
  GetReply: ({ found, holder }) => {
    const style = { initial: 'GR', shape: 'answer', color: 'quiet' } as const;
    if (found !== true) return { ...style, word: 'word.GetReply.none' };
    if (typeof holder !== 'string') return { ...style, word: 'word.GetReply.free', color: 'lead' };
    return { ...style, carries: getNodeOfIdentity(holder) };
  },
  Create: { label: 'Acquire', initial: 'C' },
  CreateReply: styleWriteReply('CR'),
  Update: ({ holder, acquireTime, renewTime }) => {
    if (holder === null) return { initial: 'U', word: 'word.Update.free', shape: 'announce' };
    // A candidate that acquires the lease sets `acquireTime` and `renewTime` to the same value.
    return { initial: 'U', word: acquireTime === renewTime ? 'word.Create' : 'word.Update' };
  },
  UpdateReply: styleWriteReply('UR'),
  Reset: ({ number }) => {
    const word = number === undefined ? 'word.Reset' : 'word.Reset.refused';
    return { initial: 'RST', word, shape: 'refusal', color: 'no' };
  },
};

const getServerStore = (world: WorldView): Store => world.node(API_SERVER_ID).durable as Store;

/**
 * Returns the earliest time at which another process could take over the lease, and the clock it is
 * measured on. A candidate that has not seen the current record must read it first and then wait a
 * full lease duration.
 */
function getEarliestTakeover(leader: NodeId, world: WorldView): Deadline {
  const { leaseUs } = world.params as Params;
  const { resourceVersion, record } = getServerStore(world);
  const fullLease = { untilUs: world.node(leader).clock.localUs + leaseUs, clock: leader };
  let first: { readonly untilUs: number; readonly clock: NodeId } | null = null;
  let minRemainingUs = Infinity;
  for (const id of world.candidates) {
    const { up, state, clock, timers } = world.node(id);
    const { identity, observedTime, version } = state as CandidateState;
    if (!up || identity === record?.holder) continue;
    const pollUs = timers.find(({ name }) => name === 'retry')?.dueUs ?? 0;
    const rate = 1 + clock.ppm / 1_000_000;
    const nextReadUs = clock.localUs + Math.max(0, pollUs - world.us) * rate;
    const untilUs =
      (version === resourceVersion ? (observedTime ?? nextReadUs) : nextReadUs) + leaseUs;
    const remainingUs = (untilUs - clock.localUs) / rate;
    if (remainingUs >= minRemainingUs) continue;
    minRemainingUs = remainingUs;
    first = { untilUs, clock: id };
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
  const of = getNodeOfIdentity(holder);
  const { up, state } = world.node(of);
  const { identity, observed, pending } = state as CandidateState;
  const isHolderProcess = up && identity === holder;
  // The holder has only just acquired the lease, or is releasing it.
  if (isHolderProcess && (observed === null || (pending?.record ?? null) !== null)) return null;
  const { leaseUs } = world.params as Params;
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
  s: CandidateState,
  world: WorldView,
  node: NodeId,
): readonly NodeDecoration[] {
  const { leaseUs } = world.params as Params;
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

function getServerDecorations({ stable: { record } }: ServerState): readonly NodeDecoration[] {
  if (record === null) return [];
  return [{ kind: 'token', value: record.leaderTransitions, label: 'mark.transitions' }];
}

function getCandidateVariables(s: CandidateState): Variables {
  return listVariables({
    identity: s.identity,
    leading: s.leading,
    observedHolder: s.observed?.holder ?? null,
    leaderTransitions: s.observed?.leaderTransitions ?? null,
    observedVersion: s.version,
    observedTime: formatMs(s.observedTime),
    deadline: formatMs(s.deadline),
    request: s.pending?.what ?? null,
  });
}

function getServerVariables({ stable: { record, resourceVersion } }: ServerState): Variables {
  const values = {
    holder: record?.holder ?? null,
    leaderTransitions: record?.leaderTransitions ?? null,
    resourceVersion,
    leaseDuration: formatMs(record?.leaseDuration),
    acquireTime: formatMs(record?.acquireTime),
    renewTime: formatMs(record?.renewTime),
  };
  return listVariables(values, { durable: true });
}

export const presentation: PresentationOptions = {
  roles: { server: { label: 'API server' }, standby: {}, leader: { glyph: 'crown' } },
  kinds: {
    replica: {
      label: 'API server',
      glyph: 'store',
      place: 'service',
      variables: getServerVariables,
    },
    candidate: {},
  },
  grants: ['CreateReply', 'UpdateReply'],
  messages,
  // Polls and successful lease renewals repeat forever, so the UI treats them as background
  // traffic.
  routine: ({ type, done, holder, found }) => {
    if (type === 'Get') return true;
    if (type === 'GetReply') return found === true && holder !== null;
    return type === 'UpdateReply' && done === true;
  },
  timers: {
    retry: { arc: false },
    call: { label: 'request timer' },
    renewDeadline: { label: 'renew deadline' },
  },
  mainActions: { release: 'leader' },
  periods: (params: Params) => ({
    routineUs: params.retryPeriodUs,
    detectionUs: params.leaseUs + 2 * getMaxRetryInterval(params),
  }),
  attemptWord: 'attempt.transition',
  leadsBy: 'why.acquired',
  heldBy: findHeldLease,
  mainSteps: ['TR6', 'LE1'],
  variables: getCandidateVariables,
  keyVariables: ['observedVersion', 'holder', 'resourceVersion'],
  decorations: (state, world, node) =>
    world.node(node).kind === 'replica'
      ? getServerDecorations(state as ServerState)
      : getCandidateDecorations(state as CandidateState, world, node),
  texts,
};
