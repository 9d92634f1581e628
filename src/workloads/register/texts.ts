/** All words of the register, by key. */

export const en: { readonly [key: string]: string } = {
  'register.kind.user': 'user',
  'register.role.opUser': 'user',
  'register.begins': 'it begins to ask',

  'register.word.Write': 'write',
  'register.word.Read': 'read',
  'register.word.WriteReply': 'written',
  'register.word.ReadReply': 'it is',
  'register.word.Redirect': 'ask the leader',
  'register.word.Follow': 'do you follow me?',
  'register.word.FollowReply': 'I follow',
  'register.word.Copy': 'copy',
  'register.word.CopyReply': 'copied',

  'register.count.value': 'value',
  'register.count.read': 'got value',
  'register.count.wrote': 'set value',
  'register.figure.reads': 'reads {{value}}',
  'register.figure.writes': 'writes {{value}}',
  'register.alarm.staleReads': 'wrong answers {{value}}',
  'register.alarm.unavailableMs': 'waited in vain {{value}} ms',
  'register.amount.reads': 'reads that were answered',
  'register.amount.writes': 'writes that were answered',
  'register.amount.staleReads': 'wrong answers',
  'register.amount.failed': 'operations without an answer',
  'register.amount.unavailableMs': 'in which users wait in vain, added up',
  'register.count.failed': 'unanswered',
  'register.count.queue': 'in line:',
  'register.count.idle': 'idle',
  'register.mark.waits': 'waits in line at this server',
  'register.figure.waitMs': 'a user waits {{value}} ms',
  'register.amount.waitMs': 'that a user waits for an answer, on average',
  'register.wait.work': 'work on a request',
  'register.wait.follow': 'next question who follows',
  'register.wait.opDue': 'pause between two requests',
  'register.wait.opWait': 'wait for an answer',
  'register.var.made': 'values it has written',
  'register.var.op': 'its last operation',
  'register.var.open': 'what it waits for',
  'register.var.failed': 'operations without an answer',
  'register.var.vain': 'time waited for those',

  'register.param.clients': 'How many users there are.',
  'register.param.everyMs': 'How often each begins an operation, if the last one is over.',
  'register.param.readRatio': 'The share of reads among operations.',
  'register.param.workMs':
    'How long a server works on each request. It does one after the other: the rest waits.',
  'register.param.reads':
    'Who answers reads: any server; the leader; the leader while its lease runs; the leader after asking a majority.',
  'register.param.reads.local': 'any server',
  'register.param.reads.leader': 'the leader',
  'register.param.reads.lease': 'the leader, by its lease',
  'register.param.reads.readIndex': 'the leader, asking a majority',

  'register.under.line':
    '{{leader}} leads. Users wait in line for it: it can only work on one request at a time.',

  'register.say.asks': '{{node}} leads and asks who follows it.',
  'register.say.begins':
    'Enough servers follow {{node}}: it writes the latest value it found once more, and begins.',
  'register.say.writes': '{{node}} takes the value {{value}} from {{from}} and sends it to all.',
  'register.say.confirms':
    'Before it answers {{from}}, {{node}} asks whether it is still followed.',
  'register.say.answers': '{{node}} answers: the value is {{value}}.',
  'register.say.answersLocally': '{{node}} answers from its own copy: {{value}}. It asks nobody.',
  'register.say.works': '{{node}} begins to work on what {{from}} asks.',
  'register.say.queues.one': '{{from}} has to wait at {{node}}, which works on another request.',
  'register.say.queues.some':
    '{{from}} has to wait at {{node}}: {{before}} requests were there first.',
  'register.say.follows': '{{node}} follows {{from}} and tells it what it has.',
  'register.say.refuses':
    '{{node}} refuses {{from}}: it follows a later leader, or is bound to one.',
  'register.say.copies': '{{node}} stores the value that {{from}} sent, unless it has a newer one.',
  'register.say.wantsToWrite': '{{node}} wants the value to be {{value}}.',
  'register.say.wantsToRead': '{{node}} asks for the value.',
  'register.say.isSentOn': '{{from}} sends {{node}} on to the leader it knows.',
  'register.say.givesUp':
    '{{node}} has waited long enough. Whether its operation took effect, it cannot know.',

  'register.preset.calm.title': 'One leader, one value',
  'register.preset.calm.watch':
    'Users write and read through the leader, which asks a majority before each answer. Every answer fits.',
  'register.preset.bottleneck.title': 'The leader is a bottleneck',
  'register.preset.bottleneck.watch':
    'Each request keeps its server busy for 45 ms, and four users ask n1, the leader. The line in front of it grows, though four other servers have nothing to do. More servers would not help.',
  'register.preset.relieved.title': 'All servers answer reads',
  'register.preset.relieved.watch':
    'The same four users, but any server may answer a read. Only writes still go to the leader, and the line is gone. The price: an answer may be a little old.',
  'register.preset.raft-split.title': 'A partition under Raft',
  'register.preset.raft-split.watch':
    'The leader is cut off with one user from 1 s to 3 s. That user waits in vain; nobody is told anything wrong.',
  'register.preset.bully-split.title': 'The same partition under Bully',
  'register.preset.bully-split.watch':
    'Both sides have a leader, and both answer at once. Nobody waits long, and many answers are wrong.',
  'register.preset.leader-reads.title': 'A leader that is none any more',
  'register.preset.leader-reads.watch':
    'Raft, but the leader answers reads without asking. Cut off, it still answers, with what was true before.',
  'register.preset.lease.title': 'Reads under a lease',
  'register.preset.lease.watch':
    'The leader answers while its followers are bound to it. Cut off, it soon stops: users wait, and no answer is wrong.',
  'register.preset.lease-drift.title': 'A lease under a slow clock',
  'register.preset.lease-drift.watch':
    'The clock of the old leader runs at half speed. Its lease outlasts the promise, and its answers are wrong.',
  'register.preset.local.title': 'Any server answers',
  'register.preset.local.watch':
    'Each user reads from a server of its own. What n1 sends to n3 takes 120 ms: u3 is told what was true before.',
};
