/** English texts for the "What happens next?" panel. Loaded with that panel. */
export const pendingEventTexts = {
  'choosing.stage': 'Events on hold',
  'choosing.stagePart': 'On hold: {{kinds}}',
  'choosing.choose': 'Choose',
  'choosing.title': 'What happens next?',
  'choosing.held':
    'Events are on hold at {{time}}. Click the one that should happen next, or use the arrow keys and Enter, or press 1–9.',
  'choosing.off': 'Nothing is on hold. Events happen as scheduled.',
  'choosing.kinds': 'Events to hold',
  'choosing.list': 'Pending events, earliest first',
  'choosing.nothing': 'No events are pending.',
  'choosing.more_one': 'and {{count}} more',
  'choosing.more_other': 'and {{count}} more',
  'choosing.way': '{{from}} → {{to}}',
  'choosing.at': 'at {{node}}',
  'choosing.write': 'disk write completes',
  'choosing.due': 'in {{ms, duration}}',
  'choosing.overdue': '{{ms, duration}} overdue',
  'choosing.free': 'not on hold',
  'choosing.neverCame': 'The event you chose was canceled by an earlier event.',
  'choosing.wentFirst_one': '{{count}} event was not held, so it ran ahead of the held events.',
  'choosing.wentFirst_other':
    '{{count}} events were not held, so they ran ahead of the held events.',
} as const;
