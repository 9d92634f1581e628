/** English labels shown under icons on phones. Each must fit the width of its button. */
export const iconLabelTexts = {
  'word.more': 'More',
  'word.beatBack': 'Back',
  'word.eventBack': 'Step −',
  'word.eventForward': 'Step +',
  'word.beatForward': 'Next',
  'word.undo': 'Undo',
  'word.redo': 'Redo',
  'word.newSeed': 'New',
} as const;
