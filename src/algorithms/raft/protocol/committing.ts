/** The commit rule. Raft §5.3 and §5.4.2. */
import { getOwn } from '../../../lib/getOwn';
import { lastIndex, termAt } from './log';
import { commitUpTo } from './machine';
import { reachedByMajority } from './members';
import { compact } from './snapshots';
import type { RaftContext, RaftState } from './types';

/**
 * Commits up to the highest index stored on a majority, but only if that entry is from the leader's
 * own term. The leader's whole log must be on disk. Returns true if the commit index advanced.
 */
export function advanceCommit(s: RaftState, ctx: RaftContext): boolean {
  const { commitIndex, matchIndex, members } = s;
  const { currentTerm, log } = s.stable;
  const index = reachedByMajority(members, (voter) =>
    voter === ctx.self ? lastIndex(log) : (getOwn(matchIndex, voter) ?? 0),
  );
  if (!ctx.given('C1', index > commitIndex, { index, commitIndex })) return false;
  const entryTerm = termAt(log, index);
  if (!ctx.when('C1', entryTerm === currentTerm, { entryTerm, currentTerm })) {
    ctx.rule('C2');
    return false;
  }
  commitUpTo(s, index);
  compact(s, ctx);
  return true;
}

/**
 * True if an entry from the leader's own term is committed. Only then does the leader know every
 * earlier commit, and that no server lacking that entry can be elected.
 */
export function hasCommittedOwn({ commitIndex, stable }: RaftState): boolean {
  return termAt(stable.log, commitIndex) === stable.currentTerm;
}
