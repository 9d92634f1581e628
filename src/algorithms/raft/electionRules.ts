/** Starting, terms and votes (Raft §5.1, §5.2, §5.4.1): rules by id, with what is said of them, and the messages. */
import type { Face, Values } from '../../engine/protocol';
import type { Rules, Told } from '../shared/ruleTable';
import { getOwn } from '../../lib/getOwn';
import { lastIndex } from './log';
import type { RaftParams, RaftState, RequestVoteReply } from './types';

const FIGURE_2 = 'Raft, Figure 2';

type Step = Told<RaftState, RaftParams>;

/** The role that a server gives up in a step; a follower gives up none. */
export function givenUp({ before, after }: Step): RaftState['role'] {
  return before.role === after.role ? 'follower' : before.role;
}

const isWriting = ({ step }: Step): boolean =>
  step.effects.some((effect) => effect.do === 'persist' && effect.writeUs > 0);

// --------------------------------------------------------------------------- starts and terms

const onStart = { group: 'On start' };

/**
 * The newer term is itself the news where nothing else answers it: in a reply, and where it makes a
 * candidate or leader follow somebody else.
 */
function newsOfTerm(told: Step): Values {
  const role = givenUp(told);
  const type = told.step.message?.type;
  if (type === 'RequestVote' || type === 'TimeoutNow') return { news: 'none' };
  if (type !== 'AppendEntries') return { news: role };
  return { news: told.before.role === 'follower' ? 'none' : `${role} follows` };
}

const starting = {
  ST1: {
    ...onStart,
    source: 'Raft §5.2',
    do: ['become follower in term 0', 'start the election timer, random in [min, max]'],
    say: '{{node}} starts as a follower and waits to hear from a leader.',
  },
  ST2: {
    ...onStart,
    source: 'scenario',
    lines: [
      'if the scenario lays down logs or a leader:',
      '  log := as given; currentTerm := the highest term in any log',
      '  the leader sends AppendEntries to all; the others follow it',
    ],
    say: {
      by: 'leader',
      self: '{{node}} already leads term {{term}} when this run begins.',
      null: '{{node}} begins as a follower in term {{term}}, with the log it was given.',
      other: '{{node}} already follows {{leader}} in term {{term}} when this run begins.',
    },
    tell: ({ after }) => ({ leader: after.role === 'leader' ? 'self' : after.leaderHint }),
  },
  RS1: {
    group: 'On restart',
    source: FIGURE_2,
    do: [
      'currentTerm, votedFor, log := as on disk',
      'become follower; commitIndex := 0',
      'start the election timer, random in [min, max]',
    ],
    say: {
      by: 'kept',
      // What was never written, or was on a disk that has been emptied, does not come back.
      nothing:
        '{{node}} restarts with an empty disk: it begins in term {{term}}, with no vote and no entries.',
      term_one:
        '{{node}} restarts: its disk kept term {{term}} and {{count}} entry. Who leads now, it does not know.',
      term_other:
        '{{node}} restarts: its disk kept term {{term}} and {{count}} entries. Who leads now, it does not know.',
      snapshot:
        '{{node}} restarts: its disk kept term {{term}}, a snapshot of the first {{first}} entries, and the log after it. Who leads now, it does not know.',
      vote_one:
        '{{node}} restarts: its disk kept term {{term}}, its vote for {{votedFor}} and {{count}} entry. Who leads now, it does not know.',
      vote_other:
        '{{node}} restarts: its disk kept term {{term}}, its vote for {{votedFor}} and {{count}} entries. Who leads now, it does not know.',
    },
    tell: ({ after }) => {
      const { log, currentTerm, votedFor, snapshot } = after.stable;
      if (snapshot !== null) return { kept: 'snapshot', first: snapshot.index };
      const count = lastIndex(log);
      if (count === 0 && currentTerm === 0) return { kept: 'nothing' };
      return { kept: votedFor === null ? 'term' : 'vote', votedFor, count };
    },
  },
  T1: {
    group: 'On any message',
    source: 'Raft §5.1',
    if: 'its term > currentTerm',
    do: ['currentTerm := its term; votedFor := none', 'become follower'],
    news: 4,
    say: {
      by: 'news',
      follower: '{{node}} learns from {{from}} that term {{term}} has begun.',
      leader: '{{node}} learns from {{from}} that term {{term}} has begun, so it stops leading.',
      candidate:
        '{{node}} learns from {{from}} that term {{term}} has begun, so it stops asking for votes.',
      precandidate:
        '{{node}} learns from {{from}} that term {{term}} has begun, so it asks no further.',
      'leader follows':
        '{{node}} hears from {{from}}, the leader of the newer term {{term}}, so it stops leading.',
      'candidate follows':
        '{{node}} hears from {{from}}, the leader of the newer term {{term}}, so it stops asking for votes.',
      'precandidate follows':
        '{{node}} hears from {{from}}, the leader of the newer term {{term}}, so it asks no further.',
    },
    tell: newsOfTerm,
  },
} satisfies Rules<RaftState, RaftParams>;

