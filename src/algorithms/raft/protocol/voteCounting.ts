/**
 * Counts replies to RequestVote and PreVote. Only the first reply from each voter counts (Raft
 * §5.2).
 */
import { getOwnProperty } from '../../../lib/getOwnProperty';
import { countMatchingVoters } from './clusterConfiguration';
import type { VoterCount } from './clusterConfiguration';
import type { RaftMessageContext, RaftState } from './types';

/** The vote count after the latest reply. */
export interface VoteTally {
  readonly granted: VoterCount;
  /**
   * The number of voters that have not rejected the candidate, and so the most votes it can still
   * get.
   */
  readonly possible: VoterCount;
}

/** Records the sender's reply and returns the updated tally. */
export function recordVoteReply(
  s: RaftState,
  granted: boolean,
  ctx: RaftMessageContext,
): VoteTally {
  if (getOwnProperty(s.votes, ctx.from) === undefined)
    s.votes = { ...s.votes, [ctx.from]: granted };
  const { members, votes } = s;
  return {
    granted: countMatchingVoters(members, (voter) => getOwnProperty(votes, voter) === true),
    possible: countMatchingVoters(members, (voter) => getOwnProperty(votes, voter) !== false),
  };
}

/** Returns the vote counts that captions display after a vote reply. */
export function getVoteTallyCaptionValues(isGranted: boolean, { granted, possible }: VoteTally) {
  const { have: yes, needed: majority, voters } = granted;
  return { granted: isGranted, yes, no: possible.voters - possible.have, majority, voters };
}
