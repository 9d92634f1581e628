/** Raft exercises. There is no worst-case formula, because split votes can repeat indefinitely. */
import type {
  AskedTopics,
  Convention,
  ExerciseDefinitions,
  LogQuestions,
} from '../../scenario/types';
import { TO_CRASHED_NODES } from '../shared/countingConventions';
import { describeHeartbeats } from '../shared/derivations';
import { isSafeToCommit } from './protocol/log';
import type { AppendEntries, RaftParams, RaftState } from './protocol/types';

const REJECTED_CANDIDATE: Convention = {
  id: 'rejectedCandidate',
  storedIn: 'params',
  label: 'A candidate that cannot win',
  options: [
    { value: 'follower', label: 'becomes a follower (etcd)' },
    { value: 'candidate', label: 'stays a candidate (paper)' },
  ],
  recommended: 'candidate',
};

const LOG_CONVENTIONS: readonly Convention[] = [
  {
    id: 'backtracking',
    storedIn: 'params',
    label: 'After a rejection, nextIndex falls',
    options: [
      { value: 'lastIndex', label: 'to the end of a short log, else by one' },
      { value: 'one', label: 'by one (paper)' },
      { value: 'term', label: 'past the conflicting term (shortcut)' },
    ],
    recommended: 'one',
    isAboutLog: true,
  },
  {
    id: 'commitNotice',
    storedIn: 'params',
    label: 'Followers learn of a commit',
    options: [
      { value: 'immediate', label: 'at once, from an extra message' },
      { value: 'heartbeat', label: 'with the next heartbeat or entry (paper)' },
    ],
    recommended: 'heartbeat',
    isAboutLog: true,
  },
  {
    id: 'resend',
    storedIn: 'params',
    label: 'Lost entries are resent',
    options: [
      { value: 'reply', label: 'after the reply to a heartbeat' },
      { value: 'heartbeat', label: 'with the next heartbeat' },
    ],
    recommended: 'heartbeat',
    isAboutLog: true,
  },
];

const LOG_RULES = {
  backtracking: {
    lastIndex:
      'After a rejection, nextIndex falls to just after the follower’s last entry if that log is too short, and otherwise by one.',
    one: 'After a rejection, nextIndex falls by one.',
    term: 'After a rejection, nextIndex falls to just after the follower’s last entry if that log is too short, and otherwise past all its conflicting entries of that term.',
  },
  commitNotice: {
    immediate: 'When the leader commits, it sends an extra AppendEntries to all followers.',
    heartbeat: 'Followers learn of a commit from the next heartbeat or entry.',
  },
  resend: {
    reply: 'Heartbeats are empty. Lost entries are resent when the follower answers one.',
    heartbeat: 'A heartbeat carries the entries that the follower has not acknowledged.',
  },
} as const;

const logQuestions: LogQuestions = {
  question:
    'How many AppendEntries does each follower reject, when does each server commit, and what are the final logs?',
  commitHint:
    'The leader commits when the acknowledgment that completes a majority arrives. A follower commits when it accepts an AppendEntries with that commit index.',
  readCommitIndex: (state) => (state as RaftState).commitIndex,
  readCheck({ message, effects }) {
    const applies = (id: string): boolean =>
      effects.some((effect) => effect.do === 'rule' && effect.id === id);
    if (message?.type !== 'AppendEntries' || !applies('AE3')) return null;
    const { term, prevIndex } = message as typeof message & AppendEntries;
    return { term, nextIndex: prevIndex + 1, isRejected: applies('AE4') };
  },
  findSafeIndex: (logs) =>
    Math.max(
      ...logs.map(
        (log) => log.findLastIndex((_, at) => isSafeToCommit(log.slice(0, at + 1), logs)) + 1,
      ),
    ),
};

/** This period applies even if no election timer runs. */
function describeLeaderContact(params: RaftParams): string | false {
  const { preVote, preVoteReading, checkQuorum, leaderLease, electionTimeoutUsMin } = params;
  return (
    ((preVote && preVoteReading === 'thesis') || checkQuorum || leaderLease) &&
    `A server supports no candidate within its minimum election timeout (by default ${electionTimeoutUsMin / 1000} rounds) of hearing from a leader. An initial leader was last heard at time 0.`
  );
}

const describeReplication = ({ noop }: RaftParams, { hasCommitIndexes }: AskedTopics): string =>
  `Every ${hasCommitIndexes ? 'other ' : ''}commit index starts at 0. A leader starts with each nextIndex just after its last entry. ` +
  `It retries after every rejection${noop ? '' : ', and adds an entry only for a client’s request'}.`;

/** Any answer about the log can depend on the speed of the repair, if the question stops early. */
function describeLogRules(
  { backtracking, commitNotice, resend }: RaftParams,
  { asksLogCost, runsTimer }: AskedTopics,
): readonly (string | false)[] {
  return [
    (asksLogCost || backtracking !== 'lastIndex') && LOG_RULES.backtracking[backtracking],
    asksLogCost && LOG_RULES.commitNotice[commitNotice],
    (asksLogCost || resend !== 'reply') && runsTimer('heartbeat') && LOG_RULES.resend[resend],
  ];
}

export const exercises: ExerciseDefinitions = {
  default: {
    nodeNoun: 'server',
    describeRules: (params, asked) => [
      asked.runsTimer('election')
        ? 'A server that has an election timeout, given in rounds, starts an election whenever it expires.'
        : asked.asksLog
          ? 'No election timer runs.'
          : 'No other election starts, and a candidate that loses does not retry.',
      asked.asksLog && describeReplication(params as RaftParams, asked),
      ...(asked.asksLog ? describeLogRules(params as RaftParams, asked) : []),
      asked.asksAnything &&
        (params as RaftParams).rejectedCandidate === 'follower' &&
        'A candidate becomes a follower once too many servers have refused it.',
      asked.runsTimer('heartbeat') && describeHeartbeats((params as RaftParams).heartbeatUs),
      describeLeaderContact(params as RaftParams),
      (asked.asksRounds || asked.counts('AppendEntries')) &&
        'Log replication is not part of the election.',
    ],
    exampleIds: 'S1-S5',
    fields: ['leader', 'down', 'starters', 'logs', 'terms', 'votes', 'commits'],
    startingTimeout: 'electionTimeoutMs',
    majority: 'votes',
    canSplitVote: true,
    conventions: [TO_CRASHED_NODES, REJECTED_CANDIDATE, ...LOG_CONVENTIONS],
    logQuestions,
    getFormulas: () => [
      {
        case: 'best',
        when: 'all nodes are up and the only candidate wins',
        types: ['RequestVote', 'RequestVoteReply'],
        text: '2(n − 1)',
        evaluate: (n) => 2 * (n - 1),
        getSetup: () => ({ ids: 'ascending', starter: 1 }),
      },
    ],
  },
};
