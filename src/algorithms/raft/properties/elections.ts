/** Raft properties about elections and votes: R1, R6 and R10. */
import type { NodeId, Step } from '../../../engine/protocol';
import { breach, history, remembering } from '../../../properties/history';
import type { Breach, Property } from '../../../properties/types';
import { DURABLE, forgotten } from './durability';
import { isEventful } from './subscription';
import { handled, isMajority, newLeader, onDisk, sends, shareOf, stepped } from './view';
import type { Stepped } from './view';

export const electionSafety: Property = {
  id: 'R1',
  kind: 'MUST',
  claim: 'Election Safety: at most one leader is elected in each term.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'Raft, Figure 3: Election Safety',
  subscribesTo: isEventful,
  start: () => {
    const leaderOf = history<number, NodeId>();
    return remembering([leaderOf], {
      see: (step) => {
        const leader = newLeader(step);
        if (leader === null) return null;
        const term = leader.after.stable.currentTerm;
        const first = leaderOf.get(term);
        if (first === undefined) leaderOf.set(term, leader.node);
        if (first === undefined || first === leader.node) return null;
        const why = `${first} and ${leader.node} were both elected leader in term ${term}`;
        return breach(step, why, [first, leader.node]);
      },
    });
  },
};

export const stableVotes: Property = {
  id: 'R6',
  kind: 'MUST',
  claim: 'A node votes for at most one candidate per term, even if it crashes.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'Raft §5.1, §5.2, Figure 2: persistent state',
  subscribesTo: isEventful,
  start: () => {
    /** For each server, the highest term that it has persisted or used in a vote reply. */
    const reached = history<NodeId, number>();
    /** The candidate that received the vote, keyed by term and voter. */
    const votes = history<string, NodeId>();
    /** The contents of each disk at the last check. */
    const disks = history<NodeId, object>();

    const checkTerm = (step: Step, { node, before, after }: Stepped): Breach | null => {
      const term = after.stable.currentTerm;
      const proven = reached.get(node) ?? 0;
      const least = Math.max(proven, before.stable.currentTerm);
      if (term < least)
        return breach(step, `${node}'s term decreased from ${least} to ${term}`, [node]);
      // A crash may roll back a term that was neither persisted nor used in a reply.
      let now = Math.max(proven, onDisk(step, node).currentTerm);
      for (const reply of sends(step, 'RequestVoteReply')) now = Math.max(now, reply.message.term);
      if (now > proven) reached.set(node, now);
      return null;
    };

    const vote = (step: Step, voter: NodeId, term: number, candidate: NodeId): Breach | null => {
      const key = `${term} ${voter}`;
      const first = votes.get(key);
      if (first === undefined) votes.set(key, candidate);
      if (first === undefined || first === candidate) return null;
      const why = `${voter} voted for both ${first} and ${candidate} in term ${term}`;
      return breach(step, why, [voter, first, candidate]);
    };

    return remembering([reached, votes, disks], {
      see: (step) => {
        const seen = stepped(step);
        if (seen === null) return null;
        const wrongTerm = checkTerm(step, seen);
        if (wrongTerm !== null) return wrongTerm;
        for (const { to, message } of sends(step, 'RequestVoteReply')) {
          const wrong = message.granted ? vote(step, seen.node, message.term, to) : null;
          if (wrong !== null) return wrong;
        }
        const disk = onDisk(step, seen.node);
        if (disks.get(seen.node) === disk) return null;
        disks.set(seen.node, disk);
        if (disk.votedFor === null) return null;
        return vote(step, seen.node, disk.currentTerm, disk.votedFor);
      },
    });
  },
};

/** True if the candidate's log is at least as up-to-date as the voter's. */
function goesAsFar(
  asked: { readonly lastLogTerm: number; readonly lastLogIndex: number },
  ownTerm: number,
  ownIndex: number,
): boolean {
  if (asked.lastLogTerm !== ownTerm) return asked.lastLogTerm > ownTerm;
  return asked.lastLogIndex >= ownIndex;
}

export const earnedLeadership: Property = {
  id: 'R10',
  kind: 'MUST',
  claim:
    'Election restriction: every leader is elected by a majority of voters whose logs are no more up-to-date than its own.',
  assumes: '',
  source: 'Raft §5.2, §5.4.1',
  subscribesTo: isEventful,
  start: (run) => {
    const granted = history<string, boolean>();

    const checkVote = (step: Step, { node, before, after }: Stepped): Breach | null => {
      const asked = handled(step, 'RequestVote');
      if (asked === null || after.stable.votedFor !== asked.candidate) return null;
      const isNew =
        before.stable.votedFor !== asked.candidate ||
        before.stable.currentTerm !== after.stable.currentTerm;
      if (!isNew || asked.term !== after.stable.currentTerm) return null;
      const { log } = after.stable;
      const last = log.chunks[log.chunks.length - 1];
      const ownTerm = last?.[last.length - 1]?.term ?? 0;
      if (goesAsFar(asked, ownTerm, log.length)) return null;
      const theirs = `term ${asked.lastLogTerm}, index ${asked.lastLogIndex}`;
      const why = `${node} voted for ${asked.candidate} (${theirs}) although its own log is more up-to-date (term ${ownTerm}, index ${log.length})`;
      return breach(step, why, [node, asked.candidate]);
    };

    const checkLeader = (step: Step): Breach | null => {
      const leader = newLeader(step);
      if (leader === null || step.event.kind === 'start') return null;
      const term = leader.after.stable.currentTerm;
      const own = onDisk(step, leader.node);
      const votedForSelf = own.votedFor === leader.node && own.currentTerm === term;
      const yes = run.candidates.filter((voter) =>
        voter === leader.node ? votedForSelf : granted.get(`${term} ${voter} ${leader.node}`),
      );
      const share = shareOf(leader.after.members, yes);
      if (isMajority(share)) return null;
      const why = `${leader.node} became the leader of term ${term} with only ${share.have} of ${share.voters} votes`;
      return breach(step, why, [leader.node]);
    };

    return remembering([granted], {
      see: (step) => {
        const seen = stepped(step);
        if (seen === null) return null;
        for (const { to, message } of sends(step, 'RequestVoteReply')) {
          if (message.granted) granted.set(`${message.term} ${seen.node} ${to}`, true);
        }
        return checkVote(step, seen) ?? checkLeader(step);
      },
    });
  },
};
