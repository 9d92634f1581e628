/** Consul's own words in English; Raft's come from Raft. Never more than the step did. */
export const en: { readonly [key: string]: string } = {
  'kind.replica': 'server',
  'kind.candidate': 'candidate',

  'role.outside': 'no session',
  'role.standby': 'standing by',
  'role.leader': 'leader',
  'role.storeFollower': 'follower',
  'role.storeCandidate': 'candidate',
  'role.storeLeader': 'head of the servers',

  'word.SessionCreate': 'A session?',
  'word.SessionCreateReply': 'Session',
  'word.SessionRenew': 'Renew',
  'word.SessionRenewReply': 'Renewed',
  'word.SessionRenewReply.gone': 'No such session',
  'word.SessionDestroy': 'End session',
  'word.SessionDestroyReply': 'Session ended',
  'word.Acquire': 'The lock?',
  'word.AcquireReply.yes': 'Lock granted',
  'word.AcquireReply.no': 'Not granted',
  'word.Release': 'Release',
  'word.ReleaseReply': 'Released',
  'word.ReleaseReply.no': 'Not yours',
  'word.Query': 'Who holds it?',
  'word.Query.blocking': 'Tell me of a change',
  'word.QueryReply': 'Held by',
  'word.QueryReply.free': 'Free',
  'quiet.word.NotLeader':
    '{{node}} asked {{from}}, which could not help: it was not the head of the servers.',
  'quiet.word.NotLeader.alone': '{{node}} asked {{from}}, which was not ready yet.',
  'word.NotLeader': 'I do not lead',
  'word.Closed': 'Connection closed',

  'wait.session': 'session timer',
  'wait.block': 'query timer',
  'wait.answer': 'answer timer',
  'wait.renew': 'renewal timer',
  'wait.sessionEnd': 'session',
  'wait.retry': 'retry timer',
  'wait.connection': 'TCP gives up',
  'until.retry': 'time until it asks for the lock again',

  'attempt.lock': 'LockIndex',
  'mark.leader': 'leads: it holds the lock',
  'mark.claims': 'believes it leads: the lock is not its own',
  'mark.storeCandidate': 'wants to be head of the servers',
  'mark.danger': 'its session ends sooner than it thinks',
  'mark.spent': 'has lost the lock, does not know yet',
  'held.session': 'session',
  'held.lock': 'lock',
  'mark.held': 'time until the old leader loses the lock',
  'mark.session': 'session runs out: outer ring for the server, inner for the node',
  'mark.lockDelay': 'time until the lock is free (lock-delay)',
  'mark.lock': 'number of its lock: higher is newer',
  'mark.tie': 'its server',

  'param.ttlMs':
    'A session that is not renewed for this long may be over; servers keep it twice that.',
  'param.lockDelayMs': 'How long nobody may have the lock after a session that held it has ended.',
  'param.behavior':
    'What becomes of the lock of a session that ends: its key stays, or is deleted.',
  'param.replicas': 'How many servers the store has: 1, 3 or 5.',
  'param.careful':
    'A leader stops when it cannot renew its session for the TTL, as Consul’s documentation asks. Off: the library alone, which only notices when a query of its own ends.',
  'param.retryMs': 'How long a client that was refused the lock waits before it looks again.',
  'param.electionTimeoutMs': 'Raft: how long a server waits for its leader before it stands.',
  'param.heartbeatMs': 'Raft: how often the store leader says that it leads.',
  'doubt.noLeader':
    'Heartbeats come no more often than the head of the servers looks whether a majority has answered, which is twice in the shortest election timeout: no head will last. Consul sends ten in that time.',
  'param.checkQuorum':
    'Raft: a store leader that no majority has answered for half of the shortest election timeout steps down.',
  'param.preVote': 'Raft: servers ask whether they would be elected before they begin a term.',

  'about.assumes.1':
    'A majority of servers with their disks is in touch. Sessions are kept by the clock of the one that leads.',
  'about.assumes.2':
    'Clients that lead are careful (a switch, off as in Consul’s library) and never paused for long, and their clocks run at less than twice or more than half the rate of the server’s. Otherwise two may believe that they lead.',
  'about.differs.disk':
    'Here a server that waits for its disk neither sends nor answers heartbeats, which can trigger an election. Consul (hashicorp/raft) handles heartbeats independently of the disk: a leader with a stuck disk stays leader, although it cannot write.',
  'about.differs.wipe':
    'Here the current Raft leader never resends entries that a wiped server had acknowledged. In Consul the leader brings such a server up to date.',
  'about.differs.1':
    'Clients ask the leading server themselves; in Consul a local agent and the other servers pass requests on.',
  'about.differs.2':
    'Here a session ends only by its TTL or manually. Consul also invalidates a session when a health check fails or gossip declares its node dead, so it may release a failed holder’s lock earlier.',
  'about.differs.3':
    'There is one key with one lock. Two times that are fixed in reality follow the TTL: a blocking query waits for one TTL (15 s), and TCP gives a dead connection up after twenty (5 min).',
  'about.differs.4':
    'A key that is deleted counts its locks from one again. What goes as a token with a holder’s deeds is then the index at which it was locked.',

  'action.release': 'Release the lock',
  'action.destroy': 'End the session',

  'why.start': 'it started',
  'why.restart': 'it restarted',
  'why.raft': 'the servers voted',
  'why.started': 'it started',
  'why.session': 'it has a session',
  'why.locked': 'it holds the lock',
  'why.lockLost': 'it does not hold the lock any more',
  'why.queryFailed': 'it lost its connection',
  'why.invalidated': 'its session is gone',
  'why.sessionOver': 'its session may be over',
  'why.released': 'it let go',
  'why.destroyed': 'its session was ended',

  'var.id': 'Its own name.',
  'var.storeLeader': 'The server that it takes for the leader.',
  'var.applied': 'How many entries of the log its database holds.',
  'var.ready': 'It leads, and knows all that was committed before.',
  'var.index': 'Raised by every change.',
  'var.sessions': 'Sessions by number, with their clients.',
  'var.holder': 'Who holds the lock.',
  'var.lockIndex': 'Raised each time the lock goes from free to held.',
  'var.modifyIndex': 'The index of the last change of the key.',
  'var.timers': 'Until when, by its own clock, it keeps each session.',
  'var.freeAt': 'Before that, by its own clock, nobody may have the lock.',
  'var.blocked': 'Whose queries it holds.',
  'var.store': 'The server it asks.',
  'var.session': 'The number of its session.',
  'var.sessionEnd': 'Until then, by its own clock, it trusts its session.',
  'var.held': 'The LockIndex under which it holds the lock.',
  'var.token': 'The number that goes with all it does as leader.',
  'var.request': 'The request it waits for.',
};
