/** English texts around a scenario's description. */
export const scenarioDescriptionTexts = {
  'about.title': 'About this scenario',
  'about.more': 'More',
  'about.less': 'Less',
  'about.watch': 'What to watch for',
  'about.hint': 'Hint {{number}}',
  'about.notes': 'Notes',
} as const;
