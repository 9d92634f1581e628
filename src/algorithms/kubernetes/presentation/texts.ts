/** English UI text for Kubernetes leader election. Step captions are defined with the rules. */
export const kubernetesEnglishTexts: { readonly [key: string]: string } = {
  'kind.replica': 'API server',
  'kind.candidate': 'candidate',

  'role.server': 'API server',
  'role.standby': 'standby',
  'role.leader': 'leader',

  'word.Get': 'Who holds it?',
  'word.GetReply': 'Held by',
  'word.GetReply.free': 'Free',
  'word.GetReply.none': 'Not found',
  'word.Create': 'Acquire',
  'word.Update': 'Renew',
  'word.Update.free': 'Release',
  'word.written': 'Written',
  'word.refused': 'Conflict',
  'word.Reset': 'Connection reset',
  'word.Reset.refused': 'Connection refused',

  'wait.retry': 'retry timer',
  'wait.call': 'request timer',
  'wait.renewDeadline': 'renew deadline',

  'attempt.transition': 'transition',
  'held.lease': 'lease',

  'mark.leader': 'leader (holds the lease)',
  'mark.claims': 'stale leader (no longer holds the lease)',
  'mark.spent': 'does not know it has lost the lease',
  'mark.lease': 'lease time left (outer ring: other candidates, inner ring: leader)',
  'mark.observed': 'time until the lease can be taken over',
  'mark.transitions': 'number of leader transitions',
  'mark.tie': 'connection to the API server',

  'param.leaseDurationMs.label': 'Lease duration',
  'param.leaseDurationMs':
    'How long a candidate waits for the Lease object to change before taking over the lease. The Lease stores this value in whole seconds.',
  'param.renewDeadlineMs.label': 'Renew deadline',
  'param.renewDeadlineMs':
    'How long the leader keeps retrying a renewal before it steps down. Each round of retries starts one retry period after the last successful renewal.',
  'param.retryPeriodMs.label': 'Retry period',
  'param.retryPeriodMs':
    'How often the leader renews the lease. The other candidates poll at random intervals of 1 to 2.2 times this period.',
  'param.careful.label': 'Stop work before releasing the lease',
  'param.careful':
    'When on, a leader that is shutting down stops its work before releasing the lease, as the client-go documentation requires. When off, it keeps working until the release completes.',

  'doubt.lease':
    'client-go rejects these settings. leaseDurationMs must be longer than renewDeadlineMs, or another candidate can take over while the leader is still active.',
  'doubt.seconds':
    'The Lease object stores whole seconds, so this lease duration is rounded down to renewDeadlineMs or less. Another candidate can take over while the leader is still active.',
  'doubt.round':
    'client-go accepts these settings, but a leader can keep acting for renewDeadlineMs + retryPeriodMs after its last renewal. The lease does not outlast that period, so another candidate can take over before the leader steps down.',
  'doubt.retry':
    'client-go rejects these settings. renewDeadlineMs must be more than 1.2 times retryPeriodMs, or a single lost renewal makes the leader step down.',

  'about.assumes.1':
    'The API server never loses data. A candidate must be able to reach it to become or remain the leader.',
  'about.assumes.2':
    'Clocks do not need to be synchronized, but the ratio between their rates must not exceed leaseDurationMs / (renewDeadlineMs + retryPeriodMs). Otherwise, split brain is possible.',
  'about.assumes.3':
    'A paused leader cannot step down, and the Lease object provides no fencing. Any resource that the leader modifies needs its own fencing mechanism.',
  'about.differs.1':
    'A leader steps down retryPeriodMs + renewDeadlineMs after sending its last successful renewal. client-go measures from the reply, so a real leader steps down one round trip later, or later still if the process is paused between two rounds.',
  'about.differs.2':
    'In this simulation, a process that loses leadership remains a candidate and can become the leader again. Real Kubernetes components exit and are restarted with a new identity.',
  'about.differs.3':
    'The API server is modeled as a single server rather than being backed by a replicated etcd cluster. Candidates poll the Lease object instead of watching it.',

  'action.release': 'Shut down and release the lease',

  'why.started': 'it started',
  'why.acquired': 'it holds the lease',
  'why.deadline': 'it could not renew in time',
  'why.released': 'it released the lease',

  'column.observedVersion': 'Observed version',
  'column.holder': 'Holder',
  'column.resourceVersion': 'Version',
  'var.identity': 'This process’s identity, generated randomly at startup.',
  'var.leading': 'Whether this process believes it is the leader.',
  'var.holder': 'The identity of the process that holds the lease.',
  'var.leaderTransitions': 'The number of times the lease has changed holders.',
  'var.renewTime':
    'When the lease was last renewed, according to the holder’s clock. Candidates never compare it with their own clocks.',
  'var.acquireTime':
    'When the lease was acquired, according to the holder’s clock. Candidates never compare it with their own clocks.',
  'var.leaseDuration': 'The lease duration stored in the Lease object.',
  'var.resourceVersion':
    'The version of the Lease object, incremented by every write. An update succeeds only if it specifies the current version.',
  'var.observedHolder':
    'The holder named in the Lease object when this candidate last read or wrote it.',
  'var.observedTime': 'The local time at which this candidate last saw the Lease object change.',
  'var.observedVersion': 'The last resourceVersion that this candidate saw.',
  'var.deadline': 'The local time at which this leader must step down unless it renews the lease.',
  'var.request': 'The request that is waiting for a reply.',

  'preset.typical.title': 'Leader crash',
  'preset.typical.watch':
    'The other candidates are not notified of the crash. They keep polling the Lease object, and one of them takes over after seeing it unchanged for a full lease duration.',
  'preset.best.title': 'Graceful release',
  'preset.best.watch':
    'During a graceful shutdown, the leader stops its work and clears the holder field in the Lease object. The next candidate to poll acquires the lease.',
  'preset.let-go.title': 'Premature release',
  'preset.let-go.watch':
    'The leader releases the lease but keeps working until the API server replies. The reply is slow, and another candidate takes over in the meantime. Turn on “careful” to make the leader stop its work first, which prevents the split brain.',
  'preset.worst.title': 'Crash and immediate restart',
  'preset.worst.watch':
    'The leader restarts almost immediately, but with a new identity. The Lease object still names the old process, so the new one must wait for the lease to expire like any other candidate.',
  'preset.cut-off.title': 'Partitioned leader',
  'preset.cut-off.watch':
    'The leader is cut off from the API server, so it cannot renew its lease and steps down at the renew deadline. The other candidates wait longer than that, so there are never two leaders.',
  'preset.pause.title': 'Long pause',
  'preset.pause.watch':
    'The leader is paused for longer than the lease duration. Another candidate takes over, but the old leader still believes it holds the lease until it resumes.',
  'preset.drift.title': 'Slow clock',
  'preset.drift.watch':
    'The leader’s clock runs at half speed. After the leader is partitioned, another candidate takes over before the slow clock reaches the renew deadline.',
  'preset.no-server.title': 'API server outage',
  'preset.no-server.watch':
    'The leader cannot renew its lease and steps down at the renew deadline, even though no other candidate can take over. When the API server restarts, the first candidate to poll acquires the lease.',
  'preset.lost-answer.title': 'Lost renewal replies',
  'preset.lost-answer.watch':
    'The replies to the leader’s renewals are lost, so it cannot tell whether they succeeded. It reads the Lease object, finds that it is still the holder, and remains the leader.',
  'preset.race.title': 'Race for the lease',
  'preset.race.watch':
    'Two candidates read the same resourceVersion and both try to acquire the lease. The first update changes the version, so the API server rejects the second with a conflict.',
};
