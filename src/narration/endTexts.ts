/** How a run goes wrong and where it comes to an end, in English. */

/** Where a run gets stuck, and why. The button beside it says the way on. */
const ends = {
  endAllDown: 'Every node is down: nobody can lead until one restarts.',
  endAllPaused: 'Every node that is up is paused: nobody acts until one goes on.',
  endNodesDown: 'All {{total}} nodes that could lead are down, so nobody can be elected.',
  endMajorityDown_one:
    'Only {{count}} of {{total}} nodes is up and {{needed}} must agree, so nobody can be elected. Down: {{missing}}.',
  endMajorityDown_other:
    'Only {{count}} of {{total}} nodes are up and {{needed}} must agree, so nobody can be elected. Down: {{missing}}.',
  endMajorityDownLed_one:
    'Only {{count}} of {{total}} nodes is up and {{needed}} must agree: {{leader}} still believes it leads, but can decide nothing.',
  endMajorityDownLed_other:
    'Only {{count}} of {{total}} nodes are up and {{needed}} must agree: {{leader}} still believes it leads, but can decide nothing.',
  endMajorityPaused_one:
    'Only {{count}} of {{total}} nodes is awake and {{needed}} must agree, so nobody can be elected. Not awake: {{missing}}.',
  endMajorityPaused_other:
    'Only {{count}} of {{total}} nodes are awake and {{needed}} must agree, so nobody can be elected. Not awake: {{missing}}.',
  endMajorityPausedLed_one:
    'Only {{count}} of {{total}} nodes is awake and {{needed}} must agree: {{leader}} still believes it leads, but can decide nothing.',
  endMajorityPausedLed_other:
    'Only {{count}} of {{total}} nodes are awake and {{needed}} must agree: {{leader}} still believes it leads, but can decide nothing.',
  endMajorityCut:
    'The network is torn: no part has the {{needed}} of {{total}} nodes that are needed, so nobody can be elected.',
  endMajorityCutDown:
    'The network is torn: no part has the {{needed}} of {{total}} nodes that are needed, so nobody can be elected. Down: {{missing}}.',
  endMajorityCutLed:
    'The network is torn: no part has the {{needed}} of {{total}} nodes that are needed. {{leader}} still believes it leads, but can decide nothing.',
  endVotersDown:
    'Too few of the nodes that have a vote are up, so nobody can decide anything. Down: {{missing}}.',
  endVotersPaused:
    'Too few of the nodes that have a vote are awake, so nobody can decide anything. Paused: {{missing}}.',
  endVotersCut:
    'The network is torn between the nodes that have a vote, so nobody can decide anything.',
  endServerDown: '{{node}} is down: without it nobody can be made leader.',
  endServerDownLed:
    '{{node}} is down: without it nobody can be made leader, though {{leader}} still believes it leads.',
  endServersGone: 'All {{total}} servers are down: without them nobody can be made leader.',
  endServersGoneLed:
    'All {{total}} servers are down: without them nobody can be made leader, though {{leader}} still believes it leads.',
  endServersDown_one:
    'Only {{count}} of {{total}} servers is up and {{needed}} must agree, so nobody can be made leader. Down: {{missing}}.',
  endServersDown_other:
    'Only {{count}} of {{total}} servers are up and {{needed}} must agree, so nobody can be made leader. Down: {{missing}}.',
  endServersDownLed_one:
    'Only {{count}} of {{total}} servers is up and {{needed}} must agree. {{leader}} still believes it leads.',
  endServersDownLed_other:
    'Only {{count}} of {{total}} servers are up and {{needed}} must agree. {{leader}} still believes it leads.',
  endServerPaused: '{{node}} is paused: until it goes on nobody can be made leader.',
  endServerPausedLed:
    '{{node}} is paused: until it goes on nobody can be made leader, though {{leader}} still believes it leads.',
  endServersTorn: 'The network is torn between the servers: nobody can be made leader.',
  endServersTornLed: 'The network is torn between the servers. {{leader}} still believes it leads.',
  endServersCut: 'No node that is up reaches a server: nobody can be made leader.',
  endServersCutLed: 'No node that is up reaches a server. {{leader}} still believes it leads.',
  endSplitVotes:
    'After {{count}} tries nobody has been elected: each time several asked, and the votes were split.',
  endTries: 'After {{count}} tries nobody has been elected.',
  endTriesCut: 'After {{count}} tries nobody has been elected, and links are cut.',
  endTriesBlocked:
    'After {{count}} tries nobody has been elected, and messages of some types are blocked.',
  endTriesDown: 'After {{count}} tries nobody has been elected. Down: {{missing}}.',
  endUntil: 'The scenario is over.',
  endRingBroken: 'The ring is broken at {{node}}: nobody can win until it is back.',
  endAnswerLost:
    '{{node}} is down, and nobody tries again by itself: nobody leads until it is back.',
  endDisk: 'No leader is found. The disk of {{node}} is stuck, so it answers nobody.',
  endLinkLost:
    'Nobody leads: the election died out at a cut link. Nobody tries again by itself, even after healing.',
  endQuiet: 'Nothing is left to happen that could change this: nobody leads.',
  endQuietLed: 'Nothing is left to happen that could change this: {{node}} leads, because {{why}}.',
  endQuietLedIn:
    'Nothing is left to happen that could change this: {{node}} leads, because {{why}} in {{word}} {{attempt}}.',
  endQuietBelieved: 'Nothing is left to happen that could change this: {{node}} believes it leads.',
  endQuietTwo:
    'Nothing is left to happen that could change this: {{node}} and {{other}} both believe they lead.',
  endQuietMany:
    'Nothing is left to happen that could change this: {{nodes}} all believe that they lead.',
  endHeld: 'Nothing more happens by itself: what is left is held back until it is chosen.',
  endGuardInstant: 'The run was stopped at its limit of 10,000 events at one instant.',
  endGuardEvents: 'The run was stopped at its limit of 5,000,000 events.',
  endGuardMessages:
    'The run was stopped at its limit of 50,000 messages in flight. Reduce duplication or delay, or resume paused nodes sooner.',
  endError: 'The run was stopped by a fault of the simulator: {{detail}}',
};

/** What broke, and how the run ended, in the strip and as beats. */
const breaks = {
  endedUntil: 'The scenario is over.',
  endedQuiet: 'Nothing is left to happen: from here on nothing changes.',
  endedHeld: 'Nothing more happens by itself: what is left is held back.',
  endedGuardInstant: 'Stopped at the limit of 10,000 events at one instant.',
  endedGuardEvents: 'Stopped at the limit of 5,000,000 events in one run.',
  endedGuardMessages: 'Stopped at the limit of 50,000 messages in flight.',
  endedError: 'Stopped by a fault of the simulator: {{detail}}',
};

export const endTexts: { readonly [key: string]: string } = { ...ends, ...breaks };
