/**
 * What must hold of Raft, found by the id of the algorithm. The checkers know its states and messages
 * and nothing of its handlers; they stand beside, by what they look at.
 */
import {
  commitsOwnTerm,
  durableCommits,
  leaderCompleteness,
  orderedIndices,
  stateMachineSafety,
} from './commits';
import { messageCounts } from './counts';
import { earnedLeadership, electionSafety, stableVotes } from './elections';
import { liveness } from './liveness';
import { leaderAppendOnly, logMatching } from './logs';
import { carefulChanges, knownMembers } from './members';
import { answeredLeaders, harmlessPreVotes } from './preVote';
import { currentReads } from './reads';
import { trueSnapshots } from './snapshots';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  electionSafety,
  leaderAppendOnly,
  logMatching,
  leaderCompleteness,
  stateMachineSafety,
  stableVotes,
  orderedIndices,
  commitsOwnTerm,
  durableCommits,
  earnedLeadership,
  liveness,
  messageCounts,
  currentReads,
  harmlessPreVotes,
  answeredLeaders,
  knownMembers,
  carefulChanges,
  trueSnapshots,
];
