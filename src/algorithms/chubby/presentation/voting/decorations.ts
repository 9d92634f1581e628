/** Draws each replica's promise, and the votes that a candidate or a renewing master has counted. */
import type { NodeDecoration, NodeId, WorldView } from '../../../../engine/protocol';
import { getMajoritySize } from '../../../shared/quorum';
import type { Params, ReplicaState } from '../../protocol/types';
import { createVoteRing } from '../decorations';
import { ANNOUNCEMENT_ROUND } from './replicas';

function listCountedVotes(
  s: ReplicaState,
  world: WorldView,
  self: NodeId,
): ReplicaState['votes'] | null {
  // A candidate sends its own vote to itself, so `votes` gets it one event later, before any reply.
  // If a reply comes first, that message was blocked, and the candidate does not count its own vote.
  if (s.role === 'candidate') return s.votes.length > 0 ? s.votes : [{ node: self, granted: true }];
  const open = s.rounds.at(-1);
  if (open === undefined || open.acks.length >= getMajoritySize(world.candidates.length))
    return null;
  if (open.round > ANNOUNCEMENT_ROUND) return open.acks.map((node) => ({ node, granted: true }));
  // The winning votes stay while the announcement travels. A scenario's initial master has none.
  return s.votes.length > 0 ? s.votes : null;
}

function listCountdowns(s: ReplicaState, world: WorldView, node: NodeId): NodeDecoration[] {
  const untilUs = s.promiseUntil ?? s.waitUntil;
  // The card shows the master's lease. Its label needs the space for its title and its votes.
  if (untilUs === null || s.role === 'master') return [];
  const to = s.promiseUntil === null ? null : s.promisedTo;
  const title =
    to === null
      ? { key: 'promise.forgotten' }
      : { key: to === node ? 'promise.self' : 'promise.other', values: { to } };
  const { leaseUs: wholeUs } = world.params as Params;
  return [{ kind: 'countdown', title, until: { untilUs, clock: node }, wholeUs }];
}

export function getVotingDecorations(
  s: ReplicaState,
  world: WorldView,
  node: NodeId,
): readonly NodeDecoration[] {
  const votes = listCountedVotes(s, world, node);
  const rings = votes === null ? [] : [{ ...createVoteRing(votes, world), hasLines: true }];
  return [...rings, ...listCountdowns(s, world, node)];
}
