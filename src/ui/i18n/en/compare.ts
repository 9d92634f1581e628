/** English: clusters side by side; loaded with them and with the sheet that asks for them. */
export const compareTexts = {
  'compare.title': 'Compare',
  'compare.intro':
    'All get the same faults at the same time. You see who has a leader again first, and what it costs. One run can be luck: Many runs shows how it goes as a rule.',
  'compare.with': 'Compare with',
  'compare.algorithms': 'Another algorithm',
  'compare.variants': 'Another variant of the same algorithm',
  'compare.params': 'The same algorithm, with another value of',
  'compare.third': 'Add a third',
  'compare.drop': 'Take this one away',
  'compare.other.variant': '{{name}}',
  'compare.other.param': 'another {{name}}',
  'compare.go': 'Compare {{run}} with {{names, list}}',
  'compare.notReady': 'Choose another value first.',
  'compare.inLesson': 'Leave the lesson first: then its run can be compared.',

  'compare.names': '{{names, list}}',
  'compare.change': 'Change',
  'compare.leave': 'Leave the comparison',
  'compare.leaveShort': 'Leave',
  'compare.leaveWhat': 'the comparison',

  'compare.without': 'No leader for {{time}}',
  'compare.again': 'Leader again after {{time}}',
  'compare.first': 'First: leader again after {{time}}',
  'compare.never': 'Gets no leader by itself',
  'compare.why.unnoticed': 'Nobody has noticed yet.',
  'compare.why.choosing': 'Noticed after {{noticed}}. Now they choose.',
  'compare.why.chosen': 'Noticed after {{noticed}}, then chosen in {{chosen}}.',
  'compare.why.served': 'The old one’s time must run out first.',
  'compare.told': 'Who has a leader again',

  'compare.next': 'Show {{name}}',
  'compare.faults': 'Every leader:',
  'compare.everyLeader': 'every leader',
  'compare.do.crash': 'Crash',
  'compare.do.pause': 'Pause',
  'compare.do.cutOff': 'Cut off',
  'compare.do.repair': 'Repair',
  'compare.whole': 'Nothing is broken.',

  'compare.figures':
    'What each cluster has cost since {{since}}, when all had a leader. Less is better.',
  'compare.since': 'In this one run, since all had a leader ({{since}}):',
  'compare.best': 'Best: less is better',
  'compare.figure.noticed': 'At worst notices after',
  'compare.tip.noticed': 'How long a dead leader can go unnoticed at most, by its parameters',
  'compare.figure.leaderlessMs': 'Without a leader',
  'compare.figure.splitBrainMs': 'Two think they lead',
  'compare.figure.splitAuthorityMs': 'Two really lead',
  'compare.figure.messages': 'Messages',
  'compare.figure.doubleCharges': 'Charged twice',
  'compare.figure.staleReads': 'Wrong answers',
  'compare.tip.leaderlessMs': 'How long nobody led',
  'compare.tip.splitBrainMs': 'How long two or more nodes believed that they led',
  'compare.tip.splitAuthorityMs':
    'How long two or more led, each followed by all it could reach: what both decide takes effect',
  'compare.tip.messages': 'Messages that nodes have sent',
  'compare.tip.doubleCharges': 'Invoices that the bank charged more than once',
  'compare.tip.staleReads': 'Reads that gave an old value',

  'compare.notLed':
    'Not every cluster has a leader yet. A fault now would not hit them alike, so nothing was done.',
  'compare.toLed': 'Go to where all have one',
  'compare.unlike':
    'The other clusters have nothing like it. What is done to one is done to all, so nothing was done.',
  'compare.alone': 'This works with one cluster alone.',
  'compare.missed': 'In {{name}} nothing happened: {{why}}',
  'compare.diverged':
    'One of the other clusters runs differently from when this link was made: another version made it, or it was changed by hand.',
  'compare.leftOut_one':
    'One thing in this run does not exist in the other algorithm. It was left out there.',
  'compare.leftOut_other':
    '{{count}} things in this run do not exist in the other algorithm. They were left out there.',

  'promises.title': 'What each one promises',
  'compare.promises': 'Promises',
  'promises.intro':
    'What each fault did to five nodes with usual parameters, measured over ten runs.',
  'promises.fault': 'Fault',
  'promises.H': 'Keeps its promises.',
  'promises.b': 'Keeps its promises, but for a while two nodes believe that they lead.',
  'promises.B': 'Keeps its promises, but for a while there are two leaders.',
  'promises.V': 'A promise is broken: it assumes that this fault does not happen.',
  'promises.S': 'Mostly nobody leads.',
  'promises.f': 'Leaders do not last.',
  'promises.claims': '{{name}} promises',
  'promises.assumes': 'Assumes: {{what}}.',
} as const;
