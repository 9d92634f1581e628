/** The words of the Kubernetes leader election in English; its sentences stand with the rules. */
export const en: { readonly [key: string]: string } = {
  'kind.replica': 'API server',
  'kind.candidate': 'candidate',

  'role.server': 'API server',
  'role.standby': 'standing by',
  'role.leader': 'leader',

  'word.Get': 'Who has it?',
  'word.GetReply': 'Held by',
  'word.GetReply.free': 'Free',
  'word.GetReply.none': 'Nobody yet',
  'word.Create': 'The lease?',
  'word.Update': 'Renew',
  'word.Update.free': 'I give it back',
  'word.written': 'Written',
  'word.refused': 'Refused',
  'word.Reset': 'Connection reset',
  'word.Reset.refused': 'Connection refused',

  'wait.retry': 'retry timer',
  'wait.call': 'answer timer',
  'wait.renewDeadline': 'renew deadline',

  'attempt.transition': 'transition',
  'held.lease': 'lease',

  'mark.leader': 'leads: it holds the lease',
  'mark.claims': 'believes it leads: the lease is not its own',
  'mark.spent': 'has lost the lease, does not know yet',
  'mark.lease': 'lease runs out: outer ring for the others, inner for the leader',
  'mark.observed': 'time until it may take the lease',
  'mark.transitions': 'how often the leader has changed',
  'mark.tie': 'the API server it talks to',

  'param.leaseDurationMs':
    'A candidate takes the record over when it has not seen it change for this long. The record holds whole seconds.',
  'param.renewDeadlineMs':
    'A leader retries a renewal for this long, then stops leading. Each round of retries starts one retry period after the last successful renewal.',
  'param.retryPeriodMs':
    'A leader renews this often; a candidate looks after one to 2.2 times as long.',
  'param.careful':
    'Asked to end, a leader stops its work before it lets go of the record, as the documentation asks. Without it the library tells the program to stop only afterwards.',

  'doubt.lease':
    'client-go refuses these times: leaseDurationMs must be longer than renewDeadlineMs, or another takes over while the leader still leads.',
  'doubt.seconds':
    'The record holds whole seconds, so this lease is no longer than renewDeadlineMs: another can take over while the leader still leads.',
  'doubt.round':
    'client-go accepts these times, but a leader can act for renewDeadlineMs + retryPeriodMs after its last renewal. The lease is no longer than that, so another candidate can take over first.',
  'doubt.retry':
    'client-go refuses these times: renewDeadlineMs must be longer than 1.2 times retryPeriodMs, or one lost renewal ends the lead.',

  'about.assumes.1':
    'The API server is one store that never forgets. It must be reachable for anybody to lead.',
  'about.assumes.2':
    'Clocks may show anything. Their rates must not differ by more than leaseDurationMs / (renewDeadlineMs + retryPeriodMs), or two may believe that they lead.',
  'about.assumes.3':
    'Nothing stops a leader that is paused, and the record is no fence: what is done as leader needs a fence of its own.',
  'about.differs.1':
    'A leader stops retryPeriodMs + renewDeadlineMs after it sent its last successful renewal. client-go counts from the reply, so it stops one round trip later, and later still if the process is paused between two rounds.',
  'about.differs.2':
    'Here a process that loses leadership remains a candidate and can lead again. Real Kubernetes components exit, and are restarted under a new identity.',
  'about.differs.3':
    'The store behind the API server is one server here, not a replicated etcd, and nobody watches the record.',

  'action.release': 'End the program and release',

  'why.started': 'it started',
  'why.acquired': 'it holds the lease',
  'why.deadline': 'it could not renew in time',
  'why.released': 'it gave the lease back',

  'var.identity': 'The name of this process, drawn when it started.',
  'var.leading': 'It takes itself for the leader.',
  'var.holder': 'The process that the record names.',
  'var.leaderTransitions': 'How often the holder has changed.',
  'var.renewTime': 'What the holder’s clock showed at its last renewal. Nobody compares it.',
  'var.acquireTime': 'What the holder’s clock showed when it acquired. Nobody compares it.',
  'var.leaseDuration': 'How long the lease is, as the record says.',
  'var.resourceVersion': 'Raised by every write; a write must name the one it has read.',
  'var.observedHolder': 'The process named by the record it saw last.',
  'var.observedTime': 'On its own clock: when it saw the record change.',
  'var.observedVersion': 'The version of the record it saw last.',
  'var.deadline': 'On its own clock: until then it leads without renewing.',
  'var.request': 'The request it waits for.',

  'preset.typical.title': 'The leader crashes',
  'preset.typical.watch':
    'Nobody is told. Each candidate waits until it has not seen the record change for a whole lease, and looks only now and then.',
  'preset.best.title': 'The leader lets go',
  'preset.best.watch':
    'A program that ends in good order stops its work and clears its name: the next candidate that looks has the lease.',
  'preset.let-go.title': 'Let go too early',
  'preset.let-go.watch':
    'The leader clears its name from the record and works on until it hears that this is done. Here that takes a while, and another leads already. Switch on “careful”, and it stops its work first: never two.',
  'preset.worst.title': 'Crash, and back at once',
  'preset.worst.watch':
    'The leader is back within a moment, as a new process: the record names the old one, and it has to wait out its own lease like all others.',
  'preset.cut-off.title': 'The leader is cut off',
  'preset.cut-off.watch':
    'It cannot renew, and stops at its deadline. The others wait longer than that: never two.',
  'preset.pause.title': 'A long pause',
  'preset.pause.watch':
    'The leader stands still for longer than the lease. Another takes over, and the first one still believes when it goes on.',
  'preset.drift.title': 'A slow clock',
  'preset.drift.watch':
    'The clock of the leader runs at half the rate. It is cut off, and by its own clock there is time left when another has taken over.',
  'preset.no-server.title': 'The API server is down',
  'preset.no-server.watch':
    'Nobody can renew. The leader stops at its deadline though no other can take over; once the server is back, the first that looks has the lease.',
  'preset.lost-answer.title': 'Written, or not?',
  'preset.lost-answer.watch':
    'The answers to renewals are lost. The leader cannot know whether it has renewed, so it reads: the record names it, and it leads on.',
  'preset.race.title': 'Two want it at once',
  'preset.race.watch':
    'Both have read the same version. The first write makes the second one too old: it is refused.',
};
