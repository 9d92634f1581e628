/**
 * The checked properties of Raft, loaded by algorithm ID. The checkers read only states and
 * messages and do not depend on the handlers.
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
