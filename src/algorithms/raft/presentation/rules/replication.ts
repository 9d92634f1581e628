/** The rules for log replication (Raft §5.3, §5.4.2, §8). */
import type { RuleConditionValues } from '../../../../engine/protocol';
import { getOwnProperty } from '../../../../lib/collections/getOwnProperty';
import { getMajoritySize } from '../../../shared/quorum';
import { getEntry, getLastIndex } from '../../protocol/log';
import { getMatchIndex, getNextIndex, isNewAcknowledgment } from '../../protocol/progress';
import { isLeftBehind } from '../../protocol/replication';
import type { AppendEntries, RaftState } from '../../protocol/types';
import type { Rules, RuleStep } from './types';

const FIGURE_2 = 'Raft, Figure 2';

/** Returns the write in a log entry, such as "x=1", or null for any other entry. */
function formatWrite({ stable }: RaftState, index: unknown): string | null {
  const command = getEntry(stable.log, Number(index))?.command ?? '{}';
  return (JSON.parse(command) as { put?: readonly string[] }).put?.join('=') ?? null;
}

function describeEntry(state: RaftState, index: unknown): RuleConditionValues {
  const write = formatWrite(state, index);
  return { write, what: write && 'write' };
}

const onBecomingLeader = { group: 'On becoming leader' };

const leaderRules = {
  L1: {
    ...onBecomingLeader,
    source: 'Raft §5.3',
    do: [
      'for each follower: nextIndex := last log index + 1; matchIndex := 0',
      'send AppendEntries to all other servers immediately',
    ],
  },
  L2: {
    ...onBecomingLeader,
    source: 'Raft §8',
    if: 'noop',
    do: 'append a no-op entry in currentTerm',
  },
  L3: {
    group: 'When the heartbeat timer fires',
    source: 'Raft §5.2',
    do: [
      'send AppendEntries to all other servers, empty unless resend = heartbeat',
      'reset the heartbeat timer',
    ],
    importance: 'routine',
    row: { true: '[has|have] no followers', other: 'send[s|] heartbeats' },
    caption: {
      by: 'isAlone',
      true: '{{node, Node}} is the leader of a single-node cluster, so it has no heartbeats to send.',
      other:
        '{{node, Node}}, the leader of term {{term}}, sends heartbeats to keep its followers from starting an election.',
    },
    getValues: ({ step, after: { members } }) => ({
      isAlone: [...members.voters, ...members.learners, ...(members.old ?? [])].every(
        (id) => id === step.node,
      ),
    }),
  },
} satisfies Rules;

/** AE3 captions a step only if the log stays as it is, so any entries in the message are old. */
function describeLeaderContact({ after, message, values }: RuleStep): RuleConditionValues {
  const { isNews = null } = values;
  if (isNews === true || message['type'] !== 'AppendEntries') return { what: isNews };
  const { prevIndex, entries } = message as unknown as AppendEntries;
  if (entries.length === 0) return { what: isNews };
  const last = prevIndex + entries.length;
  const one = formatWrite(after, last) ?? `entry ${last}`;
  return { what: 'held', entries: entries.length === 1 ? one : `the entries up to index ${last}` };
}

const onEntries = { group: 'On AppendEntries', source: 'Raft §5.3' };

