/** English UI text for Consul. The embedded Raft layer supplies its own text. */
export const consulEnglishTexts: { readonly [key: string]: string } = {
  'kind.replica': 'server',
  'kind.candidate': 'candidate',

  'role.outside': 'no session',
  'role.standby': 'standby',
  'role.leader': 'leader',
  'role.storeFollower': 'Raft follower',
  'role.storeCandidate': 'Raft candidate',
  'role.storeLeader': 'Raft leader',

  'word.SessionCreate': 'New session',
  'word.SessionCreateReply': 'Session created',
  'word.SessionRenew': 'Renew',
  'word.SessionRenewReply': 'Renewed',
  'word.SessionRenewReply.gone': 'No such session',
  'word.SessionDestroy': 'End session',
  'word.SessionDestroyReply': 'Session ended',
  'word.Acquire': 'Request lock',
  'word.AcquireReply.yes': 'Lock granted',
  'word.AcquireReply.no': 'Lock denied',
  'word.Release': 'Release',
  'word.ReleaseReply': 'Released',
  'word.ReleaseReply.no': 'Not the holder',
  'word.Query': 'Who has the lock?',
  'word.Query.blocking': 'Wait for a change',
  'word.QueryReply': 'Held by',
  'word.QueryReply.free': 'Lock is free',
  'quiet.word.NotLeader':
    '{{node}}’s request was rejected because {{from}} was not the Raft leader.',
  'quiet.word.NotLeader.alone':
    '{{node}}’s request was rejected because {{from}} was not ready yet.',
  'word.NotLeader': 'Not Raft leader',
  'word.Closed': 'Connection closed',

  'wait.session': 'session timer',
  'wait.block': 'query timer',
  'wait.answer': 'request timer',
  'wait.renew': 'renewal timer',
  'wait.sessionEnd': 'session TTL timer',
  'wait.retry': 'retry timer',
  'wait.connection': 'TCP timer',
  'until.retry': 'time until the next attempt to get the lock',

  'attempt.lock': 'LockIndex',
  'mark.leader': 'leader (holds the lock)',
  'mark.claims': 'stale leader (no longer holds the lock)',
  'mark.storeCandidate': 'Raft candidate: requests votes',
  'mark.danger': 'session will expire earlier than the client expects',
  'mark.spent': 'does not know it has lost the lock',
  'held.session': 'session',
  'held.lock': 'lock',
  'mark.held': 'time until the old leader loses the lock',
  'mark.session': 'session time left (outer ring: server, inner ring: client)',
  'mark.lockDelay': 'time until the lock-delay ends',
  'mark.lock': 'LockIndex (higher is newer)',
  'mark.tie': 'connection to a server',

  'param.ttlMs.label': 'Session TTL',
  'param.ttlMs':
    'How long a session is guaranteed to last without a renewal. The servers actually wait twice this long before invalidating it.',
  'param.lockDelayMs.label': 'Lock delay',
  'param.lockDelayMs':
    'How long the lock stays unavailable after the session that held it is invalidated.',
  'param.behavior.label': 'When a session is invalidated',
  'param.behavior':
    'What happens to a locked key when its session is invalidated. Consul either releases the lock and keeps the key, or deletes the key.',
  'param.behavior.release': 'release the lock',
  'param.behavior.delete': 'delete the key',
  'param.replicas.label': 'Number of servers',
  'param.replicas': 'The number of servers in the Consul cluster, usually 1, 3 or 5.',
  'param.careful.label': 'Step down if renewal fails',
  'param.careful':
    'When on, a leader steps down if it cannot renew its session within the TTL, as the Consul documentation recommends. When off, it relies on the client library, which detects a lost lock only when a blocking query returns or fails.',
  'param.retryMs.label': 'Lock retry interval',
  'param.retryMs': 'How long a client waits before trying again after it is denied the lock.',
  'param.electionTimeoutMs.label': 'Raft election timeout',
  'param.electionTimeoutMs':
    'How long a server waits to hear from the Raft leader before starting an election.',
  'param.heartbeatMs.label': 'Raft heartbeat interval',
  'param.heartbeatMs': 'The time between heartbeats from the Raft leader.',
  'doubt.noLeader':
    'The heartbeat interval is at least half the minimum election timeout, which is how often the Raft leader checks its quorum. Every Raft leader will fail that check and step down. Consul sends ten heartbeats per election timeout.',
  'param.checkQuorum.label': 'CheckQuorum',
  'param.checkQuorum':
    'When on, a Raft leader steps down if it has not heard from a majority for half the minimum election timeout.',
  'param.preVote.label': 'PreVote',
  'param.preVote':
    'When on, a server checks that it could win a Raft election before starting a new term.',

  'about.assumes.1':
    'A majority of the servers are up and connected, with their disks intact. Sessions expire according to the Raft leader’s clock.',
  'about.assumes.2':
    'Avoiding split brain requires that “careful” is on, that the leader never pauses for long, and that client and server clock rates differ by less than a factor of two. “careful” is off by default, to match Consul’s client library.',
  'about.differs.disk':
    'In this simulation, a server that is waiting for its disk neither sends nor answers heartbeats, which can trigger an election. Consul (hashicorp/raft) handles heartbeats independently of the disk, so a Raft leader with a stalled disk keeps its leadership even though it cannot write.',
  'about.differs.wipe':
    'In this simulation, the current Raft leader never resends entries that a wiped server had acknowledged. In Consul, the Raft leader brings such a server up to date.',
  'about.differs.backoff':
    'Heartbeat back-off is not modeled. In Consul, the Raft leader waits longer after each failed heartbeat, which in early versions let a restarted server time out and start an election (Consul issue 1674).',
  'about.differs.1':
    'In this simulation, clients contact the Raft leader directly. In Consul, a local agent and the other servers forward their requests.',
  'about.differs.2':
    'In this simulation, a session ends only when it expires or is destroyed manually. Consul also invalidates a session when a health check fails or gossip declares its node dead, so it may release a failed holder’s lock earlier.',
  'about.differs.3':
    'The simulation has only one key and one lock. Two timeouts that are fixed in practice scale with the TTL here. A blocking query waits for one TTL (15 s), and TCP abandons a dead connection after 20 TTLs (5 min).',
  'about.differs.4':
    'When a key is deleted, its LockIndex restarts at 1. With the “delete” behavior, the simulation therefore uses the index at which the lock was acquired as the fencing token.',

  'action.release': 'Release the lock',
  'action.destroy': 'Destroy its session',

  'why.start': 'it started',
  'why.restart': 'it restarted',
  'why.raft': 'its Raft role changed',
  'why.started': 'it started',
  'why.session': 'it has a session',
  'why.locked': 'it holds the lock',
  'why.lockLost': 'it no longer holds the lock',
  'why.queryFailed': 'it lost its connection',
  'why.invalidated': 'its session was invalidated',
  'why.sessionOver': 'its session may have expired',
  'why.released': 'it gave up the lock or its session',
  'why.destroyed': 'its session was destroyed',

  'column.session': 'Session',
  'column.holder': 'Lock holder',
  'column.lockIndex': 'LockIndex',
  'var.id': 'This node’s ID.',
  'var.storeLeader': 'The current Raft leader, as far as this server knows.',
  'var.applied': 'The number of log entries applied to this server’s database.',
  'var.ready':
    'Whether this server is the Raft leader and has applied all entries committed in earlier terms.',
  'var.index': 'A counter that increases with every change to the database.',
  'var.sessions': 'The ID and client of each session.',
  'var.holder': 'The candidate that holds the lock.',
  'var.lockIndex': 'A counter that increases each time the lock goes from free to held.',
  'var.modifyIndex': 'The index at which the key was last modified.',
  'var.timers': 'When each session will expire, according to this server’s clock.',
  'var.freeAt': 'When the lock-delay ends, according to this server’s clock.',
  'var.blocked': 'The clients with a blocking query pending on this server.',
  'var.store': 'The server that this candidate sends its requests to.',
  'var.session': 'This candidate’s session ID.',
  'var.sessionEnd': 'The local time until which this candidate considers its session valid.',
  'var.held': 'The LockIndex of the lock that this candidate holds.',
  'var.token': 'The fencing token that this candidate attaches to its work as leader.',
  'var.request': 'The request that is still waiting for a reply.',
};
