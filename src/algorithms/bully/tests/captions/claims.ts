/** Test checks that verify Bully's captions against messages, ranks and timeouts. */
import type { BullyState } from '../../protocol/types';
import type { Claim, Court } from '../../../../narration/testing/claim';
import { NAMES, believes, lists, nodeIn, sentTo } from '../../../../narration/testing/claim';
import { originalClaims } from './original';

const N = String.raw`(n\d+)`;
const L = `(${NAMES})`;
const rx = (source: string): RegExp => new RegExp(source, 'g');

const self = ({ step }: Court): string => step?.node ?? '';
const before = ({ step }: Court): BullyState => step?.before as BullyState;
const after = ({ step }: Court): BullyState => step?.after as BullyState;
const from = ({ step }: Court): string => step?.from ?? '';
const above = ({ ids, rank }: Court, id: string): readonly string[] =>
  ids.filter((other) => rank(other) > rank(id));

/** Returns true if the expired timer ran for at least `ms` on the node's own clock. */
function waitedOut({ witness }: Court, ms: number): boolean {
  if (witness.clockWasSet || witness.waitedUs === null) return true;
  return witness.waitedUs >= ms * 1000 - 1;
}

/** Returns true if the expired timer ran for the stated `ms` on the node's own clock. */
function waitedFor({ witness }: Court, ms: number): boolean {
  if (witness.clockWasSet || witness.waitedUs === null) return true;
  return Math.abs(witness.waitedUs / 1000 - ms) <= 0.051;
}

const asking: readonly Claim[] = [
  {
    words: rx(`^${N} reaches its deadline`),
    holds: ({ step }, node) =>
      step?.event.kind === 'timer' &&
      step.node === node &&
      step.effects.some((effect) => effect.do === 'setTimer' && effect.us === 0),
  },
  {
    words: rx(`sends ELECTION to every (?:node with a higher ID|higher node) \\(${L}\\)`),
    holds: (court, list = '') =>
      lists(list, above(court, self(court))) && lists(list, sentTo(court, 'ELECTION')),
  },
  {
    words: rx(`sends ELECTION to ${L}`),
    holds: (court, list = '') => lists(list, sentTo(court, 'ELECTION')),
  },
  {
    words: rx('waits (\\d+(?:\\.\\d+)?) ms for an OK'),
    holds: ({ step }, ms) =>
      (step?.effects ?? []).some(
        (effect) =>
          effect.do === 'setTimer' &&
          effect.name === 'okWait' &&
          Math.abs(effect.us - Number(ms) * 1000) < 1,
      ),
  },
  {
    words: rx('waits (\\d+(?:\\.\\d+)?) ms for a COORDINATOR message'),
    holds: ({ step }, ms) =>
      (step?.effects ?? []).some(
        (effect) =>
          effect.do === 'setTimer' &&
          effect.name === 'coordWait' &&
          Math.abs(effect.us - Number(ms) * 1000) < 1,
      ),
  },
  {
    words: rx(`^${N} (?:starts up|restarts) and sends ELECTION`),
    holds: (court, node = '') => nodeIn(court.now, node).leader === null,
  },
  {
    words: rx('is already holding an election'),
    holds: (court) => ['electing', 'waiting'].includes(before(court).status),
  },
  {
    words: rx(`^${N} receives OK from ${N}, which has a higher ID`),
    holds: (court, low = '', high = '') =>
      court.rank(high) > court.rank(low) &&
      from(court) === high &&
      court.step?.message?.type === 'OK' &&
      after(court).status === 'waiting',
  },
  {
    words: rx(`^${N} receives another OK, from ${N}, and keeps waiting`),
    holds: (court, _node, high) => from(court) === high && before(court).status === 'waiting',
  },
  {
    words: rx(`^${N} replies OK to ${N}`),
    holds: (court, node, whom = '') => self(court) === node && sentTo(court, 'OK').includes(whom),
  },
  {
    words: rx(`^${N} is already the coordinator, so it replies to ${N} with COORDINATOR`),
    holds: (court, node = '', whom = '') =>
      believes(court.now, node) && sentTo(court, 'COORDINATOR').includes(whom),
  },
  {
    words: rx('does not start an election'),
    holds: (court) => sentTo(court, 'ELECTION').length === 0,
  },
];

