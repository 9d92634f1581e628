/**
 * What must hold of Bully, found by the id of the algorithm. The checkers know its states and messages
 * and nothing of its handlers; they stand beside, by what they look at. B4 and B6 are claims about the
 * textbooks' form, B7 to B10 about the paper's own, the others about both.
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
