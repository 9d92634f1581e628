/**
 * Decides whether a node that is not yet the established leader has just been elected, or only
 * claims leadership. The caption and the cluster view both use this answer.
 */
import type { NodeId } from '../../engine/protocol';
import { electsOnlyOnce } from '../../lib/electsOnlyOnce';
import { findReachableNodes } from '../../lib/graphs/graphSearch';
import type { RunView } from '../../session/types';
import { getRunHistory } from '../runHistoryIndex';
import type { RunHistory, SelfDeclaredLeader } from '../runHistoryIndex';
import { listEventSends } from '../steps/traffic';

/** After this many messages, an exchange is no longer the announcement of a win. */
export const MAX_ANNOUNCEMENT_STEPS = 1000;

/** True if the node was the established leader in this term or ballot during the first `events` events. */
export function hasBeenLeaderInTerm(
  run: RunView,
  { node, attempt }: SelfDeclaredLeader,
  events: number,
): boolean {
  return run.leadershipPeriods.some(
    (period) => period.leader === node && period.attempt === attempt && period.fromEvent < events,
  );
}

/** True if a message that `event` sent, or one sent in response to it, is in flight after `events` events. */
function isNewsInFlight(run: RunView, event: number, events: number): boolean {
  const senders = [event];
  let isInFlight = false;
  for (const sender of senders) {
    for (const { endedBy } of listEventSends(run, sender)) {
      if (endedBy < 0 || endedBy >= events) isInFlight = true;
      else if (senders.push(endedBy) > MAX_ANNOUNCEMENT_STEPS) return false;
    }
  }
  return isInFlight;
}

/** Returns the live candidates that are connected to `node` in both directions, including itself. */
function listConnectedCandidates(
  { world }: RunView,
  history: RunHistory,
  node: NodeId,
  events: number,
): readonly NodeId[] {
  const isUp = (id: NodeId): boolean => history.node(id).up.after(events);
  if (world.topology)
    return [...findReachableNodes(world.topology, node, isUp, history.cuts.after(events)).keys()];
  return world.candidates.filter(
    (id) => isUp(id) && history.linked(node, id, events) && history.linked(id, node, events),
  );
}

/**
 * True if, after `events` events, the node has won an election and its announcement is in flight.
 * Unlike a stale leader, it can reach enough nodes, and none of them knows a newer term or ballot.
 */
export function isNewlyElected(run: RunView, node: NodeId, events: number): boolean {
  const { algorithm, world } = run;
  const history = getRunHistory(run);
  const claims = history.believers.after(events);
  const claim = claims.find((one) => one.node === node);
  if (claim === undefined || algorithm.leadershipRule === 'granted') return false;
  if (history.leaderships.after(events).some((one) => one.node === node)) return false;
  // In a single election, neither of two winners is newer.
  if (electsOnlyOnce(algorithm) && claims.length > 1) return false;
  const connected = listConnectedCandidates(run, history, node, events);
  if (algorithm.leadershipRule === 'majority') {
    const hasQuorum = (algorithm.voters?.(world, node) ?? [world.candidates]).every(
      (voters) => 2 * voters.filter((id) => connected.includes(id)).length > voters.length,
    );
    if (!hasQuorum || hasBeenLeaderInTerm(run, claim, events)) return false;
  }
  const isNewest = connected.every((id) => {
    const { leader, attempt } = history.node(id).belief.after(events);
    // A voter may already be in the winner's term, without knowing who won it.
    const awaitsResult = leader === null && attempt === claim.attempt;
    return leader === node || awaitsResult || (attempt ?? -1) < (claim.attempt ?? 0);
  });
  return isNewest && isNewsInFlight(run, claim.since, events);
}
