/**
 * Formats the texts in a node's label. Each text has a short form for tight spaces, which the
 * legend explains.
 */
import type { BelievedLeaderMark, NodeLogEntriesMark, VoteTallyMark } from './types';

/**
 * Formats the leader that a node follows. The short form is only the leader's name, which is drawn
 * after an arrow.
 */
export function formatBelievedLeader({ leader }: BelievedLeaderMark, isShort: boolean): string {
  if (isShort) return leader ?? '?';
  return leader === null ? 'no leader' : `follows ${leader}`;
}

/**
 * Formats votes received and votes needed. A slash is avoided, because "2/3" reads as two thirds.
 */
export function formatVoteTally({ unit, have, need }: VoteTallyMark, isShort: boolean): string {
  if (isShort) return `${have} of ${need}`;
  if (unit === 'nodes') return `${have} ${have === 1 ? 'node' : 'nodes'}, needs ${need}`;
  return `${have} of ${need} ${unit}`;
}

/**
 * Formats the index of a log's last entry, or returns '' if the label shows the whole log. Together
 * with the last term, it identifies a Raft log (the Log Matching property).
 */
export function formatLastLogIndex({ terms, before }: NodeLogEntriesMark): string {
  return before === 0 ? '' : `#${before + terms.length}`;
}
