/**
 * Test checks that verify the captions of single-decree Paxos, and those shared with Multi-Paxos,
 * against messages, node states and timers.
 */
import type { CommonParams, SingleState } from '../../../protocol/types';
import type { AnyMessage } from '../../../../../engine/protocol';
import type { Claim, Court } from '../../../../../narration/testing/claim';
import { majority, nodeIn, sentTo, writes } from '../../../../../narration/testing/claim';

export const N = String.raw`(n\d+)`;
export const WHOM = String.raw`(n\d+|itself)`;
export const B = String.raw`(\d+)`;
const MS = String.raw`(\d+(?:\.\d+)?) ms`;
export const rx = (source: string): RegExp => new RegExp(source, 'g');

const self = ({ step }: Court): string => step?.node ?? '';
export const from = ({ step }: Court): string => step?.from ?? '';
const came = ({ step }: Court): AnyMessage | null => step?.message ?? null;
const before = ({ step }: Court): SingleState => step?.before as SingleState;
const after = ({ step }: Court): SingleState => step?.after as SingleState;

/** Returns true if `whom`, a node ID or "itself", names the sender of the handled message. */
export function isSender(court: Court, whom: string): boolean {
  return whom === 'itself' ? from(court) === self(court) : from(court) === whom;
}

export function carries(court: Court, field: string, value: string): boolean {
  return String(came(court)?.[field]) === value;
}

/** Returns true if the step sends this message type to every node, including the sender. */
function toAll(court: Court, type: string, fits?: (message: AnyMessage) => boolean): boolean {
  const to = sentTo(court, type, (message) => fits?.(message as AnyMessage) ?? true);
  return court.ids.every((id) => to.includes(id));
}

export function sends({ step }: Court): number {
  return step?.effects.filter((effect) => effect.do === 'send').length ?? 0;
}

function sets({ step }: Court, timer: string, ms: string): boolean {
  return (
    step?.effects.some(
      (effect) =>
        effect.do === 'setTimer' &&
        effect.name === timer &&
        effect.us === Math.round(Number(ms) * 1000),
    ) ?? false
  );
}

function proposes({ step, ids, rank }: Court, node: string): boolean {
  const { proposers } = step!.params as CommonParams;
  if (proposers === 'all') return true;
  if (proposers !== 'one') return proposers.includes(node);
  return ids.every((id) => rank(id) <= rank(node));
}

/**
 * Returns true if the step replies to the sender with a Nack for ballot `b` that reports `maxBal`.
 */
export function refused(court: Court, b: string, maxBal: string): boolean {
  const fits = (message: { readonly [field: string]: unknown }): boolean =>
    message['b'] === Number(b) && message['maxBal'] === Number(maxBal);
  return sentTo(court, 'Nack', fits).includes(from(court));
}

/** Claims about ballots, promises and rejections that both Paxos variants share. */
export const ballots: readonly Claim[] = [
  {
    words: rx(`starts ballot ${B}`),
    holds: (court, b) =>
      after(court).ballot === Number(b) && after(court).stable.lastTried === Number(b),
  },
  {
    words: rx('sends Prepare to all acceptors'),
    holds: (court) => toAll(court, 'Prepare', ({ b }) => b === after(court).ballot),
  },
  {
    words: rx('writes it to disk before sending Prepare'),
    holds: (court) => writes(court) && sends(court) === 0,
  },
  { words: rx(`^${N} restarts`), holds: ({ step }) => step?.event.kind === 'restart' },
  {
    words: rx(`^${N} sends Promise\\(${B}\\) to ${WHOM}`),
    holds: (court, _node, b = '', whom = '') =>
      isSender(court, whom) &&
      sentTo(court, 'Promise', (message) => message['b'] === Number(b)).includes(from(court)) &&
      Number(b) > before(court).stable.maxBal,
  },
  {
    words: rx(`writes ballot ${B} to disk before sending a Promise to ${WHOM}`),
    holds: (court, b = '', whom = '') =>
      writes(court) && sends(court) === 0 && isSender(court, whom) && carries(court, 'b', b),
  },
  {
    words: rx(`rejects Prepare\\(${B}\\) from ${WHOM} because it has already promised ballot ${B}`),
    holds: (court, b = '', whom = '', maxBal = '') =>
      isSender(court, whom) && refused(court, b, maxBal),
  },
  {
    words: rx(`^${N} receives a Nack for ballot ${B} from ${WHOM}\\. .* promised ballot ${B}`),
    holds: (court, node, b = '', whom = '', maxBal = '') =>
      node === self(court) &&
      isSender(court, whom) &&
      carries(court, 'b', b) &&
      carries(court, 'maxBal', maxBal),
  },
  {
    words: rx(`ignores Prepare\\(${B}\\) from ${WHOM} because it has already promised ballot ${B}`),
    holds: (court, b = '', whom = '', maxBal = '') =>
      isSender(court, whom) &&
      carries(court, 'b', b) &&
      sends(court) === 0 &&
      before(court).stable.maxBal === Number(maxBal),
  },
  {
    words: rx(`has ${B} of the ${B} promises it needs for ballot ${B}`),
    holds: (court, yes, needed, b) =>
      after(court).promises.length === Number(yes) &&
      Number(yes) < Number(needed) &&
      majority(court) === Number(needed) &&
      after(court).ballot === Number(b),
  },
  {
    words: rx(`^A majority has promised ballot ${B}`),
    holds: (court, b) =>
      after(court).ballot === Number(b) && before(court).promises.length + 1 >= majority(court),
  },
  {
    words: rx(`ignores a late Promise for ballot ${B}`),
    holds: (court, b = '') => carries(court, 'b', b) && sends(court) === 0,
  },
  {
    words: rx(`^Ballot ${B} can no longer win a majority`),
    holds: (court, b) =>
      before(court).ballot === Number(b) &&
      court.ids.length - before(court).refusals.length - 1 < majority(court),
  },
  {
    words: rx(`Nack from ${WHOM} reporting ballot ${B}, but it has already abandoned ballot ${B}`),
    holds: (court, whom = '', maxBal = '', b = '') =>
      isSender(court, whom) && carries(court, 'b', b) && carries(court, 'maxBal', maxBal),
  },
  { words: rx('silently ignores'), holds: (court) => sends(court) === 0 },
];

