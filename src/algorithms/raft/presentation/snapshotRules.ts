/** Rules, captions, message styles and UI text for snapshots (Raft thesis §5.1). */
import type { Presentation } from '../../../engine/protocol';
import type { TypedRuleTable } from '../../../sdk/ruleTable';
import type { RaftParams, RaftState } from '../protocol/types';

const THESIS = 'Raft thesis §5.1';
const onApplied = { group: 'After applying entries', source: THESIS };
const onInstall = { group: 'On InstallSnapshot', source: THESIS };

export const snapshotRules = {
  SN1: {
    ...onApplied,
    if: 'entries applied since the last snapshot >= snapshotAfter',
    do: [
      'take a snapshot of the state machine and the configuration',
      'discard the log entries that the snapshot covers',
    ],
  },
  SN2: {
    group: 'On AppendEntriesReply',
    source: THESIS,
    do: 'if the follower needs entries that have been compacted: send InstallSnapshot instead',
    priority: 2,
    caption:
      '{{from}} needs entries that {{node}} has already compacted, so {{node}} sends a snapshot up to index {{index}} instead.',
  },
  SN3: {
    ...onInstall,
    if: "the snapshot's last index > commitIndex",
    do: [
      'load the state machine and configuration from the snapshot; discard the entries it covers',
      "  if the log contains the snapshot's last entry: keep the entries after it",
    ],
    priority: 3,
    caption: "{{node}} installs {{from}}'s snapshot, which covers the log up to index {{index}}.",
  },
} satisfies TypedRuleTable<RaftState, RaftParams>;

export const snapshotMessageStyles: Presentation['messages'] = {
  InstallSnapshot: () => ({
    word: 'word.snapshot',
    initial: 'IS',
    shape: 'announce',
    color: 'lead',
  }),
};

export const snapshotTexts = {
  'word.snapshot': 'snapshot',
  'param.snapshotAfter.label': 'Entries per snapshot',
  'param.snapshotAfter':
    'After applying this many entries, a node takes a snapshot and discards them. A follower that needs them receives the snapshot instead. When off, logs are never compacted.',
  'mark.snapshot': 'snapshot up to this log index',
  'var.snapshot':
    'The last log index that the snapshot covers. Entries up to this index have been discarded.',
};
