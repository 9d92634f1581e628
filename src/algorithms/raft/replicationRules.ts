/** Log replication (Raft §5.3, §5.4.2, §8): rules by id, with what is said of them, and the messages. */
import type { AnyMessage, Face, Values } from '../../engine/protocol';
import type { Rules, Told } from '../shared/ruleTable';
import { getOwn } from '../../lib/getOwn';
import { mayPredateRemoval } from './progress';
import type { AppendEntries, AppendEntriesReply, RaftParams, RaftState } from './types';

const FIGURE_2 = 'Raft, Figure 2';

const onBecoming = { group: 'On becoming leader' };

const leading = {
  L1: {
    ...onBecoming,
    source: 'Raft §5.3',
    do: [
      'nextIndex := last index + 1 and matchIndex := 0 for each other server',
      'send AppendEntries to all others at once',
    ],
  },
  L2: {
    ...onBecoming,
    source: 'Raft §8',
    if: 'noop',
    do: 'append an empty entry of currentTerm',
  },
  L3: {
    group: 'When the heartbeat timer ends',
    source: 'Raft §5.2',
    do: ['send an empty AppendEntries to all others', 'restart the heartbeat timer'],
    say: {
      by: 'isAlone',
      true: '{{node}} leads alone: there is no other node to send a heartbeat to.',
      other:
        '{{node}} tells the others that it still leads term {{term}}: whoever hears it does not ask for votes.',
    },
    tell: ({ step, after: { members } }) => ({
      isAlone: [...members.voters, ...members.learners, ...(members.old ?? [])].every(
        (id) => id === step.node,
      ),
    }),
  },
} satisfies Rules<RaftState, RaftParams>;

// ---------------------------------------------------------------------------- the follower

const onEntries = { group: 'On AppendEntries', source: 'Raft §5.3' };

const following = {
  AE1: {
    ...onEntries,
    source: FIGURE_2,
    if: 'its term < currentTerm',
    lines: [
      'if its term < currentTerm: refuse, with currentTerm',
      '  (which frees a server stuck in a newer term: the old leader adopts that term)',
    ],
    say: '{{node}} refuses {{from}}, the leader of the older term {{asked}}: {{node}} is in term {{term}} already.',
  },
  AE2: {
    ...onEntries,
    source: 'Raft §5.2',
    if: 'candidate or pre-candidate',
    do: 'become follower: this term has a leader',
    news: 3,
    say: {
      by: 'role',
      precandidate:
        '{{node}} asked who would vote for it, but {{from}} leads term {{term}}, so it follows.',
      other:
        '{{node}} asked for votes in term {{term}} too, but {{from}} leads it now, so it follows.',
    },
  },
  AE3: {
    ...onEntries,
    source: 'Raft §5.2',
    do: ['leader := the sender', 'restart the election timer, random in [min, max]'],
    say: {
      by: 'isNews',
      true: '{{node}} accepts {{from}} as the leader of term {{term}}.',
      false: '{{node}} hears from its leader {{from}}, so it goes on following.',
    },
  },
  AE4: {
    ...onEntries,
    if: 'the log has no entry of term prevTerm at prevIndex',
    do: ['refuse, with hint min(last index, prevIndex - 1)'],
    say: {
      by: 'found',
      '-1': '{{node}} refuses the entries of {{from}}: they follow an entry {{prevIndex}} that it lacks, so {{from}} must send earlier ones first.',
      other:
        '{{node}} refuses the entries of {{from}}: they follow an entry {{prevIndex}} of term {{prevTerm}}, but its own is of term {{found}}, so {{from}} must send earlier ones first.',
    },
  },
  AE5: {
    ...onEntries,
    if: 'an entry contradicts a new one',
    do: 'delete it and all that follow it',
    news: 2,
    say: "{{node}} drops its entries from {{first}} on, which contradict those of {{from}}, and stores {{from}}'s up to {{last}}.",
  },
  AE6: {
    ...onEntries,
    do: 'append the entries that are missing; write the log to disk, then answer',
    news: 1,
    say: '{{node}} stores what its leader {{from}} sent, up to entry {{last}}.',
  },
  AE7: {
    ...onEntries,
    source: FIGURE_2,
    if: 'min(leaderCommit, index of the last new entry) > commitIndex',
    lines: ['commitIndex := min(leaderCommit, index of the last new entry), if larger'],
    say: '{{node}} learns that the entries up to {{index}} are committed.',
  },
} satisfies Rules<RaftState, RaftParams>;

// ------------------------------------------------------------------------------ the leader

const onReply = { group: 'On AppendEntriesReply', source: 'Raft §5.3' };

type Step = Told<RaftState, RaftParams>;

function stored({ step, before, message }: Step): Values {
  const index = Number(message['matchIndex']);
  const sendsOn = step.effects.some((effect) => effect.do === 'send');
  const from = step.from ?? '';
  const isAhead = index > (getOwn(before.matchIndex, from) ?? 0);
  const isNews = isAhead && !mayPredateRemoval(before, from, index);
  return { index, what: sendsOn ? 'rest' : isNews ? 'news' : 'nothing' };
}

function refused({ step, before, after }: Step): Values {
  const from = step.from ?? '';
  const next = getOwn(after.nextIndex, from) ?? 0;
  return { next, isLate: next === getOwn(before.nextIndex, from) };
}

const onCommit = { group: 'Commit' };

