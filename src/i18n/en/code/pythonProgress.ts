/** Texts for the progress of loading Python. */
export const pythonProgressTexts = {
  'python.downloading': 'Downloading Python…',
  'python.received': '{{done}} of {{all}} MB',
  'python.starting': 'Starting Python…',
} as const;
