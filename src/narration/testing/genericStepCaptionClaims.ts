/**
 * Test checks for the generic event captions, which are used when an algorithm has no caption of
 * its own.
 */
import type { CaptionStatementCheck, CaptionCheckContext } from './captionClaimHelpers';
import { believesItIsLeader, getNodeSnapshot, hasPendingDiskWrite } from './captionClaimHelpers';

const N = String.raw`([ncs]\d+)`;
/** Matches a message name, optionally followed by a value, as in `ELECTION(17)`. */
const M = String.raw`[^ (]+(?:\([^)]*\))?`;
const globalRegex = (source: string): RegExp => new RegExp(source, 'g');

const isFrom = ({ step }: CaptionCheckContext, id: string | undefined): boolean =>
  step?.from === id;
const isEventKind = ({ step }: CaptionCheckContext, what: string): boolean =>
  step?.event.kind === what;
const getAllRecipients = (context: CaptionCheckContext): readonly string[] =>
  (context.step?.effects ?? []).flatMap((effect) => (effect.do === 'send' ? [effect.to] : []));

/** Maps caption wording to the message outcome that it asserts. */
const FATE_BY_WORDING: { readonly [words: string]: string } = {
  'is lost': 'lost',
  'does not reach': 'cut',
  'is discarded': 'crashed',
  'is dropped because': 'blocked',
  'is dropped manually': 'byHand',
};

/**
 * Creates the checks for generic event captions. `getMessageFate` returns what the trace says
 * happened to the event's message.
 */
export function createGenericStepCaptionChecks(
  getMessageFate: (context: CaptionCheckContext) => string,
): readonly CaptionStatementCheck[] {
  return [
    {
      words: globalRegex(
        `message from ${N} (?:to [ncs]\\d+ )?(${Object.keys(FATE_BY_WORDING).join('|')})`,
      ),
      holds: (context, sender, fate = '') =>
        isFrom(context, sender) && getMessageFate(context) === FATE_BY_WORDING[fate],
    },
    {
      words: globalRegex(`^${N} is down and never handles its own`),
      holds: ({ now, step }, node = '') =>
        step?.event.kind === 'drop' &&
        step.event.message === null &&
        !getNodeSnapshot(now, node).up,
    },
    {
      words: globalRegex(`^${N}'s ${M} message to itself is dropped`),
      holds: ({ now, step }, node = '') =>
        step?.event.kind === 'drop' && step.event.message === null && getNodeSnapshot(now, node).up,
    },
    {
      words: globalRegex(`is queued because ${N} is (down|paused|writing|handling)`),
      holds: ({ now, step }, node = '', why = '') => {
        const nodeState = getNodeSnapshot(now, node);
        const isWriting = (step?.world.node(node).writingUntilUs ?? null) !== null;
        if (why.endsWith('down')) return !nodeState.up;
        if (why.endsWith('paused')) return nodeState.up && nodeState.paused;
        return nodeState.up && !nodeState.paused && isWriting === why.endsWith('writing');
      },
    },
    {
      words: globalRegex(`^${N} receives ${M} from ${N}`),
      holds: (context, node, sender) =>
        isEventKind(context, 'deliver') && isFrom(context, sender) && context.step?.node === node,
    },
    {
      words: globalRegex(`^(?:When its .* expires, ${N}|${N}'s .* expires)`),
      holds: (context, a = '', b = '') =>
        isEventKind(context, 'timer') && context.step?.node === (a || b),
    },
    {
      words: globalRegex(`^[ncs]\\d+ receives its own ${M} message`),
      holds: (context) => isEventKind(context, 'deliver') && context.step?.event.message === null,
    },
    {
      words: globalRegex("^(?:When its|[ncs]\\d+'s) disk write completes"),
      holds: (context) => isEventKind(context, 'written'),
    },
    {
      words: globalRegex('^[ncs]\\d+ receives a client request'),
      holds: (context) => isEventKind(context, 'request'),
    },
    {
      words: globalRegex('^[ncs]\\d+ receives a command'),
      holds: (context) => isEventKind(context, 'act'),
    },
    {
      words: globalRegex('^[ncs]\\d+ starts(?:\\.| as )|^At startup, [ncs]\\d+ '),
      holds: (context) => isEventKind(context, 'start') || isEventKind(context, 'restart'),
    },
    {
      words: globalRegex('^[ncs]\\d+ restarts with'),
      holds: (context) => isEventKind(context, 'restart'),
    },
    {
      words: globalRegex(`becomes the leader(?: for \\w+ (\\d+))?(?: and|\\.)`),
      holds: ({ step, now }, term) => believesItIsLeader(now, step?.node ?? '', term),
    },
    {
      words: globalRegex(`(?:and|,|^At startup, [ncs]\\d+) follows ${N}(?: in \\w+ (\\d+))?`),
      holds: ({ step, now }, leader = '', term = '') => {
        const nodeState = getNodeSnapshot(now, step?.node ?? '');
        return nodeState.leader === leader && (term === '' || nodeState.attempt === Number(term));
      },
    },
    {
      words: globalRegex('no longer has a leader'),
      holds: ({ step, now }) => getNodeSnapshot(now, step?.node ?? '').leader === null,
    },
    {
      words: globalRegex(`sends ${M} to ${N}`),
      holds: (context, to) =>
        getAllRecipients(context).every((one) => one === to) &&
        getAllRecipients(context).length > 0,
    },
    {
      words: globalRegex(`sends ${M} to (\\d+) nodes`),
      holds: (context, count) => new Set(getAllRecipients(context)).size === Number(count),
    },
    {
      words: globalRegex('sends (\\d+) messages'),
      holds: (context, count) => getAllRecipients(context).length === Number(count),
    },
    {
      words: globalRegex('starts writing to disk'),
      holds: (context) => hasPendingDiskWrite(context),
    },
    {
      words: globalRegex('^Nothing changes'),
      holds: ({ was, now }) =>
        was.nodes === now.nodes || was.leaderships.length === now.leaderships.length,
    },
  ];
}
