/** The commit rule. Raft §5.3 and §5.4.2. */
import { getOwn } from '../../../lib/getOwn';
import { lastIndex, termAt } from './log';
import { commitUpTo } from './machine';
import { reachedByMajority } from './members';
import { compact } from './snapshots';
import type { RaftContext, RaftState } from './types';

/**
 * What a majority holds is committed, but only by way of an entry of the leader's own term. Called when the whole log
 * of the leader is on its disk. True if it moved.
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
 * True if an entry of the leader's own term is committed: only then does it know all that was committed before, and
 * that nobody can lead any more who lacks it.
 */
export function hasCommittedOwn({ commitIndex, stable }: RaftState): boolean {
  return termAt(stable.log, commitIndex) === stable.currentTerm;
}
