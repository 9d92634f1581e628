/**
 * Test checks that verify the captions of single-decree Paxos, and those shared with Multi-Paxos,
 * against messages, node states and timers.
 */
import type { CommonParams, SingleState } from '../../../protocol/types';
import type { AnyMessage } from '../../../../../engine/protocol';
import type { CaptionClaim, ClaimContext } from '../../../../../narration/testing/captionClaim';
import {
  getMajoritySize,
  getNodeSnapshot,
  getRecipients,
  hasPendingDiskWrite,
} from '../../../../../narration/testing/captionClaim';

export const NODE_PATTERN = String.raw`(n\d+)`;
export const NODE_OR_SELF_PATTERN = String.raw`(n\d+|itself)`;
export const NUMBER_PATTERN = String.raw`(\d+)`;
const MS = String.raw`(\d+(?:\.\d+)?) ms`;
export const globalRegex = (source: string): RegExp => new RegExp(source, 'g');

const self = ({ step }: ClaimContext): string => step?.node ?? '';
export const getSender = ({ step }: ClaimContext): string => step?.from ?? '';
const receivedMessage = ({ step }: ClaimContext): AnyMessage | null => step?.message ?? null;
const before = ({ step }: ClaimContext): SingleState => step?.before as SingleState;
const after = ({ step }: ClaimContext): SingleState => step?.after as SingleState;

/** Returns true if `whom`, a node ID or "itself", names the sender of the handled message. */
export function isSender(context: ClaimContext, whom: string): boolean {
  return whom === 'itself' ? getSender(context) === self(context) : getSender(context) === whom;
}

export function messageFieldEquals(context: ClaimContext, field: string, value: string): boolean {
  return String(receivedMessage(context)?.[field]) === value;
}

/** Returns true if the step sends this message type to every node, including the sender. */
function sendsToAll(
  context: ClaimContext,
  type: string,
  matches?: (message: AnyMessage) => boolean,
): boolean {
  const to = getRecipients(context, type, (message) => matches?.(message as AnyMessage) ?? true);
  return context.ids.every((id) => to.includes(id));
}

export function countSends({ step }: ClaimContext): number {
  return step?.effects.filter((effect) => effect.do === 'send').length ?? 0;
}

function setsTimer({ step }: ClaimContext, timer: string, ms: string): boolean {
  return (
    step?.effects.some(
      (effect) =>
        effect.do === 'setTimer' &&
        effect.name === timer &&
        effect.us === Math.round(Number(ms) * 1000),
    ) ?? false
  );
}

function isProposer({ step, ids, rank }: ClaimContext, node: string): boolean {
  const { proposers } = step!.params as CommonParams;
  if (proposers === 'all') return true;
  if (proposers !== 'one') return proposers.includes(node);
  return ids.every((id) => rank(id) <= rank(node));
}

/**
 * Returns true if the step replies to the sender with a Nack for ballot `b` that reports `maxBal`.
 */
export function hasSentNack(context: ClaimContext, b: string, maxBal: string): boolean {
  const matches = (message: { readonly [field: string]: unknown }): boolean =>
    message['b'] === Number(b) && message['maxBal'] === Number(maxBal);
  return getRecipients(context, 'Nack', matches).includes(getSender(context));
}

