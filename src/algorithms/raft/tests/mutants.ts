/**
 * Deliberately buggy versions (mutants) of Raft. Each has one mistake that has occurred in a real
 * implementation or that the paper warns about.
 */
import type { ClientOperation, LayerState, MessageContext } from '../../../engine/protocol';
import { createMutantFactory } from '../../../fuzz/mutation/mutantFactories';
import {
  castLayerState,
  overrideHandlerContext,
  wrapMessageHandler,
  wrapTimerHandler,
} from '../../../fuzz/mutation/mutationHelpers';
import type { LayerMutation } from '../../../fuzz/mutation/mutationHelpers';
import type { Mutant } from '../../../fuzz/mutation/types';
import { getListItem, getListLength, truncateList } from '../../../lib/collections/persistentList';
import * as bugs from '../fuzz/bugs';
import type { AppendEntries, RaftState, RequestVote } from '../protocol/types';
import { membershipMutants } from './membershipMutants';
import { optionalFeatureMutants } from './optionalFeatureMutants';

const createMutant = createMutantFactory('raft');

function termAt(s: RaftState, index: number): number {
  return index === 0 ? 0 : (getListItem(s.stable.log, index - 1)?.term ?? -1);
}

const noConsistencyCheck = wrapMessageHandler('AppendEntries', (handle) => (state, m, ctx) => {
  const s = castLayerState<RaftState>(state);
  const { prevIndex } = m as AppendEntries;
  const from = Math.min(prevIndex, getListLength(s.stable.log));
  handle(state, { ...m, prevIndex: from, prevTerm: termAt(s, from) }, ctx);
});

const commitPastTheEnd = wrapMessageHandler('AppendEntries', (handle) => (state, m, ctx) => {
  handle(state, m, ctx);
  const s = castLayerState<RaftState>(state);
  const { term, leaderCommit } = m as AppendEntries;
  if (s.role !== 'follower' || term !== s.stable.currentTerm) return;
  s.commitIndex = Math.max(s.commitIndex, leaderCommit);
  s.lastApplied = s.commitIndex;
});

const repliesBeforePersisting = wrapMessageHandler('AppendEntries', (handle) => (s, m, ctx) => {
  let writes = false;
  const deferringContext = overrideHandlerContext<MessageContext>(ctx, {
    persist: () => {
      writes = true;
    },
  });
  handle(s, m, deferringContext);
  if (writes) ctx.persist();
});

const termNotAdopted = wrapMessageHandler('RequestVote', (handle) => (state, m, ctx) => {
  const { currentTerm } = castLayerState<RaftState>(state).stable;
  handle(state, { ...m, term: Math.min((m as RequestVote).term, currentTerm) }, ctx);
});

const termNotRaised = wrapTimerHandler('election', (handle) => (state, ctx, key) => {
  const { stable, role } = castLayerState<RaftState>(state);
  if (role !== 'leader' && stable.currentTerm > 0) stable.currentTerm -= 1;
  handle(state, ctx, key);
});

const leaderOverwrites: LayerMutation = (part) => ({
  ...part,
  onRequest: (state: LayerState, op: ClientOperation, ctx) => {
    const s = castLayerState<RaftState>(state);
    const last = getListLength(s.stable.log);
    if (s.role === 'leader' && last > s.commitIndex)
      s.stable.log = truncateList(s.stable.log, last - 1);
    part.onRequest?.(state, op, ctx);
  },
});

export const mutants: readonly Mutant[] = [
  createMutant(
    'vote-not-durable',
    'A vote is granted before it is written to disk, so it is lost in a crash.',
    ['R1', 'R6', 'R10'],
    bugs.voteNotDurable.mutate,
  ),
  createMutant(
    'votes-twice',
    'A follower votes for every candidate in its current term.',
    ['R1', 'R6'],
    bugs.votesTwice.mutate,
  ),
  createMutant(
    'no-up-to-date-check',
    'A vote is granted to a candidate whose log is out of date.',
    ['R4', 'R10'],
    bugs.noUpToDateCheck.mutate,
  ),
  createMutant(
    'majority-off-by-one',
    'A candidate becomes the leader with one vote fewer than a majority.',
    ['R1', 'R10'],
    bugs.majorityOffByOne.mutate,
  ),
  createMutant(
    'duplicate-vote-counted',
    'A candidate counts a duplicated vote twice.',
    ['R1', 'R10'],
    bugs.duplicateVoteCounted.mutate,
  ),
  createMutant(
    'commits-old-term-entry',
    'A leader commits an entry from an earlier term because a majority has stored it.',
    ['R4', 'R5', 'R8'],
    bugs.commitsOldTermEntry.mutate,
  ),
  createMutant(
    'no-consistency-check',
    'A follower appends entries without checking that the preceding entry matches.',
    ['R3', 'R4', 'R5'],
    noConsistencyCheck,
  ),
  createMutant(
    'commit-index-beyond-log',
    "A follower adopts the leader's commit index without checking its own log.",
    ['R5', 'R7'],
    commitPastTheEnd,
  ),
  createMutant(
    'ack-before-persist',
    'A follower acknowledges entries before writing them to disk.',
    ['R9'],
    repliesBeforePersisting,
  ),
  createMutant(
    'no-step-down',
    'A leader that sees a higher term adopts it without stepping down.',
    ['R1', 'R10'],
    bugs.noStepDown.mutate,
  ),
  createMutant(
    'cuts-log-without-conflict',
    'A follower deletes the entries after those in AppendEntries, even without a conflict.',
    ['R4', 'R7', 'R9'],
    bugs.cutsLogWithoutConflict.mutate,
  ),
  createMutant(
    'heartbeat-clears-vote',
    'A follower forgets its vote when it hears from the leader.',
    ['R1', 'R6'],
    bugs.heartbeatClearsVote.mutate,
  ),
  createMutant(
    'term-not-adopted',
    "A voter does not adopt a candidate's higher term.",
    ['R11', 'liveness'],
    termNotAdopted,
  ),
  createMutant(
    'term-not-incremented',
    'A candidate starts an election without incrementing its term, although it may already have voted in that term.',
    ['R1', 'R6', 'R10'],
    termNotRaised,
  ),
  createMutant(
    'leader-overwrites-log',
    'A leader overwrites its last entry with the next request.',
    ['R2', 'R3', 'R7'],
    leaderOverwrites,
  ),
  ...optionalFeatureMutants,
  ...membershipMutants,
];
