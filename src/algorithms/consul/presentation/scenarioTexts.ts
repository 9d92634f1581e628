/** Titles and descriptions of the Consul scenarios. */
export const scenarioTexts: { readonly [key: string]: string } = {
  'preset.typical.title': 'Leader crash',
  'preset.typical.watch':
    'Consul keeps the crashed leader’s session for twice its TTL, then frees the lock. Another candidate can acquire the lock only after the lock-delay has also passed.',
  'preset.best.title': 'Voluntary release',
  'preset.best.watch':
    'There is no lock-delay when the leader releases the lock itself. The other candidates’ blocking queries return, and one of them acquires the lock immediately.',
  'preset.worst.title': 'Raft failover delays session expiry',
  'preset.worst.watch':
    'The elected candidate crashes, and before its session expires, the Raft leader also crashes. Session timers exist only in the Raft leader’s memory, so its successor restarts them all from the beginning.',
  'preset.lock-delay.title': 'Lock-delay after a destroyed session',
  'preset.lock-delay.watch':
    'Destroying the leader’s session frees the lock immediately, and the other candidates are notified. Their requests are denied during the lock-delay, so they have to retry.',
  'preset.cut-off.title': 'Stale leader after a partition',
  'preset.cut-off.watch':
    'The partitioned leader cannot renew its session, and Consul’s client library does not report the failure. Another candidate acquires the lock, and the split brain lasts until the old leader’s TCP connection times out. Turn on “careful” to make the old leader step down much earlier, after one TTL.',
  'preset.pause.title': 'Session expiry during a pause',
  'preset.pause.watch':
    'The leader is paused until its session has expired and the lock-delay has passed. Another candidate takes over while the paused node still believes it is the leader. “careful” is on, but it cannot help while the process is paused.',
  'preset.drift.title': 'Slow clock',
  'preset.drift.watch':
    'The partitioned leader’s clock runs at half speed. With “careful” on, it steps down after one TTL, but by then more than two TTLs have passed on the server. There is no lock-delay to cover the difference, so split brain occurs.',
  'preset.store-leader.title': 'Raft leader crash',
  'preset.store-leader.watch':
    'The crash breaks the elected candidate’s blocking query, so the candidate steps down. Its session survives the Raft election, so it finds that it still holds the lock and resumes as leader with the same LockIndex.',
  'preset.stale-store.title': 'Release sent to a stale Raft leader',
  'preset.stale-store.watch':
    'The partitioned Raft leader appends the lock release to its log but can never commit it. The other servers elect a new Raft leader, which overwrites the entry after the partition heals.',
  'preset.all-restart.title': 'Full cluster restart',
  'preset.all-restart.watch':
    'The sessions and the lock are restored from the Raft log, and the session timers are reset. The leader steps down, then resumes once it confirms that it still holds the lock. The network loses 20% of messages, so many requests are retried.',
  'preset.pre-vote.title': 'PreVote after a partition',
  'preset.pre-vote.watch':
    'One server is partitioned while the lock changes hands. When it rejoins, its PreVote is rejected because its log is out of date, so it does not start a new term or disrupt the cluster.',
  'preset.delete.title': 'Key deleted with its session',
  'preset.delete.watch':
    'With the “delete” behavior, the LockIndex restarts at 1, so it cannot serve as a fencing token on its own. The lock-delay still applies.',
};
