/** Compares IDs. A node's ID is its rank, which is independent of its position on the ring. */
import type { NodeEnv, NodeId } from '../../../engine/protocol';
import type { Params } from './types';

type Env = NodeEnv<Params>;

/** The numeric ID with which this node competes. */
export function getOwnId(env: Env): number {
  return env.rank(env.self);
}

/** True if ID `a` wins against ID `b`, according to the `winner` parameter. */
export function outranks(a: number, b: number, env: Env): boolean {
  return env.params.winner === 'max' ? a > b : a < b;
}

/** Returns null if no node has this ID. */
export function findNodeById(id: number, env: Env): NodeId | null {
  return env.all.find((node) => env.rank(node) === id) ?? null;
}

export function findTopRanked(nodes: readonly NodeId[], env: Env): NodeId {
  return nodes.reduce((found, node) =>
    outranks(env.rank(node), env.rank(found), env) ? node : found,
  );
}
