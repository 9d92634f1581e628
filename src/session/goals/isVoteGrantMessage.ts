/** Detects messages that grant a vote or a promise. */
import type { RunView } from '../types';

/** True if the send with this index grants a vote or a promise. */
export function isVoteGrantMessage(
  run: Pick<RunView, 'algorithm' | 'trace' | 'message'>,
  sent: number,
): boolean {
  const { type } = run.trace.sent(sent);
  const { grants = [], messages } = run.algorithm.presentation;
  return grants.includes(type) && messages[type]?.(run.message(sent)).shape === 'grant';
}

/** True if the algorithm has any message that can grant a vote or a promise. */
export function hasVoteGrantMessages(run: Pick<RunView, 'algorithm'>): boolean {
  return (run.algorithm.presentation.grants ?? []).length > 0;
}
