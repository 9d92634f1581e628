/**
 * Test checks that verify the captions of the original paper's Bully algorithm against calls, ranks
 * and node states.
 */
import type { NormalAnswer, OriginalState } from '../../protocol/types';
import type { Claim, Court } from '../../../../narration/testing/claim';
import { believes, nodeIn, sentTo } from '../../../../narration/testing/claim';

const N = String.raw`(n\d+)`;
const rx = (source: string): RegExp => new RegExp(source, 'g');

const self = ({ step }: Court): string => step?.node ?? '';
const from = ({ step }: Court): string => step?.from ?? '';
const before = ({ step }: Court): OriginalState => step?.before as OriginalState;
const after = ({ step }: Court): OriginalState => step?.after as OriginalState;

/** Returns true if the step handled a message of this type from this node. */
function came(court: Court, type: string, whom: string): boolean {
  return court.step?.message?.type === type && from(court) === whom;
}

function calls(court: Court, type: string, whom: string): boolean {
  return sentTo(court, type).includes(whom);
}

/** Returns true if the pending call to this node timed out. */
function wasSilent(court: Court, whom: string): boolean {
  const ring = court.step?.event.timer?.name;
  return (ring === 'callWait' || ring === 'pingWait') && before(court).calling[0] === whom;
}

const above = ({ ids, rank }: Court, id: string): readonly string[] =>
  ids.filter((other) => rank(other) > rank(id));

/** Returns true if the node believes it is the leader and records itself as the coordinator. */
function isCoordinator(court: Court, node: string): boolean {
  return believes(court.now, node) && after(court).c === node;
}

const electing: readonly Claim[] = [
  {
    words: rx(`^${N} .* It sends AreYouThere to each higher node, starting with ${N}`),
    holds: (court, node = '', to = '') =>
      self(court) === node && court.rank(to) > court.rank(node) && calls(court, 'AreYouThere', to),
  },
  {
    words: rx(`sends Halt to each lower node, starting with ${N}`),
    holds: (court, to = '') => court.rank(to) < court.rank(self(court)) && calls(court, 'Halt', to),
  },
  {
    words: rx(
      `gets no reply from ${N} and assumes it is down|^${N} is the last node and does not reply`,
    ),
    holds: (court, a = '', b = '') => wasSilent(court, a || b),
  },
  {
    words: rx(`is down\\. It sends (AreYouThere|Halt) to ${N} next`),
    holds: (court, type = '', to = '') => calls(court, type, to),
  },
  {
    words: rx(`${N} replies and has a higher ID, so ${N} leaves the election to`),
    holds: (court, high = '', low = '') =>
      came(court, 'AreYouThereReply', high) &&
      court.rank(high) > court.rank(low) &&
      after(court).stage === null,
  },
  {
    words: rx(`^${N} confirms that it has halted, so ${N} sends Halt to ${N} next`),
    holds: (court, whom = '', _node, to = '') =>
      came(court, 'HaltReply', whom) && after(court).up.includes(whom) && calls(court, 'Halt', to),
  },
  {
    words: rx(`${N} wins\\. It sends NewCoordinator to each halted node, starting with ${N}`),
    holds: (court, node = '', to = '') =>
      isCoordinator(court, node) && after(court).up[0] === to && calls(court, 'NewCoordinator', to),
  },
  {
    words: rx(`^${N} is the last node to (?:halt|acknowledge)`),
    holds: (court, whom = '') => from(court) === whom && before(court).calling.length === 1,
  },
  {
    words: rx(`^${N} acknowledges the announcement, so ${N} sends NewCoordinator to ${N} next`),
    holds: (court, whom = '', node = '', to = '') =>
      came(court, 'NewCoordinatorReply', whom) &&
      isCoordinator(court, node) &&
      calls(court, 'NewCoordinator', to),
  },
  {
    words: rx(`in a Ready message, starting with ${N}|sends Ready to ${N} next`),
    holds: (court, a = '', b = '') => calls(court, 'Ready', a || b),
  },
  {
    words: rx(`Normal operation begins with ${N} as coordinator`),
    holds: (court, node = '') => isCoordinator(court, node) && after(court).s === 'NORMAL',
  },
  {
    words: rx('the coordinator with no followers|the only node, so it becomes the coordinator'),
    holds: (court) => isCoordinator(court, self(court)) && after(court).up.length === 0,
  },
  {
    words: rx(`^${N} gets no reply from any (higher|lower) node`),
    holds: (court, node = '', where) => {
      const isLast = before(court).calling.length === 1;
      return isLast && (where === 'higher' ? above(court, node).length > 0 : court.ids.length > 1);
    },
  },
  {
    words: rx('has the lowest ID'),
    holds: (court) => above(court, self(court)).length === court.ids.length - 1,
  },
];

