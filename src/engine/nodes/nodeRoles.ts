/**
 * The roles that name the same node in runs with other leaders: the leader, the target of an earlier
 * command, and the kth follower. Each candidate has exactly one.
 */
import type { NodeId, WorldView } from '../protocol';

/** The nodes that an executed command named, other than by `rest`. A linked list, so that snapshots share it. */
export interface NamedNodes {
  /** The command's ID, or else its index. */
  readonly key: string;
  readonly nodes: readonly NodeId[];
  readonly previous: NamedNodes | null;
}

export function findLastNaming(
  { namedNodes = null }: WorldView,
  matches: (named: NamedNodes) => boolean,
): NamedNodes | null {
  let named = namedNodes;
  while (named !== null && !matches(named)) named = named.previous;
  return named;
}

/** Returns the scenario's initial leader while that node has yet to start and take its role. */
export function findStartingLeader(world: WorldView, initial?: NodeId | null): NodeId | null {
  if (initial === null || initial === undefined) return null;
  const { up, incarnation, role } = world.node(initial);
  return up && incarnation === 1 && role === '' ? initial : null;
}

/**
 * Returns the most recently established leader. If there is none, returns the running node that
 * claims leadership with the highest term or ballot.
 */
export function findTargetLeader(world: WorldView, initial?: NodeId | null): NodeId | null {
  const latest = world.leaderships.at(-1);
  if (latest !== undefined) return latest.node;
  const claimants = world.candidates
    .map(world.node)
    .filter(({ id, belief }) => belief.leader === id);
  const highest = Math.max(...claimants.map(({ belief }) => belief.attempt ?? 0));
  const best = claimants.find(({ belief }) => (belief.attempt ?? 0) === highest);
  return best?.id ?? findStartingLeader(world, initial);
}

/** Lists the live candidates that neither lead nor were named by an earlier command. */
export function listFollowers(world: WorldView, leader: NodeId | null): readonly NodeId[] {
  return world.candidates.filter(
    (id) =>
      id !== leader &&
      world.node(id).up &&
      !findLastNaming(world, ({ nodes }) => nodes.includes(id)),
  );
}
