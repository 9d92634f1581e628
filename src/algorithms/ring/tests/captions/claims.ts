/** Test checks that verify the ring elections' captions against IDs, messages and timeouts. */
import type { RingParams, RingState } from '../../protocol/types';
import type { AnyMessage } from '../../../../engine/protocol';
import type { Claim, Court } from '../../../../narration/testing/claim';
import { believes, nodeIn, sentTo } from '../../../../narration/testing/claim';

const N = String.raw`(n\d+)`;
const ID = String.raw`(\d+)`;
const MS = String.raw`(\d+(?:\.\d+)?) ms`;
const BETTER = '(higher|lower)';
const rx = (source: string): RegExp => new RegExp(source, 'g');

const TOKENS = ['ELECTION', 'ELECTED', 'COORDINATOR', 'PROBE', 'REPLY'];

const self = ({ step }: Court): string => step?.node ?? '';
const from = ({ step }: Court): string => step?.from ?? '';
const params = ({ step }: Court): RingParams => step?.params as RingParams;
const before = ({ step }: Court): RingState => step?.before as RingState;
const after = ({ step }: Court): RingState => step?.after as RingState;
const own = (court: Court): number => court.rank(self(court));
const came = ({ step }: Court): AnyMessage | null => step?.message ?? null;

function carries(court: Court, id: string): boolean {
  return came(court)?.['id'] === Number(id);
}

function beats(court: Court, a: string | number, b: string | number): boolean {
  const difference = Number(a) - Number(b);
  return params(court).winner === 'max' ? difference > 0 : difference < 0;
}

/** True if `word` is the comparison that the `winner` parameter favors, and it holds for `a` against `b`. */
function isBetter(court: Court, a: string, word: string, b: string): boolean {
  return word === getComparison(court) && beats(court, a, b);
}

function getComparison(court: Court): string {
  return params(court).winner === 'max' ? 'higher' : 'lower';
}

/** Returns true if the step sends any of the circulating election messages to this node. */
function gave(court: Court, to: string): boolean {
  return TOKENS.some((type) => sentTo(court, type).includes(to));
}

function takesPart({ status }: RingState): boolean {
  return status === 'running' || status === 'outbid';
}

const beginning: readonly Claim[] = [
  {
    words: rx(`^${N} (starts|restarts)`),
    holds: (court, node, how) =>
      self(court) === node && court.step?.event.kind === (how === 'starts' ? 'start' : 'restart'),
  },
  {
    words: rx(`initiates (?:an|a new) election|as an initiator`),
    holds: (court) => after(court).status === 'running' && !believes(court.now, self(court)),
  },
  {
    words: rx(`sends ELECTION\\(${ID}\\) to its successor, ${N}`),
    holds: (court, id, to = '') =>
      own(court) === Number(id) &&
      sentTo(court, 'ELECTION', (message) => message['id'] === Number(id)).includes(to),
  },
  {
    words: rx(`sends ELECTION to ${N}, with only itself on the list`),
    holds: (court, to = '') =>
      sentTo(court, 'ELECTION', ({ list }) => String(list) === self(court)).includes(to),
  },
  {
    words: rx(`sends PROBE\\(${ID}\\) to both of its neighbors`),
    holds: (court, id) =>
      own(court) === Number(id) &&
      sentTo(court, 'PROBE', (message) => message['hopsLeft'] === 1).length ===
        Math.min(2, Math.max(1, court.ids.length - 1)),
  },
  {
    words: rx(`^${N} gets no PONG from ${N} in time`),
    holds: (court, node = '', leader) =>
      nodeIn(court.was, node).leader === leader && court.step?.event.timer?.name === 'pingWait',
  },
  {
    words: rx(`^${N} suspects that ${N} has crashed`),
    holds: (court, node = '', leader) => nodeIn(court.was, node).leader === leader,
  },
  {
    words: rx('times out waiting for a result'),
    holds: (court) => nodeIn(court.was, self(court)).leader === null,
  },
  {
    words: rx('is not an initiator, so it waits'),
    holds: (court) => !TOKENS.some((type) => sentTo(court, type).length > 0),
  },
  {
    words: rx('is already a participant'),
    holds: (court) => takesPart(before(court)),
  },
  {
    words: rx(`^${N} is already (?:the coordinator|following ${N}) when`),
    holds: (court, node = '', leader = '') => nodeIn(court.now, node).leader === (leader || node),
  },
];

