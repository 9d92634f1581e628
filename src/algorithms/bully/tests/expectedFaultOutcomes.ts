/**
 * The outcome that theory predicts for Bully under each fault, and the reasons why some observed
 * outcomes differ.
 */
import type {
  ExpectedFaultResults,
  UnexpectedResultExplanation,
} from '../../../tests/fault-table/expectedResults';

export const expected: readonly ExpectedFaultResults[] = [
  // A timeout counts as proof of a crash, so any fault that silences a live node causes split
  // brain.
  ['bully textbook', 'H, H, B, H, V, V, V, V, V, V, H, V, H, X'],
  // Like the textbook variant, but a node takes over only after halting all others, and links
  // neither duplicate nor reorder messages.
  ['bully garcia-molina', 'H, H, H, H, V, H, V, V, V, V, H, V, H, X'],
];

export const reasons: readonly UnexpectedResultExplanation[] = [
  {
    columns: 'bully textbook',
    row: 'duplicate',
    why: 'A violation is possible but rare. It requires a COORDINATOR message to be overtaken just as a higher node restarts (see the scenario “Late COORDINATOR message”).',
  },
];
