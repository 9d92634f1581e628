/**
 * Determines which nodes are established leaders. The kernel does this itself, because a command
 * can target "the leader" and must find the same node in every replay.
 */
import { listReachableNodes } from '../lib/graphs/graphSearch';
import type { Actor } from './nodes/simulatedNode';
import type { NetworkLinks } from './network/networkLinks';
import type { Algorithm, Leadership, LeadershipEndReason, Micros, WorldView } from './protocol';

/** A node became (`seated`) or stopped being (`unseated`) an established leader. */
export type LeadershipChange =
  | { readonly seated: Leadership }
  | { readonly unseated: Leadership; readonly why: LeadershipEndReason };

function isLinkedBothWays(links: NetworkLinks, a: Actor, b: Actor): boolean {
  return a === b || (!links.isCut(a.index, b.index) && !links.isCut(b.index, a.index));
}

/**
 * Returns the running candidates with two-way links to `leader`, including the leader itself. In a
 * topology, the links may pass through other running nodes.
 */
function getReachableCandidates(
  actors: readonly Actor[],
  links: NetworkLinks,
  leader: Actor,
  world: WorldView,
): readonly Actor[] {
  if (links.topology !== null) {
    const reachable = listReachableNodes(world, leader.id);
    return actors.filter(({ id }) => reachable.includes(id));
  }
  return actors.filter(
    (actor) => actor.candidate && actor.up && isLinkedBothWays(links, leader, actor),
  );
}

/**
 * True if `supporters` are a majority of all candidates. If the algorithm has several sets of
 * voters, each set needs a majority.
 */
function isMajority(
  supporters: readonly Actor[],
  algorithm: Algorithm,
  actors: readonly Actor[],
  leader: Actor,
  world: WorldView,
): boolean {
  const groups = algorithm.voters?.(world, leader.id) ?? null;
  if (groups === null)
    return supporters.length * 2 > actors.filter((actor) => actor.candidate).length;
  return groups.every(
    (group) => supporters.filter(({ id }) => group.includes(id)).length * 2 > group.length,
  );
}

function satisfiesLeadershipRule(
  algorithm: Algorithm,
  actors: readonly Actor[],
  links: NetworkLinks,
  leader: Actor,
  world: WorldView,
): boolean {
  if (algorithm.leadershipRule === 'granted')
    return algorithm.authority(world)?.leader === leader.id;
  const reachable = getReachableCandidates(actors, links, leader, world);
  const believers = reachable.filter((actor) => actor.leader === leader.id);
  if (algorithm.leadershipRule === 'component') return believers.length === reachable.length;
  return isMajority(believers, algorithm, actors, leader, world);
}

/**
 * Returns the reason an established leader has lost its leadership, or null if it is still the
 * leader.
 */
function findLeadershipEndReason(
  algorithm: Algorithm,
  actors: readonly Actor[],
  links: NetworkLinks,
  leadership: Leadership,
  world: WorldView,
): LeadershipEndReason | null {
  const leader = actors.find((actor) => actor.id === leadership.node);
  if (leader === undefined || !leader.up) return 'crashed';
  if (leader.leader !== leader.id || leader.attempt !== leadership.attempt) return 'steppedDown';
  if (algorithm.leadershipRule === 'granted') {
    return algorithm.authority(world)?.leader === leader.id ? null : 'leaseLost';
  }
  if (algorithm.leadershipRule === 'component') return null;
  const reachable = getReachableCandidates(actors, links, leader, world);
  return isMajority(reachable, algorithm, actors, leader, world) ? null : 'linksLost';
}

/**
 * Returns the nodes that stopped being the leader, followed by the nodes that became the leader.
 */
export function findLeadershipChanges(
  algorithm: Algorithm,
  actors: readonly Actor[],
  links: NetworkLinks,
  leaderships: readonly Leadership[],
  us: Micros,
  world: WorldView,
): readonly LeadershipChange[] {
  const changes: LeadershipChange[] = [];
  const kept: string[] = [];
  for (const leadership of leaderships) {
    const why = findLeadershipEndReason(algorithm, actors, links, leadership, world);
    if (why === null) kept.push(leadership.node);
    else changes.push({ unseated: leadership, why });
  }
  for (const actor of actors) {
    if (!actor.candidate || !actor.up || actor.leader !== actor.id || kept.includes(actor.id))
      continue;
    if (!satisfiesLeadershipRule(algorithm, actors, links, actor, world)) continue;
    changes.push({ seated: { node: actor.id, attempt: actor.attempt ?? 0, sinceUs: us } });
  }
  return changes;
}
