/**
 * Mutants of Raft, each with one bug that has occurred in a real implementation or that the paper
 * warns about.
 */
import type { MessageContext, Op, PartState } from '../../../engine/protocol';
import { at, length, truncate } from '../../../lib/list';
import { majorityOf } from '../../../properties/steps';
import type { Stepped, handled } from '../properties/view';
import { byFewer, raftMembersMutants } from './mutantsMembers';
import { raftSwitchMutants } from './mutantsSwitches';
import type { Mutant } from '../../../fuzz/mutation/types';
import { as, disguised, forgetful, onMessage, onTimer } from '../../../fuzz/mutation/wrap';
import type { Change } from '../../../fuzz/mutation/wrap';
import { createMutantFactory } from '../../../fuzz/mutation/define';

type RaftState = Stepped['after'];
type RequestVote = NonNullable<ReturnType<typeof handled<'RequestVote'>>>;
type AppendEntries = NonNullable<ReturnType<typeof handled<'AppendEntries'>>>;
type AppendEntriesReply = NonNullable<ReturnType<typeof handled<'AppendEntriesReply'>>>;

const mutant = createMutantFactory('raft');

/** Larger than any index or term of a trial. */
const HUGE = 1_000_000_000;

function termAt(s: RaftState, index: number): number {
  return index === 0 ? 0 : (at(s.stable.log, index - 1)?.term ?? -1);
}

/** Returns the highest index stored on a majority, regardless of the entry's term. */
function majorityIndex(s: RaftState, ctx: MessageContext): number {
  const reached = [...ctx.peers.map((peer) => s.matchIndex[peer] ?? 0), length(s.stable.log)];
  reached.sort((a, b) => b - a);
  return reached[majorityOf(ctx.all) - 1] ?? 0;
}

const voteNotDurable = onMessage('RequestVote', (handle) => (s, m, ctx) => {
  handle(s, m, forgetful(ctx));
});

const noLogCheck = onMessage('RequestVote', (handle) => (s, m, ctx) => {
  handle(s, { ...m, lastLogTerm: HUGE, lastLogIndex: HUGE }, ctx);
});

const votesTwice = onMessage('RequestVote', (handle) => (state, m, ctx) => {
  const s = as<RaftState>(state);
  if (s.role === 'follower' && (m as RequestVote).term === s.stable.currentTerm) {
    s.stable.votedFor = null;
  }
  handle(s, m, ctx);
});

const majorityOffByOne = onMessage('RequestVoteReply', byFewer);

const oldTermCounted = onMessage('AppendEntriesReply', (handle) => (state, m, ctx) => {
  handle(state, m, ctx);
  const s = as<RaftState>(state);
  if (s.role !== 'leader') return;
  const index = majorityIndex(s, ctx);
  if (index <= s.commitIndex) return;
  s.commitIndex = index;
  s.lastApplied = index;
});

const noConsistencyCheck = onMessage('AppendEntries', (handle) => (state, m, ctx) => {
  const s = as<RaftState>(state);
  const { prevIndex } = m as AppendEntries;
  const from = Math.min(prevIndex, length(s.stable.log));
  handle(state, { ...m, prevIndex: from, prevTerm: termAt(s, from) }, ctx);
});

const commitPastTheEnd = onMessage('AppendEntries', (handle) => (state, m, ctx) => {
  handle(state, m, ctx);
  const s = as<RaftState>(state);
  const { term, leaderCommit } = m as AppendEntries;
  if (s.role !== 'follower' || term !== s.stable.currentTerm) return;
  s.commitIndex = Math.max(s.commitIndex, leaderCommit);
  s.lastApplied = s.commitIndex;
});

const answersBeforeWriting = onMessage('AppendEntries', (handle) => (s, m, ctx) => {
  let writes = false;
  const later = disguised<MessageContext>(ctx, {
    persist: () => {
      writes = true;
    },
  });
  handle(s, m, later);
  if (writes) ctx.persist();
});

/** A leader that sees a higher term adopts it but remains the leader. */
const keepsTheLead = onMessage('AppendEntriesReply', (handle) => (state, m, ctx) => {
  const s = as<RaftState>(state);
  const { term } = m as AppendEntriesReply;
  if (s.role !== 'leader' || term <= s.stable.currentTerm) {
    handle(state, m, ctx);
    return;
  }
  s.stable.currentTerm = term;
  ctx.persist();
});

const termNotAdopted = onMessage('RequestVote', (handle) => (state, m, ctx) => {
  const { currentTerm } = as<RaftState>(state).stable;
  handle(state, { ...m, term: Math.min((m as RequestVote).term, currentTerm) }, ctx);
});

const termNotRaised = onTimer('election', (handle) => (state, ctx, key) => {
  const { stable, role } = as<RaftState>(state);
  if (role !== 'leader' && stable.currentTerm > 0) stable.currentTerm -= 1;
  handle(state, ctx, key);
});

const leaderOverwrites: Change = (part) => ({
  ...part,
  onRequest: (state: PartState, op: Op, ctx) => {
    const s = as<RaftState>(state);
    const last = length(s.stable.log);
    if (s.role === 'leader' && last > s.commitIndex)
      s.stable.log = truncate(s.stable.log, last - 1);
    part.onRequest?.(state, op, ctx);
  },
});

export const mutants: readonly Mutant[] = [
  mutant(
    'vote-not-durable',
    'A vote is granted before it is written to disk, so it is lost in a crash.',
    ['R1', 'R6', 'R10'],
    voteNotDurable,
  ),
  mutant(
    'votes-twice',
    'A follower votes for every candidate in its current term.',
    ['R1', 'R6'],
    votesTwice,
  ),
  mutant(
    'no-up-to-date-check',
    'A vote is granted to a candidate whose log is out of date.',
    ['R4', 'R10'],
    noLogCheck,
  ),
  mutant(
    'majority-off-by-one',
    'A candidate becomes the leader with one vote fewer than a majority.',
    ['R1', 'R10'],
    majorityOffByOne,
  ),
  mutant(
    'old-term-counted',
    'A leader commits an entry from an earlier term because a majority has stored it.',
    ['R4', 'R5', 'R8'],
    oldTermCounted,
  ),
  mutant(
    'no-consistency-check',
    'A follower appends entries without checking that the preceding entry matches.',
    ['R3', 'R4', 'R5'],
    noConsistencyCheck,
  ),
  mutant(
    'commit-past-the-end',
    "A follower adopts the leader's commit index without checking its own log.",
    ['R5', 'R7'],
    commitPastTheEnd,
  ),
  mutant(
    'answers-before-writing',
    'A follower acknowledges entries before writing them to disk.',
    ['R9'],
    answersBeforeWriting,
  ),
  mutant(
    'keeps-the-lead',
    'A leader that sees a higher term adopts it without stepping down.',
    ['R1', 'R10'],
    keepsTheLead,
  ),
  mutant(
    'term-not-adopted',
    "A voter does not adopt a candidate's higher term.",
    ['R11', 'liveness'],
    termNotAdopted,
  ),
  mutant(
    'term-not-raised',
    'A candidate starts an election without incrementing its term, although it may already have voted in that term.',
    ['R1', 'R6', 'R10'],
    termNotRaised,
  ),
  mutant(
    'leader-overwrites-log',
    'A leader overwrites its last entry with the next request.',
    ['R2', 'R3', 'R7'],
    leaderOverwrites,
  ),
  ...raftSwitchMutants,
  ...raftMembersMutants,
];