// ------------------------------------------------------------------------------ standing

const onTimer = { group: 'When the election timer ends', source: 'Raft §5.2' };

/** A timer that is up rings within this of its due, unless something keeps it; us of the local clock. */
const LATE_US = 10;

/** How long it waited, if that is what its clock and nobody's hand decided. */
function waited({ step, before, after }: Step): Values {
  const waitedUs = after.waitingSinceUs - before.waitingSinceUs;
  const waitedMs = Math.round(waitedUs / 1000);
  // Told to stop by hand, or a first timer that the scenario set at random.
  const earlyUs = before.electionTimeoutUs - waitedUs;
  if (earlyUs > 0) return { how: step.byHand ? 'early' : 'by its clock', waitedMs };
  const how = before.role === 'candidate' ? 'again' : 'first';
  // It slept or was held back: what it waited is what its clock says.
  return { how: earlyUs < -LATE_US ? `${how}, late` : how, waitedMs };
}

const standing = {
  E1: {
    ...onTimer,
    do: [
      'if not leader (with preVote: once a majority said yes):',
      '  currentTerm := currentTerm + 1; become candidate',
      '  votedFor := self',
      '  restart the election timer, random in [min, max]',
    ],
    say: {
      by: 'how',
      first:
        '{{node}} waited {{waitedMs}} ms without hearing from a leader, so it asks for votes in term {{term}}.',
      again:
        '{{node}} waited {{waitedMs}} ms for a majority and did not get it, so it asks again, in term {{term}}.',
      'first, late':
        '{{node}} waited {{waitedMs}} ms by its clock without hearing from a leader, so it asks for votes in term {{term}}.',
      'again, late':
        '{{node}} waited {{waitedMs}} ms by its clock for a majority and did not get it, so it asks again, in term {{term}}.',
      early: '{{node}} stops waiting after {{waitedMs}} ms and asks for votes in term {{term}}.',
      'by its clock':
        'By the clock of {{node}} its time is up: it has heard from no leader and asks for votes in term {{term}}.',
    },
    tell: waited,
  },
  E2: {
    ...onTimer,
    do: [
      '  send RequestVote with the index and term of the last entry to all others',
      '  write currentTerm, votedFor to disk before counting an answer',
    ],
  },
  E3: {
    ...onTimer,
    if: 'leader',
    do: 'do nothing',
    say: '{{node}} leads term {{term}} itself, so it has nobody to wait for.',
  },
} satisfies Rules<RaftState, RaftParams>;

// -------------------------------------------------------------------------------- voting

const onVote = { group: 'On RequestVote' };

/** How a vote was given: anew, once more, by one that wanted to lead itself, or to be written first. */
function granting(told: Step): Values {
  const { currentTerm, votedFor } = told.before.stable;
  const { term, candidate } = told.message;
  if (currentTerm === term && votedFor === candidate) return { how: 'again' };
  const role = givenUp(told);
  if (role === 'leader' || role === 'candidate') return { how: role };
  return { how: isWriting(told) ? 'written' : 'first' };
}

