/**
 * Leader election on a ring, where each node sends only to its neighbors: two variants of
 * Chang-Roberts, the circulating list, Hirschberg-Sinclair and Peterson. Start reading at
 * `changRobertsLayer`. README.md lists the guarantees and limits.
 */
import type { Algorithm, VariantOverrides, ProtocolLayer } from '../../engine/protocol';
import { findLeaderWithMostFollowers } from '../../sdk/findLeaderWithMostFollowers';
import { buildRuleConditionEvaluators, buildPseudocode } from '../../sdk/ruleTable';
import type { RuleTable } from '../../sdk/ruleTable';
import {
  changRobertsPresentation,
  hirschbergSinclairPresentation,
  circulatingListPresentation,
  passiveChangRobertsPresentation,
  petersonPresentation,
} from './presentation/visuals';
import { RING_ELECTION_MESSAGES } from './protocol/messages';
import { createRingParamSpecs, resolveRingParams } from './protocol/params';
import {
  changRobertsLayer,
  hirschbergSinclairLayer,
  circulatingListLayer,
  petersonLayer,
} from './protocol/handlerTables';
import {
  changRobertsRules,
  hirschbergSinclairRules,
  circulatingListRules,
  passiveChangRobertsRules,
  petersonRules,
} from './presentation/rules';

function createVariant(
  layer: ProtocolLayer,
  table: RuleTable,
  presentation: Algorithm['presentation'],
  skipsCrashedNodes: Parameters<typeof createRingParamSpecs>[0],
): VariantOverrides {
  return {
    kinds: { replica: { parts: { ring: layer }, order: ['ring'] } },
    params: createRingParamSpecs(skipsCrashedNodes),
    rules: buildPseudocode(table),
    presentation,
    textbookTiming: {
      // An ACK takes two delays, and must arrive before its timeout.
      params: { initiators: 'detector', ...(skipsCrashedNodes === 'always' && { ackWaitMs: 3 }) },
      backgroundTimers: ['ping', 'restart'],
      timerParams: {
        pingEveryMs: { starts: ['ping'], implies: { pingWaitMs: 3 } },
        pingWaitMs: { needs: 'pingEveryMs' },
        restartMs: { starts: ['restart'] },
      },
    },
  };
}

const changRoberts = createVariant(
  changRobertsLayer,
  changRobertsRules,
  changRobertsPresentation,
  'can',
);

export const algorithm: Algorithm = {
  id: 'ring',
  version: 2,
  idea: 'Nodes pass IDs around a ring. The node whose ID travels all the way around becomes the coordinator (leader).',
  leadershipRule: 'component',
  ranksNodes: true,
  topology: { requires: 'ring' },
  // A ring election may never finish: a message can be lost, or circulate forever because the node
  // that would stop it is down.
  recovers: false,
  forwardsDuplicates: true,
  variantNames: ['chang-roberts', 'passive', 'list', 'hirschberg-sinclair', 'peterson'],
  variants: {
    'chang-roberts': changRoberts,
    passive: createVariant(
      changRobertsLayer,
      passiveChangRobertsRules,
      passiveChangRobertsPresentation,
      'can',
    ),
    list: createVariant(
      circulatingListLayer,
      circulatingListRules,
      circulatingListPresentation,
      'always',
    ),
    'hirschberg-sinclair': createVariant(
      hirschbergSinclairLayer,
      hirschbergSinclairRules,
      hirschbergSinclairPresentation,
      'never',
    ),
    peterson: createVariant(petersonLayer, petersonRules, petersonPresentation, 'never'),
  },
  params: createRingParamSpecs('can'),
  kinds: changRoberts.kinds ?? {},
  candidates: 'replica',
  resolveParams: resolveRingParams,
  authority: findLeaderWithMostFollowers,
  electionMessages: RING_ELECTION_MESSAGES,
  rules: buildPseudocode(changRobertsRules),
  presentation: changRobertsPresentation,
  guards: buildRuleConditionEvaluators({
    ...changRobertsRules,
    ...passiveChangRobertsRules,
    ...circulatingListRules,
    ...hirschbergSinclairRules,
    ...petersonRules,
  }),
};
