/**
 * Packs a PaxosLease ballot into one integer that sorts like the ballot. From most to least
 * significant, its parts are the round counter (`run`), the restart counter and the proposer.
 */
import type { NodeId } from '../../../../engine/protocol';

/**
 * Each radix must exceed the largest value of its ballot field: a node's restart count, or the
 * cluster size.
 */
const RESTART_RADIX = 10_000;
const PROPOSER_RADIX = 64;

interface BallotFields {
  readonly run: number;
  readonly restarts: number;
  readonly proposer: NodeId;
}

/** Packs a ballot into an integer. A larger integer is a higher ballot. */
export function encodeBallot(
  { run, restarts, proposer }: BallotFields,
  all: readonly NodeId[],
): number {
  return (run * RESTART_RADIX + restarts) * PROPOSER_RADIX + all.indexOf(proposer) + 1;
}

export function getBallotRunCounter(ballot: number): number {
  return Math.floor(ballot / (PROPOSER_RADIX * RESTART_RADIX));
}

/** Returns the 1-based position of the ballot's proposer in the node list. */
export function getBallotProposerPosition(ballot: number): number {
  return ballot % PROPOSER_RADIX;
}

/** Formats a ballot as `3.n2`, or `3.1.n2` if the proposer has restarted. Ballot 0 is `none`. */
export function formatBallot(ballot: number, all: readonly NodeId[]): string {
  if (ballot === 0) return 'none';
  const restarts = Math.floor(ballot / PROPOSER_RADIX) % RESTART_RADIX;
  const proposer = all[getBallotProposerPosition(ballot) - 1] ?? '';
  return restarts === 0
    ? `${getBallotRunCounter(ballot)}.${proposer}`
    : `${getBallotRunCounter(ballot)}.${restarts}.${proposer}`;
}

/**
 * Returns the number with which the UI labels a leadership period. It is the ballot without its
 * restart counter.
 */
export function ballotToAttemptNumber(ballot: number): number {
  return getBallotRunCounter(ballot) * PROPOSER_RADIX + getBallotProposerPosition(ballot);
}
