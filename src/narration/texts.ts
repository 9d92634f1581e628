/**
 * What this room says, in English: i18next templates by key, for the namespace `narration`. Keys that
 * end in `In` are the same sentence with the algorithm's word and number of the try ("term 2"); keys
 * that end in `Robs` add the leader that lost its majority by a fault.
 */
import { MISSED } from '../engine/missed';
import { commandTexts } from './commandTexts';
import { endTexts } from './endTexts';
import { rivalTexts } from './rivalTexts';
import { stepTexts } from './stepTexts';
import { turnTexts } from './turnPhrase';

/** What broke: a lesson is told by what happened, a fault of the program by the check as well. */
const broken = {
  broken: 'This must never happen ({{id}}): {{why}}.',
  brokenLesson: '{{why}}.',
};

/** How things stand. */
const states = {
  stateAllDown: 'Every node is down.',
  stateAgreed: '{{node}} leads; everyone agrees.',
  stateAgreedIn: '{{node}} leads in {{word}} {{attempt}}; everyone agrees.',
  stateAgreedUp: '{{node}} leads; everyone who is up agrees.',
  stateAgreedUpIn: '{{node}} leads in {{word}} {{attempt}}; everyone who is up agrees.',
  stateAllButOne: '{{node}} leads; only {{other}} does not follow it now.',
  stateAllButOneIn:
    '{{node}} leads in {{word}} {{attempt}}; only {{other}} does not follow it now.',
  stateAllBut: '{{node}} leads; {{others}} do not follow it now.',
  stateAllButIn: '{{node}} leads in {{word}} {{attempt}}; {{others}} do not follow it now.',
  stateAgreedCut: '{{node}} leads. Links are cut, but every candidate still follows it.',
  stateAgreedCutIn:
    '{{node}} leads in {{word}} {{attempt}}. Links are cut, but every candidate still follows it.',
  stateApart: '{{node}} leads. {{others}} cannot talk with {{whom}}.',
  stateApartIn: '{{node}} leads in {{word}} {{attempt}}. {{others}} cannot talk with {{whom}}.',
  stateApartFewIn:
    '{{node}} leads in {{word}} {{attempt}}. {{others}} cannot talk with it, and {{count}} of {{total}} cannot elect another.',
  stateApartFew:
    '{{node}} leads. {{others}} cannot talk with it, and {{count}} of {{total}} cannot elect another.',
  stateAlone: '{{node}} leads: it is the only node.',
  stateAloneIn: '{{node}} leads in {{word}} {{attempt}}: it is the only node.',
  statePausedLeader: '{{node}} leads, but it is paused.',
  statePausedLeaderIn: '{{node}} leads in {{word}} {{attempt}}, but it is paused.',
  leadsBy: '{{node}} leads: {{why}}.',
  leadsByIn: '{{node}} leads: {{why}} in {{word}} {{attempt}}.',
  leadsPaused: '{{node}} leads, because {{why}}, but it is paused and does nothing.',
  leadsPausedIn:
    '{{node}} leads, because {{why}} in {{word}} {{attempt}}, but it is paused and does nothing.',
  leadsFromStart: '{{node}} leads from the start: {{why}}.',
  leadsFromStartIn: '{{node}} leads from the start: {{why}} in {{word}} {{attempt}}.',
  whyGiven: 'the scenario begins so',
  whyFromStart: 'it was the leader when the run began',
  stateMinority:
    '{{node}} still believes it leads, but reaches only {{reached}} of {{total}} nodes and needs {{needed}}.',
  stateMinorityIn:
    '{{node}} still believes it leads {{word}} {{attempt}}, but reaches only {{reached}} of {{total}} nodes and needs {{needed}}.',
  stateLostMajority: '{{node}} still believes it leads, but it has lost its majority.',
  stateLostMajorityIn:
    '{{node}} still believes it leads {{word}} {{attempt}}, but it has lost its majority.',
  stateUnbacked:
    '{{node}} still believes it leads, but the servers no longer back it: nobody really leads.',
  stateLapsed:
    '{{node}} still believes it leads, but its lease no longer holds: nobody really leads.',
  sleeps: '{{node}} leads, but it is paused. When it wakes up, {{what}}.',
  sleepsLed:
    '{{leader}} leads. {{node}} still believes it leads: it is paused, and when it wakes up {{what}}.',
  hangs: 'Nobody leads. The disk of {{node}} is stuck, so it answers nobody.',
  hangsSoon:
    '{{node}} leads. Its disk is stuck: it will stop as soon as it has something to write.',
  hangsSoonLed:
    '{{leader}} leads. The disk of {{node}} is stuck: that node will stop as soon as it has something to write.',
  unawareAsks:
    'Nobody leads. {{node}} is no voter any more and does not know it, so it goes on asking for votes: each newer term ends a leader.',
  unaware:
    '{{leader}} leads. {{node}} is no voter any more and does not know it, so it can still begin elections.',
  hangsLed: '{{leader}} leads. The disk of {{node}} is stuck, so it answers nobody.',
  stateElected: '{{node}} is elected and tells the others.',
  stateElectedIn: '{{node}} is elected in {{word}} {{attempt}} and tells the others.',
  hasWon: '{{node}} has won, and leads once the others know: {{why}}.',
  hasWonIn: '{{node}} has won, and leads once the others know: {{why}} in {{word}} {{attempt}}.',
  nothingNew: 'Nothing new is happening.',
  stateChoosing: 'Nobody leads yet: they are choosing. {{how}}',
  stateUnheard: '{{node}} believes it leads; {{count}} of {{total}} nodes agree.',
  stateUnheardIn:
    '{{node}} believes it leads in {{word}} {{attempt}}; {{count}} of {{total}} nodes agree.',
  stateUnheardByAll: '{{node}} believes it leads, but no other node follows it.',
  stateUnheardByAllIn:
    '{{node}} believes it leads in {{word}} {{attempt}}, but no other node follows it.',
  stateCandidate: 'Nobody leads: {{nodes}} wants to. {{how}}',
  stateCandidates: 'Nobody leads: {{nodes}} want to. {{how}}',
  undecided: 'Nothing is decided yet.',
  serversDecide: 'Only the servers can make one the leader.',
  stateSomeBelieve: 'Nobody leads, but {{nodes}} take {{leader}} for the leader.',
  stateSomeBelieveDown: 'Nobody leads: {{leader}} is down, but {{nodes}} have not noticed yet.',
  stateOneBelieves: 'Nobody leads, but {{node}} takes {{leader}} for the leader.',
  stateOneBelievesDown: 'Nobody leads: {{leader}} is down, but {{node}} has not noticed yet.',
  stateStale: 'Nobody leads, but some nodes still follow {{leaders}}.',
  stateNobody: 'Nobody leads, and nobody has asked to yet.',
  held: 'Nobody leads. The {{what}} of {{node}} runs for another {{left}}: until then nobody else may lead.',
  heldDown:
    'Nobody leads: {{node}} is down, but its {{what}} runs for another {{left}}, and until then nobody else may lead.',
  heldOld:
    'Nobody leads. The old {{what}} of {{node}} runs for another {{left}}: until then nobody may lead, not even {{node}}, which has left it behind and counts as somebody new.',
  heldBack:
    'Nobody leads. Nobody gets the {{what}} for another {{left}}, in case its last holder is still at work.',
  leadsApart: '{{node}} leads, but cannot reach {{servers}}.',
  leadsApartUntil:
    '{{node}} leads, but cannot reach {{servers}}. Unless it can renew, it loses the lead in {{left}} at the latest.',
  leadsFew:
    '{{node}} leads until its lease ends: it reaches only {{reached}} of {{total}} nodes and needs {{needed}} to renew it.',
  leadsFewUntil:
    '{{node}} leads until its lease ends, in {{left}} at the latest: it reaches only {{reached}} of {{total}} nodes and needs {{needed}} to renew it.',
  turnUntaken: 'Nobody leads yet: it is the turn of {{node}}, which has yet to hear of that.',
  turnOver:
    'Nobody leads: {{node}} has given the lead up, but the servers still have it as the leader.',
  serversChoose:
    'Nobody leads: the servers, which make the leader, still choose a head of their own.',
  serversWait:
    'Nobody leads: the servers, which make the leader, have no head yet. If {{node}} hears of none for another {{left}}, it asks to be it.',
  serverStarts:
    'Nobody leads: {{node}}, which makes the leader, has just started and is not ready for another {{left}}.',
  firstToAsk:
    'Nobody leads yet. If {{node}} hears of no leader for another {{left}}, it is the first to ask.',
  votes: 'Nobody leads yet: {{node}} has {{count}} of the {{needed}} votes it needs.',
  votesDown:
    'Nobody leads yet: {{node}} has {{count}} of the {{needed}} votes it needs. Down: {{others}}.',
  votesApart:
    'Nobody leads yet: {{node}} has {{count}} of the {{needed}} votes it needs. Its questions do not reach {{others}}.',
  votesDeaf:
    'Nobody leads yet: {{node}} has {{count}} of the {{needed}} votes it needs. Its questions reach {{others}}, but the answers do not get back.',
  votesOfEach:
    'Nobody leads yet. They disagree on who is a member, and so on how many votes win: {{counts}}.',
  votesOfMany: 'Nobody leads yet: {{needed}} votes are needed, but {{counts}}.',
  stateVacant:
    'Nobody leads: the servers have made nobody leader yet. A node has to ask them for it.',
  nodeDown: 'down',
  nodeRole: '{{role}}',
  nodeBadge: '{{word}} {{value}}',
  nodeKnowsNobody: 'knows no leader',
  nodeThinksItLeads: 'believes that it leads',
  nodeFollows: 'follows {{leader}}',
  nodePaused: 'paused',
  nodeWriting: 'writing to its disk',
  nodeClockFast: 'clock {{rate}} % fast',
  nodeClockSlow: 'clock {{rate}} % slow',
};

/** What a scenario says of its point, in its own words. */
const points = { point: '{{say}}' };

/** Why Auto runs at its pace. */
const paces = {
  paceQuiet: 'quiet',
  paceElection: 'slow: election',
  paceMessage: 'slow: message on its way',
  paceHeld: 'time is held',
};

/** Why a command did nothing. */
const missed = Object.fromEntries(
  Object.entries(MISSED).map(([why, { sentence }]) => [`missed.${why}`, sentence]),
);

export const texts: { readonly [key: string]: string } = {
  ...turnTexts,
  ...states,
  ...paces,
  ...commandTexts,
  ...missed,
  refused: '{{node}} does not carry out the request: {{why}}.',
  ...rivalTexts,
  ...endTexts,
  ...broken,
  ...stepTexts,
  ...points,
};
