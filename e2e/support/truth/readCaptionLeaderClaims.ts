/**
 * Parses what a caption says about each leader, so that it can be checked like the leader icons in
 * the cluster view. `CaptionVerifier` checks the same sentences against the run's history.
 */
import type { UiClaim } from './uiClaimTypes';
import type { PageSnapshot } from './capturePageSnapshot';
import type { LeaderStatus } from './expectedLeadership';

const NODE = String.raw`\b([a-z]+\d+)`;
/** Matches the start of any sentence, because a caption may join two sentences in either order. */
const SENTENCE_START = String.raw`(?<=^|\. )`;
const ESTABLISHED: readonly LeaderStatus[] = ['leads', 'split'];

type LeaderSentenceRule = readonly [RegExp, readonly LeaderStatus[]];

const createRule = (text: string, ...crowns: readonly LeaderStatus[]): LeaderSentenceRule => [
  new RegExp(SENTENCE_START + text.replaceAll('NODE', NODE), 'g'),
  crowns,
];

const RULES: readonly LeaderSentenceRule[] = [
  createRule(
    'NODE is the leader(?: for \\w+ \\d+)?(?:\\.|,? (?:and|but) | because| now that)',
    ...ESTABLISHED,
  ),
  createRule('NODE is the leader (?:until its lease|for at most)', ...ESTABLISHED),
  createRule(
    'NODE has been elected(?: for \\w+ \\d+)?(?:\\.| and is notifying| because)',
    'elected',
  ),
  createRule(
    'NODE believes it is the leader(?: for \\w+ \\d+)?, (?:but no other|and \\d)',
    'claims',
  ),
  createRule(
    'NODE believes it is still the leader(?: for \\w+ \\d+)?, but it (?:can reach|has lost its maj)',
    'claims',
  ),
  createRule('Split brain: NODE and [a-z]+\\d+ are both leaders', 'split'),
  createRule('Split brain: [a-z]+\\d+ and NODE are both leaders', 'split'),
];

/**
 * Returns the caption's statements about leaders. They apply to the time that the caption
 * describes.
 */
export function readCaptionLeaderClaims({ caption }: PageSnapshot): readonly UiClaim[] {
  const by = 'caption';
  const { text } = caption;
  const claims: UiClaim[] = [];
  for (const [regex, among] of RULES) {
    for (const [, node = ''] of text.matchAll(regex)) claims.push({ by, on: 'crown', node, among });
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
