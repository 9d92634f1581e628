/**
 * Determines each server's initial term and vote, and checks that Raft could have reached them.
 * Values that the scenario leaves out are derived from its logs and its leader.
 */
import type { InitialState, InitialStateProblem, NodeEnv, NodeId } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/getOwnProperty';
import { findTermsBelowLogs, getLastLogTerm, getStatedTerm } from '../../shared/initialTerms';
import { getMajoritySize } from '../../shared/quorum';
import { getInitialMembers, isClusterMember } from './clusterConfiguration';
import type { RaftParams } from './types';

type Cluster = Pick<NodeEnv<RaftParams>, 'all' | 'params'>;

/**
 * Returns the latest term that is known to have had a leader. It is the highest term in any initial
 * log, and at least 1 if there is an initial leader. If that leader lacks some entries of the
 * highest term, another leader wrote them, so the next term is used.
 */
function computeTermFromLogs(initial: InitialState, all: readonly NodeId[]): number {
  const highest = Math.max(...all.map((node) => getLastLogTerm(initial, node)));
  if (initial.leader === null) return highest;
  const own = getOwnProperty(initial.logs, initial.leader) ?? [];
  const hasAllLatestEntries = all.every((node) =>
    (getOwnProperty(initial.logs, node) ?? []).every(
      (term, i) => term !== highest || own[i] === highest,
    ),
  );
  return Math.max(1, hasAllLatestEntries ? highest : highest + 1);
}

/** Returns the initial leader's term. Without a leader, returns the highest term in any log. */
export function getElectedTerm(initial: InitialState, { all }: Cluster): number {
  return getStatedTerm(initial, initial.leader) ?? computeTermFromLogs(initial, all);
}

function getInitialTerm(initial: InitialState, cluster: Cluster, node: NodeId): number {
  // A non-member knows only what is in its own log.
  const isMember = isClusterMember(getInitialMembers(cluster), node);
  const derived = isMember ? getElectedTerm(initial, cluster) : getLastLogTerm(initial, node);
  return getStatedTerm(initial, node) ?? derived;
}

/**
 * Returns the winner of the elected term, if the votes for it matter. Without an initial leader,
 * they matter only if a server is in an earlier term and could campaign in the elected term again.
 */
function findElectedServer(initial: InitialState, cluster: Cluster): NodeId | null {
  if (initial.leader !== null) return initial.leader;
  const term = getElectedTerm(initial, cluster);
  if (cluster.all.every((node) => (getStatedTerm(initial, node) ?? term) >= term)) return null;
  // A leader has every entry of its own term, so its log is the longest that ends in that term.
  const length = (node: NodeId): number =>
    getLastLogTerm(initial, node) === term ? (getOwnProperty(initial.logs, node)?.length ?? 0) : 0;
  return cluster.all.reduce((best, node) => (length(node) > length(best) ? node : best));
}

/** Returns a server's initial term and its vote in that term. */
export function getInitialTermAndVote(
  initial: InitialState,
  cluster: Cluster,
  node: NodeId,
): { readonly currentTerm: number; readonly votedFor: NodeId | null } {
  const currentTerm = getInitialTerm(initial, cluster, node);
  const votes = initial.votedFor ?? {};
  const stated = getOwnProperty(votes, node);
  if (stated !== undefined) return { currentTerm, votedFor: stated };
  const isCandidate = cluster.all.some(
    (voter) =>
      getOwnProperty(votes, voter) === node &&
      getInitialTerm(initial, cluster, voter) === currentTerm,
  );
  if (isCandidate) return { currentTerm, votedFor: node };
  const hasVoted =
    isClusterMember(getInitialMembers(cluster), node) &&
    currentTerm === getElectedTerm(initial, cluster);
  return { currentTerm, votedFor: hasVoted ? findElectedServer(initial, cluster) : null };
}

export function checkRaftInitialTerms(
  initial: InitialState,
  cluster: Cluster,
): readonly InitialStateProblem[] {
  const { all } = cluster;
  const problems = findTermsBelowLogs(initial, all, computeTermFromLogs(initial, all), 'term');
  if (problems.length > 0) return problems;
  const read = (node: NodeId) => getInitialTermAndVote(initial, cluster, node);
  const electedTerm = getElectedTerm(initial, cluster);
  for (const node of all) {
    const { currentTerm: term, votedFor } = read(node);
    const add = (problem: string, hint: string): number =>
      problems.push({ path: ['votedFor', node], problem, hint });
    if (node === initial.leader && votedFor !== node) {
      add(`${node} is the leader, so it voted for itself.`, 'Remove this vote.');
    } else if (votedFor !== null) {
      const candidate = read(votedFor);
      const vote = `${node} voted for ${votedFor} in term ${term}`;
      if (term === 0) add(`${vote}, but elections start at term 1.`, 'Set its term in "terms".');
      else if (candidate.currentTerm < term)
        add(`${vote}, which ${votedFor} has not reached.`, `Raise the term of ${votedFor}.`);
      else if (candidate.currentTerm === term && candidate.votedFor !== votedFor)
        add(`${vote}, but ${votedFor} did not vote for itself.`, 'Change one of the two votes.');
    }
  }
  // One impossible vote also makes the votes that are derived from it impossible.
  if (problems.length > 0) return problems.slice(0, 1);
  if (findElectedServer(initial, cluster) === null) return [];
  const { voters } = getInitialMembers(cluster);
  const supporters = voters
    .map(read)
    .filter(
      ({ currentTerm, votedFor }) =>
        currentTerm > electedTerm ||
        (currentTerm === electedTerm &&
          votedFor !== null &&
          (initial.leader ?? votedFor) === votedFor),
    );
  const needed = getMajoritySize(voters.length);
  if (supporters.length >= needed) return [];
  return [
    {
      path: [initial.votedFor ? 'votedFor' : 'terms'],
      problem: `Term ${electedTerm} has a leader, but only ${supporters.length} of ${voters.length} servers can have voted for it.`,
      hint: `At least ${needed} servers must have voted for the leader in term ${electedTerm}, or be in a later term.`,
    },
  ];
}