const followerRules = {
  AE1: {
    ...onEntries,
    source: FIGURE_2,
    if: 'message.term < currentTerm',
    lines: [
      'if message.term < currentTerm: reject; reply with currentTerm',
      '  (the stale leader adopts that term, which lets a server stuck in a higher term rejoin)',
    ],
    row: 'reject[s|] {{peers}}: stale leader',
    reason: 'whose term is out of date',
    caption:
      '{{node, Node}} rejects AppendEntries from {{from, node}}, the stale leader of term {{asked}}, because it is already in term {{term}}.',
  },
  AE2: {
    ...onEntries,
    source: 'Raft §5.2',
    if: 'candidate or pre-candidate',
    do: 'become follower, since this term already has a leader',
    priority: 3,
    row: 'give[s|] up and follow[s|] {{from, node}}',
    action: 'followWinner',
    reason: 'which has won the election',
    caption: {
      by: 'role',
      precandidate:
        '{{node, Node}} learns that {{from, node}} is the leader of term {{term}}, so it abandons its pre-vote and becomes a follower.',
      other:
        '{{node, Node}} learns that {{from, node}} is the leader of term {{term}}, so it abandons its election and becomes a follower.',
    },
  },
  AE3: {
    ...onEntries,
    source: 'Raft §5.2',
    do: ['leader := the sender', 'reset the election timer to a random timeout in [min, max]'],
    row: {
      held: 'already [has|have] the entries from {{peers}}',
      true: 'follow[s|] {{from, node}}',
      other: 'hear[s|] from {{peers}}',
    },
    action: { held: 'hear', true: 'follow', other: 'hear' },
    reason: {
      true: 'which has won the election',
      held: 'and delete[s|] nothing, because no entry conflicts',
      other: 'and reset[s|] [its|their] election timer[|s]',
    },
    caption: {
      by: 'what',
      true: '{{node, Node}} recognizes {{from, node}} as the leader of term {{term}}.',
      held: '{{node, Node}} already has {{entries}} from {{from, node}}. It deletes nothing, because only a conflict in terms makes a follower delete entries.',
      false: '{{node, Node}} hears from the leader, {{from, node}}, and resets its election timer.',
    },
    getValues: describeLeaderContact,
  },
  AE4: {
    ...onEntries,
    if: 'the log has no entry at prevIndex with term prevTerm',
    do: ['reject with a hint of how far to back up, as set by backtracking'],
    importance: 'main',
    row: 'reject[s|] AppendEntries: log mismatch',
    reason: 'because [its log does|their logs do] not match',
    caption: {
      by: 'found',
      '-1': '{{node, Node}} rejects AppendEntries because it has no entry at index {{prevIndex}}, so {{from, node}} must send earlier entries first.',
      other:
        '{{node, Node}} rejects AppendEntries because its entry {{prevIndex}} is from term {{found}}, not term {{prevTerm}}. The leader must send earlier entries first.',
    },
  },
  AE5: {
    ...onEntries,
    if: 'an existing entry conflicts with a new one',
    do: 'delete the existing entry and all that follow it',
    priority: 2,
    importance: 'main',
    row: { write: 'overwrite[s|] <{{write}}|entries>', other: 'overwrite[s|] entries' },
    action: { write: 'overwrite(write)' },
    reason: 'because [its log conflicts|their logs conflict] with the leader’s',
    caption: {
      by: 'what',
      write:
        "{{node, Node}} deletes its conflicting entries from index {{first}} onward, including {{write}}, and stores {{from, node}}'s entries.",
      other:
        "{{node, Node}} deletes its conflicting entries from index {{first}} onward and stores {{from, node}}'s entries up to index {{last}}.",
    },
    getValues: ({ before, values }) => describeEntry(before, values['first']),
  },
  AE6: {
    ...onEntries,
    do: 'append any entries not already in the log; persist the log, then reply',
    priority: 1,
    importance: { write: 'main', many: 'main' },
    row: { write: 'store[s|] <{{write}}|entries>', other: 'append[s|] entries' },
    action: { write: 'store(write)' },
    reason: {
      write: 'and acknowledge[s|] that to {{peers}}',
      other: 'from {{peers}}',
    },
    caption: {
      by: 'what',
      write:
        '{{node, Node}} stores {{write}} at index {{last}} and acknowledges it to {{from, node}}.',
      many: '{{node, Node}} stores the entries from the leader, {{from, node}}, up to index {{last}}.',
      other: '{{node, Node}} stores the entry from the leader, {{from, node}}, at index {{last}}.',
    },
    getValues: ({ before, after, values: { last } }) =>
      last === getLastIndex(before.stable.log) + 1 ? describeEntry(after, last) : { what: 'many' },
  },
  AE7: {
    ...onEntries,
    source: FIGURE_2,
    if: 'min(leaderCommit, index of the last new entry) > commitIndex',
    lines: ['commitIndex := min(leaderCommit, index of the last new entry), if that is higher'],
    importance: { write: 'detail' },
    row: 'learn[s|] of a commit',
    reason: {
      write: 'and appl[ies|y] <{{write}}|the writes>',
      other: 'and appl[ies|y] the entries< up to index {{index}}|>',
    },
    caption: {
      by: 'what',
      write: '{{node, Node}} learns that {{write}} is committed, and applies it too.',
      other: '{{node, Node}} learns that the entries up to index {{index}} are committed.',
    },
    getValues: ({ after, values }) => describeEntry(after, values['index']),
  },
} satisfies Rules;

