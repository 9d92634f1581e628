/** Texts for the dialog that asks whether to run a program from a link, file or lesson. */
export const programConsentTexts = {
  'consent.title': 'Run this program?',
  'consent.intro':
    'This Conclave scenario contains an election algorithm written as a program. It runs in a sandbox, without access to the network, your files or this page. A malicious program could still freeze this tab.',
  'consent.code': 'Source code',
  'consent.run': 'Run program',
  'consent.edit': 'Edit without running',
  'consent.cancel': 'Cancel',
  'consent.starting': 'Starting the program…',
  'consent.declined': 'This scenario contains a program, which was not run.',
  'consent.declinedHint': 'To run the program, open the link or file again and choose Run program.',
} as const;
