/**
 * Describes the servers of a coordination service, which grant leadership to client nodes: which
 * nodes they are, whether the leader can reach them, and whether they are ready. Reads the world at
 * the playhead.
 */
import type { NodeId, TranslatablePhrase } from '../engine/protocol';
import type { RunView } from '../session/types';
import { findFirstDueTimer, formatTimeUntil } from './timerRemainingTime';
import { formatNameList, createNarrationPhrase } from './phraseFormat';

export function getCoordinationServers({ world, algorithm }: RunView): readonly NodeId[] {
  const { kinds } = algorithm.presentation;
  return world.ids.filter((id) => {
    const { candidate, kind } = world.node(id);
    return !candidate && kinds?.[kind]?.place === 'service';
  });
}

/** Returns true if both nodes are up and connected in both directions. */
export function canNodesCommunicate({ world }: RunView, a: NodeId, b: NodeId): boolean {
  if (!world.node(a).up || !world.node(b).up) return false;
  return a === b || (world.linked(a, b) && world.linked(b, a));
}

/**
 * Describes a leader that cannot renew its lease because it cannot reach enough of the nodes that
 * grant it. Returns null if it can renew, or if the algorithm does not grant leadership.
 */
export function describeLeaderUnableToRenewLease(run: RunView): TranslatablePhrase | null {
  const { world, algorithm } = run;
  const [leadership, second] = world.leaderships;
  if (leadership === undefined || second !== undefined || algorithm.leadershipRule !== 'granted')
    return null;
  const { node } = leadership;
  if (world.node(node).belief.leader !== node || world.node(node).paused) return null;
  const servers = getCoordinationServers(run);
  const needsQuorum = algorithm.quorum === true;
  const grantors = needsQuorum ? world.candidates : servers;
  const reached = grantors.filter((id) => canNodesCommunicate(run, node, id)).length;
  const needed = needsQuorum ? Math.floor(grantors.length / 2) + 1 : 1;
  if (reached >= needed) return null;
  const values = needsQuorum
    ? { node, reached, total: grantors.length, needed }
    : { node, servers: formatNameList(servers) };
  const key = needsQuorum ? 'leadsFew' : 'leadsApart';
  const lease = algorithm.presentation
    .decorations(world.node(node).state, world, node)
    .find((one) => one.kind === 'lease');
  const left = formatTimeUntil(run, lease?.service ?? null);
  return left === null
    ? createNarrationPhrase(key, values)
    : createNarrationPhrase(`${key}Until`, { ...values, left });
}

/** Describes a node that the servers list as the leader while no node believes it is the leader. */
export function describeUnclaimedLeadership(run: RunView): TranslatablePhrase | null {
  const { world, algorithm, leadershipPeriods, playhead } = run;
  const designated = getCoordinationServers(run).length > 0 ? algorithm.authority(world) : null;
  if (designated === null || !world.node(designated.leader).up) return null;
  const hasLed = leadershipPeriods.some(
    ({ leader, attempt, fromEvent }) =>
      leader === designated.leader && attempt === designated.token && fromEvent < playhead.event,
  );
  return createNarrationPhrase(hasLed ? 'turnOver' : 'turnUntaken', { node: designated.leader });
}

/**
 * Describes servers that have not yet elected their own leader, and so cannot grant leadership to a
 * client.
 */
export function describeLeaderlessCoordinationService(run: RunView): TranslatablePhrase | null {
  const { world, algorithm } = run;
  const { roles } = algorithm.presentation;
  const all = getCoordinationServers(run);
  const live = all.filter((id) => world.node(id).up);
  const glyphs = live.map((id) => roles[world.node(id).role]?.glyph);
  // A server that has not started has no role and takes no part in an election.
  if (glyphs.includes('keeps') || glyphs.includes(undefined)) return null;
  if (glyphs.some((glyph) => glyph !== 'plain')) return createNarrationPhrase('serversChoose');
  const first = findFirstDueTimer(run, live, () => true);
  // A single server needs no votes, but still waits for its election timeout.
  return first && createNarrationPhrase(all.length === 1 ? 'serverStarts' : 'serversWait', first);
}
