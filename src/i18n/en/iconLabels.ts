/** English labels shown under icons on phones. Each must fit the width of its button. */
export const iconLabelTexts = {
  'word.more': 'More',
  'word.beatBack': 'Key event',
  'word.eventBack': 'One event',
  'word.eventForward': 'One event',
  'word.beatForward': 'Key event',
  'word.stats': '& stats',
  'word.undo': 'Undo',
  'word.redo': 'Redo',
  'word.newSeed': 'New',
} as const;
