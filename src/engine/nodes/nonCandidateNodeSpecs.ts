/**
 * Converts an algorithm's non-candidate nodes (`Algorithm.otherNodes`, such as the clients of a
 * service) to the kernel's format.
 */
import type { Algorithm, Json, NodeId } from '../protocol';
import type { ActorSpec } from '../types/runSpec';

type Params = { readonly [name: string]: Json };

/**
 * Returns the kernel's description of each node that cannot become leader, such as a client. These
 * nodes never outrank a candidate.
 */
export function getNonCandidateNodeSpecs(
  algorithm: Algorithm,
  given: Params,
): readonly ActorSpec[] {
  const otherNodes = algorithm.otherNodes?.(given) ?? [];
  return otherNodes.map(({ id, kind, priority = 0 }) => ({ id, kind, candidate: false, priority }));
}

/** Returns the IDs of the non-candidate nodes, in list order. */
export function getNonCandidateIds(algorithm: Algorithm, given: Params): readonly NodeId[] {
  return (algorithm.otherNodes?.(given) ?? []).map(({ id }) => id);
}
