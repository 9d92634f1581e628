/**
 * Ballot numbering. "Different proposers choose their numbers from disjoint sets of numbers" (Paxos
 * Made Simple, section 2.2). Here the sets are the residues modulo the cluster size.
 */
import type { NodeId } from '../../../engine/protocol';
import type { Ballot } from './types';

/** Returns the only node that may use this ballot. `ballot` must be at least 1. */
export function getBallotOwner(ballot: Ballot, all: readonly NodeId[]): NodeId {
  return all[(ballot - 1) % all.length] ?? '';
}

/** Returns the smallest ballot owned by `self` that is greater than `above`. */
export function getNextBallot(above: Ballot, self: NodeId, all: readonly NodeId[]): Ballot {
  const first = all.indexOf(self) + 1;
  if (above < first) return first;
  const rounds = Math.floor((above - first) / all.length) + 1;
  return first + rounds * all.length;
}
