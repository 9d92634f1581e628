/**
 * Lists Bully's correctness properties. B4 and B6 apply to the textbook variant, B7 to B10 to the
 * Garcia-Molina variant, and the rest to both. The checkers read only states and messages, so they
 * are independent of the handlers.
 */
import {
  leaderPerPartitionProperty,
  stableLeaderAgreementProperty,
  timelyLeaderAgreementProperty,
} from './leaderAgreement';
import { bullyNodeRulesProperty } from './nodeRulesProperty';
import { bullyMessageCountProperty } from './messageCountProperty';
import {
  allNodesNormalProperty,
  electionCallCountProperty,
  sameCoordinatorProperty,
} from './garciaMolinaGuarantees';
import { boundedLeaderOverlapProperty } from './leaderOverlapProperty';
import { garciaMolinaProceduresProperty } from './garciaMolinaProcedureProperty';
import { restrictToBullyVariant } from './stateAccessors';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  stableLeaderAgreementProperty,
  timelyLeaderAgreementProperty,
  boundedLeaderOverlapProperty,
  restrictToBullyVariant('textbook', bullyNodeRulesProperty),
  leaderPerPartitionProperty,
  restrictToBullyVariant('textbook', bullyMessageCountProperty),
  sameCoordinatorProperty,
  allNodesNormalProperty,
  garciaMolinaProceduresProperty,
  electionCallCountProperty,
];
