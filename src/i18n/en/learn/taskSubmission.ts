/** English texts for submitting answers to lesson tasks. Loaded on first use. */
export const taskSubmissionTexts = {
  'answer.name': 'Your name (optional)',
  'answer.copy': 'Copy my answer',
  'answer.submit': 'Share my solution',
  'answer.unfinished': 'Share my attempt',
  'answer.copied': 'Copied',
  'answer.solved': 'Solved. The link includes all of your actions.',
  'answer.unsolved': 'Not solved yet. The link shows how far you got.',
  'answer.byHand': 'Could not copy automatically. Press Ctrl+C or ⌘C to copy the selected link.',
  'answer.link': 'Link to my answer',
} as const;
