/** English texts for the side effects of changing a run's nodes, seed, settings or algorithm. */
export const scenarioEditTexts = {
  'notice.leftScenario': 'You left the scenario “{{name}}”. Its description may no longer apply.',
  'notice.leftOwnWork': 'This is a new run. Undo returns to “{{name}}”.',
  'notice.reset.layout': 'Node names and IDs were reset to the defaults.',
  'notice.reset.setup':
    'The initial state, scripted commands and settings for individual nodes were not carried over.',
  'notice.reset.both':
    'Node names and IDs were reset. The initial state, scripted commands and settings for individual nodes were not carried over.',
  'notice.fifo': 'This ring uses FIFO channels: messages arrive in order.',
  'ids.lostCommands_one': '{{count}} action was removed with its node.',
  'ids.lostCommands_other': '{{count}} actions were removed with their nodes.',
  'ids.movedCommands_one':
    '{{count}} fault named a removed node, and now names another. Check it in Steps.',
  'ids.movedCommands_other':
    '{{count}} faults named removed nodes, and now name others. Check them in Steps.',
  'ids.staleComments_one': '{{count}} comment mentions a former ID. Check it in Steps.',
  'ids.staleComments_other': '{{count}} comments mention former IDs. Check them in Steps.',
  'ids.idlePartition':
    'The partition at {{ms}} ms no longer separates any nodes. Check it in Steps.',
  'ids.leftOut': 'Left out with this number of nodes: {{faults}}.',
  'ids.keptExercise': 'The exercise has the new IDs. Check who has crashed and who starts.',
  'ids.editExercise': 'Edit exercise',
  'ids.lostStart': 'The initial state and the settings for individual nodes were not carried over.',
  'ids.refused':
    'The nodes were not changed, because a fault would not fit. Change or remove it in Steps. {{problem}} {{hint}}',
} as const;
