/** English labels shown under icons on phones. Each must fit the width of its button. */
export const iconLabelTexts = {
  'word.more': 'More',
  'word.keyEventBack': 'Key event',
  'word.eventBack': 'One event',
  'word.eventForward': 'One event',
  'word.keyEventForward': 'Key event',
  'word.stats': '& stats',
  'word.undo': 'Undo',
  'word.redo': 'Redo',
  'word.newSeed': 'New',
} as const;
