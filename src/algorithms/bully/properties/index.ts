/**
 * Lists Bully's correctness properties. B4 and B6 apply to the textbook variant, B7 to B10 to the
 * Garcia-Molina variant, and the rest to both. The checkers read only states and messages, so they
 * are independent of the handlers.
 */
import { followsProcedures } from './garciaMolinaProcedures';
import {
  agreement,
  eventualAgreement,
  eventuallyNormal,
  leaderPerPartition,
} from './leaderAgreement';
import { briefOverlap, sameCoordinator } from './leaderOverlap';
import { callCount, messageCount } from './messageCounts';
import { followsRules } from './nodeRules';

export const properties = [
  agreement,
  eventualAgreement,
  briefOverlap,
  followsRules,
  leaderPerPartition,
  messageCount,
  sameCoordinator,
  eventuallyNormal,
  followsProcedures,
  callCount,
];
