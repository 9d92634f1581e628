/**
 * English texts for comparing clusters side by side. Loaded with the comparison view and the
 * Compare dialog.
 */
export const compareTexts = {
  'compare.title': 'Compare',
  'compare.intro':
    'Every cluster gets the same faults at the same time, so you can see which recovers first and at what cost. A single run can be misleading. Use “Run many times” to see typical results.',
  'compare.with': 'Compare with',
  'compare.variants': 'Another variant of the same algorithm',
  'compare.params': 'The same algorithm with a different parameter',
  'compare.third': 'Add a third cluster',
  'compare.drop': 'Remove this cluster',
  'compare.other.variant': '{{name}}',
  'compare.other.param': 'a different value of “{{name}}”',
  'compare.go': 'Compare {{run}} with {{names, list}}',
  'compare.notReady': 'Choose a different value first.',
  'compare.inLesson': 'Exit the lesson before you compare this run.',

  'compare.names': '{{names, list}}',
  'compare.change': 'Change',
  'compare.leave': 'Exit comparison',
  'compare.leaveShort': 'Exit',
  'compare.leaveWhat': 'comparison',

  'compare.without': 'No leader for {{time}}',
  'compare.again': 'Recovered after {{time}}',
  'compare.first': 'First to recover: {{time}}',
  'compare.never': 'Cannot recover on its own',
  'compare.without.total': 'No leader: {{time}} in total',
  'compare.again.total': 'Recovered: {{time}} total downtime',
  'compare.first.total': 'Least downtime: {{time}} in total',
  'compare.split': 'Split brain',
  'compare.unsafe': 'Safety violated',
  'compare.why.outages': 'There were {{outages}} outages. The latest lasted {{last}}.',
  'compare.bug.violated': 'Property {{id}} is violated',
  'compare.bug.holds': 'Property {{id}} holds',
  'compare.bug.holdsWhy': 'No violation with the same seed and faults.',
  'compare.bug.unconfirmed': 'Property {{id}} was not violated',
  'compare.bug.unconfirmedWhy': 'This run does not confirm it, because {{why}}.',
  'compare.why.split': 'Not ranked because there were two leaders at once.',
  'compare.why.unsafe': 'Not ranked because safety property {{id}} was violated.',
  'compare.ongoing': 'Not recovered yet, so this time is still increasing',
  'compare.why.unnoticed': 'The failure has not been detected yet.',
  'compare.why.choosing': 'Detected after {{noticed}}. Election in progress.',
  'compare.why.chosen': 'Detection took {{noticed}} and the election took {{chosen}}.',
  'compare.why.served': 'The old leader’s lease or session must expire first.',
  'compare.told': 'Recovery status',

  'compare.next': 'Show {{name}}',
  'compare.faults': 'All leaders:',
  'compare.everyLeader': 'all leaders',
  'compare.do.crash': 'Crash',
  'compare.do.pause': 'Pause',
  'compare.do.cutOff': 'Isolate',
  'compare.do.repair': 'Repair all',
  'compare.repairTip': 'Restart crashed nodes, resume paused nodes and heal the network',
  'compare.whole': 'There is nothing to repair.',

  'compare.figures':
    'Metrics for each cluster since {{since}}, when every cluster had a leader. Lower is better.',
  'compare.since': 'This run, measured from when every cluster had a leader ({{since}}):',
  'compare.best': 'Best (lower is better)',
  'compare.figure.noticed': 'Worst-case detection time',
  'compare.tip.noticed': 'The longest a leader crash can go undetected with these parameters',
  'compare.figure.leaderlessMs': 'Time without a leader',
  'compare.figure.splitBrainMs': 'Split-brain time',
  'compare.figure.splitAuthorityMs': 'Two active leaders',
  'compare.figure.messages': 'Messages',
  'compare.figure.doubleCharges': 'Double charges',
  'compare.figure.staleReads': 'Stale reads',
  'compare.tip.leaderlessMs': 'Total time during which there was no leader',
  'compare.tip.splitBrainMs':
    'Total time during which more than one node believed it was the leader',
  'compare.tip.splitAuthorityMs':
    'Total time during which two or more leaders each had their own followers and could make decisions that took effect',
  'compare.tip.messages': 'Total number of messages sent',
  'compare.tip.doubleCharges': 'Invoices that the bank charged more than once',
  'compare.tip.staleReads': 'Reads that returned an outdated value',

  'compare.exercise.intro':
    'Every cluster solves the same exercise, so you can compare the messages and the time that each needs.',
  'compare.exercise.figures': 'The messages and the time of each cluster. Lower is better.',
  'compare.exercise.leaders': 'Leader over time',
  'compare.exercise.ongoing': 'The run has not ended, so this number may still increase',
  'compare.exercise.winner': 'Winner: {{node}}',
  'compare.exercise.noWinner': 'No winner',
  'compare.exercise.none': 'No answer',
  'compare.exercise.noneWhy': 'This cluster does not run under textbook timing.',
  'compare.figure.electionMessages': 'Messages',
  'compare.figure.duration': 'Time in message delays',
  'compare.tip.electionMessages': 'The election messages, counted as in the exercise’s answer',
  'compare.tip.duration':
    'From the first election message until the last one has arrived and the nodes have decided',

  'compare.notLed':
    'The fault was not applied. Some clusters have no leader yet, so the comparison would be unfair.',
  'compare.toLed': 'Skip ahead until all have a leader',
  'compare.unlike':
    'The action was not applied because it has no equivalent in the other clusters.',
  'compare.alone': 'This feature is not available in a comparison.',
  'compare.missed': 'The action had no effect in {{name}}: {{why}}',
  'compare.diverged':
    'One of the other clusters no longer runs as it did when this link was created. The link was either edited or created by a different version of Conclave.',
  'compare.leftOut_one':
    'One item in this run has no equivalent in the other algorithm and was omitted from that cluster.',
  'compare.leftOut_other':
    '{{count}} items in this run have no equivalent in the other algorithm and were omitted from that cluster.',

  'promises.title': 'Guarantees of each algorithm',
  'compare.promises': 'Guarantees',
  'promises.intro':
    'The effect of each fault on a five-node cluster with default parameters, measured over ten runs. Select a fault for details.',
  'promises.fault': 'Fault',
  'promises.safe': 'Safe',
  'promises.stable': 'Stable leader',
  'promises.yes': 'Yes',
  'promises.partly': 'Yes, but for a while two nodes believe that they are the leader',
  'promises.no': 'No',
  'promises.key':
    'Safe: no safety property was violated. Stable leader: there was a leader most of the time, and it rarely changed. An asterisk means that for a while, two nodes believed that they were the leader.',
  'promises.H': 'Safety holds.',
  'promises.b': 'Safety holds, but there is temporarily a stale leader.',
  'promises.B': 'Safety holds, but there are temporarily two leaders.',
  'promises.V':
    'A property is violated because the algorithm assumes that this fault does not occur.',
  'promises.S': 'There is no leader most of the time.',
  'promises.f': 'Leadership is unstable.',
  'promises.unmeasured': 'Not measured.',
  'promises.claims': 'What {{name}} guarantees',
  'promises.assumes': 'Assumptions: {{what}}',
} as const;