/** Claims about ballots, promises and rejections that both Paxos variants share. */
export const sharedBallotClaims: readonly CaptionClaim[] = [
  {
    words: globalRegex(`starts ballot ${NUMBER_PATTERN}`),
    holds: (context, b) =>
      after(context).ballot === Number(b) && after(context).stable.lastTried === Number(b),
  },
  {
    words: globalRegex('sends Prepare to all acceptors'),
    holds: (context) => sendsToAll(context, 'Prepare', ({ b }) => b === after(context).ballot),
  },
  {
    words: globalRegex('writes it to disk before sending Prepare'),
    holds: (context) => hasPendingDiskWrite(context) && countSends(context) === 0,
  },
  {
    words: globalRegex(`^${NODE_PATTERN} restarts`),
    holds: ({ step }) => step?.event.kind === 'restart',
  },
  {
    words: globalRegex(
      `^${NODE_PATTERN} sends Promise\\(${NUMBER_PATTERN}\\) to ${NODE_OR_SELF_PATTERN}`,
    ),
    holds: (context, _node, b = '', whom = '') =>
      isSender(context, whom) &&
      getRecipients(context, 'Promise', (message) => message['b'] === Number(b)).includes(
        getSender(context),
      ) &&
      Number(b) > before(context).stable.maxBal,
  },
  {
    words: globalRegex(
      `writes ballot ${NUMBER_PATTERN} to disk before sending a Promise to ${NODE_OR_SELF_PATTERN}`,
    ),
    holds: (context, b = '', whom = '') =>
      hasPendingDiskWrite(context) &&
      countSends(context) === 0 &&
      isSender(context, whom) &&
      messageFieldEquals(context, 'b', b),
  },
  {
    words: globalRegex(
      `rejects Prepare\\(${NUMBER_PATTERN}\\) from ${NODE_OR_SELF_PATTERN} because it has already promised ballot ${NUMBER_PATTERN}`,
    ),
    holds: (context, b = '', whom = '', maxBal = '') =>
      isSender(context, whom) && hasSentNack(context, b, maxBal),
  },
  {
    words: globalRegex(
      `^${NODE_PATTERN} receives a Nack for ballot ${NUMBER_PATTERN} from ${NODE_OR_SELF_PATTERN}\\. .* promised ballot ${NUMBER_PATTERN}`,
    ),
    holds: (context, node, b = '', whom = '', maxBal = '') =>
      node === self(context) &&
      isSender(context, whom) &&
      messageFieldEquals(context, 'b', b) &&
      messageFieldEquals(context, 'maxBal', maxBal),
  },
  {
    words: globalRegex(
      `ignores Prepare\\(${NUMBER_PATTERN}\\) from ${NODE_OR_SELF_PATTERN} because it has already promised ballot ${NUMBER_PATTERN}`,
    ),
    holds: (context, b = '', whom = '', maxBal = '') =>
      isSender(context, whom) &&
      messageFieldEquals(context, 'b', b) &&
      countSends(context) === 0 &&
      before(context).stable.maxBal === Number(maxBal),
  },
  {
    words: globalRegex(
      `has ${NUMBER_PATTERN} of the ${NUMBER_PATTERN} promises it needs for ballot ${NUMBER_PATTERN}`,
    ),
    holds: (context, yes, needed, b) =>
      after(context).promises.length === Number(yes) &&
      Number(yes) < Number(needed) &&
      getMajoritySize(context) === Number(needed) &&
      after(context).ballot === Number(b),
  },
  {
    words: globalRegex(`^A majority has promised ballot ${NUMBER_PATTERN}`),
    holds: (context, b) =>
      after(context).ballot === Number(b) &&
      before(context).promises.length + 1 >= getMajoritySize(context),
  },
  {
    words: globalRegex(`ignores a late Promise for ballot ${NUMBER_PATTERN}`),
    holds: (context, b = '') => messageFieldEquals(context, 'b', b) && countSends(context) === 0,
  },
  {
    words: globalRegex(`^Ballot ${NUMBER_PATTERN} can no longer win a majority`),
    holds: (context, b) =>
      before(context).ballot === Number(b) &&
      context.ids.length - before(context).refusals.length - 1 < getMajoritySize(context),
  },
  {
    words: globalRegex(
      `Nack from ${NODE_OR_SELF_PATTERN} reporting ballot ${NUMBER_PATTERN}, but it has already abandoned ballot ${NUMBER_PATTERN}`,
    ),
    holds: (context, whom = '', maxBal = '', b = '') =>
      isSender(context, whom) &&
      messageFieldEquals(context, 'b', b) &&
      messageFieldEquals(context, 'maxBal', maxBal),
  },
  { words: globalRegex('silently ignores'), holds: (context) => countSends(context) === 0 },
];

