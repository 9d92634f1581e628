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
 * Formats the support that a node has, as in "1 vote, needs 3". The short form is "1 of 5", a share
 * of all voters, because that is what "of" means in captions and lessons.
 */
export function formatVoteTally(
  { unit, have, need, total }: VoteTallyMark,
  isShort: boolean,
): string {
  if (unit === 'agree' && total === 1) return 'alone';
  if (isShort) return `${have} of ${total}`;
  if (unit === 'agree') return `${have} of ${total} agree`;
  return `${have} ${have === 1 ? SINGULAR_UNITS[unit] : unit}, needs ${need}`;
}

/** The short vote count that the legend's texts explain. */
export const TALLY_EXAMPLE = formatVoteTally({ unit: 'votes', have: 2, need: 3, total: 5 }, true);

/**
 * Formats the index of a log's last entry, or returns '' if the label shows the whole log. Together
 * with the last term, it identifies a Raft log (the Log Matching property).
 */
export function formatLastLogIndex({ terms, before }: NodeLogEntriesMark): string {
  return before === 0 ? '' : `(${before + terms.length} total)`;
}