const answers = {
  AER1: {
    ...onReply,
    source: FIGURE_2,
    if: 'not leader, or its term is older, or the sender is not a member',
    do: 'ignore',
    say: {
      by: 'why',
      leader: '{{node}} ignores the answer of {{from}}, which is of an older term.',
      removed: '{{node}} ignores the reply from {{from}}, which is no longer a member.',
      other: '{{node}} does not lead any more, so the answer of {{from}} changes nothing.',
    },
    tell: ({ values: { role = null, asked, currentTerm } }) => ({
      why: role === 'leader' && asked === currentTerm ? 'removed' : role,
    }),
  },
  AER2: {
    ...onReply,
    if: 'stored',
    lines: [
      'if stored: raise matchIndex and nextIndex of the sender',
      '  if a full message left entries behind: send the next ones',
      '  if it lacked entries at the last heartbeat already: send them again',
    ],
    news: -1,
    say: {
      by: 'what',
      rest: '{{from}} has stored up to entry {{index}} and lacks the rest, so {{node}} sends that.',
      news: '{{from}} has stored the log of {{node}} up to entry {{index}}.',
      nothing: '{{node}} hears that {{from}} still follows it.',
    },
    tell: stored,
  },
  AER3: {
    ...onReply,
    do: 'if refused: lower nextIndex of the sender to hint + 1 and send again',
    news: -1,
    say: {
      by: 'isLate',
      true: 'The refusal of {{from}} is old news to {{node}}.',
      false: '{{from}} lacks what comes before, so {{node}} tries again from entry {{next}}.',
    },
    tell: refused,
  },
  C1: {
    ...onCommit,
    source: 'Raft §5.3, §5.4.2',
    if: ['N > commitIndex', 'log[N].term = currentTerm'],
    lines: [
      'N := the largest index that a majority holds',
      'if N > commitIndex and log[N].term = currentTerm:',
      '  commitIndex := N; apply; tell all others at once',
    ],
    say: {
      by: 'how',
      alone: 'Entry {{index}} is on the disk of {{node}}, which decides alone, and so committed.',
      joint:
        'Entry {{index}} is on a majority of the old voters and on one of the new voters, so {{node}} commits up to it.',
      other:
        'Entry {{index}} is on at least {{majority}} of {{voters}} nodes, so {{node}} commits up to it.',
    },
    tell: ({ before, after, step }) => {
      // What is committed may let the leader write the next configuration in the same step.
      const { voters, old } = (step.message === null ? after : before).members;
      const isAlone = voters.length === 1 && voters[0] === step.node;
      return {
        how: old !== null ? 'joint' : isAlone ? 'alone' : 'many',
        voters: voters.length,
        majority: Math.floor(voters.length / 2) + 1,
      };
    },
  },
  C2: {
    ...onCommit,
    source: 'Raft §5.4.2, Figure 8',
    do: 'if log[N].term < currentTerm: not yet; it could still be overwritten',
    say: {
      by: 'isJoint',
      true: '{{node}} sees older entries on both majorities, but may not commit them before one of its own term {{term}}.',
      other:
        '{{node}} sees older entries on {{majority}} nodes, but may not commit them before one of its own term {{term}}.',
    },
  },
} satisfies Rules<RaftState, RaftParams>;

const onRequest = { group: 'On a request', source: 'Raft §8' };

const requests = {
  CR1: {
    ...onRequest,
    source: 'Raft §5.3',
    do: [
      'if leader: append (currentTerm, request) to the log',
      '  send AppendEntries to all others at once',
    ],
    news: 1,
    say: '{{node}} appends the request as entry {{index}} of term {{term}} and sends it on.',
  },
  CR2: {
    ...onRequest,
    if: 'not leader',
    do: 'refuse and name the leader, if known',
    say: {
      by: 'leader',
      null: '{{node}} does not lead and knows no leader, so it refuses the request.',
      other: '{{node}} does not lead, so it refuses the request and names {{leader}}.',
    },
  },
  CR3: {
    ...onRequest,
    source: 'Raft thesis §3.10',
    if: 'leadership is being transferred',
    do: 'refuse',
    say: '{{node}} is handing over to {{target}}, so it takes no request.',
  },
  CR4: {
    ...onRequest,
    if: 'unanswered > none',
    lines: ['on ceasing to lead: say of all that is unanswered that leadership was lost'],
  },
} satisfies Rules<RaftState, RaftParams>;

export const replicationRules = { ...leading, ...following, ...answers, ...requests };

// ------------------------------------------------------------------------------- messages

/** True for an AppendEntries that says no more than that its leader is there. */
export function isHeartbeat(message: AnyMessage): boolean {
  return (message as AnyMessage & AppendEntries).entries.length === 0;
}

export const replicationMessages: Face['messages'] = {
  AppendEntries: (message) =>
    isHeartbeat(message)
      ? { word: 'word.heartbeat', initial: 'H', shape: 'routine', colour: 'lead' }
      : { word: 'word.entries', initial: 'E', shape: 'announce', colour: 'lead' },
  AppendEntriesReply: (message) => {
    const { success, hint } = message as AnyMessage & AppendEntriesReply;
    if (success) return { word: 'word.ok', initial: 'O', shape: 'answer', colour: 'quiet' };
    return hint === null
      ? { word: 'word.oldTerm', initial: 'T', shape: 'refusal', colour: 'no' }
      : { word: 'word.goBack', initial: 'G', shape: 'refusal', colour: 'no' };
  },
};

export const replicationTexts = {
  'word.heartbeat': 'heartbeat',
  'word.entries': 'entries',
  'word.ok': 'OK',
  'word.goBack': 'Earlier ones first',
  'word.oldTerm': 'Old term',
};
