/** English texts for the exported timeline (a space-time diagram). */
export const timelineTexts = {
  'timeline.region': 'Timeline (space-time diagram)',
  'timeline.attempt': '{{word}} {{attempt}}',
} as const;
