/** English UI text for etcd. */
export const etcdEnglishTexts: { readonly [key: string]: string } = {
  'kind.replica': 'server',
  'kind.candidate': 'candidate',

  'role.outside': 'not in the queue',
  'role.campaigning': 'joining or leaving the queue',
  'role.waiting': 'in the queue',
  'role.leader': 'leader',
  'role.storeFollower': 'Raft follower',
  'role.storeCandidate': 'Raft candidate',
  'role.storeLeader': 'Raft leader',

  'word.LeaseGrant': 'Request lease',
  'word.LeaseGrantReply': 'Lease granted',
  'word.LeaseKeepAlive': 'Keep-alive',
  'word.LeaseKeepAliveReply': 'Renewed',
  'word.LeaseKeepAliveReply.gone': 'Lease not found',
  'word.LeaseRevoke': 'Revoke lease',
  'word.LeaseRevokeReply': 'Revoked',
  'word.Campaign': 'Join queue',
  'word.CampaignReply': 'Queued',
  'word.CampaignReply.gone': 'Lease not found',
  'word.Range': 'Who is ahead?',
  'word.RangeReply': 'Ahead of you',
  'word.RangeReply.first': 'You are first',
  'word.RangeReply.gone': 'Key not found',
  'word.Proclaim': 'Update value',
  'word.ProclaimReply.yes': 'Updated',
  'word.ProclaimReply.no': 'Update rejected',
  'word.Resign': 'Resign',
  'word.ResignReply.yes': 'Resigned',
  'word.ResignReply.no': 'Already gone',
  'word.Watch': 'Watch',
  'word.Deleted': 'Key deleted',
  'word.Leader': 'Leader is',
  'word.Leader.none': 'No leader',
  'quiet.word.NotLeader':
    '{{node}}’s request was rejected because {{from}} was not the Raft leader.',
  'quiet.word.NotLeader.alone':
    '{{node}}’s request was rejected because {{from}} was not ready yet.',
  'quiet.word.Watch':
    '{{node}} will notify {{from}} when the key ahead of it in the queue is deleted.',
  'quiet.wait.expiry': '{{node}} checks for newly expired leases and finds none.',
  'word.NotLeader': 'Not Raft leader',
  'word.Closed': 'Connection closed',

  'wait.answer': 'request timer',
  'wait.renew': 'keep-alive timer',
  'wait.leaseEnd': 'lease timer',
  'wait.expiry': 'lease check timer',

  'why.start': 'it started',
  'why.restart': 'it restarted',
  'why.raft': 'its Raft role changed',
  'why.started': 'it started',
  'why.session': 'it has a session',
  'why.behind': 'another candidate is ahead of it in the queue',
  'why.first': 'it is first in the queue',
  'why.resigned': 'it resigned',
  'why.closed': 'it closed its session',
  'why.revoked': 'its lease was revoked',
  'why.leaseOver': 'its lease was not renewed in time',
  'why.keyGone': 'its key was deleted',
  'why.deposed': 'its write was rejected',

  'badge.revision': 'revision',

  'mark.leader': 'leader (first in the queue)',
  'mark.claims': 'stale leader (not first in the queue)',
  'mark.spent': 'does not know its key was deleted',
  'held.lease': 'lease',
  'under.dropped':
    '{{leader}} is the leader. {{node}} has not noticed that its lease has expired and its key is gone.',
  'awaits.first': 'There is no leader because {{next}}, which is first in the queue, is paused.',
  'awaits.next':
    'There is no leader because {{of}}’s lease lasts another {{left}}, and the next candidate, {{next}}, is paused.',
  'mark.held': 'time until the old leader’s lease expires',
  'mark.lease': 'lease time left (outer ring: server, inner ring: client)',
  'mark.key': 'fencing token (higher is newer)',
  'mark.queue': 'position in the queue',
  'mark.sight': 'watch on another candidate’s key',
  'mark.tie': 'connection to a server',

  'about.assumes.1':
    'Leases require all clocks to run at nearly the same rate. The clocks do not need to be synchronized.',
  'about.assumes.2':
    'A majority of the servers are up and connected, and their disks do not lose data.',
  'about.differs.silence':
    'In this simulation, a client switches to the next server after half an election timeout without a reply. The real client stays on an unresponsive connection until gRPC keepalive probes fail, and those probes are off by default.',
  'about.differs.wipe':
    'In this simulation, a wiped server restarts under its old identity. A real etcd member that has lost its data must be removed from the cluster and added again.',
  'about.differs.1':
    'In this simulation, a follower redirects clients to the Raft leader. A real etcd follower forwards their requests instead.',
  'about.differs.2':
    'In this simulation, reads go through the Raft log, just like writes. etcd uses the ReadIndex protocol instead.',
  'about.differs.3':
    'In this simulation, a new Raft leader resets every lease to its full TTL. etcd also adds one election timeout, so real leases expire that much later.',
  'about.differs.4':
    'Each keep-alive also re-registers the client’s watch, because the simulated network can lose individual messages and a real gRPC stream cannot.',

  'action.resign': 'Resign',
  'action.close': 'Close its session',
  'action.campaign': 'Campaign again',

  'param.ttlMs.label': 'Lease TTL',
  'param.ttlMs':
    'How long a lease lasts without a keep-alive. The minimum is 1.5 election timeouts, rounded up to whole seconds.',
  'param.keepAliveMs.label': 'Custom keep-alive interval',
  'param.keepAliveMs':
    'The time between keep-alives. If not set, it is one third of the lease TTL.',
  'param.replicas.label': 'Number of servers',
  'param.replicas': 'The number of servers in the etcd cluster, usually 1, 3 or 5.',
  'param.electionTimeoutMs.label': 'Raft election timeout',
  'param.electionTimeoutMs':
    'How long a server waits to hear from the Raft leader before starting an election.',
  'param.heartbeatMs.label': 'Raft heartbeat interval',
  'param.heartbeatMs': 'The time between heartbeats from the Raft leader.',
  'param.tickMs.label': 'Raft tick length',
  'param.tickMs':
    'The length of one Raft tick. Raft’s timers count whole ticks, or run continuously if this is not set.',
  'param.checkQuorum.label': 'CheckQuorum',
  'param.checkQuorum':
    'When on, a Raft leader steps down if it stops hearing from a majority of the servers.',
  'param.preVote.label': 'PreVote',
  'param.preVote':
    'When on, a server checks that it could win a Raft election before starting a new term.',
  'param.careful.label': 'Step down when the session ends',
  'param.careful':
    'When on, each application watches session.Done(). If its session ends, it steps down and starts a new session. When off, it keeps running without noticing.',
  'param.checkKey.label': 'Check own key before leading',
  'param.checkKey':
    'When on, a candidate checks that its own key still exists before becoming the leader, as the client library’s Mutex does. When off, it skips the check, as the library’s Election does.',
  'param.wallClock.label': 'Expire leases by the wall clock',
  'param.wallClock':
    'When on, leases expire according to the server’s wall clock, as they did before Go 1.9, so a forward clock jump makes them expire early. When off, the server uses a monotonic clock.',

  'column.lease': 'Lease',
  'column.rev': 'Key revision',
  'column.revision': 'Revision',
  'var.lease': 'The ID of this candidate’s lease, if it has a session.',
  'var.leaseEnd':
    'The local time at which the client library considers the lease expired unless a keep-alive succeeds. The library checks this once a second.',
  'var.session': 'Whether the session is active or has ended without the application noticing.',
  'var.rev':
    'The create revision of this candidate’s key. It determines the position in the queue and serves as a fencing token.',
  'var.value': 'The current value of this candidate’s key.',
  'var.wanted': 'The value that this candidate is trying to write to its key.',
  'var.before': 'The preceding key in the queue, which this candidate is watching.',
  'var.observed': 'The current leader, as last reported by etcd.',
  'var.store': 'The server that this candidate is connected to.',
  'var.awaited': 'The request that is still waiting for a reply.',
  'var.id': 'This node’s ID.',
  'var.revision': 'A counter that increases whenever a key changes.',
  'var.keys':
    'The election keys in creation order, each with its create revision, owner and value.',
  'var.leases': 'The ID and owner of each lease.',
  'var.applied': 'The number of log entries applied to this server’s database.',
  'var.expiries': 'When each lease will expire, according to the Raft leader’s clock.',
  'var.storeLeader': 'The current Raft leader, as far as this server knows.',
  'var.waiting': 'The clients whose requests are waiting to be committed.',
  'var.watchers':
    'The watches set on this server, each with its client and the watched key’s create revision.',
};
