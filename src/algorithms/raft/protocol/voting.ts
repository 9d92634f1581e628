/** Counting answers to a request for votes, or for pre-votes: the first of each voter. Raft §5.2. */
import { getOwn } from '../../../lib/getOwn';
import { countVoters } from './members';
import type { Count } from './members';
import type { RaftMessageContext, RaftState } from './types';

/** How a vote stands with the last answer in it. */
export interface Ballot {
  readonly granted: Count;
  /** Those who have not refused: so many may still grant it. */
  readonly possible: Count;
}

/** Notes the answer of the sender; what all answers so far come to. */
export function countAnswer(s: RaftState, granted: boolean, ctx: RaftMessageContext): Ballot {
  if (getOwn(s.votes, ctx.from) === undefined) s.votes = { ...s.votes, [ctx.from]: granted };
  const { members, votes } = s;
  return {
    granted: countVoters(members, (voter) => getOwn(votes, voter) === true),
    possible: countVoters(members, (voter) => getOwn(votes, voter) !== false),
  };
}

/** What is noted of a vote where it is counted, decided and told. */
export function tallied(isGranted: boolean, { granted, possible }: Ballot) {
  const { have: yes, needed: majority, voters } = granted;
  return { granted: isGranted, yes, no: possible.voters - possible.have, majority, voters };
}
