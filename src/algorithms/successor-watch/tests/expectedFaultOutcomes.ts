/** The outcome that theory predicts under each fault, and the reasons why some observed outcomes differ. */
import type {
  ExpectedFaultResults,
  UnexpectedResultExplanation,
} from '../../../tests/fault-table/expectedResults';

export const expected: readonly ExpectedFaultResults[] = [
  // Any fault that silences a live leader causes split brain, and so do a premature timeout and
  // the return of a higher node.
  ['successor-watch announce', 'H, H, V, H, V, H, V, V, V, V, H, V, H, V, X'],
  // Safety depends only on the disks and on the clocks' rates.
  ['successor-watch majority', 'H, H S, H, V, H, H, H S, H, H ?, H, H, V, H, H, X'],
];

export const reasons: readonly UnexpectedResultExplanation[] = [
  {
    columns: 'successor-watch majority',
    row: 'drift-beyond',
    why: 'A violation needs the successor to take over before the slow leader’s lease ends, which depends on when it checks. The fault experiment “majority-slow-clock” has such a timing.',
  },
];
