/**
 * Lists Raft's correctness properties. The checkers read only states and messages, so they are
 * independent of the handlers.
 */
import {
  appliesOnlyCommitted,
  commitsOnlyOwnTerm,
  durableCommit,
  leaderCompleteness,
  stateMachineSafety,
} from './commitSafety';
import { electionRestriction, electionSafety, oneVotePerTerm } from './electionSafety';
import { liveness } from './liveness';
import { leaderAppendOnly, logMatching } from './logSafety';
import { safeMembershipChange, usesLatestConfiguration } from './membershipSafety';
import { messageCount } from './messageCount';
import { noStaleReads } from './noStaleReads';
import { checkQuorum, preVote } from './optionalFeatures';
import { snapshotConsistency } from './snapshotConsistency';

export const properties = [
  electionSafety,
  leaderAppendOnly,
  logMatching,
  leaderCompleteness,
  stateMachineSafety,
  oneVotePerTerm,
  appliesOnlyCommitted,
  commitsOnlyOwnTerm,
  durableCommit,
  electionRestriction,
  liveness,
  messageCount,
  noStaleReads,
  preVote,
  checkQuorum,
  usesLatestConfiguration,
  safeMembershipChange,
  snapshotConsistency,
];
