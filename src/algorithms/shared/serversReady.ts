/** The parameter with which a coordination service skips its own startup. */
export const SERVERS_READY = {
  default: false,
  advanced: true,
  label: 'Start with the service running',
  help: 'When on, the servers have already elected their own leader when the run begins. When off, they start together with the clients, whose first requests have to wait.',
  source: 'a choice of this simulator; a real service is usually running before its clients start',
} as const;