const passing: readonly Claim[] = [
  {
    words: rx(`^${N} ignores an ACK from ${N} that it is no longer waiting for`),
    holds: (court, _node, whom) =>
      from(court) === whom &&
      came(court)?.type === 'ACK' &&
      after(court).unacked.length === before(court).unacked.length,
  },
  {
    words: rx(
      `^${N} receives an ACK from ${N} for (ELECTION|the list started by|the election result)[( ]?(\\w*)`,
    ),
    holds: (court, _node, whom, what, which) => {
      const left = after(court).unacked.map(({ token }) => token.number);
      const reached = before(court).unacked.find(({ token }) => !left.includes(token.number));
      const token = reached?.token as { readonly [field: string]: unknown } | undefined;
      const isNews = token?.['type'] !== 'ELECTION';
      const named = what === 'ELECTION' ? token?.['id'] : token?.['initiator'];
      return (
        came(court)?.type === 'ACK' &&
        from(court) === whom &&
        reached?.to === whom &&
        (what === 'the election result' ? isNews : !isNews && String(named) === which)
      );
    },
  },
  {
    words: rx(`gets no ACK from ${N} within ${MS} and .* sends the message to ${N}`),
    holds: (court, silent = '', ms, to = '') =>
      before(court).unacked.some((one) => one.to === silent) &&
      Math.round(Number(ms) * 1000) === params(court).ackWaitUs &&
      gave(court, to),
  },
  {
    words: rx(`discards a duplicate message from ${N}`),
    holds: (court, whom) =>
      from(court) === whom &&
      before(court).seen.includes(
        `${String(came(court)?.['origin'])}/${String(came(court)?.['number'])}`,
      ),
  },
  {
    words: rx(`^${N} gets no ACK from any other node`),
    holds: (court, node = '') => believes(court.now, node),
  },
  {
    words: rx(`^${N} sends PING to its coordinator, ${N}`),
    holds: (court, node = '', leader = '') =>
      nodeIn(court.now, node).leader === leader && sentTo(court, 'PING').includes(leader),
  },
  {
    words: rx(`^${N} replies to ${N} with PONG`),
    holds: (court, _node, whom = '') => sentTo(court, 'PONG').includes(whom),
  },
  {
    words: rx(`^${N} ignores the PING from ${N}, because it now follows ${N}`),
    holds: (court, node = '', whom, leader) =>
      from(court) === whom &&
      nodeIn(court.now, node).leader === leader &&
      sentTo(court, 'PONG').length === 0,
  },
  {
    words: rx(`^${N} receives PONG from its coordinator, ${N}`),
    holds: (court, node = '', leader) => nodeIn(court.now, node).leader === leader,
  },
  {
    words: rx(`^${N} ignores a late PONG from ${N}`),
    holds: (court, _node, whom) => from(court) === whom,
  },
];

/** Claims about comparing IDs and forwarding messages. */
const comparing: readonly Claim[] = [
  {
    words: rx(`^${N} forwards .* because ${ID} is ${BETTER} than its own ID, ${ID}`),
    holds: (court, node = '', other = '', word = '', id = '') =>
      court.rank(node) === Number(id) && carries(court, other) && isBetter(court, other, word, id),
  },
  {
    words: rx(
      `its own ID is ${BETTER}\\. It replaces ELECTION\\(${ID}\\) with ELECTION\\(${ID}\\)`,
    ),
    holds: (court, word = '', other = '', id = '') =>
      own(court) === Number(id) && carries(court, other) && isBetter(court, id, word, other),
  },
  {
    words: rx(`discards (\\w+)\\(${ID}\\), because its own ID, ${ID}, is ${BETTER}`),
    holds: (court, type, other = '', id = '', word = '') =>
      came(court)?.type === type &&
      own(court) === Number(id) &&
      carries(court, other) &&
      isBetter(court, id, word, other),
  },
  {
    words: rx(`at ${N}\\. Since ${ID} is ${BETTER} than ${ID}`),
    holds: (court, node = '', other = '', word = '', id = '') =>
      court.rank(node) === Number(id) && carries(court, other) && isBetter(court, other, word, id),
  },
  {
    words: rx('is not yet a participant'),
    holds: (court) => !takesPart(before(court)),
  },
  {
    words: rx(`^${N} discards .* It is already the coordinator`),
    holds: (court, node = '') => believes(court.was, node) && believes(court.now, node),
  },
  {
    words: rx(`^${N} receives its own ID back in \\w+\\(${ID}\\), so it becomes the coordinator`),
    holds: (court, node = '', id = '') =>
      court.rank(node) === Number(id) && carries(court, id) && believes(court.now, node),
  },
  {
    words: rx(`is not a candidate, so it forwards ELECTION\\(${ID}\\)`),
    holds: (court, id = '') => carries(court, id) && after(court).status !== 'running',
  },
  {
    words: rx(`(?:sends|forwards) (?:it|the REPLY for n\\d+) to ${N}`),
    holds: (court, to = '') => gave(court, to),
  },
  {
    words: rx(`(?:sends|forwards) (${TOKENS.join('|')})(?:\\(${ID}\\))? to ${N}`),
    holds: (court, type = '', id = '', to = '') =>
      sentTo(court, type, (message) => id === '' || message['id'] === Number(id)).includes(to),
  },
  {
    words: rx(`^${N} learns that ${N} is the coordinator`),
    holds: (court, node = '', leader) => nodeIn(court.now, node).leader === leader,
  },
  {
    words: rx(`^The (?:ELECTED|COORDINATOR) message returns to ${N}`),
    holds: (court, node) => {
      const message = came(court);
      const maker = message?.['initiator'] ?? message?.['by'];
      return maker === undefined ? message?.['id'] === own(court) : maker === node;
    },
  },
];