const singleDecreeClaims: readonly CaptionClaim[] = [
  {
    words: globalRegex(`^It is ${NODE_PATTERN}’s turn to propose`),
    holds: (context, node = '') => self(context) === node && isProposer(context, node),
  },
  {
    words: globalRegex(`^${NODE_PATTERN} times out without a decision`),
    holds: (context) => before(context).chosen === null,
  },
  {
    words: globalRegex(`abandons ballot ${NUMBER_PATTERN}`),
    holds: (context, old) => before(context).ballot === Number(old),
  },
  {
    words: globalRegex(`will send its first Prepare in ${MS}`),
    holds: (context, ms = '') => setsTimer(context, 'propose', ms) && countSends(context) === 0,
  },
  {
    words: globalRegex(`${NODE_PATTERN} (?:starts|restarts)\\. It is not a proposer`),
    holds: (context, node = '') => !isProposer(context, node) && countSends(context) === 0,
  },
  {
    words: globalRegex(
      `without knowing the chosen value\\. Unless it learns the value within ${MS}`,
    ),
    holds: (context, ms = '') => after(context).chosen === null && setsTimer(context, 'retry', ms),
  },
  {
    words: globalRegex(`^The run starts with ${NODE_PATTERN} already chosen`),
    holds: (context, node) => after(context).chosen === node,
  },
  {
    words: globalRegex(`already knows that ${NODE_PATTERN} is the chosen leader`),
    holds: (context, chosen) => after(context).chosen === chosen,
  },
  {
    words: globalRegex(`already knows that ${NODE_PATTERN} was chosen\\.`),
    holds: (context, chosen) =>
      before(context).chosen === chosen && after(context).chosen === chosen,
  },
  {
    words: globalRegex('It has not accepted a value yet'),
    holds: (context) => before(context).stable.maxVal === null,
  },
  {
    words: globalRegex(`report(?:s)? that it accepted ${NODE_PATTERN} in ballot ${NUMBER_PATTERN}`),
    holds: (context, value, b) =>
      before(context).stable.maxVal === value && before(context).stable.maxVBal === Number(b),
  },
  {
    words: globalRegex('no acceptor reported a value'),
    holds: (context) => after(context).promises.every(({ vVal }) => vVal === null),
  },
  {
    words: globalRegex(
      `${NODE_PATTERN} sends Accept with itself as the value|must propose ${NODE_PATTERN}`,
    ),
    holds: (context, own, adopted) =>
      sendsToAll(
        context,
        'Accept',
        ({ v, b }) => v === (own || adopted) && b === after(context).ballot,
      ),
  },
  {
    words: globalRegex(
      `The latest value reported is ${NODE_PATTERN}, from ballot ${NUMBER_PATTERN}`,
    ),
    holds: (context, value, b) =>
      after(context).promises.every(({ vBal }) => vBal <= Number(b)) &&
      after(context).promises.some(({ vBal, vVal }) => vBal === Number(b) && vVal === value),
  },
  {
    words: globalRegex(`^${NODE_PATTERN} accepts ${NODE_PATTERN} in ballot ${NUMBER_PATTERN}`),
    holds: (context, _node, value = '', b = '') =>
      messageFieldEquals(context, 'v', value) &&
      messageFieldEquals(context, 'b', b) &&
      Number(b) >= before(context).stable.maxBal &&
      after(context).stable.maxVal === value,
  },
  {
    words: globalRegex(`accepts .* and sends Accepted to (n\\d+|itself|all learners)`),
    holds: (context, whom = '') =>
      whom === 'all learners'
        ? sendsToAll(context, 'Accepted')
        : isSender(context, whom) &&
          getRecipients(context, 'Accepted').join() === getSender(context),
  },
  {
    words: globalRegex('writes the value to disk before replying'),
    holds: (context) => hasPendingDiskWrite(context) && countSends(context) === 0,
  },
  {
    words: globalRegex(
      `(?:rejects|ignores) the value ${NODE_PATTERN} in ballot ${NUMBER_PATTERN}.* it has already promised ballot ${NUMBER_PATTERN}`,
    ),
    holds: (context, value = '', b = '', maxBal) =>
      messageFieldEquals(context, 'v', value) &&
      messageFieldEquals(context, 'b', b) &&
      before(context).stable.maxBal === Number(maxBal),
  },
  {
    words: globalRegex(
      `in ballot ${NUMBER_PATTERN} with a Nack because it has already promised ballot ${NUMBER_PATTERN}`,
    ),
    holds: (context, b = '', maxBal = '') => hasSentNack(context, b, maxBal),
  },
  {
    words: globalRegex(
      `has counted ${NUMBER_PATTERN} of the ${NUMBER_PATTERN} acceptances needed to choose ${NODE_PATTERN} in ballot ${NUMBER_PATTERN}`,
    ),
    holds: (context, yes, needed, value = '', b = '') =>
      messageFieldEquals(context, 'v', value) &&
      getMajoritySize(context) === Number(needed) &&
      after(context).acceptances.find(({ ballot }) => ballot === Number(b))?.from.length ===
        Number(yes),
  },
  {
    words: globalRegex(`^A majority has accepted ${NODE_PATTERN} in ballot ${NUMBER_PATTERN}`),
    holds: (context, value, b) =>
      before(context).chosen === null &&
      after(context).chosen === value &&
      (after(context).acceptances.find(({ ballot }) => ballot === Number(b))?.from.length ?? 0) >=
        getMajoritySize(context),
  },
  {
    words: globalRegex(`sends Chosen to the other nodes\\.$`),
    holds: (context) => getRecipients(context, 'Chosen').length === context.ids.length - 1,
  },
  {
    words: globalRegex(
      `^${NODE_PATTERN} learns from ${NODE_PATTERN} that ${NODE_PATTERN} was chosen in ballot ${NUMBER_PATTERN}`,
    ),
    holds: (context, node = '', whom, value, b = '') =>
      getSender(context) === whom &&
      messageFieldEquals(context, 'b', b) &&
      before(context).chosen === null &&
      getNodeSnapshot(context.now, node).leader === value,
  },
];

export const claims: readonly CaptionClaim[] = [...sharedBallotClaims, ...singleDecreeClaims];
