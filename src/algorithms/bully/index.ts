/**
 * The Bully algorithm (H. Garcia-Molina, "Elections in a Distributed Computing System", IEEE Trans.
 * Computers C-31(1), 1982) in two variants: the textbook version (Coulouris et al., "Distributed
 * Systems") and the paper's original. Start reading at `bullyLayer` or `garciaMolinaLayer`.
 * README.md lists the guarantees and limits.
 */
import type { Algorithm } from '../../engine/protocol';
import { authority } from '../../sdk/authority';
import { guardsOf, pseudocodeOf } from '../../sdk/ruleTable';
import { face } from './presentation/visuals';
import { originalFace } from './presentation/garcia-molina/visuals';
import { original } from './protocol/garcia-molina/layer';
import { table as originalTable } from './presentation/garcia-molina/rules';
import { ELECTION_MESSAGES, ORIGINAL_ELECTION_MESSAGES } from './protocol/messages';
import { originalParams, params, resolveOriginal, resolveParams } from './protocol/params';
import { bully } from './protocol/layer';
import { table } from './presentation/rules';

export const algorithm: Algorithm = {
  id: 'bully',
  version: 2,
  idea: 'The live node with the highest ID becomes the coordinator (leader). A node that does not reply in time is assumed to have crashed.',
  mandate: 'component',
  variantNames: ['textbook', 'garcia-molina'],
  variants: {
    'garcia-molina': {
      kinds: { replica: { parts: { bully: original }, order: ['bully'] } },
      params: originalParams,
      resolveParams: resolveOriginal,
      electionMessages: ORIGINAL_ELECTION_MESSAGES,
      rules: pseudocodeOf(originalTable),
      face: originalFace,
    },
  },
  params,
  kinds: { replica: { parts: { bully }, order: ['bully'] } },
  candidates: 'replica',
  resolveParams,
  authority,
  electionMessages: ELECTION_MESSAGES,
  rules: pseudocodeOf(table),
  face,
  guards: guardsOf({ ...table, ...originalTable }),
};
