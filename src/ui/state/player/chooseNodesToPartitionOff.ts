/** Chooses which nodes the Partition button separates from the rest of the cluster. */
import type { NodeId } from '../../../engine/protocol';
import { findDistances } from '../../../lib/graphs/graphSearch';
import { listServers } from '../../../measure/clusterStatus';
import type { RunView } from '../../../session/types';
import { findActionTarget, findCurrentLeader } from './quickNodeActions';

/**
 * Returns the leader (or a running node, if there is none) and as many of its neighbors in the
 * drawing as the rest can spare: the running nodes among the rest remain a majority of all nodes.
 *
 * If a coordination service holds the quorum, only the leader is separated. In a topology, the
 * nearest nodes go with it, so that the minority is connected.
 */
export function chooseNodesToPartitionOff(run: RunView): readonly NodeId[] {
  const { world, algorithm } = run;
  const { candidates, topology } = world;
  const { chain, ring } = algorithm.presentation;
  const isRunning = (id: NodeId): boolean => world.node(id).up && !world.node(id).paused;
  const first =
    findActionTarget(run) ??
    findCurrentLeader(world) ??
    candidates.find(isRunning) ??
    candidates[0];
  if (first === undefined) return [];
  if (listServers(run).length > 0 || !candidates.includes(first)) return [first];

  const order = (chain ?? ring?.order)?.(world) ?? candidates;
  const nearest = topology && findDistances(first, (id) => topology.neighbors.get(id) ?? []);
  const majority = Math.floor(candidates.length / 2) + 1;
  const spare = candidates.filter(isRunning).length - majority;
  for (let size = candidates.length - majority; size > 1; size--) {
    const sides = nearest
      ? [[...nearest.keys()].slice(0, size)]
      : listArcs(order, first, size, chain === undefined);
    const side = sides.find((ids) => ids.filter(isRunning).length <= spare);
    if (side !== undefined) return candidates.filter((id) => side.includes(id));
  }
  return [first];
}

/** Lists the groups of `size` adjacent nodes that contain `node`. The first one starts at it. */
function listArcs(
  order: readonly NodeId[],
  node: NodeId,
  size: number,
  isClosed: boolean,
): readonly (readonly NodeId[])[] {
  const line = isClosed ? [...order, ...order, ...order] : order;
  const index = order.indexOf(node) + (isClosed ? order.length : 0);
  return Array.from({ length: size }, (_, back) => index - back)
    .filter((start) => start >= 0 && start + size <= line.length)
    .map((start) => line.slice(start, start + size));
}
