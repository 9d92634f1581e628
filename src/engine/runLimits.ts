/** The limits at which the kernel stops a run, so that no scenario exhausts time or memory. */

export const RUN_LIMITS = {
  /**
   * The maximum number of events at one instant, which stops a loop in which no time passes. Messages
   * that were sent earlier do not count, because `messagesInFlight` limits them.
   */
  instantEvents: 10_000,
  runEvents: 5_000_000,
  /**
   * The maximum number of messages that are sent but not yet delivered or dropped. This includes
   * messages that are held back or waiting in an inbox. A fault-free election among 50 nodes can have
   * about n³/2 = 62,500 in flight, if each node tells all others about each higher ID.
   */
  messagesInFlight: 100_000,
} as const;

/** Stricter limits, with which a run stops where it did in an earlier release. */
export interface RunLimitOverrides {
  readonly messagesInFlight: number;
  /** True if messages that were sent earlier count toward `instantEvents`. */
  readonly countsEarlierMessages: boolean;
}

/** User-facing text for each limit, keyed by the end reason that it produces. */
export const RUN_LIMIT_TEXT = {
  guardInstant: '10,000 events at one instant',
  guardEvents: '5,000,000 events',
  guardMessages: '100,000 messages in flight',
} as const;

export type RunLimitReason = keyof typeof RUN_LIMIT_TEXT;

export function isRunLimitReason(reason: string | undefined): reason is RunLimitReason {
  return reason !== undefined && Object.hasOwn(RUN_LIMIT_TEXT, reason);
}
