/** English text for the register workload, by translation key. */

export const registerEnglishTexts: { readonly [key: string]: string } = {
  'register.kind.user': 'user',
  'register.role.opUser': 'user',
  'register.begins': 'it starts sending requests',

  'register.word.Write': 'Write',
  'register.word.Read': 'Read',
  'register.word.WriteReply': 'Written',
  'register.word.ReadReply': 'The value is',
  'register.word.Redirect': 'Ask the leader',
  'register.word.Follow': 'Do you follow me?',
  'register.word.FollowReply': 'Follower status',
  'register.word.Copy': 'Store this value',
  'register.word.CopyReply': 'Copy result',

  'register.count.value': 'value',
  'register.count.read': 'read',
  'register.count.wrote': 'wrote',
  'register.figure.reads': 'reads: {{value}}',
  'register.figure.writes': 'writes: {{value}}',
  'register.alarm.staleReads': 'stale reads: {{value}}',
  'register.alarm.unavailableMs': 'unavailable: {{value}} ms',
  'register.amount.reads': 'completed reads',
  'register.amount.writes': 'completed writes',
  'register.amount.staleReads': 'stale reads',
  'register.amount.failed': 'requests that timed out',
  'register.amount.unavailableMs': 'spent waiting for requests that timed out',
  'register.count.failed': 'timeouts',
  'register.count.queue': 'queue:',
  'register.count.idle': 'idle',
  'register.mark.waits': 'has a request queued at this server',
  'register.figure.waitMs': 'mean latency: {{value}} ms',
  'register.amount.waitMs': 'spent waiting for a response, on average',
  'register.wait.work': 'processing time',
  'register.wait.follow': 'next leadership check',
  'register.wait.opDue': 'request interval',
  'register.wait.opWait': 'request timeout',
  'register.var.made': 'the number of writes this user has issued',
  'register.var.op': 'the number of the latest operation',
  'register.var.open': 'the operation that is awaiting a response',
  'register.var.failed': 'the number of operations that timed out',
  'register.var.vain': 'the total time spent on operations that timed out',

  'register.param.clients.label': 'Number of users',
  'register.param.clients': 'The number of users.',
  'register.param.everyMs.label': 'Operation interval',
  'register.param.everyMs':
    'How often each user starts an operation, provided that the previous one has finished.',
  'register.param.readRatio.label': 'Fraction of reads',
  'register.param.readRatio': 'The fraction of operations that are reads.',
  'register.param.workMs.label': 'Processing time',
  'register.param.workMs':
    'How long a server takes to process a request. It handles one request at a time and queues the rest.',
  'register.param.reads.label': 'Register reads are served by',
  'register.param.reads':
    'How reads are served: by any server, by the leader alone, by the leader under a lease, or by the leader after it contacts a majority (ReadIndex).',
  'register.param.reads.local': 'any server',
  'register.param.reads.leader': 'the leader',
  'register.param.reads.lease': 'the leader, with a lease',
  'register.param.reads.readIndex': 'the leader, with ReadIndex',

  'register.under.line':
    '{{leader}} is the leader. Requests are queuing because it processes only one at a time.',

  'register.preset.calm.title': 'Linearizable register',
  'register.preset.calm.watch':
    'Users read and write through the leader, which contacts a majority before each response. No read is stale.',
  'register.preset.bottleneck.title': 'Leader bottleneck',
  'register.preset.bottleneck.watch':
    'Four users send all of their requests to the leader, n1, which takes 45 ms to process each one. Its queue grows while the other four servers are idle, so adding servers would not help.',
  'register.preset.relieved.title': 'Load-balanced reads',
  'register.preset.relieved.watch':
    'Four users can read from any server, and only their writes go to the leader. The queue at the leader disappears, but reads may be stale.',
  'register.preset.raft-split.title': 'Partition with Raft: consistency',
  'register.preset.raft-split.watch':
    'From 1 s to 3 s, a partition isolates the leader together with one user. That user’s requests time out, but no read is stale.',
  'register.preset.bully-split.title': 'Partition with Bully: availability',
  'register.preset.bully-split.watch':
    'Each side of the partition has its own leader, and both respond immediately. The service stays available, but many reads are stale.',
  'register.preset.leader-reads.title': 'Reads from a stale leader',
  'register.preset.leader-reads.watch':
    'The Raft leader answers reads without contacting a majority. After a partition isolates it, it keeps returning an outdated value.',
  'register.preset.lease.title': 'Lease-based reads',
  'register.preset.lease.watch':
    'The leader answers reads on its own while its lease is valid. After a partition, the lease soon expires, so requests time out and no read is stale.',
  'register.preset.lease-drift.title': 'Lease-based reads with clock drift',
  'register.preset.lease-drift.watch':
    'The old leader’s clock runs at half speed. It keeps using its lease after the followers consider it expired, and it returns stale values.',
  'register.preset.local.title': 'Stale reads from a replica',
  'register.preset.local.watch':
    'Each user reads from a different server. Messages from n1 to n3 take 120 ms, so u3 sometimes reads a stale value.',
};
