/**
 * Determines the established leaders from node beliefs and ground truth. The kernel tracks them,
 * rather than a checker, because the `leader` target of a command depends on them and must resolve
 * identically in every replay.
 */
import type { Actor } from './actor';
import type { Links } from './links';
import type { Algorithm, Seat, UnseatReason, Micros, WorldView } from './protocol';

/** A node became (`seated`) or stopped being (`unseated`) an established leader. */
export type SeatChange =
  | { readonly seated: Seat }
  | { readonly unseated: Seat; readonly why: UnseatReason };

function linkedBothWays(links: Links, a: Actor, b: Actor): boolean {
  return a === b || (!links.isCut(a.index, b.index) && !links.isCut(b.index, a.index));
}

/** Returns the running candidates with two-way links to `leader`, including the leader itself. */
function component(actors: readonly Actor[], links: Links, leader: Actor): readonly Actor[] {
  return actors.filter(
    (actor) => actor.candidate && actor.up && linkedBothWays(links, leader, actor),
  );
}

/**
 * True if `supporters` form a majority of all candidates, or of each voter group if the algorithm
 * defines groups.
 */
function isMajority(
  some: readonly Actor[],
  algorithm: Algorithm,
  actors: readonly Actor[],
  leader: Actor,
  world: WorldView,
): boolean {
  const groups = algorithm.voters?.(world, leader.id) ?? null;
  if (groups === null) return some.length * 2 > actors.filter((actor) => actor.candidate).length;
  return groups.every(
    (group) => some.filter(({ id }) => group.includes(id)).length * 2 > group.length,
  );
}

function mayBeSeated(
  algorithm: Algorithm,
  actors: readonly Actor[],
  links: Links,
  leader: Actor,
  world: WorldView,
): boolean {
  if (algorithm.mandate === 'granted') return algorithm.authority(world)?.leader === leader.id;
  const near = component(actors, links, leader);
  const believers = near.filter((actor) => actor.leader === leader.id);
  if (algorithm.mandate === 'component') return believers.length === near.length;
  return isMajority(believers, algorithm, actors, leader, world);
}

/**
 * Returns the reason an established leader has lost its leadership, or null if it is still the
 * leader.
 */
function lostBy(
  algorithm: Algorithm,
  actors: readonly Actor[],
  links: Links,
  seat: Seat,
  world: WorldView,
): UnseatReason | null {
  const leader = actors.find((actor) => actor.id === seat.node);
  if (leader === undefined || !leader.up) return 'crashed';
  if (leader.leader !== leader.id || leader.attempt !== seat.attempt) return 'steppedDown';
  if (algorithm.mandate === 'granted') {
    return algorithm.authority(world)?.leader === leader.id ? null : 'leaseLost';
  }
  if (algorithm.mandate === 'component') return null;
  const near = component(actors, links, leader);
  return isMajority(near, algorithm, actors, leader, world) ? null : 'linksLost';
}

/** Returns the leaderships that ended, followed by those that began, each in list order. */
export function reviewSeats(
  algorithm: Algorithm,
  actors: readonly Actor[],
  links: Links,
  seats: readonly Seat[],
  us: Micros,
  world: WorldView,
): readonly SeatChange[] {
  const changes: SeatChange[] = [];
  const kept: string[] = [];
  for (const seat of seats) {
    const why = lostBy(algorithm, actors, links, seat, world);
    if (why === null) kept.push(seat.node);
    else changes.push({ unseated: seat, why });
  }
  for (const actor of actors) {
    if (!actor.candidate || !actor.up || actor.leader !== actor.id || kept.includes(actor.id))
      continue;
    if (!mayBeSeated(algorithm, actors, links, actor, world)) continue;
    changes.push({ seated: { node: actor.id, attempt: actor.attempt ?? 0, sinceUs: us } });
  }
  return changes;
}