const single: readonly Claim[] = [
  {
    words: rx(`^It is ${N}’s turn to propose`),
    holds: (court, node = '') => self(court) === node && proposes(court, node),
  },
  {
    words: rx(`^${N} times out without a decision`),
    holds: (court) => before(court).chosen === null,
  },
  {
    words: rx(`abandons ballot ${B}`),
    holds: (court, old) => before(court).ballot === Number(old),
  },
  {
    words: rx(`will send its first Prepare in ${MS}`),
    holds: (court, ms = '') => sets(court, 'propose', ms) && sends(court) === 0,
  },
  {
    words: rx(`${N} (?:starts|restarts)\\. It is not a proposer`),
    holds: (court, node = '') => !proposes(court, node) && sends(court) === 0,
  },
  {
    words: rx(`without knowing the chosen value\\. Unless it learns the value within ${MS}`),
    holds: (court, ms = '') => after(court).chosen === null && sets(court, 'retry', ms),
  },
  {
    words: rx(`^The run starts with ${N} already chosen`),
    holds: (court, node) => after(court).chosen === node,
  },
  {
    words: rx(`already knows that ${N} is the chosen leader`),
    holds: (court, chosen) => after(court).chosen === chosen,
  },
  {
    words: rx(`already knows that ${N} was chosen\\.`),
    holds: (court, chosen) => before(court).chosen === chosen && after(court).chosen === chosen,
  },
  {
    words: rx('It has not accepted a value yet'),
    holds: (court) => before(court).stable.maxVal === null,
  },
  {
    words: rx(`report(?:s)? that it accepted ${N} in ballot ${B}`),
    holds: (court, value, b) =>
      before(court).stable.maxVal === value && before(court).stable.maxVBal === Number(b),
  },
  {
    words: rx('no acceptor reported a value'),
    holds: (court) => after(court).promises.every(({ vVal }) => vVal === null),
  },
  {
    words: rx(`${N} sends Accept with itself as the value|must propose ${N}`),
    holds: (court, own, adopted) =>
      toAll(court, 'Accept', ({ v, b }) => v === (own || adopted) && b === after(court).ballot),
  },
  {
    words: rx(`The latest value reported is ${N}, from ballot ${B}`),
    holds: (court, value, b) =>
      after(court).promises.every(({ vBal }) => vBal <= Number(b)) &&
      after(court).promises.some(({ vBal, vVal }) => vBal === Number(b) && vVal === value),
  },
  {
    words: rx(`^${N} accepts ${N} in ballot ${B}`),
    holds: (court, _node, value = '', b = '') =>
      carries(court, 'v', value) &&
      carries(court, 'b', b) &&
      Number(b) >= before(court).stable.maxBal &&
      after(court).stable.maxVal === value,
  },
  {
    words: rx(`accepts .* and sends Accepted to (n\\d+|itself|all learners)`),
    holds: (court, whom = '') =>
      whom === 'all learners'
        ? toAll(court, 'Accepted')
        : isSender(court, whom) && sentTo(court, 'Accepted').join() === from(court),
  },
  {
    words: rx('writes the value to disk before replying'),
    holds: (court) => writes(court) && sends(court) === 0,
  },
  {
    words: rx(
      `(?:rejects|ignores) the value ${N} in ballot ${B}.* it has already promised ballot ${B}`,
    ),
    holds: (court, value = '', b = '', maxBal) =>
      carries(court, 'v', value) &&
      carries(court, 'b', b) &&
      before(court).stable.maxBal === Number(maxBal),
  },
  {
    words: rx(`in ballot ${B} with a Nack because it has already promised ballot ${B}`),
    holds: (court, b = '', maxBal = '') => refused(court, b, maxBal),
  },
  {
    words: rx(`has counted ${B} of the ${B} acceptances needed to choose ${N} in ballot ${B}`),
    holds: (court, yes, needed, value = '', b = '') =>
      carries(court, 'v', value) &&
      majority(court) === Number(needed) &&
      after(court).acceptances.find(({ ballot }) => ballot === Number(b))?.from.length ===
        Number(yes),
  },
  {
    words: rx(`^A majority has accepted ${N} in ballot ${B}`),
    holds: (court, value, b) =>
      before(court).chosen === null &&
      after(court).chosen === value &&
      (after(court).acceptances.find(({ ballot }) => ballot === Number(b))?.from.length ?? 0) >=
        majority(court),
  },
  {
    words: rx(`sends Chosen to the other nodes\\.$`),
    holds: (court) => sentTo(court, 'Chosen').length === court.ids.length - 1,
  },
  {
    words: rx(`^${N} learns from ${N} that ${N} was chosen in ballot ${B}`),
    holds: (court, node = '', whom, value, b = '') =>
      from(court) === whom &&
      carries(court, 'b', b) &&
      before(court).chosen === null &&
      nodeIn(court.now, node).leader === value,
  },
];

export const claims: readonly Claim[] = [...ballots, ...single];
