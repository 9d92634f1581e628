/** The marks on replicas and clients: votes, promises, and what each client believes about the lock. */
import type {
  LeaseDeadlines,
  NodeBelief,
  NodeDecoration,
  NodeId,
  WorldView,
} from '../../../engine/protocol';
import { WATCHES_LOCK } from '../../shared/lockRows';
import { getMajoritySize } from '../../shared/quorum';
import { canReach, describeLeaderBelief } from '../../shared/storePanel';
import type { ClientState, Params, ReplicaState } from '../protocol/types';
import { findMajorityPromiseEnd } from './masterLease';
import { findCommittedDatabase, findSessionLeaseEnd } from './store';

export function createVoteRing(
  votes: ReplicaState['votes'],
  { candidates }: WorldView,
): Extract<NodeDecoration, { kind: 'voters' }> {
  const voteOf = (id: NodeId): 'yes' | 'no' | 'pending' => {
    const vote = votes.find((one) => one.node === id);
    if (vote === undefined) return 'pending';
    return vote.granted ? 'yes' : 'no';
  };
  return {
    kind: 'voters',
    notch: getMajoritySize(candidates.length),
    voters: candidates.map((id) => ({ node: id, vote: voteOf(id) })),
    areVotes: true,
  };
}

export function getReplicaDecorations(
  s: ReplicaState,
  world: WorldView,
  node: NodeId,
): readonly NodeDecoration[] {
  if (s.role === 'candidate')
    return [{ ...createVoteRing(s.votes, world), label: 'mark.promises' }];
  const { belief, clock } = world.node(node);
  const isBound = s.promiseUntil !== null && s.promiseUntil > clock.localUs;
  // If the replica knows of no master, show the node that it promised to support. The replica
  // cannot vote for another node until that promise expires.
  return isBound && s.promisedTo !== null && belief.leader === null
    ? [{ kind: 'backs', node: s.promisedTo, label: 'mark.promised' }]
    : [];
}

function describeBelief(s: ClientState, world: WorldView, node: NodeId): NodeBelief {
  const { sessionLeaseUs, graceUs } = world.params as Params;
  if (s.status === 'jeopardy' && s.graceEnd !== null) {
    return {
      title: { key: 'belief.jeopardy' },
      isAlarm: true,
      note: { key: 'belief.grace' },
      countdown: { until: { untilUs: s.graceEnd, clock: node }, wholeUs: graceUs },
    };
  }
  if (s.leaseEnd === null)
    return { note: { key: s.seeking || s.master === null ? 'belief.seeks' : 'belief.opens' } };
  if (s.holds === null) return { note: { key: 'belief.watches' } };
  const { generation, holder } = findCommittedDatabase(world);
  const isUngranted = generation !== s.holds || holder !== s.session;
  const own = { until: { untilUs: s.leaseEnd, clock: node }, wholeUs: sessionLeaseUs };
  return describeLeaderBelief(world.node(node), own, {
    isUngranted,
    canRenew: canReach(world, node, s.master),
  });
}

export function getClientDecorations(
  s: ClientState,
  world: WorldView,
  node: NodeId,
): readonly NodeDecoration[] {
  const found: NodeDecoration[] = [{ kind: 'belief', ...describeBelief(s, world, node) }];
  if (s.master !== null) found.push({ kind: 'tie', to: s.master, label: 'mark.tie' });
  // The master tells every session when the lock becomes free.
  if (s.status === 'safe' && s.holds === null) found.push(WATCHES_LOCK);
  return found;
}

export function findLeaseDeadlines(world: WorldView, node: NodeId): LeaseDeadlines | null {
  const { kind, state } = world.node(node);
  if (kind !== 'replica' && kind !== 'client') return null;
  const { leaseEnd } = state as ReplicaState | ClientState;
  if (leaseEnd === null) return null;
  const holder = { untilUs: leaseEnd, clock: node };
  if (kind === 'replica') return { holder, service: findMajorityPromiseEnd(node, world) };
  const { status, master, session } = state as ClientState;
  return status === 'safe'
    ? { holder, service: findSessionLeaseEnd(world, master, session) }
    : null;
}
