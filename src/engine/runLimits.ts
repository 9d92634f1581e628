/** The limits at which the kernel stops a run, so that no scenario exhausts time or memory. */

export const RUN_LIMITS = {
  instantEvents: 10_000,
  runEvents: 5_000_000,
  /**
   * The maximum number of messages that are sent but not yet delivered or dropped. This includes
   * messages that are held back or waiting in an inbox.
   */
  messagesInFlight: 50_000,
} as const;

/** User-facing text for each limit, keyed by the end reason that it produces. */
export const RUN_LIMIT_TEXT = {
  guardInstant: '10,000 events at one instant',
  guardEvents: '5,000,000 events',
  guardMessages: '50,000 messages in flight',
} as const;

export type RunLimitReason = keyof typeof RUN_LIMIT_TEXT;

export function isRunLimitReason(reason: string | undefined): reason is RunLimitReason {
  return reason !== undefined && Object.hasOwn(RUN_LIMIT_TEXT, reason);
}
