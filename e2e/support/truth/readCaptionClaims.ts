/**
 * Parses the caption into checkable statements: which node acted, term numbers, and which nodes are
 * up, paused or leading. Unrecognized sentences are ignored.
 */
import { parseFirstDisplayedTimeMs } from '../parseDisplayedTime';
import type { UiClaim } from './uiClaimTypes';
import type { PageSnapshot } from './capturePageSnapshot';
import { splitCaptionIntoEventAndStatus } from './splitEventAndStatusCaption';

type ClaimWithoutArea = UiClaim extends infer C
  ? C extends UiClaim
    ? Omit<C, 'by'>
    : never
  : never;
type SentenceRule = readonly [RegExp, (match: RegExpExecArray) => readonly ClaimWithoutArea[]];

const NODE = String.raw`\b([a-z]+\d+)`;

const pattern = (text: string): RegExp => new RegExp(text.replaceAll('NODE', NODE));

/** Creates a parsing rule for a caption sentence that says a node considers itself the leader. */
const createLeaderRule = (text: string): SentenceRule => [
  pattern(text),
  ([, node = '']) => [{ on: 'knows', node, is: node }],
];

/** Creates a parsing rule for a caption sentence which names a follower and then its leader. */
const createFollowerRule = (text: string): SentenceRule => [
  pattern(text),
  ([, node = '', is = '']) => [{ on: 'knows', node, is }],
];

/**
 * Patterns for caption sentences, each with the facts that must hold just after the event that the
 * sentence describes.
 */
const SENTENCES: readonly SentenceRule[] = [
  [
    pattern('^NODE(?:, [^,]+,)? (?:crashes|loses power)\\b'),
    ([, node = '']) => [{ on: 'up', node, is: false }],
  ],
  [pattern('^NODE (?:restarts|starts)\\b'), ([, node = '']) => [{ on: 'up', node, is: true }]],
  [pattern('^NODE is paused'), ([, node = '']) => [{ on: 'paused', node, is: true }]],
  [pattern('^NODE resumes\\b'), ([, node = '']) => [{ on: 'paused', node, is: false }]],
  createLeaderRule('NODE is elected (?:Raft )?leader for term \\d+'),
  createLeaderRule('NODE (?:is already|starts as) the (?:Raft |ensemble )?leader\\b'),
  createLeaderRule('NODE is already the coordinator'),
  createLeaderRule(
    '^NODE (?:receives|times out|starts up|restarts|suspects).* declares itself coordinator',
  ),
  createLeaderRule('^NODE receives its own ID back'),
  createLeaderRule('NODE (?:restarts and )?becomes the (?:ensemble )?leader\\b'),
  createLeaderRule('NODE acquires the (?:lease|lock) and becomes the leader'),
  createLeaderRule('NODE (?:now (?:also )?)?believes it is (?:still )?the leader\\b'),
  createLeaderRule('^NODE confirms that its session holds the lock, so it is the leader'),
  createLeaderRule('^NODE becomes the master because'),
  createLeaderRule('A majority has promised ballot \\d+, so NODE is the leader'),
  createLeaderRule(
    'A majority has accepted NODE’s (?:proposal|extension)\\. By its own timer, it holds',
  ),
  createFollowerRule('^NODE hears from the (?:Raft )?leader, NODE'),
  createFollowerRule('^NODE recognizes NODE as the (?:Raft )?leader'),
  createFollowerRule('^NODE starts as a follower of NODE'),
  createFollowerRule(
    '^NODE receives a Heartbeat for ballot \\d+ and recognizes NODE as the leader',
  ),
  createFollowerRule(
    '^NODE learns that NODE (?:is the coordinator|holds the lease, so it follows)\\b',
  ),
  createFollowerRule('^NODE learns that NODE is the (?:Raft )?leader(?: of term|, and forwards)'),
  createFollowerRule(
    '^NODE (?:accepts|is already following) NODE (?:as coordinator|when the run starts)',
  ),
  createFollowerRule('^NODE receives PONG from its coordinator, NODE'),
  createFollowerRule('^NODE has caught up with NODE and follows it'),
  createFollowerRule('^NODE follows the ensemble leader, NODE'),
  [/(?:^|\. )There is no (?:leader|master)\b/, () => [{ on: 'leaders', sure: [], maybe: [] }]],
  [/All nodes are down/, () => [{ on: 'live', count: 0 }]],
  [/[Oo]nly (\d+ of \d+) nodes (?:is|are) up/, ([, is = '']) => [{ on: 'liveCandidates', is }]],
];

/** Matches captions that describe the cluster's status rather than a node's action. */
const STATUS_PATTERN = /^(No (leader|events)|The action)/;

/**
 * Matches a caption about two leaders. Such a caption replaces the description of an uneventful
 * step, so it does not name the node that acted.
 */
const TWO_LEADERS_PATTERN =
  /^(Split brain|\w+ (believes it )?is the leader( for \w+ \d+)?, (but|and) (\w+ (now|believes)|now so)|[^.]* (both|all) believe)/;

/** Matches a term, ballot, epoch, round or ID with its number. */
const ATTEMPT_PATTERN = /\b(term|ballot|epoch|round|id) (\d+)\b(?![.:]\w)/gi;

/**
 * Matches the ID or ballot number in a message name. Captions about dropped messages are excluded,
 * because no node may remember their numbers.
 */
const MESSAGE_NUMBER_PATTERN = /\b(ELECTION|ELECTED|PROBE|Prepare|Promise)\((\d+)\)(?! message)/g;

export function readCaptionClaims({ caption, nodes }: PageSnapshot): readonly UiClaim[] {
  const by = 'caption';
  const { when, text } = caption;
  const { event } = splitCaptionIntoEventAndStatus(text);
  const claims: UiClaim[] = [];
  for (const [regex, getClaims] of SENTENCES) {
    const match = regex.exec(event) ?? regex.exec(text);
    if (match !== null) claims.push(...getClaims(match).map((one) => ({ ...one, by }) as UiClaim));
  }
  const named = nodes.map(({ id }) => id).filter((id) => new RegExp(`\\b${id}\\b`).test(event));
  const isStatus = STATUS_PATTERN.test(event) || TWO_LEADERS_PATTERN.test(text);
  if (named.length > 0 && !isStatus) claims.push({ by, on: 'actor', among: named });
  for (const { 1: word = '', 2: number, index } of [
    ...text.matchAll(ATTEMPT_PATTERN),
    ...text.matchAll(MESSAGE_NUMBER_PATTERN),
  ]) {
    // A pre-vote is about the term after the node's own, which a lone voter sends to nobody.
    const ahead = text.endsWith('Before starting ', index) ? 1 : 0;
    claims.push({ by, on: 'tries', word: word.toLowerCase(), are: [Number(number) - ahead] });
  }
  if (when !== '' && parseFirstDisplayedTimeMs(when) === null)
    claims.push({ by, on: 'unreadable', text: when });
  return claims;
}
