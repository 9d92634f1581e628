/** English texts for offline mode and update notifications. */
export const offlineTexts = {
  'offline.newer':
    'A new version of Conclave is available. Your run will stay open when you update.',
  'offline.take': 'Update now',
  'offline.gone': 'This is an offline copy. Conclave has moved or is no longer hosted at this URL.',
  'offline.reload': 'Reload',
} as const;
