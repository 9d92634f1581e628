/**
 * Leader election on a ring, where each node sends only to its neighbors: two variants of
 * Chang-Roberts, the circulating list, Hirschberg-Sinclair and Peterson. Start reading at
 * `changRobertsLayer`. README.md lists the guarantees and limits.
 */
import type { Algorithm, Variant, Part } from '../../engine/protocol';
import { authority } from '../../sdk/authority';
import { guardsOf, pseudocodeOf } from '../../sdk/ruleTable';
import type { RuleTable } from '../../sdk/ruleTable';
import {
  changRobertsFace,
  hirschbergSinclairFace,
  listFace,
  passiveFace,
  petersonFace,
} from './presentation/visuals';
import { ELECTION_MESSAGES } from './protocol/messages';
import { paramsOf, resolveParams } from './protocol/params';
import {
  changRobertsPart,
  hirschbergSinclairPart,
  listPart,
  petersonPart,
} from './protocol/layers';
import {
  changRobertsRules,
  hirschbergSinclairRules,
  listRules,
  passiveRules,
  petersonRules,
} from './presentation/rules';

function variant(
  part: Part,
  table: RuleTable,
  face: Algorithm['face'],
  closesUp: Parameters<typeof paramsOf>[0],
): Variant {
  return {
    kinds: { replica: { parts: { ring: part }, order: ['ring'] } },
    params: paramsOf(closesUp),
    rules: pseudocodeOf(table),
    face,
  };
}

const changRoberts = variant(changRobertsPart, changRobertsRules, changRobertsFace, 'can');

export const algorithm: Algorithm = {
  id: 'ring',
  version: 1,
  idea: 'Nodes pass IDs around a ring. The node whose ID travels all the way around becomes the coordinator (leader).',
  mandate: 'component',
  // A lost message, or one that no node is left to stop, can prevent an election from ever
  // finishing.
  recovers: false,
  forwardsDuplicates: true,
  variantNames: ['chang-roberts', 'passive', 'list', 'hirschberg-sinclair', 'peterson'],
  variants: {
    'chang-roberts': changRoberts,
    passive: variant(changRobertsPart, passiveRules, passiveFace, 'can'),
    list: variant(listPart, listRules, listFace, 'always'),
    'hirschberg-sinclair': variant(
      hirschbergSinclairPart,
      hirschbergSinclairRules,
      hirschbergSinclairFace,
      'never',
    ),
    peterson: variant(petersonPart, petersonRules, petersonFace, 'never'),
  },
  params: paramsOf('can'),
  kinds: changRoberts.kinds ?? {},
  candidates: 'replica',
  resolveParams,
  authority,
  electionMessages: ELECTION_MESSAGES,
  rules: pseudocodeOf(changRobertsRules),
  face: changRobertsFace,
  guards: guardsOf({
    ...changRobertsRules,
    ...passiveRules,
    ...listRules,
    ...hirschbergSinclairRules,
    ...petersonRules,
  }),
};
