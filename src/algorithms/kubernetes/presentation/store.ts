/** The Lease object, and each candidate's own countdown. The API server has no clock, so its card has no bar. */
import type {
  BlockingLease,
  Deadline,
  LeaseDeadlines,
  NodeBelief,
  NodeDecoration,
  NodeId,
  RecordCardRow,
  StorePanel,
  WorldView,
} from '../../../engine/protocol';
import { createStorePanel, describeLeaderBelief } from '../../shared/storePanel';
import { API_SERVER_ID } from '../protocol/apiServer';
import { getNodeOfIdentity, isLeaseHolder } from '../protocol/candidate';
import type { CandidateState, Params, Store } from '../protocol/types';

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
export function findHeldLease(world: WorldView): BlockingLease | null {
  const holder = getServerStore(world).record?.holder ?? null;
  if (holder === null) return null;
  const of = getNodeOfIdentity(holder);
  const { up, state } = world.node(of);
  const { identity, observed, pending } = state as CandidateState;
  const isHolderProcess = up && identity === holder;
  // The holder has only just acquired the lease, or is releasing it.
  if (isHolderProcess && (observed === null || (pending?.record ?? null) !== null)) return null;
  return {
    what: 'held.lease',
    of,
    isOld: up && !isHolderProcess,
    until: getEarliestTakeover(of, world),
    // The holder may have released the lease just before it crashed.
    ...(!isHolderProcess && { endedBy: 'Update' }),
  };
}

function listRows(world: WorldView): readonly RecordCardRow[] {
  const { record, resourceVersion: version } = getServerStore(world);
  if (record === null) return [];
  const row = {
    id: 'lease',
    name: { key: 'store.version', values: { version } },
    value: String(record.leaderTransitions),
    isShared: true,
  };
  if (record.holder === null)
    return [{ ...row, owner: null, status: 'waiting', note: { key: 'store.released' } }];
  const owner = getNodeOfIdentity(record.holder);
  const { up, state } = world.node(owner);
  const hasRestarted = up && (state as CandidateState).identity !== record.holder;
  return [
    { ...row, owner, status: 'leading', ...(hasRestarted && { note: { key: 'store.abandoned' } }) },
  ];
}

export function describeStore(world: WorldView): StorePanel {
  return createStorePanel(
    world,
    'API server',
    world.node(API_SERVER_ID).up ? API_SERVER_ID : null,
    {
      title: 'Lease',
      columns: { owner: { key: 'store.holder' }, value: { key: 'store.transitions' } },
      rows: listRows(world),
      whenEmpty: { key: 'store.empty' },
    },
  );
}

const isStoredHolder = ({ identity }: CandidateState, world: WorldView): boolean =>
  getServerStore(world).record?.holder === identity;

function describeBelief(s: CandidateState, world: WorldView, node: NodeId): NodeBelief {
  const { params, paused } = world.node(node);
  const { leaseUs, actUs } = params as Params;
  if (s.leading && s.deadline !== null) {
    const countdown = { until: { untilUs: s.deadline, clock: node }, wholeUs: actUs };
    const isUngranted = !isStoredHolder(s, world);
    return {
      countdown,
      ...describeLeaderBelief(world.node(node), countdown, { isUngranted, canRenew: !paused }),
    };
  }
  if (isLeaseHolder(s)) return { note: { key: 'belief.retries' } };
  if (s.pending?.record) return { note: { key: 'belief.writes' } };
  if (!s.observed?.holder || s.observedTime === null) return { note: { key: 'belief.polls' } };
  return {
    title: { key: 'belief.saw', values: { version: s.version } },
    note: { key: 'belief.waits' },
    countdown: { until: { untilUs: s.observedTime + leaseUs, clock: node }, wholeUs: leaseUs },
  };
}

export function getCandidateDecorations(
  s: CandidateState,
  world: WorldView,
  node: NodeId,
): readonly NodeDecoration[] {
  return [
    { kind: 'belief', ...describeBelief(s, world, node) },
    { kind: 'tie', to: API_SERVER_ID, label: 'mark.tie' },
  ];
}

export function findLeaseDeadlines(world: WorldView, node: NodeId): LeaseDeadlines | null {
  const { candidate, state } = world.node(node);
  const s = state as CandidateState;
  if (!candidate || !s.leading || s.deadline === null) return null;
  return {
    holder: { untilUs: s.deadline, clock: node },
    service: isStoredHolder(s, world) ? getEarliestTakeover(node, world) : null,
  };
}
