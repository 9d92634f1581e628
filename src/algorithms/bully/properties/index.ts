/**
 * The correctness properties of Bully, loaded by algorithm ID. The checkers read states and
 * messages and do not depend on the handlers. B4 and B6 apply to the textbook variant, B7 to B10 to
 * the Garcia-Molina variant, and the rest to both.
 */
import { agreementPerSide, quietAgreement, timelyAgreement } from './agreement';
import { conduct } from './conduct';
import { messageCounts } from './counts';
import { allNormal, callCounts, sameCoordinator } from './original';
import { shortOverlap } from './overlap';
import { procedures } from './procedures';
import { onlyIn } from './view';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  quietAgreement,
  timelyAgreement,
  shortOverlap,
  onlyIn('textbook', conduct),
  agreementPerSide,
  onlyIn('textbook', messageCounts),
  sameCoordinator,
  allNormal,
  procedures,
  callCounts,
];
