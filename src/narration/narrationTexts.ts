/**
 * English i18next templates for captions. A key ending in `In` includes the term or ballot, as in
 * "term 2". A key ending in `Robs` names a leader that lost its majority.
 */
import type { Texts } from '../engine/protocol';
import { COMMAND_SKIP_REASONS } from '../engine/commands/skipReasons';
import { commandCaptionTexts } from './captions/commandCaptionTexts';
import { stuckClusterCaptionTexts } from './cluster-status/stuckClusterTexts';
import { leaderConflictCaptionTexts } from './cluster-status/leaderConflictTexts';
import { stepCaptionTexts } from './captions/genericStepCaptionTexts';
import { electionCaptionTexts } from './captions/electionCaptions';
import { roundSummaryTexts } from './rounds/roundSummaryTexts';

/**
 * Templates for property violations. Only an unexpected violation, which indicates a bug, names the
 * property. Under a What if? switch it does so in words, because a student has not seen the ID.
 */
const violationTexts = {
  broken: 'Property {{id}} is violated: {{why}}.',
  brokenByBug: 'The bug breaks {{name}}: {{why}}.',
  brokenLesson: '{{why}}.',
};

/** Templates for the state of the cluster and of single nodes. */
const stateTexts = {
  downFromStart: 'The run begins with {{node, node}} down.',
  downFromStartMany: 'The run begins with {{nodes, node}} down.',
  leaderDownFromStart: 'The run begins after the {{leaderWord}}, {{node, node}}, has crashed.',
  leaderDownFromStartMany:
    'The run begins with {{nodes, node}} down, including the {{leaderWord}}, {{leader, node}}.',
  stateAllDown: 'All nodes are down.',
  stateAllDownEligible: 'All eligible nodes are down.',
  stateAgreed: '{{node, Node}} is the {{leaderWord}}{for}, and all nodes agree.',
  stateAgreedUp: '{{node, Node}} is the {{leaderWord}}{for}, and all live nodes agree.',
  stateAllButOne:
    '{{node, Node}} is the {{leaderWord}}{for}, but {{other, node}} is not following it.',
  stateAllBut:
    '{{node, Node}} is the {{leaderWord}}{for}, but {{others, node}} are not following it.',
  stateAgreedCut:
    '{{node, Node}} is the {{leaderWord}}{for}, and all live nodes follow it even though some links are down.',
  stateApart:
    '{{node, Node}} is the {{leaderWord}}{for}, but {{others, node}} cannot communicate with {{whom, node}}.',
  stateApartFew:
    '{{node, Node}} is the {{leaderWord}}{for}, but {{others, node}} cannot communicate with it. A minority ({{count}} of {{total}}) cannot elect a new {{leaderWord}}.',
  stateAlone: '{{node, Node}} is the {{leaderWord}}{for} because it is the only node.',
  statePausedLeader: 'There is no working {{leaderWord}} because {{node, node}} is paused.',
  leadsBy: '{{node, Node}} is the {{leaderWord}}{for} because {{why}}.',
  leadsFromStart: '{{node, Node}} is the initial {{leaderWord}}{for} because {{why}}.',
  startsLed: '{{node, Node}} is the initial {{leaderWord}}.',
  stateMinority:
    '{{node, Node}} believes it is still the {{leaderWord}}{for}, but it can reach only {{reached}} of {{total}} nodes (a majority is {{needed}}).',
  stateOneWay: '{{node, Node}} believes it is the {{leaderWord}}{for}, but it {{links}}.',
  stateLostMajority:
    '{{node, Node}} believes it is still the {{leaderWord}}{for}, but it has lost its majority.',
  stateUnbacked:
    '{{node, Node}} believes it is the {{leaderWord}}, but the service does not recognize it, so there is no working {{leaderWord}}.',
  stateUnserved:
    'There is no working {{leaderWord}} because {{node, node}} cannot reach a server that is serving.',
  stateCutOff:
    '{{node, Node}} believes it is the {{leaderWord}}{for}, but it can reach only {{reached}} of {{total}} live nodes.',
  stateNoPrimary: '{{node, Node}} is the {{leaderWord}}, but no client is working as the primary.',
  stateTwoPrimaries:
    '{{node, Node}} is the {{leaderWord}}, but {{clients, node}} each act as the primary.',
  longOutage:
    'There has been no working {{leaderWord}} for at least {{span, duration}}, after {{count}} attempts.',
  stateLapsed:
    '{{node, Node}} believes it is still the {{leaderWord}}, but it has lost its lease, so there is no working {{leaderWord}}.',
  sleeps:
    '{{node, Node}} believes it is the {{leaderWord}}, but it is paused. When it resumes, {{what}}.',
  sleepsLed:
    '{{leader, Node}} is the {{leaderWord}}, but {{node, node}} is paused and believes it is still the {{leaderWord}}. When {{node, node}} resumes, {{what}}.',
  hangs:
    'There is no {{leaderWord}}, and {{node, node}} cannot respond because its disk is stalled.',
  hangsSoon:
    '{{node, Node}} is the {{leaderWord}}, but its disk is stalled, so it will block on its next write.',
  hangsSoonLed:
    '{{leader, Node}} is the {{leaderWord}}. {{node, Node}} has a stalled disk and will block on its next write.',
  unawareAsks:
    'There is no {{leaderWord}}. {{node, Node}} does not know that it is no longer a voter, and its elections may disrupt the cluster.',
  unaware:
    '{{leader, Node}} is the {{leaderWord}}. {{node, Node}} does not know that it is no longer a voter, so it may still start elections.',
  hangsLed:
    '{{leader, Node}} is the {{leaderWord}}, but {{node, node}} cannot respond because its disk is stalled.',
  stateElected: '{{node, Node}} has been elected{for} and is notifying the other nodes.',
  hasWon:
    '{{node, Node}} has been elected{for} because {{why}}. It is now notifying the other nodes.',
  stateChoosing: 'There is no {{leaderWord}} yet, but an election is in progress. {{how}}',
  nodeGroupAll: 'nodes',
  nodeGroupVoters: 'voters',
  nodeGroupServers: 'servers',
  nodeGroupReachable: 'reachable nodes',
  stateUnheard:
    '{{node, Node}} believes it is the {{leaderWord}}{for}, and {{count}} of {{total}} {{among}} agree.',
  stateUnheardByAll:
    '{{node, Node}} believes it is the {{leaderWord}}{for}, but no other node follows it.',
  stateCandidate:
    'There is no {{leaderWord}} yet, but {{nodes, node}} is trying to get elected. {{how}}',
  stateCandidates:
    'There is no {{leaderWord}} yet, but {{nodes, node}} are trying to get elected. {{how}}',
  undecided: 'The outcome has not been decided yet.',
  serversDecide: 'The service decides which candidate becomes the {{leaderWord}}.',
  stateSomeBelieve:
    'There is no {{leaderWord}}, but {{nodes, node}} consider {{leader, node}} to be the {{leaderWord}}.',
  stateSomeBelieveDown:
    'There is no {{leaderWord}} because {{leader, node}} is down, but {{nodes, node}} still follow it.',
  stateOneBelieves:
    'There is no {{leaderWord}}, but {{node, node}} considers {{leader, node}} to be the {{leaderWord}}.',
  stateOneBelievesDown:
    'There is no {{leaderWord}} because {{leader, node}} is down, but {{node, node}} still follows it.',
  newLeaderDown: 'However, {{node, node}} is down.',
  stateStale: 'There is no {{leaderWord}}, but some nodes still follow {{leaders, node}}.',
  stateLeaderless: 'There is no {{leaderWord}}.',
  stateNobodyAgain: 'There is no {{leaderWord}}, and no node has started a new election yet.',
  stateNobody: 'There is no {{leaderWord}}, and no node has started an election yet.',
  held: "There is no {{leaderWord}}, and {{node, node}}'s {{what}} blocks all other candidates for about {{left, duration}} more, unless it is renewed or released.",
  heldDown:
    'There is no {{leaderWord}} because {{node, node}} is down, and its {{what}} blocks all other candidates for about {{left, duration}} more.',
  heldOld:
    "There is no {{leaderWord}}, and {{node, node}}'s old {{what}} blocks all candidates for about {{left, duration}} more. Even {{node, node}} must wait, because it now counts as a new client.",
  heldBack:
    'There is no {{leaderWord}}, and the {{what}} is unavailable for about {{left, duration}} more in case its previous holder is still working.',
  leadsApart:
    '{{node, Node}} still believes that it leads, but it cannot reach {{servers, node}}, so there is no working {{leaderWord}}.',
  leadsApartUntil:
    '{{node, Node}} still believes that it leads, but it cannot reach {{servers, node}}, so there is no working {{leaderWord}}. Without a renewal, it can be replaced in about {{left, duration}}.',
  leadsFew:
    '{{node, Node}} still holds its lease. It can reach only {{reached}} of {{total}} nodes but needs {{needed}} to renew it.',
  leadsFewUntil:
    '{{node, Node}} holds its lease for about {{left, duration}} more. It can reach only {{reached}} of {{total}} nodes but needs {{needed}} to renew it.',
  turnUntaken:
    'There is no {{leaderWord}} yet because {{node, node}} has not learned that it has won.',
  turnOver:
    'There is no {{leaderWord}} because {{node, node}} has stepped down, although the service still lists it as the {{leaderWord}}.',
  serversChoose:
    'There is no {{leaderWord}} because the servers are still holding their own election.',
  serversWait:
    'There is no {{leaderWord}} because the servers must first hold their own election. {{node, Node}} is due to start it in about {{left, duration}}.',
  serverStarts:
    'There is no {{leaderWord}} because the server, {{node, node}}, has just started and will not be ready for about {{left, duration}} more.',
  firstToAsk:
    'There is no {{leaderWord}} yet, and {{node, node}} is due to time out first, within {{left, duration}}.',
  votes:
    'There is no {{leaderWord}} yet because {{node, node}} needs {{needed}} votes and has only {{count}} so far.',
  votesDown:
    'There is no {{leaderWord}} yet because {{node, node}} needs {{needed}} votes and has only {{count}}, with {{others, node}} down.',
  votesApart:
    'There is no {{leaderWord}} yet because {{node, node}} needs {{needed}} votes and has only {{count}}. Its requests do not reach {{others, node}}.',
  votesDeaf:
    'There is no {{leaderWord}} yet because {{node, node}} needs {{needed}} votes and has only {{count}}. Its requests reach {{others, node}}, but the replies cannot get back.',
  votesOfEach:
    'There is no {{leaderWord}} yet, and the candidates disagree about the membership. So far, {{counts}}.',
  votesOfMany:
    'There is no {{leaderWord}} yet because a candidate needs {{needed}} votes, and so far {{counts}}.',
  stateVacant: 'There is no {{leaderWord}} yet.',
  nodeDown: 'down',
  nodeRole: '{{role}}',
  nodeBadge: '{{word}} {{value}}',
  nodeKnowsNobody: 'no known {{leaderWord}}',
  nodeThinksItLeads: 'believes it is the {{leaderWord}}',
  nodeFollows: 'follows {{leader, node}}',
  nodePaused: 'paused',
  nodeWriting: 'writing to disk',
  nodeClockFast: 'clock {{rate}}% fast',
  nodeClockSlow: 'clock {{rate}}% slow',
};

