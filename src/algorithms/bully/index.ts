/**
 * The Bully algorithm in two variants: the textbook version (Coulouris et al., "Distributed Systems") and the original
 * (H. Garcia-Molina, "Elections in a Distributed Computing System", IEEE Trans. Computers C-31(1), 1982).
 * Start reading at `protocol/election.ts`. README.md lists the guarantees and limits.
 */
import { defineAlgorithm } from '../../sdk/defineAlgorithm';
import type { VariantDefinition } from '../../sdk/types';
import { matchPingDetection } from '../shared/pingFailureDetector';
import { about } from './presentation/about';
import { about as originalAbout } from './presentation/garcia-molina/about';
import { presentation as originalPresentation } from './presentation/garcia-molina/index';
import { rules as originalRules } from './presentation/garcia-molina/rules';
import { presentation } from './presentation/index';
import { rules } from './presentation/rules';
import { layer } from './protocol/election';
import { layer as originalLayer } from './protocol/garcia-molina/layer';
import * as originalMessages from './protocol/garcia-molina/messages';
import * as originalParams from './protocol/garcia-molina/params';
import { electionMessages, heartbeats } from './protocol/messages';
import { deriveParams, params, textbookTiming } from './protocol/params';
import { detection } from './protocol/detection';
import { detection as originalDetection } from './protocol/garcia-molina/detection';

const original: VariantDefinition = {
  about: originalAbout,
  // A follower waits one interval and one reply timeout before it asks.
  matchDetection: ({ heartbeatMs, replyMs }) => ({
    pingEveryMs: heartbeatMs,
    pingWaitMs: replyMs - originalParams.params.okWaitMs.default,
  }),
  params: originalParams.params,
  deriveParams: originalParams.deriveParams,
  textbookTiming: { ...originalParams.textbookTiming, detection: originalDetection },
  nodeKinds: { replica: { layers: { bully: originalLayer } } },
  heartbeats: originalMessages.heartbeats,
  electionMessages: originalMessages.electionMessages,
  rules: originalRules,
  presentation: originalPresentation,
};

export const algorithm = defineAlgorithm({
  id: 'bully',
  version: 3,
  description:
    'The live node with the highest ID becomes the coordinator (leader). A node that does not reply in time is assumed to have crashed.',
  about,
  ranksNodes: true,
  highestIdWins: true,
  matchDetection: matchPingDetection,
  params,
  deriveParams,
  textbookTiming: { ...textbookTiming, detection },
  nodeKinds: { replica: { layers: { bully: layer } } },
  heartbeats,
  electionMessages,
  rules,
  presentation,
  variants: { textbook: {}, 'garcia-molina': original },
});
