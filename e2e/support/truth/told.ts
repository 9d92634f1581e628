/**
 * Extracts the leader statuses that a caption implies, so that they can be checked like the crowns
 * in the cluster view. `CaptionVerifier` checks the same sentences against the run's history.
 */
import type { Claim } from './claims';
import type { Painted } from './painted';
import type { Crown } from './standing';

const NODE = String.raw`\b([a-z]+\d+)`;
/** A caption joins two sentences in either order. */
const SENTENCE_START = String.raw`(?<=^|\. )`;
const SEATED: readonly Crown[] = ['leads', 'split'];

type Told = readonly [RegExp, readonly Crown[]];

const told = (text: string, ...crowns: readonly Crown[]): Told => [
  new RegExp(SENTENCE_START + text.replaceAll('NODE', NODE), 'g'),
  crowns,
];

const CROWNS: readonly Told[] = [
  told(
    'NODE is the leader(?: for \\w+ \\d+)?(?:\\.|,? (?:and|but) | because| now that)',
    ...SEATED,
  ),
  told('NODE is the leader (?:until its lease|for at most)', ...SEATED),
  told('NODE has been elected(?: for \\w+ \\d+)?(?:\\.| and is notifying| because)', 'elected'),
  told('NODE is elected leader for term \\d+ with', 'elected', 'leads'),
  told('NODE believes it is the leader(?: for \\w+ \\d+)?, (?:but no other|and \\d)', 'claims'),
  told(
    'NODE believes it is still the leader(?: for \\w+ \\d+)?, but it (?:can reach|has lost its maj)',
    'claims',
  ),
  told('Split brain: NODE and [a-z]+\\d+ are both leaders', 'split'),
  told('Split brain: [a-z]+\\d+ and NODE are both leaders', 'split'),
];

/** The claims apply to the time that the caption describes. */
export function readTold({ caption }: Painted): readonly Claim[] {
  const by = 'caption';
  const { text } = caption;
  const claims: Claim[] = [];
  for (const [said, among] of CROWNS) {
    for (const [, node = ''] of text.matchAll(said)) claims.push({ by, on: 'crown', node, among });
  }
  if (/, and all (?:live )?nodes agree/.test(text)) {
    const [, leader = ''] = new RegExp(`${NODE} is the leader`).exec(text) ?? [];
    claims.push({ by, on: 'leaders', sure: [leader], maybe: [] });
    claims.push({ by, on: 'pretenders', sure: [], maybe: [] });
  }
  if (/(?:^|\. )There is no (?:leader|master)\b/.test(text)) {
    claims.push({ by, on: 'leaders', sure: [], maybe: [] });
    claims.push({ by, on: 'pretenders', sure: [], maybe: [] });
  }
  if (/no node has started an election/.test(text)) claims.push({ by, on: 'asked', is: false });
  return claims;
}
