/** Short links name built-in material by its ID, as in `#learn=bully`. */
import { decodeEscapes, repairFragment } from './repairLink';

/** The key in the URL's fragment, for each kind of material. */
const KEYS = {
  lesson: 'learn',
  practice: 'practice',
  scenario: 'scenario',
  assignment: 'assignment',
  lecture: 'lecture',
} as const;

export type MaterialKind = keyof typeof KEYS;

export interface Material {
  readonly kind: MaterialKind;
  readonly id: string;
}

export const MATERIAL_KINDS = Object.keys(KEYS) as readonly MaterialKind[];

export const formatShortLink = (kind: MaterialKind, id: string): string => `#${KEYS[kind]}=${id}`;

/** Returns null for any other fragment. Does not check that the material exists. */
export function parseShortLink(fragment: string): Material | null {
  const [, key, id = ''] = /^#(\w+)=([^&]*)/.exec(repairFragment(fragment)) ?? [];
  const kind = MATERIAL_KINDS.find((one) => KEYS[one] === key);
  return kind === undefined || id === '' ? null : { kind, id };
}

/** Returns the fragment of the first short link in pasted text, or null. */
export function findPastedShortLink(text: string): string | null {
  const fragments = // A redirect escapes the whole URL.
    text.replaceAll(/%(?:25)*23[^\s&]*/g, decodeEscapes).match(/#[^\s"<>\]]{1,500}/g) ?? [];
  return fragments.map(repairFragment).find((one) => parseShortLink(one) !== null) ?? null;
}
