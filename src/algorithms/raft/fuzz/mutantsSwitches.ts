/**
 * Mutants of Raft, each with one bug outside Figure 2: in PreVote, CheckQuorum or the state
 * machine. Random trials rarely expose read bugs, so the fault experiments and the R14 tests cover
 * those.
 */
import type { Stepped, handled } from '../properties/view';
import { byFewer } from './mutantsMembers';
import type { Mutant } from '../../../fuzz/mutation/types';
import { as, onMessage, onTimer } from '../../../fuzz/mutation/wrap';
import { createMutantFactory } from '../../../fuzz/mutation/define';

type RaftState = Stepped['after'];
type PreVote = NonNullable<ReturnType<typeof handled<'PreVote'>>>;

const mutant = createMutantFactory('raft');

const preVoteAdopted = onMessage('PreVote', (handle) => (state, m, ctx) => {
  const { stable } = as<RaftState>(state);
  const { term } = m as PreVote;
  handle(state, m, ctx);
  if (term <= stable.currentTerm) return;
  stable.currentTerm = term;
  stable.votedFor = null;
  ctx.persist();
});

const preVoteByFewer = onMessage('PreVoteReply', byFewer);

const quorumNotChecked = onTimer('quorum', (handle) => (state, ctx, key) => {
  const s = as<RaftState>(state);
  s.active = Object.fromEntries(ctx.peers.map((peer) => [peer, true]));
  handle(state, ctx, key);
});

const notApplied = onMessage('AppendEntries', (handle) => (state, m, ctx) => {
  const s = as<RaftState>(state);
  const { machine } = s;
  handle(state, m, ctx);
  if (Object.keys(machine).length > 0) s.machine = machine;
});

export const raftSwitchMutants: readonly Mutant[] = [
  mutant(
    'pre-vote-adopts-term',
    'A voter adopts the term proposed in a PreVote.',
    ['R15'],
    preVoteAdopted,
  ),
  mutant(
    'pre-vote-by-fewer',
    'A pre-candidate starts an election with one pre-vote fewer than a majority.',
    ['R15'],
    preVoteByFewer,
  ),
  mutant(
    'quorum-not-checked',
    'A leader counts all followers as active, whether or not they have responded.',
    ['R16'],
    quorumNotChecked,
  ),
  mutant(
    'not-applied',
    'A follower marks entries as applied without updating its state machine.',
    ['R5'],
    notApplied,
  ),
];
