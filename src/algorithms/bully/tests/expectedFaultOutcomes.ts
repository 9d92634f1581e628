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
  ['bully textbook', 'H, H, B, H, V, V, V, V, V, V, H, V, H, H, X'],
  // Faults cause split brain as in the textbook variant, with two differences: a node halts all
  // others before taking over, and links never duplicate or reorder messages.
  ['bully garcia-molina', 'H, H, H, H, V, H, V, V, V, V, H, V, H, H, X'],
];

export const reasons: readonly UnexpectedResultExplanation[] = [
  {
    columns: 'bully textbook',
    row: 'duplicate',
    why: 'A violation is possible but rare. It requires a COORDINATOR message to be overtaken just as a higher node restarts (see the scenario “Late COORDINATOR message”).',
  },
];
