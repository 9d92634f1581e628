/** English texts for the "Your actions" panel. Loaded with that panel. */
import type { CommandAction } from '../../engine/protocol';

/** An imperative label for each command. The panel shows it after the command's time. */
const commandLabels: Readonly<Record<CommandAction['do'], string>> = {
  crash: 'Crash {{nodes}}',
  restart: 'Restart {{nodes}}',
  pause: 'Pause {{nodes}}',
  resume: 'Resume {{nodes}}',
  partition: 'Partition the network: {{groups}}',
  heal: 'Heal the network',
  cut: 'Cut {{from}} – {{to}}',
  join: 'Reconnect {{from}} – {{to}}',
  block: 'Block messages: {{types}}',
  unblock: 'Unblock messages: {{types}}',
  timeout: 'Force a timeout on {{nodes}}',
  request: 'Send a client request to {{nodes}}',
  wipe: 'Crash {{nodes}} and wipe its disk',
  clock: 'Change the clock on {{nodes}}',
  drop: 'Drop a message {{from}} → {{to}}',
  duplicate: 'Duplicate a message {{from}} → {{to}}',
  deliver: 'Deliver a message {{from}} → {{to}} immediately',
  delay: 'Delay a message {{from}} → {{to}}',
  act: 'Ask {{nodes}} to {{action}}',
  set: 'Change settings',
  hold: 'Hold events',
  choose: 'Choose what happens next',
  unhold: 'Release held events',
};

export const actionHistoryTexts: { readonly [key: string]: string } = {
  ...Object.fromEntries(
    Object.entries(commandLabels).map(([command, label]) => [`did.${command}`, label]),
  ),

  'whom.leader': 'the leader',
  'whom.store-leader': 'the service’s leader',
  'whom.follower': 'a follower',
  'whom.ranked.follower': 'follower {{rank}}',
  'whom.ranked.target': 'the target of an earlier action',
  'whom.any': 'any node',
  'whom.crashed': 'the most recently crashed node',
  'whom.rest': 'the remaining nodes',

  'done.title': 'Your actions',
  'done.none':
    'No actions yet. Anything you do to nodes or messages is listed here, where you can edit it later.',
  'done.help':
    'Reschedule or remove an action, and the run is replayed with your other actions unchanged.',
  'done.list': 'Actions in this run, in chronological order',
  'done.scenario': 'scenario',
  'done.scenarioHelp':
    'Actions marked “scenario” are part of the scenario and are read-only. To change them, save the run as a file and edit the file.',
  'done.go': 'Go to {{time}}: {{what}}',
  'done.time': 'Scheduled time for {{what}}',
  'done.move': 'Move',
  'done.moveIt': 'Move to this time: {{what}}',
  'done.remove': 'Remove: {{what}}',
  'done.missed': 'No effect: {{why}}.',
  'done.notYet': 'Pending. The run has only reached {{time}}.',

  'done.add': 'Schedule an action',
  'done.what': 'Action',
  'done.whom': 'Target',
  'done.at': 'at',
  'done.when': 'Scheduled time',
  'done.addIt': 'Add',
  'done.addHelp':
    'To add any other action, go to that time and perform it in the cluster view. Then click “Reapply” here to restore your later actions.',

  'done.bad': 'Enter a time, such as 1500 ms or 1.5 s.',
  'done.below0': 'The run starts at 0 ms. Enter a later time.',
  'done.early': 'This scene starts at {{time}}. Enter a later time.',
  'done.late': 'This run ends at {{time}}. Enter an earlier time.',

  'done.dropped_one': 'Making a change earlier in the run undid {{count}} later action.',
  'done.dropped_other': 'Making a change earlier in the run undid {{count}} later actions.',
  'done.again': 'Reapply',
  'done.back': 'Your later actions were reapplied.',

  'done.moved': 'Moved to {{time}}.',
  'done.removed': 'Action removed.',
  'done.added': 'Added at {{time}}.',
  'done.idle_one': '{{count}} of your actions has no effect.',
  'done.idle_other': '{{count}} of your actions have no effect.',
};
