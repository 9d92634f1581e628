/** Raft exercises. There is no worst-case formula, because split votes can repeat indefinitely. */
import type { Convention, ExerciseDefinitions } from '../../scenario/types';
import { TO_CRASHED_NODES } from '../shared/countingConventions';
import { describeHeartbeats } from '../shared/derivations';
import type { RaftParams } from './protocol/types';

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

/** This period applies even if no election timer runs. */
function describeLeaderContact(params: RaftParams): string | false {
  const { preVote, preVoteReading, checkQuorum, leaderLease, electionTimeoutUsMin } = params;
  return (
    ((preVote && preVoteReading === 'thesis') || checkQuorum || leaderLease) &&
    `A server supports no candidate within its minimum election timeout (by default ${electionTimeoutUsMin / 1000} rounds) of hearing from a leader. An initial leader was last heard at time 0.`
  );
}

const describeReplication = ({ noop }: RaftParams): string =>
  'Every commit index starts at 0. A leader starts with each nextIndex just after its last entry. ' +
  `It retries after every rejection${noop ? '' : ', and adds an entry only for a client’s request'}.`;

export const exercises: ExerciseDefinitions = {
  default: {
    nodeNoun: 'server',
    describeRules: (params, { asksAnything, asksLog, asksRounds, counts, runsTimer }) => [
      runsTimer('election')
        ? 'A server that has an election timeout, given in rounds, starts an election whenever it expires.'
        : asksLog
          ? 'No election timer runs.'
          : 'No other election starts, and a candidate that loses does not retry.',
      asksLog && describeReplication(params as RaftParams),
      asksAnything &&
        (params as RaftParams).rejectedCandidate === 'follower' &&
        'A candidate becomes a follower once too many servers have refused it.',
      runsTimer('heartbeat') && describeHeartbeats((params as RaftParams).heartbeatUs),
      describeLeaderContact(params as RaftParams),
      (asksRounds || counts('AppendEntries')) && 'Log replication is not part of the election.',
    ],
    exampleIds: 'S1-S5',
    fields: ['leader', 'down', 'starters', 'logs', 'terms', 'votes'],
    startingTimeout: 'electionTimeoutMs',
    majority: 'votes',
    conventions: [TO_CRASHED_NODES, REJECTED_CANDIDATE],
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
