/**
 * What a sentence says of who leads, as the crowns that must stand beside it. `sworn.ts` holds the same sentence
 * against what happened; here it is held against the picture's own words.
 */
import type { Claim } from './claims';
import type { Painted } from './painted';
import type { Crown } from './standing';

const NODE = String.raw`\b([a-z]+\d+)`;
const SEATED: readonly Crown[] = ['leads', 'split'];

type Told = readonly [RegExp, readonly Crown[]];

const told = (text: string, ...crowns: readonly Crown[]): Told => [
  new RegExp(text.replaceAll('NODE', NODE), 'g'),
  crowns,
];

const CROWNS: readonly Told[] = [
  told('NODE leads(?: in \\w+ \\d+)?(?:;|:|, but|, because)', ...SEATED),
  told('^NODE leads(?: in \\w+ \\d+)?\\. [a-z]+\\d+ still', ...SEATED),
  told('NODE leads(?: in \\w+ \\d+)?\\. (?:Links are cut|[^.]* cannot talk with)', ...SEATED),
  told('^NODE is elected(?: in \\w+ \\d+)? and tells', 'elected'),
  told('^NODE has won, and leads once', 'elected'),
  told('^NODE is elected leader for term \\d+ with', 'elected', 'leads'),
  told('^NODE believes it leads(?: in \\w+ \\d+)?(?:, but no|; \\d)', 'claims'),
  told('NODE still believes it leads(?: \\w+ \\d+)?, but (?:reaches|it has lost)', 'claims'),
  told('^Split brain: NODE and [a-z]+\\d+ both lead', 'split'),
  told('^Split brain: [a-z]+\\d+ and NODE both lead', 'split'),
];

/** Claims of a sentence about the instant of which it is told. */
export function readTold({ caption }: Painted): readonly Claim[] {
  const by = 'caption';
  const { text } = caption;
  const claims: Claim[] = [];
  for (const [said, among] of CROWNS) {
    for (const [, node = ''] of text.matchAll(said)) claims.push({ by, on: 'crown', node, among });
  }
  if (/\beveryone (?:who is up )?agrees/.test(text)) {
    const [, leader = ''] = new RegExp(`${NODE} leads`).exec(text) ?? [];
    claims.push({ by, on: 'leaders', sure: [leader], maybe: [] });
    claims.push({ by, on: 'pretenders', sure: [], maybe: [] });
  }
  if (/^Nobody leads\b/.test(text)) {
    claims.push({ by, on: 'leaders', sure: [], maybe: [] });
    claims.push({ by, on: 'pretenders', sure: [], maybe: [] });
  }
  if (/nobody has asked to/.test(text)) claims.push({ by, on: 'asked', is: false });
  return claims;
}
