/**
 * The correctness properties of Bully, loaded by algorithm ID. The checkers read states and
 * messages and do not depend on the handlers. B4 and B6 apply to the textbook variant, B7 to B10 to
 * the Garcia-Molina variant, and the rest to both.
 */
import { partitionAgreementProperty, stableAgreementProperty, timelyAgreementProperty } from './agreement';
import { nodeRulesProperty } from './conduct';
import { messageCountProperty } from './counts';
import { allNodesNormalProperty, callCountProperty, sameCoordinatorProperty } from './original';
import { leaderOverlapProperty } from './overlap';
import { garciaMolinaProceduresProperty } from './procedures';
import { restrictToVariant } from './view';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  stableAgreementProperty,
  timelyAgreementProperty,
  leaderOverlapProperty,
  restrictToVariant('textbook', nodeRulesProperty),
  partitionAgreementProperty,
  restrictToVariant('textbook', messageCountProperty),
  sameCoordinatorProperty,
  allNodesNormalProperty,
  garciaMolinaProceduresProperty,
  callCountProperty,
];
