/**
 * Formats the texts in a node's label. Each text has a short form for tight spaces, which the
 * legend explains.
 */
import type { BelievedLeaderMark, NodeLogEntriesMark, VoteTallyMark } from './types';

/**
 * Formats the leader that a node follows. The short form is only the leader's name, which is drawn
 * after an arrow.
 */
export function formatBelievedLeader(
  { leader }: Pick<BelievedLeaderMark, 'leader'>,
  isShort: boolean,
): string {
  if (isShort) return leader ?? 'none';
  return leader === null ? 'no leader' : `follows ${leader}`;
}

const SINGULAR_UNITS = { votes: 'vote', replies: 'reply', nodes: 'node' } as const;

/**
 * Formats the support that a node has and needs, as in "1 vote, needs 2". "2 of 3" is reserved for a
 * share of all nodes, which is what it means in captions and lessons.
 */
export function formatVoteTally({ unit, have, need }: VoteTallyMark, isShort: boolean): string {
  if (unit === 'agree')
    return need === 1 ? 'alone' : `${have} of ${need}${isShort ? '' : ' agree'}`;
  // A small label has room for only six characters.
  if (isShort) return `${have} (${need})`;
  return `${have} ${have === 1 ? SINGULAR_UNITS[unit] : unit}, needs ${need}`;
}

/**
 * Formats the index of a log's last entry, or returns '' if the label shows the whole log. Together
 * with the last term, it identifies a Raft log (the Log Matching property).
 */
export function formatLastLogIndex({ terms, before }: NodeLogEntriesMark): string {
  return before === 0 ? '' : `(${before + terms.length} total)`;
}
