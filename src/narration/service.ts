/**
 * Describes the servers of a coordination service, which grant leadership to client nodes: which
 * nodes they are, whether the leader can reach them, and whether they are ready. Reads the world at
 * the playhead.
 */
import type { NodeId, Phrase } from '../engine/protocol';
import type { RunView } from '../session/types';
import { firstDue, leftIn } from './left';
import { list, phrase } from './words';

export function serversOf({ world, algorithm }: RunView): readonly NodeId[] {
  const { kinds } = algorithm.face;
  return world.ids.filter((id) => {
    const { candidate, kind } = world.node(id);
    return !candidate && kinds?.[kind]?.place === 'service';
  });
}

/** Returns true if both nodes are up and connected in both directions. */
export function canTalk({ world }: RunView, a: NodeId, b: NodeId): boolean {
  if (!world.node(a).up || !world.node(b).up) return false;
  return a === b || (world.linked(a, b) && world.linked(b, a));
}

/**
 * Describes a sole leader that cannot renew its lease because it reaches no server, or too few of
 * the nodes that granted the lease. Returns null if it can renew, or if the algorithm does not
 * grant leadership.
 */
export function cutLeader(run: RunView): Phrase | null {
  const { world, algorithm } = run;
  const [seat, second] = world.seats;
  if (seat === undefined || second !== undefined || algorithm.mandate !== 'granted') return null;
  const { node } = seat;
  if (world.node(node).belief.leader !== node || world.node(node).paused) return null;
  const servers = serversOf(run);
  const isOfMany = algorithm.quorum === true;
  const asked = isOfMany ? world.candidates : servers;
  const reached = asked.filter((id) => canTalk(run, node, id)).length;
  const needed = isOfMany ? Math.floor(asked.length / 2) + 1 : 1;
  if (reached >= needed) return null;
  const values = isOfMany
    ? { node, reached, total: asked.length, needed }
    : { node, servers: list(servers) };
  const key = isOfMany ? 'leadsFew' : 'leadsApart';
  const lease = algorithm.face
    .ornaments(world.node(node).state, world, node)
    .find((one) => one.kind === 'lease');
  const left = leftIn(run, lease?.service ?? null);
  return left === null ? phrase(key, values) : phrase(`${key}Until`, { ...values, left });
}

/** Describes a node that the servers list as the leader while no node believes it is the leader. */
export function untaken(run: RunView): Phrase | null {
  const { world, algorithm, reigns, playhead } = run;
  const named = serversOf(run).length > 0 ? algorithm.authority(world) : null;
  if (named === null || !world.node(named.leader).up) return null;
  const hasLed = reigns.some(
    ({ leader, attempt, fromEvent }) =>
      leader === named.leader && attempt === named.token && fromEvent < playhead.event,
  );
  return phrase(hasLed ? 'turnOver' : 'turnUntaken', { node: named.leader });
}

/**
 * Describes servers that have not yet elected their own leader, and so cannot grant leadership to a
 * client.
 */
export function serversChoose(run: RunView): Phrase | null {
  const { world, algorithm } = run;
  const { roles } = algorithm.face;
  const all = serversOf(run);
  const live = all.filter((id) => world.node(id).up);
  const glyphs = live.map((id) => roles[world.node(id).role]?.glyph);
  // A server that has not started has no role and takes no part in an election.
  if (glyphs.includes('keeps') || glyphs.includes(undefined)) return null;
  if (glyphs.some((glyph) => glyph !== 'plain')) return phrase('serversChoose');
  const first = firstDue(run, live, () => true);
  // A single server needs no votes, but still waits for its election timeout.
  return first && phrase(all.length === 1 ? 'serverStarts' : 'serversWait', first);
}