/** Passes through the scenario author's text for a highlight. */
const highlightTexts = { point: '{{say}}' };

/** Reasons for the current Auto playback speed. */
const speedReasonTexts = {
  paceElection: 'slowed for an election',
  scenarioBegins: 'The scenario begins.',
  paceMessage: 'slowed for a message',
  paceHeld: 'events on hold',
};

/** Reasons why a command had no effect. */
const skippedCommandTexts = Object.fromEntries(
  Object.entries(COMMAND_SKIP_REASONS).map(([why, { sentence }]) => [`missed.${why}`, sentence]),
);

/** Expands each template with `{for}` into one without the term or ballot, and an `In` one with it. */
function expandTerms(texts: Texts): Texts {
  const all: { [key: string]: string } = {};
  for (const [key, text] of Object.entries(texts)) {
    all[key] = text.replace('{for}', '');
    if (all[key] === text) continue;
    all[key.replace(/(_one|_other)?$/, 'In$1')] = text.replace(
      '{for}',
      ' for {{word}} {{attempt}}',
    );
  }
  return all;
}

export const narrationTexts: Texts = expandTerms({
  ...electionCaptionTexts,
  ...stateTexts,
  ...speedReasonTexts,
  ...commandCaptionTexts,
  ...skippedCommandTexts,
  missedScripted: 'The scenario’s “{{command}}” command is skipped because {{why}}.',
  refused: 'The request to {{node, node}} has no effect because {{why}}.',
  ...leaderConflictCaptionTexts,
  ...stuckClusterCaptionTexts,
  ...violationTexts,
  ...stepCaptionTexts,
  ...roundSummaryTexts,
  ...highlightTexts,
});
