/**
 * Elections on a ring, where everybody talks to its neighbour only: Chang-Roberts in two variants, the
 * circulating list, Hirschberg-Sinclair, Peterson. Start reading at `parts.ts`, then `changRoberts.ts`;
 * what they promise and what not is in README.md.
 */
import type { Algorithm, Variant, Guards, Part } from '../../engine/protocol';
import { authority } from '../../sdk/authority';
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
  rules: Algorithm['rules'],
  face: Algorithm['face'],
  closesUp: Parameters<typeof paramsOf>[0],
): Variant {
  return {
    kinds: { replica: { parts: { ring: part }, order: ['ring'] } },
    params: paramsOf(closesUp),
    rules,
    face,
  };
}

const changRoberts = variant(changRobertsPart, changRobertsRules, changRobertsFace, 'can');

export const algorithm: Algorithm = {
  id: 'ring',
  version: 1,
  idea: 'Nodes pass IDs around a ring. The node whose ID travels all the way around becomes the coordinator (leader).',
  mandate: 'component',
  // A message that is lost, or that nobody is left to stop, can keep them from electing for ever.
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
  rules: changRobertsRules,
  face: changRobertsFace,
};

/** The guards of its rules, loaded when somebody asks why. */
export const why = (): Promise<{ readonly guards: Guards }> => import('./presentation/guards');
