/** The card that shows who holds the master lease, who asks for it, and whose lease is running out. */
import type { NodeId, RecordCard, RecordCardRow, WorldView } from '../../../../engine/protocol';
import { getMajoritySize } from '../../../shared/quorum';
import { computeLeaseEnd } from '../../protocol/election';
import { applyDriftMargin } from '../../protocol/params';
import type { Params } from '../../protocol/types';
import { listLiveReplicas } from './replicas';
import type { LiveReplica } from './replicas';

const createEndedRow = (owner: NodeId, key = 'card.expired'): RecordCardRow => ({
  id: owner,
  owner,
  status: 'deleted',
  note: { key },
});

/** A candidate's lease already runs, because it is measured from the request. */
function createClaimRow({ id: owner, state, now }: LiveReplica, params: Params): RecordCardRow {
  const isMaster = state.role === 'master';
  const untilUs = state.leaseEnd ?? computeLeaseEnd(state.sentUs, params);
  if (now >= untilUs) return createEndedRow(owner, isMaster ? 'card.expired' : 'card.notElected');
  const wholeUs = applyDriftMargin(params.leaseUs, params);
  const countdown = { until: { untilUs, clock: owner }, wholeUs, isUngranted: !isMaster };
  return isMaster
    ? { id: owner, owner, status: 'leading', countdown }
    : { id: owner, owner, status: 'waiting', note: { key: 'card.ifElected' }, countdown };
}

/** The lease of a master that crashed lasts while the promises to it, with its own, are a majority. */
function createFormerMasterRow(
  owner: NodeId,
  live: readonly LiveReplica[],
  world: WorldView,
): RecordCardRow {
  const hasSteppedDown = live.some(({ id, state }) => id === owner && state.role === 'replica');
  const promises = live
    .filter(({ promisedTo }) => promisedTo === owner)
    .map(({ id, state, now }) => ({ clock: id, untilUs: state.promiseUntil ?? now, now }))
    .sort((a, b) => b.untilUs - b.now - (a.untilUs - a.now));
  const last = promises[getMajoritySize(world.candidates.length) - 2];
  if (hasSteppedDown || last === undefined) return createEndedRow(owner);
  const until = { untilUs: last.untilUs, clock: last.clock };
  const countdown = { until, wholeUs: (world.params as Params).leaseUs };
  return { id: owner, owner, status: 'waiting', note: { key: 'card.notRenewed' }, countdown };
}

function listRows(world: WorldView): readonly RecordCardRow[] {
  const live = listLiveReplicas(world);
  const claimants = live.filter(({ state }) => ['master', 'candidate'].includes(state.role));
  const followed = new Set(live.map(({ state }) => state.master));
  for (const { id } of claimants) followed.delete(id);
  return [
    ...world.candidates
      .filter((id) => followed.has(id))
      .map((id) => createFormerMasterRow(id, live, world)),
    ...claimants.map((one) => createClaimRow(one, world.params as Params)),
  ];
}

export const leaseCard = (world: WorldView): RecordCard => ({
  title: { key: 'card.title' },
  whenEmpty: { key: 'card.empty' },
  rows: listRows(world),
});
