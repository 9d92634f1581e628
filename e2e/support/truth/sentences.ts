/**
 * Extracts claims from the caption: the acting node, attempt numbers, and which nodes are up,
 * paused or leading. An unrecognized sentence yields fewer claims, never wrong ones.
 */
import type { Claim } from './claims';
import type { Painted } from './painted';
import { partsOf } from './parts';

type Told = Claim extends infer C ? (C extends Claim ? Omit<C, 'by'> : never) : never;
type Sentence = readonly [RegExp, (match: RegExpExecArray) => readonly Told[]];

const NODE = String.raw`\b([a-z]+\d+)`;

const pattern = (text: string): RegExp => new RegExp(text.replaceAll('NODE', NODE));

/** The sentence says that the first node considers itself the leader. */
const leads = (text: string): Sentence => [
  pattern(text),
  ([, node = '']) => [{ on: 'knows', node, is: node }],
];

/** The sentence says that the first node follows the second. */
const follows = (text: string): Sentence => [
  pattern(text),
  ([, node = '', is = '']) => [{ on: 'knows', node, is }],
];

/** Each rule gives the claims that hold just after the event described. */
const SENTENCES: readonly Sentence[] = [
  [
    pattern('^NODE(?:, [^,]+,)? (?:crashes|loses power)\\b'),
    ([, node = '']) => [{ on: 'up', node, is: false }],
  ],
  [pattern('^NODE (?:restarts|starts)\\b'), ([, node = '']) => [{ on: 'up', node, is: true }]],
  [pattern('^NODE is paused'), ([, node = '']) => [{ on: 'paused', node, is: true }]],
  [pattern('^NODE resumes\\b'), ([, node = '']) => [{ on: 'paused', node, is: false }]],
  leads('NODE is elected (?:Raft )?leader for term \\d+'),
  leads('NODE (?:is already|starts as) the (?:Raft |ensemble )?leader\\b'),
  leads('NODE is already the coordinator'),
  leads('^NODE (?:receives|is forced|starts up|restarts|suspects).* declares itself coordinator'),
  leads('^NODE receives its own ID back'),
  leads('NODE (?:restarts and )?becomes the (?:ensemble )?leader\\b'),
  leads('NODE acquires the (?:lease|lock) and becomes the leader'),
  leads('NODE (?:now (?:also )?)?believes it is (?:still )?the leader\\b'),
  leads('^NODE confirms that its session holds the lock, so it is the leader'),
  leads('^NODE has acquired the lock, so it is the primary'),
  leads('^NODE becomes the master because'),
  leads('A majority has promised ballot \\d+, so NODE is the leader'),
  leads('A majority has accepted NODE’s (?:proposal|extension)\\. By its own timer, it holds'),
  follows('^NODE hears from the (?:Raft )?leader, NODE'),
  follows('^NODE recognizes NODE as the (?:Raft )?leader'),
  follows('^NODE starts as a follower of NODE'),
  follows('^NODE receives a Heartbeat for ballot \\d+ and recognizes NODE as the leader'),
  follows('^NODE learns that NODE (?:is the coordinator|holds the lease, so it follows)\\b'),
  follows('^NODE learns that NODE is the (?:Raft )?leader of term'),
  follows('^NODE (?:accepts|is already following) NODE (?:as coordinator|when the run starts)'),
  follows('^NODE receives PONG from its coordinator, NODE'),
  follows('^NODE has caught up with NODE and follows it'),
  follows('^NODE follows the ensemble leader, NODE'),
  [/(?:^|\. )There is no (?:leader|master)\b/, () => [{ on: 'leaders', sure: [], maybe: [] }]],
  [/All nodes are down/, () => [{ on: 'live', count: 0 }]],
  [
    /[Oo]nly (\d+) of \d+ nodes (?:is|are) up/,
    ([, count = '']) => [{ on: 'live', count: Number(count) }],
  ],
];

/** A status sentence does not name the node that just acted. */
const STANDING = /^(No (leader|events)|The action)/;

/**
 * A caption about two leaders replaces one about an event that changed nothing, so it names no
 * actor.
 */
const RIVALS =
  /^(Split brain|\w+ (believes it )?is the leader( for \w+ \d+)?, (but|and) (\w+ (now|believes)|now so)|[^.]* (both|all) believe)/;

/** Matches a term, ballot, epoch, round or ID with its number. */
const TRIES = /\b(term|ballot|epoch|round|id) (\d+)\b(?![.:]\w)/gi;

/** The ID or ballot in a message's name. A dropped message ("The … message") may carry one that no node remembers. */
const CARRIED = /\b(ELECTION|ELECTED|PROBE|Prepare|Promise)\((\d+)\)(?! message)/g;

export function readCaption({ caption, nodes }: Painted): readonly Claim[] {
  const by = 'caption';
  const { when, text } = caption;
  const { event } = partsOf(text);
  const claims: Claim[] = [];
  for (const [said, claimsOf] of SENTENCES) {
    const match = said.exec(event) ?? said.exec(text);
    if (match !== null) claims.push(...claimsOf(match).map((one) => ({ ...one, by }) as Claim));
  }
  const named = nodes.map(({ id }) => id).filter((id) => new RegExp(`\\b${id}\\b`).test(event));
  const isStanding = STANDING.test(event) || RIVALS.test(text);
  if (named.length > 0 && !isStanding) claims.push({ by, on: 'actor', among: named });
  for (const [, word = '', number] of [...text.matchAll(TRIES), ...text.matchAll(CARRIED)]) {
    claims.push({ by, on: 'tries', word: word.toLowerCase(), are: [Number(number)] });
  }
  if (when !== '' && !/[\d,.]+ ms/.test(when)) claims.push({ by, on: 'unreadable', text: when });
  return claims;
}
