/**
 * What Bully says, in English. Keys are used by `face.ts`, `sentences.ts`, `params.ts`, `presets.ts`.
 * Templates in double braces; every value comes from the step that is told.
 */
import { electedTexts } from './electedBy';

const words = {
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

/** Why a role changed. */
const why = {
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
  'why.seated': 'the scenario starts with a coordinator in place',
};

const starting = {
  'say.start':
    '{{node}} starts up and sends ELECTION to every node with a higher ID ({{higher}}). It waits {{okMs}} ms for an OK.',
  'say.restart':
    '{{node}} restarts and sends ELECTION to every node with a higher ID ({{higher}}). It waits {{okMs}} ms for an OK.',
  'say.startsHighest.first':
    '{{node}} starts up. It has the highest ID, so it declares itself coordinator and sends COORDINATOR to {{told}}.',
  'say.startsHighest.first.alone':
    '{{node}} starts up. It is the only node, so it declares itself coordinator.',
  'say.startsHighest.again':
    '{{node}} restarts. It has the highest ID, so it declares itself coordinator and sends COORDINATOR to {{told}}.',
  'say.startsHighest.again.alone':
    '{{node}} restarts. It is the only node, so it declares itself coordinator.',
  'say.seatedLeader': '{{node}} is already the coordinator when the run starts.',
  'say.seatedFollower': '{{node}} is already following {{leader}} when the run starts.',
};

const detection = {
  'say.ping':
    '{{node}} sends PING to its coordinator, {{leader}}. If no PONG arrives within {{pingMs}} ms, it will suspect a crash.',
  'say.pong': '{{node}} replies to {{from}} with PONG to show that it is alive.',
  'say.noPong':
    '{{node}} ignores the PING from {{from}}, because it now follows {{leader}} and is not the coordinator.',
  'say.alive': '{{node}} receives PONG from its coordinator, {{from}}, and remains a follower.',
  'say.latePong': '{{node}} ignores a late PONG from {{from}}.',
  'say.silent.asks':
    '{{node}} gets no PONG from {{leader}} within {{pingMs}} ms and suspects a crash. It sends ELECTION to every higher node ({{higher}}).',
  'say.silent.wins':
    '{{node}} gets no PONG from {{leader}} within {{pingMs}} ms. It has the highest ID, so it sends COORDINATOR to {{told}}.',
  'say.suspects.asks':
    '{{node}} suspects that {{leader}} has crashed. It sends ELECTION to every higher node ({{higher}}) and waits {{okMs}} ms for an OK.',
  'say.suspects.wins':
    '{{node}} suspects that {{leader}} has crashed. It has the highest ID, so it sends COORDINATOR to {{told}}.',
  'say.suspects.busy': '{{node}} is already holding an election.',
  'say.suspectsItself.asks':
    '{{node}} gives up its role as coordinator and sends ELECTION to every node with a higher ID ({{higher}}).',
  'say.suspectsItself.wins':
    '{{node}} has the highest ID and remains the coordinator. It resends COORDINATOR to {{told}}.',
  'say.suspectsItself.wins.alone': '{{node}} is the only node and remains the coordinator.',
  'say.shortcut':
    '{{node}} suspects {{leader}}, the only node with a higher ID. It skips the election and sends COORDINATOR to {{told}}.',
  'say.shortcut.alone':
    '{{node}} suspects {{leader}}, the only node with a higher ID. It skips the election and declares itself coordinator.',
};

const election = {
  'say.asked.asks':
    '{{node}} replies OK to {{from}} and takes over the election. It sends ELECTION to every node with a higher ID ({{higher}}).',
  'say.asked.wins':
    '{{node}} replies OK to {{from}}. It has the highest ID, so it sends COORDINATOR to {{told}}.',
  'say.asked.busy':
    '{{node}} replies OK to {{from}}. It is already holding an election of its own.',
  'say.incumbent':
    '{{node}} is already the coordinator, so it replies to {{from}} with COORDINATOR.',
  'say.askedLate':
    '{{node}} replies OK to {{from}}. It does not start an election, because {{leader}} has just been announced as coordinator.',
  'say.askedLateLeader':
    '{{node}} replies OK to {{from}}. It does not start an election, because it has just announced itself as coordinator.',
  'say.answered':
    '{{node}} receives OK from {{from}}, which has a higher ID. It now waits {{coordMs}} ms for a COORDINATOR message.',
  'say.answeredAgain':
    '{{node}} receives another OK, from {{from}}, and keeps waiting for a COORDINATOR message.',
  'say.answeredTooLate':
    'The OK from {{from}} arrives {{lateMs}} ms after {{node}} declared itself coordinator, too late to have any effect.',
  'say.answeredTooLate.rival':
    'The OK from {{from}} arrives {{lateMs}} ms after {{node}} declared itself coordinator. Unless {{from}} receives an OK, it will do the same.',
  'say.answeredTooLate.both':
    'The OK from {{from}} arrives {{lateMs}} ms too late. Both {{node}} and {{from}} have declared themselves coordinator.',
  'say.answeredInVain':
    '{{node}} ignores the OK from {{from}}, because it already has a coordinator.',
  'say.deadline':
    '{{node}} reaches its deadline. A message that arrives at this instant still counts.',
  'say.silence':
    '{{node}} receives no OK within {{okMs}} ms, so it declares itself coordinator and sends COORDINATOR to {{told}}.',
  'say.silence.alone':
    '{{node}} receives no OK within {{okMs}} ms, so it declares itself coordinator. There is no node with a lower ID to notify.',
  'say.silence.byHand':
    '{{node}} is forced to stop waiting for an OK. It declares itself coordinator and sends COORDINATOR to {{told}}.',
  'say.silence.byHand.alone':
    '{{node}} is forced to stop waiting for an OK and declares itself coordinator. There is no node with a lower ID to notify.',
  'say.noNews.byHand':
    '{{node}} is forced to stop waiting for a COORDINATOR message. It resends ELECTION to every higher node ({{higher}}).',
  'say.noNews':
    '{{node}} received an OK but no COORDINATOR message within {{coordMs}} ms. It resends ELECTION to every higher node ({{higher}}).',
  'say.accept':
    '{{node}} accepts {{from}} as coordinator, because {{from}} has a higher ID than {{node}}.',
  'say.acceptAgain': '{{node}} receives COORDINATOR from {{from}}, which it already follows.',
  'say.change':
    '{{node}} switches from {{old}} to {{from}}, because {{from}} sent COORDINATOR and has a higher ID than {{node}}.',
  'say.gives':
    '{{node}} receives COORDINATOR from {{from}}, which has a higher ID, and steps down.',
  'say.bullies.asks':
    '{{node}} rejects {{from}} as coordinator, because its own ID is higher. It sends ELECTION to {{higher}}.',
  'say.bullies.wins':
    '{{node}} rejects {{from}} as coordinator. It has the highest ID, so it sends COORDINATOR to {{told}}.',
  'say.bullies.busy':
    '{{node}} rejects {{from}} as coordinator, because its own ID is higher. It is already holding an election.',
};

const panel = {
  'param.okWaitMs':
    'How long a node waits for an OK before it declares itself coordinator. To be safe, this must be at least one round trip (two message delays).',
  'param.coordinatorWaitMs':
    'How long a node that has received an OK waits for a COORDINATOR message before it starts a new election.',
  'param.pingEveryMs': 'How often each follower pings the coordinator.',
  'param.pingWaitMs':
    'How long a follower waits for a PONG before it suspects that the coordinator has crashed.',
  'param.shortcut':
    'If the suspected coordinator is the only node with a higher ID, a node declares itself coordinator without sending ELECTION.',
  'param.announceTo':
    'Which nodes receive the COORDINATOR message: only those with lower IDs, or all nodes.',
  'param.incumbent':
    'How the current coordinator responds to ELECTION: by holding a new election, or by simply replying with COORDINATOR.',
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

/** What it assumes, and where it differs from its source; the README says more. */
const about = {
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

/** The English texts of Bully by key. */
export const en: { readonly [key: string]: string } = {
  toWin: 'A node wins if no node with a higher ID replies.',
  ...words,
  ...why,
  ...electedTexts,
  ...starting,
  ...detection,
  ...election,
  ...panel,
  ...about,
};
