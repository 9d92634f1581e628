/** Snapshots (Raft thesis §5.1): rules by id, with what is said of them, the message and other words. */
import type { Face } from '../../engine/protocol';
import type { Rules } from '../shared/ruleTable';
import type { RaftParams, RaftState } from './types';

const THESIS = 'Raft thesis §5.1';
const onApplied = { group: 'When entries have been applied', source: THESIS };
const onInstall = { group: 'On InstallSnapshot', source: THESIS };

export const snapshotRules = {
  SN1: {
    ...onApplied,
    if: 'applied since the last snapshot >= snapshotAfter',
    do: ['write down the table and the members', 'drop the entries that led to them'],
  },
  SN2: {
    group: 'On AppendEntriesReply',
    source: THESIS,
    do: 'if the sender lacks entries that are dropped here: send InstallSnapshot instead',
    news: 2,
    say: '{{from}} lacks entries that {{node}} has dropped, so {{node}} sends it a snapshot of the first {{index}} instead.',
  },
  SN3: {
    ...onInstall,
    if: 'its last index > commitIndex',
    do: [
      'take over the table and the members; drop the entries that they stand for',
      '  keep what follows them, if the last of them is in the log',
    ],
    news: 3,
    say: '{{node}} takes over the snapshot of {{from}}: it stands for the first {{index}} entries.',
  },
} satisfies Rules<RaftState, RaftParams>;

export const snapshotMessages: Face['messages'] = {
  InstallSnapshot: () => ({
    ...{ word: 'word.snapshot', initial: 'Sn', shape: 'announce', colour: 'lead' },
  }),
};

export const snapshotTexts = {
  'word.snapshot': 'snapshot',
  'param.snapshotAfter':
    'After so many entries a node writes down what they come to, and drops them. Who lacks them is sent that instead. Off: logs are kept whole.',
  'mark.snapshot': 'snapshot in place of that many entries',
  'var.snapshot': 'How many entries its snapshot stands for. They are no longer in the log.',
};
