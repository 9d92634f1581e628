/**
 * The correctness properties of Bully, loaded by algorithm ID. The checkers read states and
 * messages and do not depend on the handlers. B4 and B6 apply to the textbook variant, B7 to B10 to
 * the Garcia-Molina variant, and the rest to both.
 */
import {
  partitionAgreementProperty,
  stableAgreementProperty,
  timelyAgreementProperty,
} from './agreement';
import { nodeRulesProperty } from './nodeRules';
import { messageCountProperty } from './messageCounts';
import {
  allNodesNormalProperty,
  callCountProperty,
  sameCoordinatorProperty,
} from './garciaMolinaGuarantees';
import { leaderOverlapProperty } from './leaderOverlap';
import { garciaMolinaProceduresProperty } from './garciaMolinaProcedures';
import { restrictToVariant } from './stateAccessors';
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