const leading: readonly Claim[] = [
  {
    words: rx('declares itself coordinator|(?:so it|skips the election and) sends COORDINATOR'),
    holds: (court) => believes(court.now, self(court)),
  },
  {
    words: rx(`sends COORDINATOR to ${L}\\.`),
    holds: (court, list = '') => lists(list, sentTo(court, 'COORDINATOR')),
  },
  {
    words: rx('has the highest ID'),
    holds: (court) => above(court, self(court)).length === 0,
  },
  {
    words: rx('There is no node with a lower ID to notify'),
    holds: (court) => above(court, self(court)).length === court.ids.length - 1,
  },
  { words: rx('is the only node'), holds: ({ ids }) => ids.length === 1 },
  {
    words: rx('receives no OK within (\\d+(?:\\.\\d+)?) ms'),
    holds: (court, ms) => before(court).status === 'electing' && waitedFor(court, Number(ms)),
  },
  {
    words: rx(`received an OK but no COORDINATOR message within (\\d+(?:\\.\\d+)?) ms`),
    holds: (court, ms) => before(court).status === 'waiting' && waitedFor(court, Number(ms)),
  },
  {
    words: rx(`^${N} is forced to stop waiting`),
    holds: ({ step }) => step?.byHand === true,
  },
  {
    words: rx(`^${N} suspects ${N}, the only node with a higher ID`),
    holds: (court, low = '', high = '') => lists(high, above(court, low)),
  },
  {
    words: rx(`The OK from ${N} arrives (\\d+(?:\\.\\d+)?) ms (?:after|too late\\. Both) ${N}`),
    holds: (court, sender, _late, node = '') => from(court) === sender && believes(court.now, node),
  },
  {
    words: rx(`Both ${N} and ${N} have declared themselves`),
    holds: ({ now }, a = '', b = '') => believes(now, a) && believes(now, b),
  },
  {
    words: rx(`^${N} ignores the OK from ${N}, because it already has a coordinator`),
    holds: (court, node = '', sender) =>
      from(court) === sender && nodeIn(court.now, node).leader !== null,
  },
  {
    words: rx(`^${N} rejects ${N} as coordinator`),
    holds: (court, high = '', low = '') =>
      from(court) === low && court.rank(high) > court.rank(low),
  },
];

const following: readonly Claim[] = [
  {
    words: rx(
      `^${N} (?:accepts ${N} as coordinator|receives COORDINATOR from ${N}, which it already follows|switches from n\\d+ to ${N})`,
    ),
    holds: (court, node = '', a = '', b = '', c = '') =>
      nodeIn(court.now, node).leader === (a || b || c),
  },
  {
    words: rx(`^${N} switches from ${N} to`),
    holds: (court, node = '', old) => nodeIn(court.was, node).leader === old,
  },
  {
    words: rx(`because ${N} (?:sent COORDINATOR and )?has a higher ID than ${N}`),
    holds: (court, high = '', low = '') => court.rank(high) > court.rank(low),
  },
  {
    words: rx(`^${N} receives COORDINATOR from ${N}, which has a higher ID, and steps down`),
    holds: (court, node = '', whom = '') =>
      believes(court.was, node) && nodeIn(court.now, node).leader === whom,
  },
  {
    words: rx(`^${N} is already (?:the coordinator|following ${N}) when`),
    holds: (court, node = '', leader = '') =>
      nodeIn(court.now, node).leader === (leader === '' ? node : leader),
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
  {
    words: rx(`^${N} gets no PONG from ${N} within (\\d+(?:\\.\\d+)?) ms`),
    holds: (court, node = '', leader, ms) =>
      nodeIn(court.was, node).leader === leader && waitedOut(court, Number(ms)),
  },
  {
    words: rx(`^${N} suspects that ${N} has crashed`),
    holds: (court, node = '', leader) => nodeIn(court.was, node).leader === leader,
  },
  {
    words: rx(`^${N} (?:gives up its role as|.* and remains the) coordinator`),
    holds: (court, node = '') => believes(court.was, node),
  },
  {
    words: rx(`because ${N} has just been announced`),
    holds: (court, leader) => nodeIn(court.now, self(court)).leader === leader,
  },
  {
    words: rx('it has just announced itself'),
    holds: (court) => believes(court.now, self(court)),
  },
];

export const claims: readonly Claim[] = [...asking, ...leading, ...following, ...originalClaims];
