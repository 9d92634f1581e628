/** Titles and descriptions of the PaxosLease scenarios. */
export const leaseScenarioTexts: { readonly [key: string]: string } = {
  'preset.lease-typical.title': 'Leaseholder crash',
  'preset.lease-typical.watch':
    'All five nodes request the 7-second lease, and the highest ballot wins. The holder extends the lease every second. After it crashes, no node can acquire the lease until it expires on the acceptors. The other nodes then compete, and one of them wins. The old holder restarts with no state and does not reply for 10 seconds.',
  'preset.lease-best.title': 'Uncontested lease',
  'preset.lease-best.watch':
    'Only n1 requests the lease, and it acquires the lease in two round trips. It starts its timer before sending Propose, so its timer (inner ring) expires before any acceptor’s timer (outer ring).',
  'preset.lease-worst.title': 'Acceptor wait after a restart',
  'preset.lease-worst.watch':
    'n1 holds the lease and is partitioned from the other nodes. n2 and n3 crash and restart, forgetting that they granted the lease. They do not reply for 10 seconds, and no node can acquire the lease in that time. Failover is slow, but there are never two holders.',
  'preset.lease-too-short.title': 'Lease too short to acquire',
  'preset.lease-too-short.watch':
    'The lease lasts 21 ms, and a round trip to the acceptors takes 20 to 22 ms. By the time the replies arrive, the lease has expired or has too little time left, so every attempt fails. A lease of duration T is usable for at most T minus two message delays.',
  'preset.lease-release.title': 'Early lease release',
  'preset.lease-release.watch':
    'n1 steps down and then sends Release. The other nodes do not have to wait for the 7-second lease to expire, and one of them acquires it five message delays later. At 3.6 s, n3 is asked to release the lease in the middle of an extension, so it releases both the current lease and the new proposal. A second request to n1 has no effect.',
  'preset.lease-amnesia.title': 'No acceptor wait after a restart',
  'preset.lease-amnesia.watch':
    'Restarted acceptors reply immediately. n2 and n3 have forgotten that they granted the lease to n1, and they grant it again to n3. Meanwhile n1 is partitioned and still holds the lease according to its own timer, so there are two holders.',
  'preset.lease-drift.title': 'Clock drift',
  'preset.lease-drift.watch':
    'n1’s clock runs slow, the other clocks run fast, and n1 is partitioned from the other nodes. The 7-second lease expires on the acceptors (outer ring) before it expires on n1 (inner ring), so another node acquires the lease while n1 still holds it.',
  'preset.lease-pause.title': 'Paused leaseholder',
  'preset.lease-pause.watch':
    'n1 holds the lease and pauses for 12 seconds. The lease expires during the pause, and another node legitimately acquires it. n1 believes it is still the leader until it resumes and checks its timer. Anything it does before that check has to be stopped by fencing.',
  'preset.lease-late-answer.title': 'Restart wait barely longer than the lease',
  'preset.lease-late-answer.watch':
    'Restarted acceptors wait 1100 ms, which is longer than the 1000 ms lease, but messages are slow. n3 promises n5’s ballot, then restarts and forgets the promise. n5 acquires the lease with the support of n4 and n1. At 1130 ms, n3 has finished waiting and accepts an old proposal from n1 with a lower ballot, so n1 also holds the lease. This cannot happen if the wait M exceeds the lease plus the retry timeout, which is 1900 ms here.',
};
