/** English caption templates for a cluster that is stuck, and for the end of a run. */

/** Votes that were cast before the fault can still elect a node, but it cannot work as the leader. */
const NO_LEADER = 'there can be no working {{leaderWord}}.';
const NO_PROGRESS =
  '{{leader, Node}} believes it is still the {{leaderWord}} but cannot make progress.';
const NO_SIDE = 'side of the partition has a majority ({{needed}} of {{total}} {{group}})';
const NO_TWO_WAY = 'No node both reaches and hears a majority ({{needed}} of {{total}} {{group}})';

function createQuorumTemplates(key: string, missing: string, able: string): Record<string, string> {
  const all: Record<string, string> = {};
  for (const [form, verb] of Object.entries({ one: 'is', other: 'are' })) {
    const few = `{{count}} of {{total}} {{group}} ${verb} ${able}`;
    all[`endMajority${key}_${form}`] =
      `With {{missing, node}} ${missing}, only ${few}. A majority is {{needed}}, so ${NO_LEADER}`;
    all[`endMajority${key}Led_${form}`] = `Only ${few}, but {{needed}} are needed. ${NO_PROGRESS}`;
  }
  return all;
}

/** Templates that explain why a run is stuck. A button next to the text offers a fix. */
const deadEndTemplates = {
  endAllDown: 'All nodes are down, so there can be no {{leaderWord}} until one restarts.',
  endAllDownEligible:
    'All eligible nodes are down, so there can be no {{leaderWord}} until one restarts.',
  endAllPaused:
    'All live nodes are paused, so there can be no working {{leaderWord}} until one resumes.',
  endAllPausedEligible:
    'All live eligible nodes are paused, so there can be no working {{leaderWord}} until one resumes.',
  endGroupDown: `With {{missing, node}} down, ${NO_LEADER}`,
  endGroupPaused: `With {{missing, node}} unavailable, ${NO_LEADER}`,
  ...createQuorumTemplates('Down', 'down', 'up'),
  ...createQuorumTemplates('Paused', 'unavailable', 'running'),
  endMajorityStalled:
    'Only {{count}} of {{total}} {{group}} can respond, but {{needed}} are needed. The disk of {{node, node}} is stalled.',
  endMajorityCut: `No ${NO_SIDE}, so ${NO_LEADER}`,
  endMajorityCutDown: `With {{missing, node}} down, no ${NO_SIDE}, so ${NO_LEADER}`,
  endMajorityCutLed: `No ${NO_SIDE}. ${NO_PROGRESS}`,
  endMajorityCutOneWay: `${NO_TWO_WAY}, so ${NO_LEADER}`,
  endMajorityCutOneWayLed: `${NO_TWO_WAY}. ${NO_PROGRESS}`,
  endServersCut: `No live client can exchange messages with a server, so ${NO_LEADER}`,
  endUntil: 'The scenario has ended.',
  endRingBroken: 'The ring is broken at {{node, node}}, so no election can finish.',
  endAnswerLost:
    'There is no {{leaderWord}}. {{node, Node}} is down, and the other nodes do not retry.',
  endNoRetry:
    'There is no {{leaderWord}}. {{node, Node}} is down, and this algorithm does not tolerate crashes.',
  endLinkLost:
    'There is no {{leaderWord}}, and a link is down. No node will retry, even after the network heals.',
  endMessageLost:
    'There is no {{leaderWord}}. A message was lost, and no node resends it: this algorithm assumes reliable channels.',
  endQuiet: 'There is no {{leaderWord}}, and no events remain that could change that.',
  endQuietLed: 'No events remain. {{node, Node}} is the {{leaderWord}}{for} because {{why}}.',
  endQuietLeader: 'No events remain. {{node, Node}} is the {{leaderWord}}.',
  endQuietBelieved: 'No events remain. {{node, Node}} believes it is the {{leaderWord}}.',
  endQuietTwo:
    'No events remain. {{node, Node}} and {{other, node}} both believe they are the {{leaderWord}}.',
  endQuietMany: 'No events remain. {{nodes, Node}} all believe they are the {{leaderWord}}.',
  endHeld: 'All remaining events are on hold. Nothing will happen until you release one.',
  endGuardInstant:
    'The run stopped because it reached the limit of 10,000 events at a single instant.',
  endGuardEvents: 'The run stopped because it reached the limit of 5,000,000 events.',
  endGuardMessages:
    'The run stopped because it reached the limit of 100,000 messages in flight. Reduce duplication or delay, or resume paused nodes sooner.',
  endError: 'The run stopped because of a simulator error: {{detail}}',
};

/** Templates for the end of a run, used in key events and on the leader bar. */
const runEndTemplates = {
  endedUntil: 'The scenario has ended.',
  endedQuiet: 'No events remain, so nothing will change from here on.',
  endedHeld: 'All remaining events are on hold.',
  endedGuardInstant:
    'The run stopped because it reached the limit of 10,000 events at a single instant.',
  endedGuardEvents: 'The run stopped because it reached the limit of 5,000,000 events.',
  endedGuardMessages: 'The run stopped because it reached the limit of 100,000 messages in flight.',
  endedProgramError: 'The program has an error. {{detail}}',
  endedError: 'The run stopped because of a simulator error: {{detail}}',
};

export const stuckClusterCaptionTexts: { readonly [key: string]: string } = {
  ...deadEndTemplates,
  ...runEndTemplates,
};
