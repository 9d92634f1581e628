/** English texts for the "Your actions" panel. Loaded with that panel. */
export const actionHistoryTexts = {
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
  'done.time': 'Scheduled time: {{what}}',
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
} as const;
