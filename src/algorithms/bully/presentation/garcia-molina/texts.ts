/**
 * The English labels and help texts of the Garcia-Molina variant. Step captions are in the rule
 * table.
 */
import { bullyWinReasonTexts } from '../explainElectionWin';

const labels = {
  'role.leader': 'coordinator',
  'role.appointing': 'reorganizing',
  'role.follower': 'normal',
  'role.preparing': 'awaiting task',
  'role.asking': 'checking higher nodes',
  'role.halting': 'halting lower nodes',
  'role.halted': 'halted',
  'word.there': 'Alive?',
  'word.here': 'Alive',
  'word.normal': 'Working?',
  'word.isNormal': 'Working',
  'word.notNormal': 'Not working',
  'word.halt': 'Stop',
  'word.halted': 'Stopped',
  'word.coordinator': 'I’m the leader',
  'word.agreed': 'Noted',
  'word.ready': 'Your task',
  'word.isReady': 'Got it',
  'wait.check': 'check timer',
  'wait.silence': 'coordinator inactivity timeout',
  'wait.pingWait': 'coordinator reply timeout',
  'wait.callWait': 'call timeout',
  'wait.coordWait': 'election timeout',
  'until.check': 'time until the next status check',
  'until.silence': 'time until it checks on the coordinator',
  'until.callWait': 'time left for a higher node to reply',
  'until.pingWait': 'time left for the coordinator to reply',
  'until.coordWait': 'election timeout',
  'original.halted': 'nodes halted',
  'original.yields': 'halted by',
};

const roleChangeReasons = {
  'why.recovered': 'it has just started',
  'why.silence': 'no node with a higher ID replied',
  'why.suspects': 'it suspects that the coordinator has crashed',
  'why.notNormal': 'another node is not in the NORMAL state',
  'why.lostOne': 'a node that it had halted stopped replying',
  'why.standstill': 'the election did not finish in time',
  'why.answered': 'a node with a higher ID is alive',
  'why.haltedAll': 'it has halted all live nodes with lower IDs',
  'why.allReady': 'all the halted nodes have replied to Ready',
  'why.halted': 'it was halted by a node with a higher ID',
  'why.appointed': 'the node that halted it became the coordinator',
  'why.ready': 'it has received its task',
  'why.waits': 'it has not been told to start an election',
  'why.seated': 'the scenario starts with a coordinator in place',
};

const helpTexts = {
  'param.okWaitMs.label': 'Reply timeout',
  'param.okWaitMs':
    'How long a node waits for a reply before it assumes that the other node is down. To be safe, this must be at least one round trip (two message delays).',
  'param.coordinatorWaitMs.label': 'Election timeout',
  'param.coordinatorWaitMs':
    'How long a node waits in the ELECTION state before it starts an election of its own.',
  'param.pingEveryMs.label': 'AreYouNormal interval',
  'param.pingEveryMs':
    'How often the coordinator sends AreYouNormal to the other nodes. A follower that hears nothing for this long plus the reply timeout sends AreYouThere to the coordinator.',
  'param.pingWaitMs.label': 'AreYouThere timeout',
  'param.pingWaitMs': 'How long a follower waits for the coordinator to reply to AreYouThere.',
  'column.s': 'State',
  'var.id': 'The node’s ID. This is the only state that must survive a crash.',
  'var.s':
    'The node’s state. NORMAL: working on its task. ELECTION: halted. REORGANIZATION: has a coordinator but no task yet. DOWN: crashed.',
  'var.c': 'The node’s coordinator. Empty while the node is halted.',
  'var.h':
    'The node that most recently halted this one. No other node will be accepted as coordinator.',
  'var.d':
    'The task assigned by the coordinator. In this simulation, it is the list of nodes that the coordinator believes are up.',
  'var.Up': 'The nodes that this node has halted as a candidate.',
  'var.calls':
    'The current stage and the nodes that remain to be called. Calls are made one at a time.',
  'var.bids':
    'The number of elections this node has initiated since it last started up. Only the simulator uses this counter.',
};

/** The variant's assumptions and its deviations from the paper. The README has the details. */
const aboutTexts = {
  'about.assumes.1':
    'The system is synchronous: message delays and processing times have known upper bounds, so a timeout proves that a node has crashed.',
  'about.assumes.2':
    'No messages are lost, duplicated or reordered, the network is never partitioned, no node pauses, and every node knows the IDs of all the others.',
  'about.differs.1':
    'The paper does not specify the check intervals. Here, the coordinator checks the other nodes once per period, and a follower calls the coordinator if it hears nothing for one period plus one call timeout.',
  'about.differs.2':
    'If a node abandons its reorganization because a higher node is alive, it starts a new election after a timeout (rule TO4). In the paper, the node would keep sending AreYouThere to itself forever.',
  'about.differs.3':
    'The algorithm has no terms. The attempt numbers in the summary are assigned by the simulator.',
};

/** All English texts of the Garcia-Molina variant, by translation key. */
export const garciaMolinaEnglishTexts: { readonly [key: string]: string } = {
  toWin: 'A node wins once every lower node has halted or timed out.',
  ...labels,
  ...roleChangeReasons,
  ...bullyWinReasonTexts,
  ...helpTexts,
  ...aboutTexts,
};
