/** The rules for snapshots (Raft thesis §5.1). */
import type { Rules } from './types';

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
    row: 'send[s|] {{peers}} a snapshot',
    caption:
      '{{from, Node}} needs entries that {{node, node}} has already compacted, so {{node, node}} sends a snapshot up to index {{index}} instead.',
  },
  SN3: {
    ...onInstall,
    if: "the snapshot's last index > commitIndex",
    do: [
      'load the state machine and configuration from the snapshot; discard the entries it covers',
      "  if the log contains the snapshot's last entry: keep the entries after it",
    ],
    priority: 3,
    row: 'install[s|] <a snapshot|snapshots>',
    caption:
      "{{node, Node}} installs {{from, node}}'s snapshot, which covers the log up to index {{index}}.",
  },
} satisfies Rules;
