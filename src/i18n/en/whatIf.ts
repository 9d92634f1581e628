/** Texts for the "What if?" dialog and for the banner on a run that has a bug switched on. */
export const whatIfTexts = {
  'whatIf.title': 'What if?',
  'whatIf.intro':
    'Each switch puts one deliberate bug into {{name}}. Most bugs show only when the right fault happens, so let Conclave find a counterexample. Or switch the bug on in this run and cause the fault yourself.',
  'whatIf.none': '{{name}} has no switches.',
  'whatIf.others': 'Algorithms with switches:',
  'whatIf.moreOthers': 'More switches:',
  'whatIf.open': 'Open {{name}} and show its switches',
  'whatIf.loading': 'Loading the switches…',
  'whatIf.failed': 'The switches could not be loaded. Check your connection and reload the page.',
  'whatIf.inLesson': 'Leave the lesson to switch a bug on or off.',
  'whatIf.breaks': 'What breaks:',
  'whatIf.property': '{{consequence}} (property {{property}})',
  'whatIf.needsVariant': 'Needs the variant {{variants}}, which you can choose in Settings.',
  'whatIf.setsParams': 'Also sets {{params}}.',
  'whatIf.find': 'Find a counterexample',
  'whatIf.switchOn': 'Switch on',
  'whatIf.switchOnLabel': 'Switch on: {{question}}',
  'whatIf.banner': 'Bug switched on:',
  'whatIf.switchOff': 'Switch off',
  'whatIf.switchOffLabel': 'Switch off the bug',
  'whatIf.compare': 'Compare with the correct algorithm',
};
