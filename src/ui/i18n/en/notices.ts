/** What the page says of itself: what it did or could not do. */
export const noticeTexts: { readonly [key: string]: string } = {
  'notice.region': 'Messages of the page',
  'notice.watch': '{{watch}}',
  'notice.more': 'Read on',
  'notice.deviation': 'The real system may behave differently in this run. {{text}}',
  'notice.doubt': '{{doubt}}',
  'notice.undo': 'Undo',
  'notice.forked_one':
    'You changed the past: {{count}} thing you did later is undone. “What you did” can bring it back.',
  'notice.forked_other':
    'You changed the past: {{count}} things you did later are undone. “What you did” can bring them back.',
  'notice.leftScenario': 'You left the scenario “{{name}}”. Its description may no longer apply.',
  'notice.reset.layout': 'Node names and IDs were reset to the defaults.',
  'notice.reset.setup':
    'The initial state, scripted commands and settings for individual nodes were not carried over.',
  'notice.reset.both':
    'Node names and IDs were reset. The initial state, scripted commands and settings for individual nodes were not carried over.',
  'notice.fifo':
    'This ring uses FIFO channels, as the textbooks assume: messages arrive in the order they were sent.',
  'notice.nothingCut': 'Every link is whole.',
  'message.none': 'No message is on its way now.',
  'notice.noLeader': 'Nobody leads now. Select a node first.',
  'notice.noReign': 'No new leader until the run ends, or for 60 s.',
  'notice.noBeat': 'Nothing new until the run ends, or for 60 s.',
  'notice.answer': 'This is the answer of {{by}}.',
  'notice.loadFailed':
    'A part of the page could not be loaded. Check the connection and try again.',
  'notice.exportFailed': 'Export failed: {{why}}',
  'notice.textCut_one': 'This field is limited to {{limit}} characters. “{{excerpt}}” did not fit.',
  'notice.textCut_other':
    'This field is limited to {{limit}} characters. The last {{count}} did not fit: “{{excerpt}}”',
  'notice.runFailed': 'This could not be opened: {{why}}',
};
