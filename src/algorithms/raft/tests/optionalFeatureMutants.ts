/**
 * Deliberately buggy versions (mutants) of Raft's PreVote, CheckQuorum and state machine. Read bugs
 * are covered by the fault experiments and the stale read tests (R14) instead, because fuzzing
 * rarely exposes them.
 */
import { createMutantFactory } from '../../../fuzz/mutation/mutantFactories';
import {
  castLayerState,
  wrapMessageHandler,
  wrapTimerHandler,
} from '../../../fuzz/mutation/mutationHelpers';
import type { Mutant } from '../../../fuzz/mutation/types';
import type { PreVote, RaftState } from '../protocol/types';
import { smallerQuorumMutation } from './membershipMutants';

const createMutant = createMutantFactory('raft');

const adoptsPreVoteTerm = wrapMessageHandler('PreVote', (handle) => (state, m, ctx) => {
  const { stable } = castLayerState<RaftState>(state);
  const { term } = m as PreVote;
  handle(state, m, ctx);
  if (term <= stable.currentTerm) return;
  stable.currentTerm = term;
  stable.votedFor = null;
  ctx.persist();
});

const preVoteOffByOne = wrapMessageHandler('PreVoteReply', smallerQuorumMutation);

const quorumNotChecked = wrapTimerHandler('quorum', (handle) => (state, ctx, key) => {
  const s = castLayerState<RaftState>(state);
  s.active = Object.fromEntries(ctx.peers.map((peer) => [peer, true]));
  handle(state, ctx, key);
});

const notApplied = wrapMessageHandler('AppendEntries', (handle) => (state, m, ctx) => {
  const s = castLayerState<RaftState>(state);
  const { machine } = s;
  handle(state, m, ctx);
  if (Object.keys(machine).length > 0) s.machine = machine;
});

export const optionalFeatureMutants: readonly Mutant[] = [
  createMutant(
    'pre-vote-adopts-term',
    'A voter adopts the term proposed in a PreVote.',
    ['R15'],
    adoptsPreVoteTerm,
  ),
  createMutant(
    'pre-vote-majority-off-by-one',
    'A pre-candidate starts an election with one pre-vote fewer than a majority.',
    ['R15'],
    preVoteOffByOne,
  ),
  createMutant(
    'quorum-not-checked',
    'A leader counts all followers as active, whether or not they have responded.',
    ['R16'],
    quorumNotChecked,
  ),
  createMutant(
    'entries-not-applied',
    'A follower marks entries as applied without updating its state machine.',
    ['R5'],
    notApplied,
  ),
];
