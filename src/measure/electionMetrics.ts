/**
 * The metrics of one election, as printed by the `run` and `lab` subcommands. Times are in
 * milliseconds, and null while the election is in progress.
 */
import type { NodeId } from '../engine/protocol';
import type { Election } from './types';

export interface ElectionMetrics {
  readonly startMs: number;
  /** Time from the start of the election until the winner considered itself the leader. */
  readonly electedMs: number | null;
  readonly endMs: number | null;
  readonly rounds: number;
  readonly winner: NodeId | null;
}

export function computeElectionMetrics({
  startUs,
  electedUs,
  endUs,
  rounds,
  winner,
}: Election): ElectionMetrics {
  return {
    startMs: startUs / 1000,
    electedMs: electedUs === null ? null : (electedUs - startUs) / 1000,
    endMs: endUs === null ? null : endUs / 1000,
    rounds,
    winner,
  };
}
