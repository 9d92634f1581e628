/** The English labels and help texts of textbook Bully. Step captions are in the rule table. */
import { bullyWinReasonTexts } from './explainElectionWin';

const labels = {
  'role.leader': 'leader',
  'role.follower': 'follower',
  'role.electing': 'candidate',
  'role.waiting': 'waiting',
  'word.election': 'Anyone higher?',
  'word.ok': 'I’ll take over',
  'word.coordinator': 'I’m the leader',
  'word.ping': 'Alive?',
  'word.pong': 'Alive',
  'wait.ping': 'ping timer',
  'wait.pingWait': 'ping timeout',
  'wait.okWait': 'OK timeout',
  'wait.coordWait': 'COORDINATOR timeout',
  'until.ping': 'time until the next ping',
  'until.pingWait': 'ping timeout',
  'until.okWait': 'time left to receive an OK',
  'until.coordWait': 'time left to receive COORDINATOR',
};

const roleChangeReasons = {
  'why.highest': 'it has the highest ID',
  'why.silence': 'no node with a higher ID replied',
  'why.onlyDeadAbove': 'only the suspected coordinator has a higher ID',
  'why.started': 'it has just started',
  'why.suspects': 'it suspects that the coordinator has crashed',
  'why.asked': 'it received ELECTION from a node with a lower ID',
  'why.noAnnouncement': 'no COORDINATOR message arrived in time',
  'why.lowerClaims': 'a node with a lower ID claimed to be the coordinator',
  'why.answered': 'a node with a higher ID replied OK',
  'why.announced': 'a node with a higher ID announced itself as coordinator',
  'why.waits': 'it has not been told to start an election',
  'why.seated': 'the scenario starts with a coordinator in place',
};

const helpTexts = {
  'param.okWaitMs.label': 'OK timeout',
  'param.okWaitMs':
    'How long a node waits for an OK before it declares itself coordinator. To be safe, this must be at least one round trip (two message delays).',
  'param.coordinatorWaitMs.label': 'COORDINATOR timeout',
  'param.coordinatorWaitMs':
    'How long a node that has received an OK waits for a COORDINATOR message before it starts a new election.',
  'param.pingEveryMs.label': 'Ping interval',
  'param.pingEveryMs': 'How often each follower pings the coordinator.',
  'param.pingWaitMs.label': 'Ping timeout',
  'param.pingWaitMs':
    'How long a follower waits for a PONG before it suspects that the coordinator has crashed.',
  'param.shortcut.label': 'Second-highest node skips the election',
  'param.shortcut':
    'If the suspected coordinator is the only node with a higher ID, a node declares itself coordinator without sending ELECTION.',
  'param.announceTo.label': 'Announce the winner to',
  'param.announceTo':
    'Which nodes receive the COORDINATOR message: only those with lower IDs, or all nodes.',
  'param.announceTo.lower': 'nodes with lower IDs',
  'param.announceTo.all': 'all nodes',
  'param.incumbent.label': 'Coordinator’s response to ELECTION',
  'param.incumbent':
    'How the current coordinator responds to ELECTION: by holding a new election, or by simply replying with COORDINATOR.',
  'param.incumbent.election': 'hold a new election',
  'param.incumbent.coordinator': 'reply with COORDINATOR',
  'column.bids': 'Elections started',
  'var.id': 'The node’s ID. This is the only state that must survive a crash.',
  'var.status':
    'NORMAL: the node is the coordinator or a follower. ELECTING: it has sent ELECTION and is waiting for an OK. WAITING: it has received an OK and is waiting for COORDINATOR.',
  'var.leader': 'The current coordinator, as far as this node knows. Empty during an election.',
  'var.awaitingPong': 'True while the node is waiting for the coordinator to reply to a PING.',
  'var.announcedMs':
    'When the node last announced or accepted a coordinator, by its local clock. An ELECTION message that arrives shortly afterward is treated as stale.',
  'var.bids':
    'The number of elections this node has initiated since it last started up. Only the simulator uses this counter.',
};

/** The algorithm's assumptions and its deviations from the textbook. The README has the details. */
const aboutTexts = {
  'about.assumes.1':
    'The system is synchronous: message delays and processing times have known upper bounds, so a timeout proves that a node has crashed.',
  'about.assumes.2':
    'No messages are lost, the network is never partitioned, no node pauses, and every node knows the IDs of all the others.',
  'about.differs.1':
    'The algorithm does not specify a failure detector. Here, each follower pings the coordinator and suspects it after one missed reply.',
  'about.differs.2':
    'For one OK timeout after a coordinator is announced, a node replies to ELECTION without starting an election of its own (rule ER3, added by Conclave). Without this rule, each extra node doubles the number of messages.',
  'about.differs.3':
    'The algorithm has no terms. The attempt numbers in the summary are assigned by the simulator.',
};

/** All English texts of textbook Bully, by translation key. */
export const bullyEnglishTexts: { readonly [key: string]: string } = {
  toWin: 'A node wins if no node with a higher ID replies.',
  ...labels,
  ...roleChangeReasons,
  ...bullyWinReasonTexts,
  ...helpTexts,
  ...aboutTexts,
};
