/**
 * Encodes PaxosLease ballots. The run counter (most significant), restart counter and proposer are
 * packed into one integer that preserves their order.
 */
import type { NodeId } from '../../../../engine/protocol';

/** The radixes exceed the possible number of restarts per node and the maximum cluster size. */
const RESTARTS = 10_000;
const PLACES = 64;

export interface Ballot {
  readonly run: number;
  readonly restarts: number;
  readonly proposer: NodeId;
}

/** Packs a ballot into an integer. A larger integer is a higher ballot. */
export function pack({ run, restarts, proposer }: Ballot, all: readonly NodeId[]): number {
  return (run * RESTARTS + restarts) * PLACES + all.indexOf(proposer) + 1;
}

export function runOf(ballot: number): number {
  return Math.floor(ballot / (PLACES * RESTARTS));
}

/** Returns the 1-based position of the ballot's proposer in the node list. */
export function placeOf(ballot: number): number {
  return ballot % PLACES;
}

/** Formats a ballot as `3.n2`, or `3.1.n2` if the proposer has restarted. Ballot 0 is `none`. */
export function named(ballot: number, all: readonly NodeId[]): string {
  if (ballot === 0) return 'none';
  const restarts = Math.floor(ballot / PLACES) % RESTARTS;
  const proposer = all[placeOf(ballot) - 1] ?? '';
  return restarts === 0
    ? `${runOf(ballot)}.${proposer}`
    : `${runOf(ballot)}.${restarts}.${proposer}`;
}

/**
 * Returns the number that identifies a leadership period in the UI: the ballot without its restart
 * counter.
 */
export function attemptOf(ballot: number): number {
  return runOf(ballot) * PLACES + placeOf(ballot);
}
