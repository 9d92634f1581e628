/**
 * The Bully algorithm (H. Garcia-Molina, "Elections in a Distributed Computing System", IEEE Trans.
 * Computers C-31(1), 1982) in two variants: the textbook version (Coulouris et al., "Distributed
 * Systems") and the paper's original. Start reading at `bullyLayer` or `garciaMolinaLayer`.
 * README.md lists the guarantees and limits.
 */
import type { Algorithm } from '../../engine/protocol';
import { findLeaderWithMostFollowers } from '../../sdk/findLeaderWithMostFollowers';
import { buildRuleConditionEvaluators, buildPseudocode } from '../../sdk/ruleTable';
import { bullyPresentation } from './presentation/visuals';
import { garciaMolinaPresentation } from './presentation/garcia-molina/visuals';
import { garciaMolinaLayer } from './protocol/garcia-molina/handlerTable';
import { garciaMolinaRules as originalTable } from './presentation/garcia-molina/rules';
import { BULLY_ELECTION_MESSAGES, GARCIA_MOLINA_ELECTION_MESSAGES } from './protocol/messages';
import {
  garciaMolinaParamSpecs,
  bullyParamSpecs,
  resolveGarciaMolinaParams,
  resolveBullyParams,
} from './protocol/params';
import { bullyLayer } from './protocol/handlerTable';
import { bullyRules } from './presentation/rules';

export const algorithm: Algorithm = {
  id: 'bully',
  version: 3,
  idea: 'The live node with the highest ID becomes the coordinator (leader). A node that does not reply in time is assumed to have crashed.',
  leadershipRule: 'component',
  ranksNodes: true,
  variantNames: ['textbook', 'garcia-molina'],
  variants: {
    'garcia-molina': {
      kinds: { replica: { parts: { bully: garciaMolinaLayer }, order: ['bully'] } },
      params: garciaMolinaParamSpecs,
      resolveParams: resolveGarciaMolinaParams,
      electionMessages: GARCIA_MOLINA_ELECTION_MESSAGES,
      rules: buildPseudocode(originalTable),
      presentation: garciaMolinaPresentation,
      textbookTiming: {
        params: { okWaitMs: 2, pingWaitMs: 2 },
        backgroundTimers: ['silence', 'check', 'coordWait'],
        timerParams: {
          coordinatorWaitMs: { starts: ['coordWait'] },
          pingEveryMs: { starts: ['silence', 'check'] },
          pingWaitMs: { needs: 'pingEveryMs' },
        },
      },
    },
  },
  params: bullyParamSpecs,
  kinds: { replica: { parts: { bully: bullyLayer }, order: ['bully'] } },
  candidates: 'replica',
  resolveParams: resolveBullyParams,
  authority: findLeaderWithMostFollowers,
  electionMessages: BULLY_ELECTION_MESSAGES,
  rules: buildPseudocode(bullyRules),
  presentation: bullyPresentation,
  textbookTiming: {
    // A reply takes one round trip. COORDINATOR can take a round trip more.
    params: { okWaitMs: 2, coordinatorWaitMs: 4, pingWaitMs: 2 },
    backgroundTimers: ['ping'],
    timerParams: { pingEveryMs: { starts: ['ping'] }, pingWaitMs: { needs: 'pingEveryMs' } },
  },
  guards: buildRuleConditionEvaluators({ ...bullyRules, ...originalTable }),
};
