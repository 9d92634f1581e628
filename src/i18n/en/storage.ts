/** English texts for hosts on which the browser's storage may not last. */
export const storageTexts = {
  'storage.framed':
    'Safari deletes work in an embedded page when it quits. A separate tab keeps your work, but may start without what you did here.',
  'storage.ownTab': 'Open in a new tab',
  'notice.noBackup':
    'Moodle will clear your work from this browser at your next login. Download it before you leave.',
} as const;
