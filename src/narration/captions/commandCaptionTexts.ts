/**
 * English caption templates for commands. `detail` comes from `session/commands/describeCommand.ts`. The other templates
 * report changes to nodes and links, with their consequences for the leader.
 */

type Texts = { [key: string]: string };

const advancedCommandTexts: Texts = {
  wipe: '{{node, Node}} crashes and its disk is wiped, so all of its persistent state is lost.',
  wipeMany:
    '{{nodes, Node}} are now down and their disks are wiped, so all of their persistent state is lost.',
  wipeRobs: '{{node, Node}} crashes and its disk is wiped, so {{leader, node}} loses its majority.',
  wipeManyRobs:
    '{{nodes, Node}} are now down and their disks are wiped, so {{leader, node}} loses its majority.',
  wipeLeader: '{{node, Node}}, the {{leaderWord}}{for}, crashes and its disk is wiped.',
  wipeBeliever:
    '{{node, Node}}, which believed it was the {{leaderWord}}, crashes and its disk is wiped.',
  wipeDown: "{{node, Node}}'s disk is wiped while the node is down.",
  wipeKeep: '{{node, Node}} is now down, and its disk has lost everything except “{{kept}}”.',
  wipeKeepMany:
    '{{nodes, Node}} are now down, and their disks have lost everything except “{{kept}}”.',
  restartWiped: '{{node, Node}} restarts with an empty disk.',
  restartWipedMany: '{{nodes, Node}} restart, at least one of them with an empty disk.',
  restartWipedLeads:
    '{{node, Node}} restarts with an empty disk and immediately becomes the {{leaderWord}}{for}.',
  // Each command has its own key, by which an explanation tells a new kind of step from a repeated one.
  ...Object.fromEntries(
    'act choose clock delay deliver detect drop duplicate request set timeout unblock unhold'
      .split(' ')
      .map((name) => [`command_${name}`, '{{detail}}.']),
  ),
  setLinks: 'From now on, {{detail}}.',
  block: 'From now on, {{detail}}.',
  hold: 'From now on, {{detail}} until you release them.',
  diskStuck: '{{detail}}, so the node will block on its next write.',
  diskStuckMany: '{{detail}}, so each node will block on its next write.',
};

const createCrashTexts = (key: string, one: string, many: string): Texts => ({
  [key]: `{{node, Node}} ${one}.`,
  [`${key}Many`]: `{{nodes, Node}} ${many}.`,
  [`${key}Robs`]: `{{node, Node}} ${one}, so {{leader, node}} loses its majority.`,
  [`${key}ManyRobs`]: `{{nodes, Node}} ${many}, so {{leader, node}} loses its majority.`,
  [`${key}Leader`]: `{{node, Node}}, the {{leaderWord}}{for}, ${one}.`,
  [`${key}Primary`]: `{{node, Node}}, the primary, ${one} while it holds the lock.`,
  [`${key}Believer`]: `{{node, Node}}, which believed it was the {{leaderWord}}, ${one}.`,
  [`${key}Working`]: `{{node, Node}}, the {{leaderWord}}, ${one}.`,
});

/** Templates for the most common commands. */
const basicCommandTexts = {
  ...createCrashTexts('crash', 'crashes', 'crash'),
  ...createCrashTexts('power', 'loses power', 'lose power'),
  restart: '{{node, Node}} restarts.',
  restartMany: '{{nodes, Node}} restart.',
  restartLeads: '{{node, Node}} restarts and immediately becomes the {{leaderWord}}{for}.',
  pause: '{{node, Node}} is paused, and its incoming messages are queued.',
  pauseMany: '{{nodes, Node}} are paused, and their incoming messages are queued.',
  pauseFor:
    '{{node, Node}} is paused for {{span, duration}}, and its incoming messages are queued.',
  pauseForMany:
    '{{nodes, Node}} are paused for {{span, duration}}, and their incoming messages are queued.',
  resume: '{{node, Node}} resumes.',
  resumeMany: '{{nodes, Node}} resume.',
  resumeAttempt: '{{node, Node}} resumes and immediately starts an election{for}.',
  partition: 'The network is partitioned into {{groups}}.',
  partitionRobs:
    'The network is partitioned into {{groups}}, so {{leader, node}} loses its majority.',
  partitionAround:
    'The network is partitioned into {{groups}}, but every side can still reach {{between, node}}.',
  partitionAroundRobs:
    'The network is partitioned into {{groups}}, but every side can still reach {{between, node}}. As a result, {{leader, node}} loses its majority.',
  heal: 'The network heals, and all links are up again.',
  cut: 'The link between {{from, node}} and {{to, node}} is cut.',
  cutRobs:
    'The link between {{from, node}} and {{to, node}} is cut, so {{leader, node}} loses its majority.',
  cutOneWay: 'The link from {{from, node}} to {{to, node}} is cut in that direction.',
  cutOneWayRobs:
    'The link from {{from, node}} to {{to, node}} is cut, so {{leader, node}} loses its majority.',
  cutSides: '{{from, Node}} can no longer communicate with {{to, node}}.',
  cutSidesRobs:
    '{{from, Node}} can no longer communicate with {{to, node}}, so {{leader, node}} loses its majority.',
  cutSome: 'Some links between {{nodes, node}} are cut.',
  cutSomeRobs:
    'Some links between {{nodes, node}} are cut, so {{leader, node}} loses its majority.',
  join: 'The link between {{from, node}} and {{to, node}} is restored.',
  joinOneWay: 'The link from {{from, node}} to {{to, node}} is restored.',
  joinSome: 'Some links between {{nodes, node}} are restored.',
  timeout: '{{node, Node}} times out.',
  timeoutMany: '{{nodes, Node}} time out.',
  timeoutAttempt: '{{node, Node}} times out and starts an election{for}.',
};

export const commandCaptionTexts: { readonly [key: string]: string } = {
  ...basicCommandTexts,
  ...advancedCommandTexts,
};
