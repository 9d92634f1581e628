/** The master lease as the replicas see it: how long their promises last. */
import type { BlockingLease, Deadline, NodeId, WorldView } from '../../../engine/protocol';
import { getHighestReachedByMajority, getMajoritySize } from '../../shared/quorum';
import type { ReplicaState } from '../protocol/types';

/**
 * Finds a former master's lease that still prevents an election, because too many replicas have
 * promised not to vote until it expires.
 */
export function findBlockingLease(world: WorldView): BlockingLease | null {
  const live = world.candidates.filter((id) => world.node(id).up);
  const bound = live.flatMap((id) => {
    const { state, clock } = world.node(id);
    const { promisedTo: of, promiseUntil: untilUs } = state as ReplicaState;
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
  if (up && (state as ReplicaState).role === 'candidate') return null;
  return { what: 'held.lease', of, until: { untilUs, clock } };
}

/** Returns the time at which this master stops holding promises from a majority. */
export function findMajorityPromiseEnd(master: NodeId, world: WorldView): Deadline | null {
  const ends = world.candidates.map((id) => {
    const { up, state, clock } = world.node(id);
    const { promisedTo, promiseUntil } = state as ReplicaState;
    const isBound = up && promisedTo === master && promiseUntil !== null;
    return { id, promiseUntil, left: isBound ? Math.max(0, promiseUntil - clock.localUs) : 0 };
  });
  const left = getHighestReachedByMajority(ends.map((end) => end.left));
  const last = ends.find((end) => end.left === left);
  if (left === 0 || last === undefined || last.promiseUntil === null) return null;
  return { untilUs: last.promiseUntil, clock: last.id };
}
