/** English texts for naming and saving a run, and for My scenarios. */
export const myScenariosTexts = {
  'mine.title': 'My scenarios',
  'mine.where':
    'Saved only in this browser. To use one on another computer, share its link or file.',
  'mine.showAll': 'Show all {{count}}',
  'mine.showFewer': 'Show fewer',
  'mine.comments_one': '{{count}} comment',
  'mine.comments_other': '{{count}} comments',
  'mine.notSaved': 'Not saved',
  'mine.damaged_one':
    '{{count}} saved scenario cannot be read. It may be from a newer version of Conclave.',
  'mine.damaged_other':
    '{{count}} saved scenarios cannot be read. They may be from a newer version of Conclave.',
  'mine.more': 'More options: {{name}}',
  'mine.do.present': 'Present',
  'mine.do.slides': 'Slides',
  'mine.do.share': 'Share',
  'mine.do.duplicate': 'Duplicate',
  'mine.do.lesson': 'Turn into a lesson',
  'mine.do.delete': 'Delete',
  'mine.copyName': '{{name}} (copy)',
  'mine.deleted': 'Deleted “{{name}}”.',
  'mine.gone': 'This scenario has been deleted, or cannot be read.',

  'mine.name': 'Scenario name',
  'mine.saveCopy': 'Save a copy',
  'mine.status.saved': 'Saved',
  'mine.status.failed': 'Not saved: save as a file',
  'mine.status.outdated': 'Open the newer version',
  'mine.tip.saved': 'Saved in this browser, under Scenarios > My scenarios',
  'mine.tip.outdated': 'This is an earlier version. A change to it is saved as a copy.',
  'mine.refused': 'The browser’s storage is full or blocked, so only this tab has your changes.',
  'mine.saveFile': 'Save as a file',
  'mine.savedAsCopy':
    'This scenario has a newer version, so your change is in “{{name}}”. My scenarios has both.',
} as const;
