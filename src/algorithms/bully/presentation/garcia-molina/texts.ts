/**
 * What the paper's own Bully says, in English. Keys are used by `face.ts`, `sentences.ts`, `params.ts`;
 * those of the examples are shared with the textbook's variant.
 */
import { electedTexts } from '../electedBy';

const words = {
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

/** Why a role changed. */
const why = {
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
  'why.seated': 'the scenario starts with a coordinator in place',
};

/** What brought an election about, by key. */
const CAUSES: readonly (readonly [cause: string, because: string])[] = [
  ['first', '{{node}} starts up.'],
  ['again', '{{node}} restarts with no saved state.'],
  ['silentCoordinator', '{{node}} gets no reply from {{c}} and suspects a crash.'],
  ['doubts', '{{node}} suspects that {{c}} has crashed.'],
  ['made', '{{node}} is forced to start an election.'],
  ['notNormal', '{{node}} learns that {{from}} is not in the NORMAL state.'],
  ['lostOne', '{{node}} gets no reply from {{down}} and starts over.'],
  ['standstill', '{{node}} times out waiting for the election to finish.'],
];

/** One text for each cause: the cause, then what is done. `never`: what cannot bring that about. */
function after(
  action: string,
  what: string,
  never: readonly string[] = [],
): { readonly [key: string]: string } {
  return Object.fromEntries(
    CAUSES.filter(([cause]) => !never.includes(cause)).map(([cause, because]) => [
      `say.${action}.${cause}`,
      `${because} ${what}`,
    ]),
  );
}

const election = {
  ...after('asks', 'It sends AreYouThere to each higher node, starting with {{to}}.'),
  // Nobody halts the highest, so that it never stands still.
  ...after(
    'halts',
    'It has the highest ID, so it sends Halt to each lower node, starting with {{to}}.',
    ['standstill'],
  ),
  'say.halts.silence':
    '{{node}} gets no reply from any higher node, so it sends Halt to each lower node, starting with {{to}}.',
  // The only node has nobody to miss, to hear of or to wait for.
  ...after('alone', 'It is the only node, so it becomes the coordinator.', [
    'silentCoordinator',
    'doubts',
    'notNormal',
    'lostOne',
    'standstill',
  ]),
  'say.alone.silence':
    '{{node}} gets no reply from any higher node and has the lowest ID. It becomes the coordinator with no followers.',
  'say.seatedLeader': '{{node}} is already the coordinator when the run starts.',
  'say.seatedFollower': '{{node}} is already following {{c}} when the run starts.',
  'say.higherThere':
    '{{from}} replies and has a higher ID, so {{node}} leaves the election to {{from}}.',
  'say.higherSilent':
    '{{node}} gets no reply from {{down}} and assumes it is down. It sends AreYouThere to {{to}} next.',
  'say.stopped': '{{from}} confirms that it has halted, so {{node}} sends Halt to {{to}} next.',
  'say.lowerSilent':
    '{{node}} gets no reply from {{down}} and assumes it is down. It sends Halt to {{to}} next.',
  'say.appoints':
    '{{from}} is the last node to halt, so {{node}} wins. It sends NewCoordinator to each halted node, starting with {{to}}.',
  'say.appointsAfterSilence':
    '{{down}} is the last node and does not reply, so {{node}} wins. It sends NewCoordinator to each halted node, starting with {{to}}.',
  'say.allBelowSilent':
    '{{node}} gets no reply from any lower node. It becomes the coordinator with no followers.',
  'say.agrees':
    '{{from}} acknowledges the announcement, so {{node}} sends NewCoordinator to {{to}} next.',
  'say.handsOut':
    '{{from}} is the last node to acknowledge NewCoordinator. Now {{node}} sends the task in a Ready message, starting with {{to}}.',
  'say.isReady': '{{from}} acknowledges the task, so {{node}} sends Ready to {{to}} next.',
  'say.begins':
    '{{from}} is the last node to acknowledge Ready. Normal operation begins with {{node}} as coordinator.',
};

const called = {
  'say.here': '{{node}} replies to AreYouThere from {{from}} to show that it is alive.',
  'say.normal':
    '{{node}} reports to {{from}} that it is in the NORMAL state. Any other state would trigger an election.',
  'say.notNormal':
    '{{node}} reports to {{from}} that it is not in the NORMAL state. Its current state is {{s}}.',
  'say.halted': '{{node}} receives Halt from {{from}} and stops working.',
  'say.halted.leader': '{{node}} receives Halt from {{from}} and steps down as coordinator.',
  'say.halted.candidate': '{{node}} receives Halt from {{from}} and abandons its own election.',
  'say.accepts': '{{node}} accepts {{from}}, the node that halted it, as its coordinator.',
  'say.refuses':
    '{{node}} does not accept {{from}} as its coordinator, because it is not waiting for NewCoordinator from {{from}}.',
  'say.refuses.nobody':
    '{{node}} does not accept {{from}} as its coordinator, because it has not been halted since it started up.',
  'say.works': '{{node}} receives its task from {{from}} and enters the NORMAL state.',
  'say.noTask': '{{node}} ignores the task from {{from}}, which is not its coordinator.',
  'say.late': '{{node}} ignores a late reply from {{from}}.',
};

const watching = {
  'say.checks':
    '{{node}} begins its periodic check. It sends AreYouNormal to each node, starting with {{to}}.',
  'say.isNormal': '{{from}} reports NORMAL, so {{node}} sends AreYouNormal to {{to}} next.',
  'say.allNormal':
    '{{from}} reports NORMAL, and {{node}} has now checked every node. No election is needed.',
  'say.checkSilent':
    '{{node}} gets no reply from {{down}} and assumes it is down. No election is needed, so it sends AreYouNormal to {{to}} next.',
  'say.checkEnds':
    '{{node}} gets no reply from {{down}} and assumes it is down. It has now checked every node, and no election is needed.',
  'say.deadline':
    '{{node}} reaches its deadline. A message that arrives at this instant still counts.',
  'say.misses':
    '{{node}} has not heard from its coordinator recently, so it sends AreYouThere to {{c}}.',
  'say.there': '{{from}} confirms that it is alive, so {{node}} keeps it as coordinator.',
};

const panel = {
  'param.okWaitMs':
    'How long a node waits for a reply before it assumes that the other node is down. To be safe, this must be at least one round trip (two message delays).',
  'param.coordinatorWaitMs':
    'How long a node waits in the ELECTION state before it starts an election of its own.',
  'param.pingEveryMs':
    'How often the coordinator sends AreYouNormal to the other nodes. A follower that hears nothing for this long plus okWaitMs sends AreYouThere to the coordinator.',
  'param.pingWaitMs': 'How long a follower waits for the coordinator to reply to AreYouThere.',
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

/** What it assumes, and where it differs from its source; the README says more. */
const about = {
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

/** The English texts of the paper's variant by key. */
export const en: { readonly [key: string]: string } = {
  toWin: 'A node wins once every lower node has halted or timed out.',
  ...words,
  ...why,
  ...electedTexts,
  ...election,
  ...called,
  ...watching,
  ...panel,
  ...about,
};