const lists: readonly Claim[] = [
  {
    words: rx(`does not yet know that ${N} is down`),
    holds: (court, next = '') => !nodeIn(court.now, next).up && gave(court, next),
  },
  {
    words: rx(`^${N} adds itself to the list started by ${N}`),
    holds: (court, node = '', initiator) =>
      came(court)?.['initiator'] === initiator &&
      sentTo(court, 'ELECTION', ({ list }) => (list as readonly string[]).at(-1) === node)
        .length === 1,
  },
  {
    words: rx(`^The list .* returns to ${N}, and ${N} has the (highest|lowest) ID on it`),
    holds: (court, node = '', leader = '', end) => {
      const list = (came(court)?.['list'] ?? []) as readonly string[];
      const isBest = list.every(
        (id) => id === leader || beats(court, court.rank(leader), court.rank(id)),
      );
      const isWinningEnd = (end === 'highest') === (params(court).winner === 'max');
      return isBest && isWinningEnd && nodeIn(court.now, node).leader === leader;
    },
  },
  {
    words: rx(`^${N} is already on the list, so .* skipped its initiator, ${N}`),
    holds: (court, node = '', initiator) =>
      came(court)?.['initiator'] === initiator &&
      (came(court)!['list'] as readonly string[]).includes(node),
  },
];

const phases: readonly Claim[] = [
  {
    words: rx(`reaches its hop limit at ${N}\\. .* REPLY is sent back toward ${N}`),
    holds: (court, node, whom = '') =>
      self(court) === node &&
      Number(came(court)?.['hopsLeft']) <= 1 &&
      sentTo(court, 'REPLY', ({ id }) => id === court.rank(whom)).includes(from(court)),
  },
  {
    words: rx(`forwards the REPLY for ${N}`),
    holds: (court, whom = '') => carries(court, String(court.rank(whom))),
  },
  {
    words: rx('from one direction and is waiting for the other'),
    holds: (court) => after(court).answered.length === 1,
  },
  {
    words: rx(`doubles the distance and sends PROBE ${ID} hops each way`),
    holds: (court, hops = '') =>
      after(court).phase === before(court).phase + 1 &&
      sentTo(court, 'PROBE', ({ hopsLeft }) => hopsLeft === Number(hops)).length > 0,
  },
  {
    words: rx('message, which it was not expecting'),
    holds: (court) => !TOKENS.some((type) => sentTo(court, type).length > 0),
  },
  {
    words: rx(
      `whose temporary ID is ${ID}, receives ELECTION\\(${ID}\\) from the previous candidate`,
    ),
    holds: (court, id = '', other = '') =>
      after(court).tid === Number(id) &&
      carries(court, other) &&
      after(court).ntid === Number(other),
  },
  {
    words: rx(`^ID ${ID} (is|is not) ${BETTER} than both ${ID} and ${ID}`),
    holds: (court, first = '', how, word, id = '', second = '') =>
      word === getComparison(court) &&
      before(court).ntid === Number(first) &&
      before(court).tid === Number(id) &&
      carries(court, second) &&
      (how === 'is') !== (beats(court, id, first) || beats(court, second, first)),
  },
  {
    words: rx(`so ${N} (?:adopts it as its temporary ID and sends ELECTION\\(${ID}\\)|drops out)`),
    holds: (court, _node, id = '') =>
      after(court).tid === (id === '' ? null : Number(id)) &&
      (after(court).status === 'running') === (id !== ''),
  },
  {
    words: rx(`^${N} receives its temporary ID back in ELECTION\\(${ID}\\), so ${N} has won`),
    holds: (court, node = '', id = '', leader = '') =>
      carries(court, id) &&
      court.rank(leader) === Number(id) &&
      nodeIn(court.now, node).leader === leader,
  },
];

export const claims: readonly Claim[] = [
  ...beginning,
  ...passing,
  ...comparing,
  ...lists,
  ...phases,
];
