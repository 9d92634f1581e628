/** Mistakes in Raft that ordinary runs cover up: a missing election timer, a vote that is rarely lost, and late replies. */
import { PROGRAM_EXAMPLES } from '../../programs/examples';
import { edit } from './editProgram';
import CHECK_QUORUM from './solutions/raft-election-check-quorum.txt?raw';
import PRE_VOTE from './solutions/raft-election-prevote.txt?raw';
import TICK from './solutions/raft-election-tick.txt?raw';

const RAFT = PROGRAM_EXAMPLES['raft-election'];
const IDLE = ['Re-election after a disconnect', 'never started an election'] as const;
const LOST = ['Votes survive a restart', 'voted twice'] as const;
const LATE = ['A late vote', 'acted on an outdated message'] as const;
const REARM = "if (state.role === 'leader') resetElectionTimer(state, node);";

export const RAFT_BUGS: readonly (readonly [
  name: string,
  test: string,
  text: string,
  program: string,
])[] = [
  ['no timer after a reply deposes the leader', ...IDLE, edit(RAFT, [REARM, ''])],
  [
    'no timer after a late refusal deposes a leader whose heartbeats get no reply',
    ...IDLE,
    edit(RAFT, [REARM, ''], [" node.send(from, 'Vote', { term: state.term, granted: false })", '']),
  ],
  [
    'no timer after a request deposes the leader',
    ...IDLE,
    edit(
      RAFT,
      [REARM, ''],
      ['        resetElectionTimer(state, node);\n', ''],
      ['{ term, granted }, from) {', `{ term, granted }, from) { if (term > state.term) ${REARM}`],
    ),
  ],
  [
    'no timer after a vote',
    ...IDLE,
    edit(RAFT, ['        resetElectionTimer(state, node);', "node.cancelTimer('election');"]),
  ],
  [
    'no timer after a restart',
    ...IDLE,
    edit(RAFT, [
      'onStart: resetElectionTimer',
      'onStart(state, node) { if (state.term === 0) resetElectionTimer(state, node); }',
    ]),
  ],
  [
    'one node never campaigns',
    ...IDLE,
    edit(RAFT, [
      '    election(state, node) {',
      '    election(state, node) { if (node.id === 2) return;',
    ]),
  ],
  [
    'a deposed leader ticks without a deadline',
    ...IDLE,
    edit(TICK, [
      "if (rf.role === 'leader') resetDeadline(rf, node);",
      "if (rf.role === 'leader') rf.deadline = 1e12;",
    ]),
  ],
  [
    'no timer after CheckQuorum',
    ...IDLE,
    edit(CHECK_QUORUM, [
      'return retire(me, node);',
      "{ retire(me, node); return node.cancelTimer('quiet'); }",
    ]),
  ],
  [
    'saves a vote only with a new term',
    ...LOST,
    edit(
      RAFT,
      [
        'RequestVote(state, node, { term }, from) {',
        'RequestVote(state, node, { term }, from) { const isNew = term > state.term;',
      ],
      ['        save(state, node);', 'if (isNew) save(state, node);'],
    ),
  ],
  [
    'PreVote, and saves a vote only with a new term',
    ...LOST,
    edit(
      PRE_VOTE,
      [
        'MsgVote(r: Raft, node: any, m: Msg, from: number) {',
        'MsgVote(r: Raft, node: any, m: Msg, from: number) { const isNew = m.term > r.term;',
      ],
      ['        store(r, node);', 'if (isNew) store(r, node);'],
    ),
  ],
  [
    'records a late vote, but wins only on a current one',
    ...LATE,
    edit(
      TICK,
      [' || reply.term !== rf.term', ''],
      ['if (Object.keys', 'if (reply.term === rf.term && Object.keys'],
    ),
  ],
  [
    'counts a late reply to a heartbeat',
    ...LATE,
    edit(CHECK_QUORUM, [
      "if (accept(me, node, term) && me.mode === 'leader') me.heard",
      'accept(me, node, term); me.heard',
    ]),
  ],
  [
    'counts a late pre-vote as a vote',
    ...LATE,
    edit(PRE_VOTE, [
      "if (r.role !== 'precandidate' ||",
      "if (m.ok && m.proposed === r.term) r.supporters = including(r.supporters, from);\nif (r.role !== 'precandidate' ||",
    ]),
  ],
  [
    'counts a late refusal',
    ...LATE,
    edit(RAFT, ['term === state.term && granted)', '(term === state.term) === granted)']),
  ],
  [
    'keeps the votes of an earlier term',
    'A late vote',
    'did not reset `votes`',
    edit(RAFT, [', votes: [] });', ' });']),
  ],
];
