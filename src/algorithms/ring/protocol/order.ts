/**
 * Ring topology and ID comparison. Nodes are arranged in the order of the scenario's node list. A
 * node's ID is its rank, which is independent of its position.
 */
import type { Env, NodeId } from '../../../engine/protocol';
import type { RingParams, Way } from './types';

type Place = Pick<Env<RingParams>, 'self' | 'all' | 'rank' | 'params'>;

/** Returns the node after or before `node` on the ring, or `node` itself if it is the only one. */
export function neighbour(all: readonly NodeId[], node: NodeId, way: Way): NodeId {
  const step = way === 'right' ? 1 : all.length - 1;
  return all[(all.indexOf(node) + step) % all.length] as NodeId;
}

export function opposite(way: Way): Way {
  return way === 'right' ? 'left' : 'right';
}

/** The numeric ID with which this node competes. */
export function ownId(at: Place): number {
  return at.rank(at.self);
}

/** True if ID `a` wins against ID `b`, according to the `winner` parameter. */
export function beats(a: number, b: number, at: Place): boolean {
  return at.params.winner === 'max' ? a > b : a < b;
}

/** Returns null if no node has this ID. */
export function holderOf(id: number, at: Place): NodeId | null {
  return at.all.find((node) => at.rank(node) === id) ?? null;
}

export function best(nodes: readonly NodeId[], at: Place): NodeId {
  return nodes.reduce((found, node) => (beats(at.rank(node), at.rank(found), at) ? node : found));
}
