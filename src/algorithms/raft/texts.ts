/** The words of Raft in English that belong to no single feature; the others stand with the rules of theirs. */
import { textsOf } from '../shared/ruleTable';
import { changingTexts } from './changingRules';
import { contactTexts } from './contactRules';
import { electionTexts } from './electionRules';
import { preVoteTexts } from './preVoteRules';
import { readsTexts } from './readsRules';
import { replicationTexts } from './replicationRules';
import { table } from './rules';
import { snapshotTexts } from './snapshotRules';
import { transferTexts } from './transferRules';

const run = {
  'role.follower': 'follower',
  'role.candidate': 'candidate',
  'role.leader': 'leader',
  'badge.term': 'term',
  'wait.election': 'election timer',
  'wait.heartbeat': 'heartbeat timer',
  'mark.candidate': 'candidate: asks for votes',
  'until.election': 'time until it asks for votes',
};

/** Why a role changed. */
const why = {
  'why.start': 'it started',
  'why.restart': 'it restarted',
  'why.seated': 'the scenario begins so',
  'why.timeout': 'its election timer ended',
  'why.newerTerm': 'it heard of a newer term',
  'why.concedes': 'another node leads this term',
  'why.majority': 'a majority voted for it',
  'why.elected': 'a majority elected it',
  'why.refused': 'too many refused',
};

const panel = {
  'param.electionTimeoutMs':
    'How long a follower waits for a leader before it asks for votes, drawn anew each time.',
  'param.heartbeatMs': 'How often a leader says that it is there. Well below the election timeout.',
  'param.noop':
    'A new leader appends an empty entry at once, so that older entries can be committed.',
  'param.tickMs':
    'Timers count ticks of this length, as in etcd; each node ticks in its own phase. Off: timers run continuously.',
  'var.currentTerm': 'The latest term this node has heard of. It never goes back.',
  'var.votedFor': 'Who has its vote in this term. One vote a term, also across a crash.',
  'var.log': 'Its entries: index, request, term. Those up to commitIndex can never change.',
  'var.role': 'Follower, candidate or leader.',
  'var.leaderHint': 'Whom it takes for the leader of this term. It may be wrong.',
  'var.commitIndex': 'The highest entry it knows to be committed.',
  'var.lastApplied': 'The highest entry it has applied.',
  'var.votes': 'The answers it has in this term, its own vote included.',
  'var.nextIndex': 'For each other node, the next entry to send.',
  'var.matchIndex': 'For each other node, how far its log is known to agree.',
};

/** What it assumes, and where it differs from its source; the README says more. */
const about = {
  'about.assumes.1':
    'For safety, nothing about time: messages may be lost, doubled, late or out of order, nodes may crash, and what is on disk survives.',
  'about.assumes.2':
    'For progress, that a majority is up and linked both ways, and that messages are much faster than the election timeout.',
  'about.differs.wipe':
    'Here a wiped server restarts with the initial membership, so it can vote and campaign at once. A real server starts with no membership and waits to be added.',
  'about.differs.1':
    'Heartbeats carry no entries: entries go out when they are made, when a follower refuses, and again when one lags; one message carries at most 64.',
  'about.differs.2':
    'A refusal tells the leader how far to go back, and a commit is told to all at once instead of with the next heartbeat.',
  'about.differs.3':
    'A candidate that can no longer win, because too many refused, becomes a follower again in the same term.',
  'about.differs.4':
    'A request to a node that does not lead is refused with the name of the leader it knows. Left out: client sessions.',
};

/** All English texts of Raft by key. */
export const en: { readonly [key: string]: string } = {
  ...run,
  ...why,
  ...panel,
  ...about,
  ...electionTexts,
  ...replicationTexts,
  ...preVoteTexts,
  ...contactTexts,
  ...readsTexts,
  ...transferTexts,
  ...changingTexts,
  ...snapshotTexts,
  ...textsOf(table),
};
