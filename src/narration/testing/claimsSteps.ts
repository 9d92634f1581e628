/**
 * Test checks for the generic sentences that describe single events when the presentation has none.
 */
import type { Claim, Court } from './claim';
import { believes, nodeIn, writes } from './claim';

const N = String.raw`([ncs]\d+)`;
/** A message name, with its key field if it has one: ELECTION(17). */
const M = String.raw`[^ (]+(?:\([^)]*\))?`;
const rx = (source: string): RegExp => new RegExp(source, 'g');

const from = ({ step }: Court, id: string | undefined): boolean => step?.from === id;
const kind = ({ step }: Court, what: string): boolean => step?.event.kind === what;
const all = (court: Court): readonly string[] =>
  (court.step?.effects ?? []).flatMap((effect) => (effect.do === 'send' ? [effect.to] : []));

/** Maps caption wording to the message outcome that it asserts. */
const FATES: { readonly [words: string]: string } = {
  'is lost': 'lost',
  'does not reach': 'cut',
  'is discarded': 'crashed',
  'is dropped because': 'blocked',
  'is dropped manually': 'byHand',
};

/** `getMessageFate` returns the outcome of the step's message according to the trace. */
export function stepClaims(fateOf: (court: Court) => string): readonly Claim[] {
  return [
    {
      words: rx(`message from ${N} (?:to [ncs]\\d+ )?(${Object.keys(FATES).join('|')})`),
      holds: (court, sender, fate = '') => from(court, sender) && fateOf(court) === FATES[fate],
    },
    {
      words: rx(`^${N} is down and never handles its own`),
      holds: ({ now, step }, node = '') =>
        step?.event.kind === 'drop' && step.event.message === null && !nodeIn(now, node).up,
    },
    {
      words: rx(`^${N}'s ${M} message to itself is dropped`),
      holds: ({ now, step }, node = '') =>
        step?.event.kind === 'drop' && step.event.message === null && nodeIn(now, node).up,
    },
    {
      words: rx(`is queued because ${N} is (down|paused|writing|handling)`),
      holds: ({ now, step }, node = '', why = '') => {
        const seen = nodeIn(now, node);
        const isWriting = (step?.world.node(node).writingUntilUs ?? null) !== null;
        if (why.endsWith('down')) return !seen.up;
        if (why.endsWith('paused')) return seen.up && seen.paused;
        return seen.up && !seen.paused && isWriting === why.endsWith('writing');
      },
    },
    {
      words: rx(`^${N} receives ${M} from ${N}`),
      holds: (court, node, sender) =>
        kind(court, 'deliver') && from(court, sender) && court.step?.node === node,
    },
    {
      words: rx(`^(?:When its .* expires, ${N}|${N}'s .* expires)`),
      holds: (court, a = '', b = '') => kind(court, 'timer') && court.step?.node === (a || b),
    },
    {
      words: rx('^[ncs]\\d+ receives its own '),
      holds: (court) => kind(court, 'deliver') && court.step?.event.message === null,
    },
    {
      words: rx("^(?:When its|[ncs]\\d+'s) disk write completes"),
      holds: (court) => kind(court, 'written'),
    },
    {
      words: rx('^[ncs]\\d+ receives a client request'),
      holds: (court) => kind(court, 'request'),
    },
    {
      words: rx('^[ncs]\\d+ receives a manual command'),
      holds: (court) => kind(court, 'act'),
    },
    {
      words: rx('^[ncs]\\d+ starts'),
      holds: (court) => kind(court, 'start') || kind(court, 'restart'),
    },
    {
      words: rx('^[ncs]\\d+ restarts with'),
      holds: (court) => kind(court, 'restart'),
    },
    {
      words: rx(`becomes the leader(?: for \\w+ (\\d+))?(?: and|\\.)`),
      holds: ({ step, now }, term) => believes(now, step?.node ?? '', term),
    },
    {
      words: rx(`(?:and|,) follows ${N}(?: in \\w+ (\\d+))?`),
      holds: ({ step, now }, leader = '', term = '') => {
        const seen = nodeIn(now, step?.node ?? '');
        return seen.leader === leader && (term === '' || seen.attempt === Number(term));
      },
    },
    {
      words: rx('no longer has a leader'),
      holds: ({ step, now }) => nodeIn(now, step?.node ?? '').leader === null,
    },
    {
      words: rx(`sends ${M} to ${N}`),
      holds: (court, to) => all(court).every((one) => one === to) && all(court).length > 0,
    },
    {
      words: rx(`sends ${M} to (\\d+) nodes`),
      holds: (court, count) => new Set(all(court)).size === Number(count),
    },
    {
      words: rx('sends (\\d+) messages'),
      holds: (court, count) => all(court).length === Number(count),
    },
    { words: rx('starts writing to disk'), holds: (court) => writes(court) },
    {
      words: rx('^Nothing changes'),
      holds: ({ was, now }) => was.nodes === now.nodes || was.seats.length === now.seats.length,
    },
  ];
}
