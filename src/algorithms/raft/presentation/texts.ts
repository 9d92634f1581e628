/**
 * General English UI text for Raft. Text for a specific feature is defined with that feature's
 * rules.
 */
import { buildCaptionTexts } from '../../../sdk/ruleTable';
import { membershipTexts } from './membershipRules';
import { checkQuorumAndLeaseTexts } from './checkQuorumAndLeaseRules';
import { raftElectionTexts } from './electionRules';
import { preVoteTexts } from './preVoteRules';
import { clientReadTexts } from './clientReadRules';
import { replicationTexts } from './replicationRules';
import { roundClauseTexts } from './roundClauses';
import { raftRuleTable } from './rules';
import { snapshotTexts } from './snapshotRules';
import { leadershipTransferTexts } from './leadershipTransferRules';

const clusterViewTexts = {
  'role.follower': 'follower',
  'role.candidate': 'candidate',
  'role.leader': 'leader',
  'badge.term': 'term',
  'wait.election': 'election timer',
  'wait.heartbeat': 'heartbeat timer',
  'mark.candidate': 'candidate: requests votes',
  'until.election': 'election timeout',
};

const roleChangeReasons = {
  'why.start': 'it started',
  'why.restart': 'it restarted',
  'why.seated': 'the scenario specifies it',
  'why.timeout': 'its election timeout expired',
  'why.newerTerm': 'it saw a higher term',
  'why.concedes': 'another node is the leader of this term',
  'why.majority': 'a majority voted for it',
  'why.elected': 'it won a majority of the votes',
  'why.refused': 'too many voters rejected it',
};

const helpTexts = {
  'param.electionTimeoutMs.label': 'Election timeout',
  'param.electionTimeoutMs':
    'How long a follower waits to hear from a leader before starting an election. Each timeout is chosen at random from this range.',
  'param.heartbeatMs.label': 'Heartbeat interval',
  'param.heartbeatMs':
    'How often the leader sends heartbeats. This should be well below the election timeout.',
  'param.noop.label': 'New leader appends a no-op entry',
  'param.noop':
    'A new leader immediately appends a no-op entry, so that entries from earlier terms can be committed.',
  'param.tickMs.label': 'Timer tick length',
  'param.tickMs':
    "Timers count ticks of this length, as in etcd, and the nodes' ticks are not synchronized. When off, timers run continuously.",
  'column.votedFor': 'Voted for',
  'var.currentTerm': 'The latest term this node has seen. It never decreases.',
  'var.votedFor':
    'The candidate this node voted for in the current term. A node votes at most once per term, even across a crash.',
  'var.log':
    'The log entries, each with its index, command and term. Entries up to commitIndex never change.',
  'var.role': 'Follower, candidate or leader.',
  'var.leaderHint':
    'The leader of the current term, as far as this node knows. This information may be out of date.',
  'var.commitIndex': 'The index of the highest log entry known to be committed.',
  'var.lastApplied': 'The index of the highest log entry applied to the state machine.',
  'var.votes':
    "The votes granted or denied so far in this election, including the node's own vote.",
  'var.nextIndex': 'For each follower, the index of the next log entry to send.',
  'var.matchIndex':
    'For each follower, the index of the highest log entry known to be replicated there.',
};

/**
 * The assumptions of this implementation and its differences from the paper. The README has the
 * details.
 */
const aboutTexts = {
  'about.assumes.1':
    'Safety does not depend on timing. Messages may be lost, duplicated, delayed or reordered, and nodes may crash, as long as data on disk survives.',
  'about.assumes.2':
    'Liveness requires a majority of nodes that are up and can communicate in both directions, and message delays well below the election timeout.',
  'about.differs.wipe':
    'In this simulation, a wiped server restarts with the initial membership, so it can vote and campaign immediately. A real server starts with no membership and waits to be added.',
  'about.differs.1':
    'Heartbeats carry no entries. The leader sends entries when it appends them, and resends them when a follower rejects them or falls behind. A message carries at most 64 entries.',
  'about.differs.2':
    'A rejected AppendEntries tells the leader how far to back up. The leader announces each commit immediately instead of waiting for the next heartbeat.',
  'about.differs.3':
    'A candidate that has been rejected by too many voters to win reverts to follower in the same term.',
  'about.differs.4':
    'A node that is not the leader rejects client requests and names the leader, if it knows one. Client sessions are not modeled.',
};

export const raftEnglishTexts: { readonly [key: string]: string } = {
  ...roundClauseTexts,
  ...clusterViewTexts,
  ...roleChangeReasons,
  ...helpTexts,
  ...aboutTexts,
  ...raftElectionTexts,
  ...replicationTexts,
  ...preVoteTexts,
  ...checkQuorumAndLeaseTexts,
  ...clientReadTexts,
  ...leadershipTransferTexts,
  ...membershipTexts,
  ...snapshotTexts,
  ...buildCaptionTexts(raftRuleTable),
};
