/**
 * Describes the servers of a coordination service, which grant leadership to client nodes: which
 * nodes they are, whether the leader can reach them, and whether they are ready. Reads the world at
 * the playhead.
 */
import type { NodeId, TranslatablePhrase } from '../../engine/protocol';
import { listServers, needsQuorum } from '../../measure/clusterStatus';
import type { RunView } from '../../session/types';
import { findFirstDueTimer, getCountdown } from '../timerRemainingTime';
import { formatNameList, createNarrationPhrase } from '../phraseFormat';

/**
 * Describes a node that holds a lease, but reaches too few of the nodes that renew it. Returns null
 * if it reaches enough of them, or holds no lease.
 */
export function describeLeaderUnableToRenewLease(
  run: RunView,
  node: NodeId,
): TranslatablePhrase | null {
  const { world, algorithm } = run;
  const { paused } = world.node(node);
  if (algorithm.leadershipRule !== 'granted' || world.leaderships.length === 0 || paused)
    return null;
  const byQuorum = needsQuorum(algorithm);
  const grantors = byQuorum ? world.candidates : listServers(run);
  // A renewal counts even if its reply is lost.
  const reached = grantors.filter((id) => world.node(id).up && world.linked(node, id)).length;
  const needed = byQuorum ? Math.floor(grantors.length / 2) + 1 : 1;
  if (reached >= needed || grantors.length === 0) return null;
  const key = byQuorum ? 'leadsFew' : 'leadsApart';
  const values = byQuorum
    ? { node, reached, total: grantors.length, needed }
    : { node, servers: formatNameList(grantors) };
  const lease = algorithm.presentation.lease?.(world, node);
  const countdown = getCountdown(run, lease?.service ?? null);
  return createNarrationPhrase(countdown ? `${key}Until` : key, { ...values, ...countdown });
}

/** Describes a node that the servers list as the leader while no node believes it is the leader. */
export function describeUnclaimedLeadership(run: RunView): TranslatablePhrase | null {
  const { world, algorithm, leadershipPeriods, playhead } = run;
  const designated = listServers(run).length > 0 ? algorithm.authority(world) : null;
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
  const all = listServers(run);
  const live = all.filter((id) => world.node(id).up);
  const glyphs = live.map((id) => roles[world.node(id).role]?.glyph);
  // A server that has not started has no role and takes no part in an election.
  if (glyphs.includes('keeps') || glyphs.includes(undefined)) return null;
  if (glyphs.some((glyph) => glyph !== 'plain')) return createNarrationPhrase('serversChoose');
  // A server may have won already, and take its new role only when its write completes.
  if (live.some((id) => world.node(id).writingUntilUs !== null)) return null;
  const first = findFirstDueTimer(run, live, () => true);
  // A single server needs no votes, but still waits for its election timeout.
  return first && createNarrationPhrase(all.length === 1 ? 'serverStarts' : 'serversWait', first);
}
