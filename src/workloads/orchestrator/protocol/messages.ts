/** Schemas of the messages between workers and API servers. */

/** A reply counts only for the round of its own health check. */
const HEALTH_CHECK_FIELDS = { round: 'int' } as const;

/** An instruction to serve or to stop: `Order` from the leader to the workers, and `Switch` from a worker to its API servers. */
const COMMAND_FIELDS = { serve: 'bool' } as const;

export const WORKER_MESSAGES = {
  Check: HEALTH_CHECK_FIELDS,
  CheckReply: HEALTH_CHECK_FIELDS,
  Order: COMMAND_FIELDS,
} as const;

export const API_SERVER_MESSAGES = { Check: HEALTH_CHECK_FIELDS, Switch: COMMAND_FIELDS } as const;
