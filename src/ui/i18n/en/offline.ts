/** English: the page that is kept on the device. */
export const offlineTexts = {
  'offline.newer': 'There is a new version of Conclave. Your run stays open.',
  'offline.take': 'Take it',
  'offline.gone': 'This is an offline copy. Conclave has moved or is no longer hosted at this URL.',
  'offline.reload': 'Reload',
} as const;
