/** Titles and descriptions of the payments scenarios. */
export const scenarioTexts: { readonly [key: string]: string } = {
  'payments.preset.no-election.title': 'Payments without a leader',
  'payments.preset.no-election.watch':
    'Three servers handle one customer’s orders without electing a leader. Every server processes every order, so each invoice is charged three times.',
  'payments.preset.leader.title': 'Payments with a leader',
  'payments.preset.leader.watch':
    'Only the leader processes orders. It crashes at 1.15 s, and the customer retries until the new leader responds.',
  'payments.preset.twice.title': 'Double charge after a pause',
  'payments.preset.twice.watch':
    'n1 checks that it is the leader and then pauses for a second. A new leader charges the invoice, and n1 charges it again when it resumes.',
  'payments.preset.fenced-bank.title': 'Fencing at the bank',
  'payments.preset.fenced-bank.watch':
    'The leader pauses just before it charges an invoice. The bank sees the new leader’s fencing token first, so the late request is fenced off and the invoice is charged once.',
  'payments.preset.fenced-database.title': 'Fencing at the database only',
  'payments.preset.fenced-database.watch':
    'The leader pauses just before it charges an invoice. The database rejects its stale token, but the bank has already charged twice. Fencing protects only the service that checks the token.',
  'payments.preset.idempotent.title': 'Idempotency key',
  'payments.preset.idempotent.watch':
    'The leader pauses just before it charges an invoice, and there is no fencing. The bank recognizes the idempotency key in the late request and does not charge again.',
  'payments.preset.crash-between.title': 'Crash before a charge is recorded',
  'payments.preset.crash-between.watch':
    'n1 charges an invoice and crashes before marking it as paid. The next leader has a higher token, so fencing does not prevent it from charging again.',
  'payments.preset.granted-token.title': 'Lease expiration during a pause',
  'payments.preset.granted-token.watch':
    'The holder of a Kubernetes lease pauses just before it charges an invoice. The lease expires, another server takes over, and the bank rejects the late charge.',
  'payments.preset.rank-token.title': 'Bully ranks as fencing tokens',
  'payments.preset.rank-token.watch':
    'Bully has ranks instead of terms, so its tokens do not always increase. When n2 (token 2) replaces n3 (token 3), the bank rejects all of its charges.',
};
