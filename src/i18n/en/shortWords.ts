/** English: what stands under an icon on a phone; each as short as its button is wide. */
export const shortWords = {
  'word.more': 'More',
  'word.beatBack': 'Back',
  'word.eventBack': 'Step −',
  'word.eventForward': 'Step +',
  'word.beatForward': 'Next',
  'word.nextReign': 'Leader',
  'word.slower': 'Slower',
  'word.faster': 'Faster',
  'word.undo': 'Undo',
  'word.redo': 'Redo',
  'word.newSeed': 'New',
} as const;
