/** English texts for the Tools, More and Speed menus. Loaded when the first menu opens. */
export const menuTexts = {
  'menus.analyze': 'Analyze',
  'menus.faults': 'Faults and events',
  'menus.allLinks': 'Actions for all links',
  'menus.teach': 'Teach',

  'menus.explore': 'Explore',
  'menus.run': 'This run',
  'menus.cluster': 'Nodes and seed',
  'menus.goTo': 'Go to',
  'menus.loop': 'Loop',
  'menus.page': 'Page',
  'menus.view': 'Theme and messages',
  'menus.selection': 'Select and zoom',
  'menus.theme': 'Theme',
  'menus.theme.light': 'Light mode',
  'menus.theme.dark': 'Dark mode',
  'menus.theme.system': 'Match the system',
  'menus.messages': 'Messages ({{count}} in flight)',
  'menus.messages.focus': 'De-emphasize heartbeats',
  'menus.messages.all': 'Label every message',
  'menus.labels': 'Message labels',
  'menus.labels.real': 'Real message names',
  'menus.help': 'Help',
  'menus.about': 'About Conclave',

  'menus.speeds': 'Compared with real time',
} as const;
