/** Titles and descriptions of the etcd scenarios. */
export const scenarioTexts: { readonly [key: string]: string } = {
  'preset.typical.title': 'Leader crash',
  'preset.typical.watch':
    'etcd waits for the crashed leader’s lease to expire, then deletes its key. Only the next candidate in the queue is watching that key, and it becomes the leader.',
  'preset.best.title': 'Leader resignation',
  'preset.best.watch':
    'The leader deletes its own key, so the next candidate takes over without waiting for a lease to expire. The old leader rejoins at the back of the queue.',
  'preset.worst.title': 'Raft failover delays lease expiry',
  'preset.worst.watch':
    'The leader crashes, and just before its lease expires, the Raft leader also crashes. The new Raft leader resets every lease to its full TTL, so the candidates have to wait a second time.',
  'preset.pause.title': 'Lease expiry during a pause',
  'preset.pause.watch':
    'The leader is paused until after its lease expires, and the next candidate takes over. When the old leader resumes, it still believes it is the leader because the application does not watch session.Done(). Turn on “careful” to make it step down immediately.',
  'preset.mid-queue.title': 'Crash in the middle of the queue',
  'preset.mid-queue.watch':
    'Only the candidate directly behind the crashed one is notified. It checks the queue again, finds another key ahead of its own, and keeps waiting. The leader does not change.',
  'preset.cut-off.title': 'Partitioned leader',
  'preset.cut-off.watch':
    'The leader is partitioned from etcd. Even with “careful” on, it measures its lease from the last reply it received and checks only once a second, so the next candidate takes over shortly before it steps down.',
  'preset.store-cut.title': 'Loss of quorum',
  'preset.store-cut.watch':
    'A partition leaves the etcd cluster without a majority, so the Raft leader steps down and leases can no longer be renewed. With “careful” on, the elected candidate also steps down after a full TTL without a reply.',
  'preset.proclaim.title': 'Value update with Proclaim',
  'preset.proclaim.watch':
    'The leader writes a new value to its key, and every candidate is notified. The key’s create revision stays the same, so the leader does not change.',
  'preset.stale-store.title': 'Request to a stale Raft leader',
  'preset.stale-store.watch':
    'The Raft leader is partitioned from the other servers, but the candidates can still reach it. It accepts requests that it can never commit.',

  'preset.just-too-late.title': 'Late keep-alive',
  'preset.just-too-late.watch':
    'The paused leader resumes after its lease has expired but before the lease is revoked. The server holds its keep-alive until the revocation is committed, then rejects it.',
  'preset.fenced.title': 'Fenced write from a stale leader',
  'preset.fenced.watch':
    'The leader’s lease expires during a pause, but it still believes it is the leader. Its next write is conditional on the create revision of a deleted key, so etcd rejects the write. Only then does the stale leader step down.',
  'preset.drift.title': 'Leader without a key',
  'preset.drift.watch':
    'n2 is paused while waiting in the queue, and its lease expires. After the leader crashes, n2 finds no older key and starts acting as leader, even though its own key is gone and n3 is the real leader.',
  'preset.own-key.title': 'Key check before taking over',
  'preset.own-key.watch':
    'This is the “Leader without a key” scenario with “checkKey” on. Before taking over, n2 checks that its own key still exists, as the client library’s Mutex does. The key is gone, so n2 starts a new session.',
  'preset.split-vote.title': 'Split vote among the servers',
  'preset.split-vote.watch':
    'All three etcd servers vote for themselves. No candidate can get a lease until the servers elect a Raft leader.',
  'preset.left-behind.title': 'Vote request with a stale term',
  'preset.left-behind.watch':
    's1 is partitioned while the other servers hold elections. PreVote is off, as it was before etcd 3.5, so s1 requests votes as soon as it times out. Its term is out of date, and the other servers reject the request.',
  'preset.written-before.title': 'Raft leader crash with an uncommitted request',
  'preset.written-before.watch':
    'n3’s request is on every server’s disk, but the Raft leader crashes before receiving any acknowledgment. The next Raft leader has the entry and commits it together with an entry from its own term.',
  'preset.stuck-disk.title': 'Stalled disk on the Raft leader',
  'preset.stuck-disk.watch':
    'The disk on s3, the Raft leader, stalls. This has no effect until n1 resigns, which requires a write. While s3 waits for its disk, it stops sending heartbeats, so the other servers elect a new Raft leader. Only then can n2 take over. etcd users have reported losing the Raft leader to a slow disk in the same way.',
  'preset.all-restart.title': 'Full cluster restart on a lossy network',
  'preset.all-restart.watch':
    'All three servers restart. Once they elect a Raft leader, they rebuild the database from the log, and every lease is reset to its full TTL.',
  'preset.pre-vote.title': 'PreVote after a partition',
  'preset.pre-vote.watch':
    'A partitioned server rejoins and sends PreVote to check whether it could win an election. The other servers reject it, so the Raft leader is not disrupted.',
};
