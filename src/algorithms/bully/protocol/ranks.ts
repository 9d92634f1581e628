/** Compares a node's peers with the node itself, for both variants. A higher ID is a higher rank. */
import type { NodeEnv, NodeId } from '../../../engine/protocol';

export function getHigherNodes(env: NodeEnv): readonly NodeId[] {
  return env.peers.filter((peer) => env.rank(peer) > env.rank(env.self));
}

export function getLowerNodes(env: NodeEnv): readonly NodeId[] {
  return env.peers.filter((peer) => env.rank(peer) < env.rank(env.self));
}
