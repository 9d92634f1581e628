/** All words of etcd in English. Plain sentences; what happened and why, never more than the step did. */
export const en: { readonly [key: string]: string } = {
  'kind.replica': 'replica',
  'kind.candidate': 'candidate',

  'role.outside': 'not in the queue',
  'role.campaigning': 'joins or leaves the queue',
  'role.waiting': 'in the queue',
  'role.leader': 'leader',
  'role.storeFollower': 'server',
  'role.storeCandidate': 'wants to be head of the servers',
  'role.storeLeader': 'head of the servers',

  'word.LeaseGrant': 'A lease, please',
  'word.LeaseGrantReply': 'Lease',
  'word.LeaseKeepAlive': 'Keep alive',
  'word.LeaseKeepAliveReply': 'Renewed',
  'word.LeaseKeepAliveReply.gone': 'Lease is gone',
  'word.LeaseRevoke': 'End my lease',
  'word.LeaseRevokeReply': 'Ended',
  'word.Campaign': 'A place?',
  'word.CampaignReply': 'Your place',
  'word.CampaignReply.gone': 'Lease is gone',
  'word.Range': 'Who is before me?',
  'word.RangeReply': 'Before you',
  'word.RangeReply.first': 'You are first',
  'word.RangeReply.gone': 'Your place is gone',
  'word.Proclaim': 'Write this',
  'word.ProclaimReply.yes': 'Written',
  'word.ProclaimReply.no': 'Not leader',
  'word.Resign': 'Resign',
  'word.ResignReply.yes': 'You have left',
  'word.ResignReply.no': 'You had left',
  'word.Watch': 'Watch',
  'word.Deleted': 'It has left',
  'word.Leader': 'First is',
  'word.Leader.none': 'Nobody is first',
  'quiet.word.NotLeader':
    '{{node}} asked {{from}}, which could not help: it was not the head of the servers.',
  'quiet.word.NotLeader.alone': '{{node}} asked {{from}}, which was not ready yet.',
  'quiet.word.Watch': '{{node}} will tell {{from}} when the one before it leaves the queue.',
  'quiet.wait.expiry': '{{node}} looks whether a lease has run out: none has since it last looked.',
  'word.NotLeader': 'Not leading',
  'word.Closed': 'Connection closed',

  'wait.answer': 'answer timer',
  'wait.renew': 'renewal timer',
  'wait.leaseEnd': 'lease',
  'wait.expiry': 'lease check',

  'why.start': 'it started',
  'why.restart': 'it restarted',
  'why.raft': 'the replicas voted',
  'why.started': 'it started',
  'why.session': 'it has a session',
  'why.behind': 'another is before it in the queue',
  'why.first': 'it is first in the queue',
  'why.resigned': 'it gave up its place',
  'why.closed': 'it ended its session',
  'why.revoked': 'its lease is gone',
  'why.leaseOver': 'nobody renewed its lease in time',
  'why.keyGone': 'it has lost its place in the queue',
  'why.deposed': 'its write was refused',

  'badge.revision': 'revision',

  'mark.leader': 'leads: first in the queue',
  'mark.claims': 'believes it leads: another is first',
  'mark.spent': 'has lost its place, does not know yet',
  'held.lease': 'lease',
  'under.dropped':
    '{{leader}} leads. {{node}} has lost its place in the queue, and has not noticed: its lease has ended.',
  'awaits.first': 'Nobody leads: {{next}} is first in the queue, but it is paused.',
  'awaits.next':
    'Nobody leads: the lease of {{of}} runs for another {{left}}, and {{next}}, the next in the queue, is paused.',
  'mark.held': 'time until the old leader’s place is free',
  'mark.lease': 'lease runs out: outer ring for the servers, inner for the node',
  'mark.key': 'its fencing token: higher is newer',
  'mark.queue': 'place in the queue',
  'mark.sight': 'watches this one: waits for it to leave',
  'mark.tie': 'connected to',

  'about.assumes.1':
    'Clocks may differ, but run at nearly the same rate: a lease is a promise about time.',
  'about.assumes.2':
    'A majority of the replicas is up and linked; their disks keep what was written.',
  'about.differs.silence':
    'Here a client switches to the next replica after half an election timeout without a reply. The real client stays on a silent connection until gRPC keepalive probes fail, and those are off by default.',
  'about.differs.wipe':
    'Here a wiped replica restarts under its old identity. An etcd member that has lost its data must be removed and added again.',
  'about.differs.1':
    'A replica that does not lead sends clients on to the leader; etcd forwards the request.',
  'about.differs.2': 'Reads go through the log like writes; etcd asks for a read index instead.',
  'about.differs.3':
    'Here a new store leader restarts every lease with its full TTL. etcd adds one election timeout, so the lease expires that much later.',
  'about.differs.4':
    'A keep-alive also renews the watch: messages can be lost here, and on a real connection they are not.',

  'action.resign': 'Give the lead up',
  'action.close': 'End its session',
  'action.campaign': 'Stand for election again',

  'param.ttlMs':
    'How long a lease lasts without a keep-alive; at least one and a half election timeouts, in whole seconds.',
  'param.keepAliveMs': 'Time between keep-alives; null: a third of the lease.',
  'param.replicas': 'How many replicas the store has: 1, 3 or 5.',
  'param.electionTimeoutMs':
    'Raft: after so long without a word of the store leader a replica stands for election.',
  'param.heartbeatMs': 'Raft: how often the store leader says that it leads.',
  'param.tickMs': 'Raft: timers count ticks of this length; null: they run continuously.',
  'param.checkQuorum': 'Raft: a store leader that a majority does not answer steps down.',
  'param.preVote': 'Raft: replicas ask whether they would be elected before they begin a term.',
  'param.careful':
    'The programs watch session.Done(): one whose session is over stops leading and begins a new one. Off: it goes on as if nothing had happened.',
  'param.checkKey':
    'Who waited looks whether its own key is still there before it leads, as the library’s mutex does. Off: as the library’s election, which does not look.',
  'param.wallClock':
    'The store ends leases by its wall clock, as before Go 1.9: if that is set forward, they end early. Off: by a clock that never jumps.',

  'var.lease': 'The lease of its session; none: it has no session.',
  'var.leaseEnd':
    'If no answer has come by then, on its own clock, the library gives the lease up. It looks once a second.',
  'var.session': 'Whether its session goes on, and whether its program has noticed.',
  'var.rev': 'Create revision of its key: its place in line and its fencing token.',
  'var.value': 'What its key says.',
  'var.wanted': 'What its key should say.',
  'var.before': 'The key before its own, for whose end it waits.',
  'var.observed': 'Who leads the election, as the store told it.',
  'var.store': 'The replica it is connected to.',
  'var.awaited': 'What it has asked and not heard of.',
  'var.id': 'Its name.',
  'var.revision': 'Raised by every change of a key.',
  'var.keys': 'The keys in the order of their creation: revision, owner, what it says.',
  'var.leases': 'The leases: number and owner.',
  'var.applied': 'How many entries of the log are in this database.',
  'var.expiries': 'When leases run out by the clock of the replica that leads the store.',
  'var.storeLeader': 'Who leads the store, as this replica knows.',
  'var.waiting': 'Requests that wait until they are committed.',
  'var.watchers': 'Who waits for which key.',
};