const voting = {
  RV1: {
    ...onVote,
    source: FIGURE_2,
    if: 'its term < currentTerm',
    do: 'refuse, with currentTerm',
    say: '{{node}} refuses {{from}}, which asks for term {{asked}}: {{node}} is in term {{term}} already.',
  },
  RV2: {
    ...onVote,
    source: 'Raft §5.4.1',
    if: "(term, index) of the candidate's last entry < (term, index) of the own last entry",
    do: ['refuse'],
    say: {
      by: 'role',
      leader:
        '{{node}} hears of term {{term}} and stops leading, but refuses {{from}}: its own log goes further (term {{ownTerm}}, index {{ownIndex}}).',
      candidate:
        '{{node}} hears of term {{term}} and stops asking for votes, but refuses {{from}}: its own log goes further (term {{ownTerm}}, index {{ownIndex}}).',
      other:
        '{{node}} refuses {{from}}: its own log goes further (term {{ownTerm}}, index {{ownIndex}}) than that of {{from}} (term {{askedTerm}}, index {{askedIndex}}).',
    },
    tell: (told) => ({ role: givenUp(told) }),
  },
  RV3: {
    ...onVote,
    source: 'Raft §5.2',
    if: 'votedFor is another server',
    do: 'refuse',
    say: {
      by: 'whom',
      self: '{{node}} refuses {{from}}: in term {{term}} it has voted for itself.',
      other: '{{node}} refuses {{from}}: in term {{term}} it has voted for {{votedFor}}.',
    },
    tell: ({ step, values }) => ({ whom: values['votedFor'] === step.node ? 'self' : 'other' }),
  },
  RV4: {
    ...onVote,
    source: 'Raft §5.2, §5.4.1',
    do: [
      'else: votedFor := the candidate; restart the election timer',
      '  write currentTerm, votedFor to disk, then grant',
    ],
    say: {
      by: 'how',
      first: '{{node}} votes for {{from}} in term {{term}}: its first vote in that term.',
      written:
        '{{node}} votes for {{from}} in term {{term}} and writes that down before it answers.',
      leader: '{{node}} hears of term {{term}}, stops leading and votes for {{from}}.',
      candidate:
        '{{node}} hears of term {{term}}, stops asking for votes itself and votes for {{from}}.',
      again: '{{node}} has voted for {{from}} in term {{term}} already and says so again.',
    },
    tell: granting,
  },
} satisfies Rules<RaftState, RaftParams>;

/** How a count of votes is told; in a joint configuration both groups are counted. */
export function tellCount({ after, before, step, values }: Step): Values {
  const { members } = after;
  const { granted } = values;
  if (members.old === null) return { how: String(granted) };
  const votes = {
    ...before.votes,
    [step.from ?? '']: getOwn(before.votes, step.from ?? '') ?? granted,
  };
  const yes = (group: readonly string[]): number =>
    group.filter((id) => getOwn(votes, id) === true).length;
  return {
    how: 'joint',
    ...{ oldYes: yes(members.old), oldVoters: members.old.length },
    ...{ newYes: yes(members.voters), newVoters: members.voters.length },
  };
}

const onReply = { group: 'On RequestVoteReply', source: 'Raft §5.2' };

const counting = {
  RVR1: {
    ...onReply,
    source: FIGURE_2,
    if: 'not candidate or its term < currentTerm',
    do: 'ignore',
    say: {
      by: 'role',
      leader: '{{node}} leads term {{term}} already: the answer of {{from}} changes nothing.',
      other: '{{node}} no longer asks for votes in term {{asked}}: the answer of {{from}} is late.',
    },
  },
  RVR2: {
    ...onReply,
    do: 'count the first answer of each voter in this term',
    say: {
      by: 'how',
      true: '{{from}} votes for {{node}}, which now has {{yes}} of the {{majority}} votes it needs.',
      false:
        '{{from}} refuses {{node}}, which stays at {{yes}} of the {{majority}} votes it needs.',
      joint:
        '{{from}} answers {{node}}, which has {{oldYes}} of {{oldVoters}} old votes and {{newYes}} of {{newVoters}} new ones, and needs a majority of both.',
    },
    tell: tellCount,
  },
  RVR3: {
    ...onReply,
    if: 'granted >= majority',
    lines: ['if a majority of all granted: become leader'],
    news: 1,
    say: {
      by: 'isJoint',
      true: '{{node}} is elected in term {{term}}: a majority of the old voters and one of the new voters are for it.',
      other:
        '{{node}} is elected in term {{term}} with {{yes}} of {{voters}} votes. Now it tells the others.',
    },
  },
  RVR4: {
    ...onReply,
    source: 'not in the paper; etcd does the same',
    if: 'voters not refusing < majority',
    lines: [
      'if so many refused that no majority can grant any more:',
      '  become follower, in the same term',
    ],
    say: {
      by: 'isJoint',
      true: 'So many refused {{node}} that it cannot have both majorities: it cannot win term {{term}} and is a follower again.',
      other:
        '{{no}} of {{voters}} nodes refused {{node}}, so it cannot win term {{term}} and is a follower again.',
    },
  },
} satisfies Rules<RaftState, RaftParams>;

export const electionRules = { ...starting, ...standing, ...voting, ...counting };

export const electionMessages: Face['messages'] = {
  RequestVote: () => ({ word: 'word.requestVote', initial: 'V', shape: 'request', colour: 'ask' }),
  RequestVoteReply: (m) =>
    (m as unknown as RequestVoteReply).granted
      ? { word: 'word.yes', initial: 'Y', shape: 'grant', colour: 'yes' }
      : { word: 'word.no', initial: 'N', shape: 'refusal', colour: 'no' },
};

export const electionTexts = {
  'word.requestVote': 'Vote for me?',
  'word.yes': 'Yes',
  'word.no': 'No',
};
