/**
 * English caption templates for commands. `detail` comes from `session/describeCommand.ts`. The other templates
 * report changes to nodes and links, with their consequences for the leader.
 */

type Texts = { [key: string]: string };

const advancedCommandTexts: Texts = {
  wipe: '{{node}} crashes and its disk is wiped, so all of its persistent state is lost.',
  wipeMany:
    '{{nodes}} are now down and their disks are wiped, so all of their persistent state is lost.',
  wipeRobs: '{{node}} crashes and its disk is wiped, so {{leader}} loses its majority.',
  wipeManyRobs:
    '{{nodes}} are now down and their disks are wiped, so {{leader}} loses its majority.',
  wipeLeader: '{{node}}, the leader{for}, crashes and its disk is wiped.',
  wipeBeliever: '{{node}}, which believed it was the leader, crashes and its disk is wiped.',
  wipeDown: "{{node}}'s disk is wiped while the node is down.",
  wipeKeep: '{{node}} is now down, and its disk has lost everything except “{{kept}}”.',
  wipeKeepMany: '{{nodes}} are now down, and their disks have lost everything except “{{kept}}”.',
  restartWiped: '{{node}} restarts with an empty disk.',
  restartWipedMany: '{{nodes}} restart, at least one of them with an empty disk.',
  restartWipedLeads:
    '{{node}} restarts with an empty disk and immediately becomes the leader{for}.',
  // Each command has its own key, by which an explanation tells a new kind of step from a repeated one.
  ...Object.fromEntries(
    'act choose clock delay deliver drop duplicate request set timeout unblock unhold'
      .split(' ')
      .map((name) => [`command_${name}`, '{{detail}}.']),
  ),
  setLinks: 'From now on, {{detail}}.',
  block: 'From now on, {{detail}}.',
  hold: 'From now on, {{detail}} until you release them.',
  diskStuck: '{{detail}}, so the node will block on its next write.',
  diskStuckMany: '{{detail}}, so each node will block on its next write.',
};

/** Templates for the most common commands. */
const basicCommandTexts = {
  crash: '{{node}} crashes.',
  crashMany: '{{nodes}} crash.',
  crashRobs: '{{node}} crashes, so {{leader}} loses its majority.',
  crashManyRobs: '{{nodes}} crash, so {{leader}} loses its majority.',
  crashLeader: '{{node}}, the leader{for}, crashes.',
  crashBeliever: '{{node}}, which believed it was the leader, crashes.',
  restart: '{{node}} restarts.',
  restartMany: '{{nodes}} restart.',
  restartLeads: '{{node}} restarts and immediately becomes the leader{for}.',
  pause: '{{node}} is paused, and its incoming messages are queued.',
  pauseMany: '{{nodes}} are paused, and their incoming messages are queued.',
  pauseFor: '{{node}} is paused for {{span, duration}}, and its incoming messages are queued.',
  pauseForMany:
    '{{nodes}} are paused for {{span, duration}}, and their incoming messages are queued.',
  resume: '{{node}} resumes.',
  resumeMany: '{{nodes}} resume.',
  resumeAttempt: '{{node}} resumes and immediately starts an election{for}.',
  partition: 'The network is partitioned into {{groups}}.',
  partitionRobs: 'The network is partitioned into {{groups}}, so {{leader}} loses its majority.',
  partitionAround:
    'The network is partitioned into {{groups}}, but every side can still reach {{between}}.',
  partitionAroundRobs:
    'The network is partitioned into {{groups}}, but every side can still reach {{between}}. As a result, {{leader}} loses its majority.',
  heal: 'The network heals, and all links are up again.',
  cut: 'The link between {{from}} and {{to}} is cut.',
  cutRobs: 'The link between {{from}} and {{to}} is cut, so {{leader}} loses its majority.',
  cutOneWay: 'The link from {{from}} to {{to}} is cut in that direction.',
  cutOneWayRobs: 'The link from {{from}} to {{to}} is cut, so {{leader}} loses its majority.',
  cutSides: '{{from}} can no longer communicate with {{to}}.',
  cutSidesRobs: '{{from}} can no longer communicate with {{to}}, so {{leader}} loses its majority.',
  cutSome: 'Some links between {{nodes}} are cut.',
  cutSomeRobs: 'Some links between {{nodes}} are cut, so {{leader}} loses its majority.',
  join: 'The link between {{from}} and {{to}} is restored.',
  joinOneWay: 'The link from {{from}} to {{to}} is restored.',
  joinSome: 'Some links between {{nodes}} are restored.',
  timeout: '{{node}} times out.',
  timeoutMany: '{{nodes}} time out.',
  timeoutAttempt: '{{node}} times out and starts an election{for}.',
};

/** Derives the power loss templates from the crash templates. */
function buildPowerLossTexts(): Texts {
  const all: Texts = {};
  for (const [key, text] of Object.entries(basicCommandTexts)) {
    if (!key.startsWith('crash')) continue;
    const sentence = text.replace('crashes', 'loses power').replace('crash', 'lose power');
    all[key.replace('crash', 'power')] = sentence;
  }
  return all;
}

export const commandCaptionTexts: { readonly [key: string]: string } = {
  ...basicCommandTexts,
  ...buildPowerLossTexts(),
  ...advancedCommandTexts,
};
