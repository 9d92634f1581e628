/** The texts in a node's label. The short forms are for tight spaces, and the legend explains them. */
import type { BeliefMark, TallyMark } from './types';

/** The short form is drawn after an arrow. */
export function formatBelief({ leader }: BeliefMark, isShort: boolean): string {
  if (isShort) return leader ?? '?';
  return leader === null ? 'no leader' : `follows ${leader}`;
}

/** Avoids a slash, because "2/3" reads as two thirds. */
export function formatTally({ have, need }: TallyMark, isShort: boolean): string {
  return isShort ? `${have} of ${need}` : `has ${have}, needs ${need}`;
}