const onReply = { group: 'On AppendEntriesReply', source: 'Raft §5.3' };

function describeAcknowledgment({ step, before, after, message }: RuleStep): RuleConditionValues {
  const [from, stored] = [step.from ?? '', Number(message['matchIndex'])];
  // A reply to an earlier heartbeat can carry a lower index than the leader already knows.
  const index = Math.max(stored, getMatchIndex(before, from));
  if (!step.effects.some((effect) => effect.do === 'send'))
    return { index, what: isNewAcknowledgment(before, from, index) ? 'news' : 'nothing' };
  if (isLeftBehind(before, from, stored)) return { index, what: 'rest' };
  const next = getNextIndex(after, from);
  const isLast = next === getLastIndex(after.stable.log);
  const entries = isLast
    ? (formatWrite(after, next) ?? `entry ${next}`)
    : `the entries after index ${next - 1}`;
  return { what: 'again', entries };
}

function describeRejection({ step, before, after }: RuleStep): RuleConditionValues {
  const from = step.from ?? '';
  const next = getOwnProperty(after.nextIndex, from) ?? 0;
  return { next, isLate: next === getOwnProperty(before.nextIndex, from) };
}

const onCommit = { group: 'Commit' };

const replyRules = {
  AER1: {
    ...onReply,
    source: FIGURE_2,
    if: 'not leader, or message.term is stale, or the sender is not a member',
    do: 'ignore',
    row: 'ignore[s|] <a late reply|late replies>',
    action: 'ignoreLateReply',
    reason: {
      leader: 'from an earlier term',
      removed: '',
      other: 'because [it is|they are] no longer the leader',
    },
    caption: {
      by: 'why',
      leader:
        '{{node, Node}} ignores the reply from {{from, node}} because it belongs to an earlier term.',
      removed: '{{node, Node}} ignores the reply from {{from, node}}, which is no longer a member.',
      other: '{{node, Node}} is no longer the leader, so it ignores the reply from {{from, node}}.',
    },
    getValues: ({ values: { role = null, asked, currentTerm } }) => ({
      why: role === 'leader' && asked === currentTerm ? 'removed' : role,
    }),
  },
  AER2: {
    ...onReply,
    if: 'success',
    lines: [
      'if success: advance matchIndex and nextIndex for the follower',
      '  if the last message hit the size limit: send the next batch of entries',
      '  if the follower was already behind at the last heartbeat: resend the missing entries',
    ],
    priority: -1,
    importance: { news: 'minor', nothing: 'minor' },
    row: {
      rest: 'send[s|] more entries',
      again: 'resend[s|] <{{entries}}|entries>',
      other: 'get[s|] <an acknowledgment|acknowledgments>< from {{peers}}|>',
    },
    action: { again: 'resend(entries)' },
    reason: {
      rest: 'because {{peers}} acknowledged the earlier ones',
      again: 'because no acknowledgment has come from {{peers}}',
    },
    caption: {
      by: 'what',
      rest: '{{from, Node}} has acknowledged the entries up to index {{index}}, so {{node, node}} sends the ones that follow.',
      again:
        '{{from, Node}} has not yet acknowledged {{entries}}, so {{node, node}} sends another copy.',
      news: "{{from, Node}} has acknowledged {{node, node}}'s entries up to index {{index}}.",
      nothing: '{{node, Node}} receives an acknowledgment from its follower {{from, node}}.',
    },
    getValues: describeAcknowledgment,
  },
  AER3: {
    ...onReply,
    do: 'if rejected: lower nextIndex for the follower by the hint and retry',
    priority: -1,
    importance: { false: 'main' },
    row: {
      true: 'ignore[s|] <a late rejection|late rejections>',
      other: 'back[s|] up for {{peers}}',
    },
    reason: { false: 'and send[s|] earlier entries' },
    caption: {
      by: 'isLate',
      true: 'Despite the rejection from {{from, node}}, {{node, node}} does not lower nextIndex any further.',
      false:
        "{{from, Node}}'s log fails the consistency check, so {{node, node}} backs up and retries from index {{next}}.",
    },
    getValues: describeRejection,
  },
  C1: {
    ...onCommit,
    source: 'Raft §5.3, §5.4.2',
    if: ['N > commitIndex', 'log[N].term = currentTerm'],
    lines: [
      'N := the highest index stored on a majority',
      'if N > commitIndex and log[N].term = currentTerm:',
      '  commitIndex := N; apply the entries; if commitNotice = immediate: notify all followers',
    ],
    importance: { write: 'main each', other: 'detail' },
    row: {
      write: 'commit[s|] <{{write}}|entries>',
      other: 'commit[s|] <up to entry {{index}}|entries>',
    },
    action: { write: 'commit(write)', other: 'commitUpTo(index)' },
    reason: 'which a majority has confirmed',
    caption: {
      by: 'how',
      write:
        'A majority ({{majority}} of {{voters}}) has confirmed {{write}}, so {{node, node}} commits it, applies it and can now answer the client.',
      alone:
        '{{node, Node}} is the only voter, so entry {{index}} is committed as soon as it is on disk.',
      joint:
        'Entry {{index}} is stored on majorities of both the old and the new voters, so {{node, node}} commits it.',
      other:
        'Entry {{index}} is stored on at least {{majority}} of {{voters}} voters, so {{node, node}} commits the log up to that entry.',
    },
    getValues: ({ before, after, step, values }) => {
      // Use the cluster configuration from before the step, because a commit can make the leader
      // append a new one in the same step.
      const { voters, old } = (step.message === null ? after : before).members;
      const isAlone = voters.length === 1 && voters[0] === step.node;
      const write = formatWrite(after, values['index']);
      // Only with an injected bug does a leader commit another term's write by counting.
      const isOwnWrite = write !== null && values['entryTerm'] === after.stable.currentTerm;
      return {
        write,
        how: old !== null ? 'joint' : isAlone ? 'alone' : isOwnWrite ? 'write' : 'many',
        voters: voters.length,
        majority: getMajoritySize(voters.length),
      };
    },
  },
  C2: {
    ...onCommit,
    source: 'Raft §5.4.2, Figure 8',
    do: 'if log[N].term < currentTerm: do not commit yet; the entry could still be overwritten',
    importance: 'main',
    row: 'cannot commit old entries yet',
    reason: 'because no entry of [its|their] own term is on a majority',
    caption: {
      by: 'isJoint',
      true: 'Entries from earlier terms have reached both majorities, but {{node, node}} cannot commit them until it commits one from term {{term}}.',
      other:
        'Entries from earlier terms have reached at least {{majority}} nodes, but {{node, node}} cannot commit them until it commits one from term {{term}}.',
    },
  },
} satisfies Rules;

