/** All words of Chubby in English. Plain sentences; what happened and why, never more than the step did. */
export const en: { readonly [key: string]: string } = {
  toWin: 'A replica wins once a majority has voted for it.',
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

  'word.VOTE_REQ': 'Your vote?',
  'word.VOTE.yes': 'Yes',
  'word.VOTE.no': 'No',
  'word.RENEW': 'Renew',
  'word.RENEW_ACK': 'Renewed',
  'word.WRITE': 'Write',
  'word.WRITE_ACK': 'Written',
  'word.WHO_IS_MASTER': 'Who is master?',
  'word.MASTER': 'Master',
  'word.MASTER.none': 'No master yet',
  'word.OPEN': 'Open session',
  'word.OPENED': 'Session',
  'word.KEEPALIVE': 'I am alive',
  'word.KEEPALIVE_REPLY': 'Extended',
  'word.WRONG_EPOCH': 'New epoch',
  'word.SESSION_EXPIRED': 'Session is gone',
  'word.ACQUIRE': 'The lock?',
  'word.LOCK.yes': 'Lock granted',
  'word.LOCK.no': 'Lock is taken',
  'word.SET_CONTENTS': 'I am primary',
  'word.CONTENTS_SET.yes': 'File written',
  'word.CONTENTS_SET.no': 'Not your lock',
  'word.RELEASE': 'Lock is free',

  'wait.backoff': 'stands for master',
  'wait.promise': 'promise',
  'wait.wait': 'may not vote',
  'wait.lease': 'lease',
  'wait.renew': 'renewal timer',
  'wait.takeOver': 'take-over timer',
  'wait.hold': 'KeepAlive timer',
  'wait.session': 'session timer',
  'wait.lockDelay': 'lock-delay',
  'wait.seek': 'search timer',
  'wait.clientLease': 'session',
  'wait.grace': 'grace period',
  'until.backoff': 'time until it asks for votes',
  'until.wait': 'time until it may vote',

  'badge.epoch': 'epoch',
  'badge.ballot': 'ballot',
  'mark.candidate': 'candidate: asks for votes',
  'mark.promised': 'voted for',
  'mark.promises': 'votes',
  'mark.leader': 'master: leads while its lease runs',
  'mark.claims': 'believes it is master, but is not',
  'mark.spent': 'has lost the lock, does not know yet',
  'held.lease': 'lease',
  'awaits.promises':
    'Nobody leads: {{nodes}} restarted and may not vote for another {{left}}, until promises from before have run out.',
  'mark.held': 'time until others may be elected',
  'mark.lease': 'lease or session runs out: outer ring for its giver, inner for its holder',
  'mark.session': 'lease or session runs out: outer ring for its giver, inner for its holder',
  'mark.grace': 'time until it gives its session up',
  'mark.lockDelay': 'time until the lock is free (lock-delay)',
  'mark.primary': 'has the lock: first among the clients (primary)',
  'mark.lock': 'number of its lock: higher is newer',
  'mark.tie': 'its master',

  'param.leaseMs':
    'How long replicas promise to elect nobody else; also how long one waits after a restart.',
  'param.renewEveryMs': 'How often the master asks them to promise anew.',
  'param.backoffMs': 'How long a replica hesitates, at random, before it asks for votes.',
  'param.driftMargin':
    'By this share holders of leases trust them less than was promised: room for clocks at different rates.',
  'param.clients': 'How many programs want to be the primary.',
  'param.sessionLeaseMs': 'How long the master keeps a session after each extension.',
  'param.graceMs':
    'How long a client in jeopardy waits for a master before it gives its session up.',
  'param.lockDelayMs': 'How long nobody may have the lock after its holder was lost.',

  'about.assumes.1':
    'Clocks may show anything, but their rates stay within the margin of each other. No bound on delays is needed to be safe.',
  'about.assumes.2':
    'A majority of replicas with their disks, in touch with each other, is needed to have a master at all.',
  'about.differs.1':
    'The paper names what its votes achieve and not the votes: these are the least that do, after PaxosLease. A replica that missed the vote joins at a renewal.',
  'about.differs.2':
    'The paper keeps its database with a replicated log. Here every write sends the whole database and counts once a majority has it; a new master takes the newest of its voters.',
  'about.differs.3':
    'One file with one lock. Handles, directories, caching of contents, ephemeral files and reads are left out, so steps 8 and 9 of a take-over have nothing to do.',
  'about.differs.4':
    'The primary writes its name anew with each renewed session, and who did not get the lock asks again then, so that one sees sequencers at work.',

  'action.release': 'Release the lock',

  'why.started': 'it started',
  'why.restarted': 'it restarted',
  'why.waited': 'its wait after the restart is over',
  'why.stands': 'nobody renewed its promise',
  'why.noMajority': 'its votes ran out',
  'why.voted': 'it promised another',
  'why.votes': 'a majority voted for it',
  'why.follows': 'a master renewed',
  'why.leaseOver': 'its lease is over',
  'why.seated': 'the scenario begins so',
  'why.opened': 'it has a session',
  'why.safe': 'a master extended its session',
  'why.graceOver': 'its grace is over',
  'why.told': 'the master says that its session is gone',
  'why.locked': 'it has the lock',
  'why.lockLost': 'it does not hold the lock any more',
  'why.released': 'it let the lock go',

  // What is said of a message that changes nothing any more.
  'quiet.word.RENEW_ACK':
    '{{from}} promises {{node}} to elect nobody else for a while, so {{node}} stays master.',
  'quiet.word.WRITE_ACK':
    '{{from}} tells {{node}} that it keeps a copy of who has a session, and of who has the lock.',
  'quiet.word.CONTENTS_SET.yes':
    '{{node}} hears from {{from}} that the lock file now names {{node}}, so that all can read who has the lock.',
  'quiet.word.LOCK.no': '{{node}} hears from {{from}} that the lock is not free for it yet.',
  'quiet.word.VOTE.yes': '{{node}} has no more need of the vote of {{from}}.',
  'say.starts': '{{node}} starts. It waits a little before it asks for votes.',
  'say.restarts':
    '{{node}} is back. It may have promised its vote before the crash, so it votes for nobody for {{leaseMs}} ms.',
  'say.waited': '{{node}} has waited long enough and may vote again.',
  'say.seated': '{{node}} begins with {{master}} as master.',
  'say.stands':
    '{{node}} knows of no master, so it asks for votes in ballot {{ballot}}. It needs {{needed}} of {{count}}.',
  'say.refuses': '{{node}} refuses {{from}}: it may not vote yet, or has promised another.',
  'say.promises':
    '{{node}} votes for {{from}} and promises to elect nobody else for {{leaseMs}} ms.',
  'say.counts': '{{node}} has {{votes}} of the {{needed}} votes it needs.',
  'say.refused': '{{from}} does not vote for {{node}}.',
  'say.wins': '{{node}} is master: a majority has voted for it.',
  'say.promiseOver':
    '{{node}} has not heard from a master for too long. It waits a little before it asks for votes.',
  'say.renews': '{{node}} asks all replicas to extend its lease, so that it stays master.',
  'say.follows':
    '{{node}} follows {{from}} and extends its lease by {{leaseMs}} ms: so long it elects nobody else.',
  'say.extended': 'A majority has extended the lease of {{node}}, so it stays master.',
  'say.cannotWrite':
    'Too many replicas have seen a higher ballot: nobody would store what {{node}} writes, so it asks for votes again.',
  'say.leaseOver': 'The lease of {{node}} is over by its own clock: it stops at once.',
  'say.stores':
    '{{node}} stores what {{from}} has written: who has a session, and who has the lock.',
  'say.written': 'A majority has stored what {{node}} has written: it is safe now.',
  'say.newEpoch': '{{node}} begins epoch {{epoch}} and has that stored first.',
  'say.takesOver':
    'Epoch {{epoch}} is stored. {{node}} tells every client that it is the new master.',
  'say.serves': 'Every client knows of epoch {{epoch}}: {{node}} does all its work again.',
  'say.names': '{{node}} is asked who is master. It names {{master}}.',
  'say.notMaster': '{{node}} is not the master. It only tells {{from}} who is, if it knows.',
  'say.keepsForLater': '{{node}} answers {{from}} later, once its epoch is stored.',
  'say.unknownSession': '{{node}} tells {{from}} that its session is over.',
  'say.wrongEpoch':
    '{{from}} still speaks of epoch {{old}}. {{node}} tells it that epoch {{epoch}} has begun.',
  'say.holds':
    '{{from}} keeps its session alive. {{node}} answers when the session is nearly over, or when there is news.',
  'say.answers': '{{node}} extends a session by {{leaseMs}} ms.',
  'say.opens': '{{node}} opens a session for {{from}}.',
  'say.ends': 'A client has been silent for too long: {{node}} ends its session.',
  'say.grants': '{{node}} gives {{from}} the lock, as soon as that is stored.',
  'say.taken': '{{from}} does not get the lock from {{node}}: it is not free yet.',
  'say.accepts': '{{node}} takes what {{from}} writes, because {{from}} holds the lock.',
  'say.tooOld': '{{node}} turns {{from}} away: it does not hold the lock any more.',
  'say.freed': '{{from}} lets go of the lock: it is free at once.',
  'say.delays':
    'Who held the lock is gone without letting go: nobody gets it for {{delayMs}} ms (lock-delay).',
  'say.delayOver': 'The lock-delay is over: {{node}} tells all that the lock is free.',
  'say.client.starts': '{{node}} starts and has no session.',
  'say.client.asks': '{{node}} asks {{to}} who is master.',
  'say.client.finds': '{{node}} hears that {{master}} is master and asks it for {{call}}.',
  'say.client.noMaster': '{{from}} knows of no master. Next, {{node}} asks {{to}}.',
  'say.client.backsOff':
    '{{from}} is not the master, so {{node}} waits {{waitMs}} ms before it searches again.',
  'say.client.opened': '{{node}} has a session and asks for the lock.',
  'say.client.extended':
    'The session of {{node}} is extended. It asks for the next extension at once.',
  'say.client.jeopardy':
    'By its own clock the session of {{node}} is over. It stops its work and waits up to {{graceMs}} ms for a master (“jeopardy”).',
  'say.client.safe': 'A master still knows the session of {{node}}: it is safe again.',
  'say.client.expired': 'No master came within {{graceMs}} ms: {{node}} gives its session up.',
  'say.client.told': '{{from}} tells {{node}} that its session is over.',
  'say.client.epoch': '{{node}} hears that epoch {{epoch}} has begun, and asks again.',
  'say.client.locked': '{{node}} has the lock, so it is the primary.',
  'say.client.lost': '{{node}} is no longer the primary: it has lost the lock.',
  'say.client.releases': '{{node}} lets go of the lock.',

  'var.promisedBallot': 'The highest ballot in which it promised its vote. Must survive a crash.',
  'var.acceptedMaster': 'Whom it promised its vote.',
  'var.acceptedBallot': 'The ballot of the master that wrote its database.',
  'var.version': 'How many writes its database holds.',
  'var.masterEpoch': 'Counts the masters that took over, as this replica knows.',
  'var.sessions': 'Sessions by number, with their clients.',
  'var.generation': 'Raised each time the lock goes from free to held.',
  'var.holder': 'The session that holds the lock.',
  'var.delayed': 'True after its holder was lost, until somebody has it again.',
  'var.primary': 'The name in the file.',
  'var.role': 'What it does now.',
  'var.master': 'Whom it takes for the master.',
  'var.promisedTo': 'Whom it promised that.',
  'var.promiseUntil': 'Until then, by its own clock, it elects nobody else.',
  'var.waitUntil': 'Until then, by its own clock, it votes for nobody.',
  'var.ballot': 'The last ballot in which it asked for votes itself.',
  'var.leaseEnd': 'Until then, by its own clock, it is master.',
  'var.stage': 'How far it has come in taking over.',
  'var.committed': 'The version that a majority has written.',
  'var.leases': 'Until when, by its own clock, it keeps each session.',
  'var.freeAt': 'Before that, by its own clock, nobody may have the lock.',
  'var.id': 'Its own name. A client keeps nothing else.',
  'var.status': 'Safe, in jeopardy, expired, or outside: without a session so far.',
  'var.session': 'The number of its session.',
  'var.epoch': 'The epoch that its calls carry.',
  'var.sessionEnd': 'Until then, by its own clock, it trusts its session.',
  'var.graceEnd': 'Until then, by its own clock, it waits for a master.',
  'var.sequencer': 'The generation of the lock that it holds; it goes with every write.',
  'var.acks': 'Events it will acknowledge with its next KeepAlive.',

  'preset.typical.title': 'The master crashes',
  'preset.typical.watch':
    'Replicas let their promises run out, elect another, and sessions go on in a new epoch. No client notices more than a question.',
  'preset.best.title': 'The primary lets go',
  'preset.best.watch':
    'An orderly release: the lock is free at once and the next client has it within a few messages.',
  'preset.worst.title': 'The primary crashes with the lock',
  'preset.worst.watch':
    'First its session has to run out, then the lock-delay. Only then may another be primary.',
  'preset.split-vote.title': 'Two ask at once',
  'preset.split-vote.watch':
    'The votes are split, and every promise has to run out before anybody can be elected.',
  'preset.cut-off.title': 'A primary is cut off',
  'preset.cut-off.watch':
    'It knows by its own clock when to stop, long before another can have the lock: first jeopardy, then the next primary, never two.',
  'preset.jeopardy-safe.title': 'No master for 4.4 s',
  'preset.jeopardy-safe.watch':
    'The sessions are over by the clients’ clocks. A master comes within the grace period and they are safe again.',
  'preset.jeopardy-expired.title': 'No master for 5.8 s',
  'preset.jeopardy-expired.watch':
    'No master comes within the grace period: sessions and locks are given up.',
  'preset.drift.title': 'A slow clock',
  'preset.drift.watch':
    'The clock of the old master runs slower than the margin allows for, so it trusts its lease after the others have elected another.',
  'preset.stale-answer.title': 'An old answer arrives again',
  'preset.stale-answer.watch':
    'A copy of an answer comes after the client has let the lock go. It takes itself for the primary until its sequencer is refused.',
  'preset.worn-out.title': 'Cut off, one after the other',
  'preset.worn-out.watch':
    'Who is cut off stands in vain and comes back with a higher ballot. It follows the master, but takes no writes; after the second one the master has to ask for votes again.',
  'preset.late-write.title': 'No lock-delay',
  'preset.late-write.watch':
    'A write of the old primary is under way while another gets the lock. Only its sequencer gives it away.',
};
