/** Register metrics: completed operations, stale reads, latency and unavailability. */
import type { NodeId, WorldView } from '../../engine/protocol';
import { listToArray } from '../../lib/collections/persistentList';
import { findNonLinearizableReads } from '../../lib/linearizability';
import type { RegisterOperation } from '../../lib/linearizability';
import type { UserState } from './protocol/types';

/**
 * Returns all users' operations in simulation time. Users record local clock readings, so the
 * result is exact only if no clock drifted or jumped.
 */
function collectOperations(world: WorldView): readonly RegisterOperation[] {
  const operations: RegisterOperation[] = [];
  for (const id of listUsers(world)) {
    const { state, clock, up } = world.node(id);
    const clockOffsetUs = clock.localUs - world.us;
    const { seen, open } = state as UserState;
    for (const { kind, value, from, to } of listToArray(seen)) {
      operations.push({
        kind,
        value,
        from: from - clockOffsetUs,
        to: to === null ? null : to - clockOffsetUs,
      });
    }
    if (up && open?.kind === 'write') {
      operations.push({
        kind: 'write',
        value: open.value,
        from: open.from - clockOffsetUs,
        to: null,
      });
    }
  }
  return operations;
}

function listUsers(world: WorldView): readonly NodeId[] {
  return world.ids.filter((id) => world.node(id).kind === 'user');
}

/** A crash loses a user's pending write, so a value without an earlier write may have been written at any time. */
function countStaleReads(operations: readonly RegisterOperation[]): number {
  const writtenUs = new Map([[0, -Infinity]]);
  for (const { kind, value, from } of operations) if (kind === 'write') writtenUs.set(value, from);
  const values = operations
    .filter(
      ({ kind, value, to }) =>
        kind === 'read' && to !== null && to < (writtenUs.get(value) ?? Infinity),
    )
    .map(({ value }) => value);
  const forgotten = [...new Set(values)].map((value): RegisterOperation => ({
    kind: 'write',
    value,
    from: -Infinity,
    to: null,
  }));
  return findNonLinearizableReads([...operations, ...forgotten], 0).length;
}

/** Returns the mean latency of the answered operations, or 0 if there are none. */
function computeMeanWaitMs(answered: readonly RegisterOperation[]): number {
  const waited = answered.reduce((sum, { from, to }) => sum + (to ?? from) - from, 0);
  return answered.length === 0 ? 0 : Math.round(waited / answered.length / 100) / 10;
}

/**
 * `reads` and `writes` count answered operations, and `waitMs` is their mean latency. `staleReads`
 * counts reads that violate linearizability. `failed` counts unanswered operations, and
 * `unavailableMs` is the total time spent waiting for them.
 */
export function computeMetrics(world: WorldView): { readonly [name: string]: number } {
  const operations = collectOperations(world);
  const answered = operations.filter(({ to }) => to !== null);
  let failed = 0;
  let unavailableUs = 0;
  for (const id of listUsers(world)) {
    const user = world.node(id).state as UserState;
    failed += user.failed;
    unavailableUs += user.vainUs;
  }
  return {
    reads: answered.filter(({ kind }) => kind === 'read').length,
    writes: answered.filter(({ kind }) => kind === 'write').length,
    staleReads: countStaleReads(operations),
    waitMs: computeMeanWaitMs(answered),
    failed,
    unavailableMs: unavailableUs / 1000,
  };
}

/**
 * Lists the metrics that would keep growing if the run continued. Unavailable time keeps growing
 * while a live user's latest operation has timed out.
 */
export function listStillGrowingMetrics(world: WorldView): readonly string[] {
  const isFailing = listUsers(world).some((id) => {
    const { up, state } = world.node(id);
    return up && (state as UserState).hasLastFailed;
  });
  return isFailing ? ['unavailableMs'] : [];
}