const onRequest = { group: 'On a client request', source: 'Raft §8' };

const clientRequestRules = {
  CR1: {
    ...onRequest,
    source: 'Raft §5.3',
    do: [
      'if leader: append (currentTerm, request) to the log',
      '  send AppendEntries to all other servers immediately',
    ],
    priority: 1,
    importance: 'main each',
    row: 'append[s|] <{{write}}|requests>',
    action: 'append(write)',
    reason: 'and start[s|] replication',
    caption:
      '{{node, Node}} appends {{write}} to its log at index {{index}} in term {{term}} and starts replicating it.',
    getValues: ({ after, values }) => ({
      write: formatWrite(after, values['index']) ?? 'the request',
    }),
  },
  CR2: {
    ...onRequest,
    if: 'not leader',
    do: 'reject and redirect to the leader, if known',
    row: 'reject[s|] <a request|requests>',
    action: 'rejectRequest',
    caption: {
      by: 'leader',
      null: '{{node, Node}} rejects the request because it is not the leader. It does not know where to redirect the client.',
      other:
        '{{node, Node}} rejects the request because it is not the leader. It redirects the client to {{leader, node}}.',
    },
  },
  CR3: {
    ...onRequest,
    source: 'Raft thesis §3.10',
    if: 'a leadership transfer is in progress',
    do: 'reject',
    row: 'reject[s|] <a request|requests>',
    action: 'rejectRequest',
    caption:
      '{{node, Node}} rejects the request because it is transferring leadership to {{target, node}}.',
  },
  CR4: {
    ...onRequest,
    if: 'pending requests > 0',
    lines: ['on stepping down: fail all pending requests with “leadership lost”'],
  },
} satisfies Rules;

export const replicationRules = {
  ...leaderRules,
  ...followerRules,
  ...replyRules,
  ...clientRequestRules,
};
