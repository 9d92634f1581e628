/**
 * Raft's commit rule: decides when a leader may treat a log entry as committed (Raft §5.3 and
 * §5.4.2).
 */
import { getOwnProperty } from '../../../lib/getOwnProperty';
import { getLastLogIndex, getLogTermAt } from './log';
import { commitAndApplyUpTo } from './stateMachine';
import { getHighestValueReachedByMajority } from './clusterConfiguration';
import { compactLogIfNeeded } from './snapshots';
import type { RaftHandlerContext, RaftState } from './types';

/**
 * Commits up to the highest index stored on a majority, but only if that entry is from the leader's
 * own term. The leader's whole log must be on disk. Returns true if the commit index advanced.
 */
export function advanceCommitIndex(s: RaftState, ctx: RaftHandlerContext): boolean {
  const { commitIndex, matchIndex, members } = s;
  const { currentTerm, log } = s.stable;
  const index = getHighestValueReachedByMajority(members, (voter) =>
    voter === ctx.self ? getLastLogIndex(log) : (getOwnProperty(matchIndex, voter) ?? 0),
  );
  if (!ctx.given('C1', index > commitIndex, { index, commitIndex })) return false;
  const entryTerm = getLogTermAt(log, index);
  if (!ctx.when('C1', entryTerm === currentTerm, { entryTerm, currentTerm })) {
    ctx.rule('C2');
    return false;
  }
  commitAndApplyUpTo(s, index);
  compactLogIfNeeded(s, ctx);
  return true;
}

/**
 * True if the leader has committed an entry from its own term. Only then does it know of all
 * earlier commits, and only then is a server without that entry unable to win an election.
 */
export function hasCommittedInCurrentTerm({ commitIndex, stable }: RaftState): boolean {
  return getLogTermAt(stable.log, commitIndex) === stable.currentTerm;
}
