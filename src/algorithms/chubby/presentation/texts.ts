/**
 * English UI text for Chubby. A caption must describe only what happened in its simulation step,
 * and why.
 */
export const chubbyEnglishTexts: { readonly [key: string]: string } = {
  toWin: 'A replica becomes the master once a majority has voted for it.',
  'kind.replica': 'replica',
  'kind.client': 'client',

  'role.waiting': 'waiting',
  'role.replica': 'replica',
  'role.candidate': 'candidate',
  'role.master': 'master',
  'role.outside': 'no session',
  'role.client': 'client',
  'role.primary': 'primary',
  'role.jeopardy': 'in jeopardy',
  'role.expired': 'expired',

  'word.VOTE_REQ': 'Vote for me?',
  'word.VOTE.yes': 'Yes',
  'word.VOTE.no': 'No',
  'word.RENEW': 'Renew',
  'word.RENEW_ACK': 'Renewed',
  'word.WRITE': 'Write',
  'word.WRITE_ACK': 'Written',
  'word.WHO_IS_MASTER': 'Who is the master?',
  'word.MASTER': 'Master',
  'word.MASTER.none': 'No master yet',
  'word.OPEN': 'Open session',
  'word.OPENED': 'Session opened',
  'word.KEEPALIVE': 'Still alive',
  'word.KEEPALIVE_REPLY': 'Extended',
  'word.WRONG_EPOCH': 'New epoch',
  'word.SESSION_EXPIRED': 'Session expired',
  'word.ACQUIRE': 'Request lock',
  'word.LOCK.yes': 'Lock granted',
  'word.LOCK.no': 'Lock is taken',
  'word.SET_CONTENTS': 'Write my name',
  'word.CONTENTS_SET.yes': 'File written',
  'word.CONTENTS_SET.no': 'Write rejected',
  'word.RELEASE': 'Release lock',

  'wait.backoff': 'election backoff',
  'wait.promise': 'promise timer',
  'wait.wait': 'restart wait',
  'wait.lease': 'master lease',
  'wait.renew': 'renewal timer',
  'wait.takeOver': 'takeover timer',
  'wait.hold': 'KeepAlive timer',
  'wait.session': 'session timer',
  'wait.lockDelay': 'lock-delay',
  'wait.seek': 'master lookup timer',
  'wait.clientLease': 'session lease',
  'wait.grace': 'grace period',
  'until.backoff': 'time until the replica requests votes',
  'until.wait': 'time until the replica may vote',

  'badge.epoch': 'epoch',
  'badge.ballot': 'ballot',
  'mark.candidate': 'candidate (requesting votes)',
  'mark.promised': 'voted for',
  'mark.promises': 'votes',
  'mark.leader': 'master (holds the master lease)',
  'mark.claims': 'stale master',
  'mark.spent': 'has lost the lock without knowing it',
  'held.lease': 'lease',
  'awaits.promises':
    'There is no master. After a restart, {{nodes}} cannot vote for another {{left}}, until any earlier promises expire.',
  'mark.held': 'time until a new master can be elected',
  'mark.lease': 'lease time left (outer ring: grantor, inner ring: holder)',
  'mark.session': 'lease time left (outer ring: grantor, inner ring: holder)',
  'mark.grace': 'time left in the grace period',
  'mark.lockDelay': 'time left in the lock-delay',
  'mark.primary': 'primary (the client that holds the lock)',
  'mark.lock': 'lock generation (higher is newer)',
  'mark.tie': 'the client’s master',

  'param.leaseMs.label': 'Master lease',
  'param.leaseMs':
    'The master lease: how long replicas promise not to elect a different master. A restarted replica waits this long before it votes.',
  'param.renewEveryMs.label': 'Lease renewal interval',
  'param.renewEveryMs': 'How often the master asks the replicas to renew its lease.',
  'param.backoffMs.label': 'Election backoff',
  'param.backoffMs': 'The random delay before a replica requests votes.',
  'param.driftMargin.label': 'Clock drift margin',
  'param.driftMargin':
    'The fraction by which a leaseholder shortens its own lease to allow for clock drift.',
  'param.clients.label': 'Number of clients',
  'param.clients': 'The number of clients that compete to be the primary.',
  'param.sessionLeaseMs.label': 'Session lease',
  'param.sessionLeaseMs': 'How long the master keeps a session alive after each extension.',
  'param.graceMs.label': 'Grace period',
  'param.graceMs':
    'The grace period: how long a client in jeopardy waits for a master before it treats its session as expired.',
  'param.lockDelayMs.label': 'Lock delay',
  'param.lockDelayMs': 'How long the lock stays unavailable after its holder’s session expires.',

  'about.assumes.1':
    'Clocks do not need to be synchronized, but their rates must stay within the drift margin of each other. Safety does not require a bound on message delays.',
  'about.assumes.2':
    'Electing a master requires a majority of replicas that are running, have intact disks and can reach each other.',
  'about.differs.1':
    'The paper describes what the election guarantees but not the protocol. Conclave uses a minimal protocol based on PaxosLease. A replica that misses the election joins at the next lease renewal.',
  'about.differs.2':
    'The paper replicates the database with a log. Here every write sends the entire database and commits once a majority has stored it. A new master adopts the newest copy among its voters.',
  'about.differs.3':
    'There is one file with one lock. Handles, directories, client caching, ephemeral files and reads are omitted, so steps 8 and 9 of the paper’s failover procedure do not apply.',
  'about.differs.4':
    'To demonstrate sequencers, the primary rewrites its name every time its session is extended. The other clients retry the lock whenever their own sessions are extended.',

  'action.release': 'Release the lock',

  'why.started': 'it started',
  'why.restarted': 'it restarted',
  'why.waited': 'its restart wait ended',
  'why.stands': 'no master renewed its lease',
  'why.noMajority': 'its election timed out without a majority',
  'why.voted': 'it voted for another replica',
  'why.votes': 'a majority voted for it',
  'why.follows': 'it received RENEW from a master',
  'why.leaseOver': 'its lease expired',
  'why.seated': 'the scenario starts in this state',
  'why.opened': 'it opened a session',
  'why.safe': 'a master extended its session',
  'why.graceOver': 'its grace period expired',
  'why.told': 'the master reported that its session expired',
  'why.locked': 'it acquired the lock',
  'why.lockLost': 'it no longer holds the lock',
  'why.released': 'it released the lock',

  // Captions for messages that cause no state change.
  'quiet.word.RENEW_ACK':
    '{{node}} receives RENEW_ACK from {{from}}, which promises not to elect a different master during the lease.',
  'quiet.word.WRITE_ACK':
    '{{node}} receives WRITE_ACK from {{from}}, which has stored the session and lock state.',
  'quiet.word.CONTENTS_SET.yes':
    '{{node}} learns from {{from}} that its name was written to the lock file, which identifies the primary.',
  'quiet.word.LOCK.no': '{{node}} learns from {{from}} that the lock is not available yet.',
  'quiet.word.VOTE.yes': '{{node}} no longer needs the vote from {{from}}.',

  'column.generation': 'Lock generation',
  'column.session': 'Session',
  'column.sequencer': 'Sequencer',
  'var.promisedBallot':
    'The highest ballot in which this replica has voted. It must survive a crash.',
  'var.acceptedMaster': 'The candidate this replica voted for in that ballot.',
  'var.acceptedBallot': 'The ballot of the master that last wrote this replica’s database.',
  'var.version': 'The number of writes applied to this replica’s database.',
  'var.masterEpoch': 'The latest epoch this replica knows of. Each new master increments it.',
  'var.sessions': 'The open sessions, listed by number and client.',
  'var.generation':
    'The lock generation number, which increases each time the lock goes from free to held.',
  'var.holder': 'The session that holds the lock.',
  'var.delayed': 'True from the time the holder’s session expires until the lock is granted again.',
  'var.primary': 'The name of the primary, as written in the lock file.',
  'var.role': 'This replica’s current role.',
  'var.master': 'The current master, as far as this node knows.',
  'var.promisedTo': 'The replica to which this replica made its current promise.',
  'var.promiseUntil': 'The local time until which this replica will not elect a different master.',
  'var.waitUntil': 'The local time until which this replica will not vote after a restart.',
  'var.ballot': 'The most recent ballot in which this replica requested votes.',
  'var.leaseEnd': 'The local time at which this replica’s master lease expires.',
  'var.stage': 'The current stage of this master’s failover procedure.',
  'var.committed': 'The latest database version that a majority has stored.',
  'var.leases': 'The local time at which each session lease expires.',
  'var.freeAt': 'The local time at which the lock-delay ends.',
  'var.id': 'The client’s name. This is the only state a client keeps on disk.',
  'var.status': 'The session status: safe, jeopardy, expired, or outside (no session yet).',
  'var.session': 'This client’s session number.',
  'var.epoch': 'The epoch number this client includes in its calls.',
  'var.sessionEnd': 'The local time at which this client’s session lease expires.',
  'var.graceEnd': 'The local time at which the grace period ends.',
  'var.sequencer':
    'The generation number of the lock this client holds. It is sent with every write.',
  'var.acks': 'The events this client will acknowledge in its next KeepAlive.',

  'preset.typical.title': 'Master crash',
  'preset.typical.watch':
    'The replicas wait for the master lease to expire and elect a new master. Sessions continue in a new epoch, and clients only have to locate the new master.',
  'preset.best.title': 'Lock release by the primary',
  'preset.best.watch':
    'The primary releases the lock normally. The lock is available immediately, and the next client acquires it within a few messages.',
  'preset.worst.title': 'Primary crash while holding the lock',
  'preset.worst.watch':
    'Another client can become the primary only after the crashed client’s session expires and the lock-delay ends.',
  'preset.split-vote.title': 'Split vote among the replicas',
  'preset.split-vote.watch':
    'Two replicas request votes at the same time and split the vote. No master can be elected until the promises expire.',
  'preset.cut-off.title': 'Partitioned primary',
  'preset.cut-off.watch':
    'The primary’s session enters jeopardy when its local lease expires, long before another client can acquire the lock. There are never two active primaries.',
  'preset.jeopardy-safe.title': 'Outage within the grace period',
  'preset.jeopardy-safe.watch':
    'There is no master for 4.4 s, so the clients’ local leases expire and their sessions are in jeopardy. A new master is elected within the grace period, and the sessions are safe again.',
  'preset.jeopardy-expired.title': 'Outage longer than the grace period',
  'preset.jeopardy-expired.watch':
    'There is no master for 5.8 s, which is longer than the grace period. The clients lose their sessions and the lock.',
  'preset.drift.title': 'Slow clock on the master',
  'preset.drift.watch':
    'The old master’s clock runs slower than the drift margin allows, so it still trusts its lease after the other replicas have elected a new master.',
  'preset.stale-answer.title': 'Delayed duplicate of a lock grant',
  'preset.stale-answer.watch':
    'A duplicate LOCK reply arrives after the client has released the lock. The client believes it is the primary until the master rejects its sequencer.',
  'preset.worn-out.title': 'Successive replica partitions',
  'preset.worn-out.watch':
    'A partitioned replica keeps starting elections and rejoins with a higher ballot. It follows the master but rejects its writes. After the same thing happens to a second replica, the master has to start a new election.',
  'preset.late-write.title': 'Delayed write without a lock-delay',
  'preset.late-write.watch':
    'A write from the old primary is still in flight when another client acquires the lock. Only its sequencer shows that the write is stale.',
};