const causes: readonly Claim[] = [
  {
    words: rx(`^${N} (?:starts up|restarts with no saved state)\\.`),
    holds: ({ step, now }, node = '') =>
      (step?.event.kind === 'start' || step?.event.kind === 'restart') && nodeIn(now, node).up,
  },
  {
    words: rx(`gets no reply from ${N} and suspects a crash`),
    holds: (court, coordinator = '') =>
      before(court).c === coordinator &&
      before(court).stage === 'asking' &&
      wasSilent(court, coordinator),
  },
  {
    words: rx('is forced to start an election'),
    holds: ({ step }) => step?.event.kind === 'timer',
  },
  {
    words: rx(`learns that ${N} is not in the NORMAL state`),
    holds: (court, whom = '') =>
      came(court, 'AreYouNormalReply', whom) &&
      !(court.step!.message as unknown as NormalAnswer).normal,
  },
  {
    words: rx(`gets no reply from ${N} and starts over`),
    holds: (court, whom = '') => wasSilent(court, whom) && before(court).up.includes(whom),
  },
  {
    words: rx(`^${N} times out waiting for the election to finish`),
    holds: (court) => before(court).stage === null && before(court).s !== 'NORMAL',
  },
];

const called: readonly Claim[] = [
  {
    words: rx(`^${N} replies to AreYouThere from ${N}`),
    holds: (court, _node, whom = '') => calls(court, 'AreYouThereReply', whom),
  },
  {
    words: rx(
      `^${N} reports to ${N} that it is (not )?in the NORMAL state\\.(?: Its current state is (\\w+))?`,
    ),
    holds: (court, _node, whom = '', not = '', s = '') =>
      calls(court, 'AreYouNormalReply', whom) &&
      (not === '' ? after(court).s === 'NORMAL' : after(court).s === s && s !== 'NORMAL'),
  },
  {
    words: rx(`^${N} receives Halt from ${N}`),
    holds: (court, node = '', whom) =>
      after(court).h === whom &&
      after(court).s === 'ELECTION' &&
      nodeIn(court.now, node).leader === null,
  },
  { words: rx('steps down as coordinator'), holds: (court) => believes(court.was, self(court)) },
  { words: rx('abandons its own election'), holds: (court) => before(court).stage !== null },
  {
    words: rx(`^${N} accepts ${N}, the node that halted it, as its coordinator`),
    holds: (court, node = '', whom = '') =>
      before(court).h === whom && nodeIn(court.now, node).leader === whom,
  },
  {
    words: rx(`^${N} does not accept ${N} as its coordinator, because it is not waiting for`),
    holds: (court, _node, whom) =>
      !(before(court).s === 'ELECTION' && before(court).h === whom) &&
      after(court).s === before(court).s,
  },
  {
    words: rx('it has not been halted since it started up'),
    holds: (court) => before(court).h === null,
  },
  {
    words: rx(`^${N} receives its task from ${N} and enters the NORMAL state`),
    holds: (court, _node, whom = '') => after(court).c === whom && after(court).s === 'NORMAL',
  },
  {
    words: rx(`^${N} ignores the task from ${N}, which is not its coordinator`),
    holds: (court, _node, whom = '') =>
      before(court).c !== whom && after(court).s === before(court).s,
  },
  {
    words: rx(`^${N} ignores a late reply from ${N}`),
    holds: (court, _node, whom) =>
      from(court) === whom && after(court).stage === before(court).stage,
  },
];

const watching: readonly Claim[] = [
  {
    words: rx(`sends AreYouNormal to (?:each node, starting with )?${N}`),
    holds: (court, to = '') => calls(court, 'AreYouNormal', to),
  },
  {
    words: rx(`^${N} reports NORMAL`),
    holds: (court, whom = '') =>
      came(court, 'AreYouNormalReply', whom) &&
      (court.step!.message as unknown as NormalAnswer).normal,
  },
  {
    words: rx('has now checked every node'),
    holds: (court) => before(court).calling.length === 1 && after(court).stage === null,
  },
  {
    words: rx(`^${N} has not heard from its coordinator recently, so it sends AreYouThere to ${N}`),
    holds: (court, node = '', whom = '') =>
      nodeIn(court.was, node).leader === whom && calls(court, 'AreYouThere', whom),
  },
  {
    words: rx(`^${N} confirms that it is alive, so ${N} keeps it as coordinator`),
    holds: (court, whom = '', node = '') =>
      came(court, 'AreYouThereReply', whom) && nodeIn(court.now, node).leader === whom,
  },
  {
    words: rx(`^${N} is already following ${N} when`),
    holds: (court, node = '', whom) => nodeIn(court.now, node).leader === whom,
  },
];

export const originalClaims: readonly Claim[] = [...electing, ...causes, ...called, ...watching];
