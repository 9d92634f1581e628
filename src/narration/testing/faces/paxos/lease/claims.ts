/** Claims of the sentences of PaxosLease, held against ballots, timers and messages. For tests only. */
import type { LeaseParams, LeaseState } from '../../../../../algorithms/paxos/types';
import type { AnyMessage } from '../../../../../engine/protocol';
import type { Claim, Court } from '../../../claim';
import { believes, majority, nodeIn, sentTo } from '../../../claim';

const N = String.raw`(n\d+|itself)`;
const COUNT = String.raw`(\d+)`;
const MS = String.raw`(\d+(?:\.\d+)?) ms`;
const rx = (source: string): RegExp => new RegExp(source, 'g');

const self = ({ step }: Court): string => step?.node ?? '';
const from = ({ step }: Court): string => step?.from ?? '';
const came = ({ step }: Court): AnyMessage | null => step?.message ?? null;
const before = ({ step }: Court): LeaseState => step?.before as LeaseState;
const after = ({ step }: Court): LeaseState => step?.after as LeaseState;
const params = ({ step }: Court): LeaseParams => step?.params as LeaseParams;
const kind = ({ step }: Court): string => step?.event.kind ?? '';
const timer = ({ step }: Court): string => step?.event.timer?.name ?? '';
const usOf = (ms: string): number => Math.round(Number(ms) * 1000);

function isHolder(court: Court, node: string): boolean {
  return believes(court.now, node);
}

const beginning: readonly Claim[] = [
  {
    words: rx(`^${N} starts and asks all`),
    holds: (court, node) => self(court) === node && kind(court) === 'start',
  },
  {
    words: rx('asks all (?:whether|once more|for more time)'),
    holds: (court) => sentTo(court, 'Prepare').length === court.ids.length,
  },
  {
    words: rx(`^${N} starts\\. It tries to get the lease in ${MS}`),
    holds: (court, _node, ms = '') =>
      kind(court) === 'start' &&
      court.step?.effects.some(
        (one) => one.do === 'setTimer' && one.name === 'retry' && one.us === usOf(ms),
      ) === true,
  },
  {
    words: rx(`is back and has forgotten .* answers nobody for ${MS}`),
    holds: (court, ms = '') =>
      kind(court) === 'restart' && after(court).silent && params(court).restartWaitUs === usOf(ms),
  },
  {
    words: rx('has forgotten what it promised, but it answers at once'),
    holds: (court) => kind(court) === 'restart' && !after(court).silent,
  },
  {
    words: rx(`^${N} already holds the lease when`),
    holds: (court, node = '') => isHolder(court, node) && after(court).held !== null,
  },
  {
    words: rx(`^This run begins with ${N} as the holder of the lease, and ${N} has accepted`),
    holds: (court, owner, _node) => after(court).accepted?.owner === owner,
  },
  {
    words: rx(
      `^${N} (wants the lease and asks|asks all once more for more time|holds the lease and asks)`,
    ),
    holds: (court, node = '', how = '') => isHolder(court, node) !== how.startsWith('wants'),
  },
  {
    words: rx(`^${N} has not heard of ${N} for too long`),
    holds: (court, _node, owner) =>
      before(court).hint?.owner === owner && after(court).hint === null && timer(court) === 'hint',
  },
  {
    words: rx(`^${N} has given the lease back(?:, so|: ${N} knows)`),
    holds: (court, whom) =>
      from(court) === whom && came(court)?.type === 'Release' && after(court).hint === null,
  },
];

const counting: readonly Claim[] = [
  {
    words: rx(`^${N} tells ${N} that the lease is free: ${COUNT} of the ${COUNT}`),
    holds: (court, whom, node, open = '', needed = '') =>
      from(court) === whom &&
      self(court) === node &&
      came(court)?.['owner'] === null &&
      after(court).open.length === Number(open) &&
      majority(court) === Number(needed),
  },
  {
    words: rx(`^${N} lets ${N} go on: ${COUNT} of the ${COUNT}`),
    holds: (court, whom, node, open = '', needed = '') =>
      from(court) === whom &&
      came(court)?.['owner'] === node &&
      self(court) === node &&
      after(court).open.length === Number(open) &&
      majority(court) === Number(needed),
  },
  {
    words: rx(
      `^A majority (?:says that the lease is free\\. ${N}|lets ${N} go on\\. It) starts (?:its own|another) timer of ${MS}`,
    ),
    holds: (court, first = '', again = '', ms = '') =>
      after(court).open.length >= majority(court) &&
      sentTo(
        court,
        'Propose',
        ({ owner, forUs }) => owner === (first || again) && forUs === usOf(ms),
      ).length === court.ids.length,
  },
  {
    words: rx(`and takes the lease again`),
    holds: (court) => before(court).held !== null && after(court).held !== null,
  },
  {
    words: rx(`^${N} tells ${N} that ${N} has the lease\\.`),
    holds: (court, one, other, owner) =>
      came(court)?.type === 'Prepare'
        ? self(court) === one && from(court) === other && before(court).accepted?.owner === owner
        : from(court) === one &&
          self(court) === other &&
          came(court)?.['owner'] === owner &&
          owner !== other,
  },
  {
    words: rx(`No majority is left, so ${N} tries`),
    holds: (court, node) =>
      self(court) === node &&
      after(court).phase === 'none' &&
      court.ids.length - after(court).against.length < majority(court),
  },
  {
    words: rx(`^${N} refuses ${N}: it has promised a higher ballot`),
    holds: (court, one, other) => {
      const ballot = Number(came(court)?.['b']);
      if (came(court)?.type === 'Nack') {
        return from(court) === one && Number(came(court)?.['maxBal']) > ballot;
      }
      return from(court) === other && self(court) === one && before(court).promised > ballot;
    },
  },
  {
    words: rx(`^${N} ignores a late answer of ${N}`),
    holds: (court, _node, whom) => from(court) === whom && sentTo(court, 'Propose').length === 0,
  },
  {
    words: rx(`^${N} has accepted ${N}: ${COUNT} of the ${COUNT} that it needs`),
    holds: (court, whom, node, accepts = '', needed = '') =>
      from(court) === whom &&
      self(court) === node &&
      after(court).accepts.length === Number(accepts) &&
      majority(court) === Number(needed),
  },
  {
    words: rx(`^A majority has accepted ${N}( again)?:`),
    holds: (court, node = '', again = '') =>
      after(court).accepts.length >= majority(court) &&
      isHolder(court, node) &&
      believes(court.was, node) === (again !== ''),
  },
  {
    words: rx(`holds the lease for another ${MS}`),
    holds: (court, ms = '') => {
      const { us } = court.now;
      const due = court.step?.world
        .node(self(court))
        .timers.find(
          ({ name, key }) => name === 'lease' && key === after(court).held?.timer,
        )?.dueUs;
      // By its own clock, which may run fast or slow, or have been set.
      const isPlain = court.witness.clockSet.size === 0;
      const { ppm } = court.step?.world.node(self(court)).clock ?? { ppm: 1 };
      return !isPlain || ppm !== 0 || Math.abs((due ?? 0) - us - usOf(ms)) <= 500;
    },
  },
  {
    words: rx(`^${N} accepts ${N} too, which holds`),
    holds: (court, whom = '', node = '') =>
      from(court) === whom && self(court) === node && isHolder(court, node),
  },
  {
    words: rx(`^${N} accepts an earlier try of ${N}`),
    holds: (court, whom, node) => {
      const { phase, ballot, held } = before(court);
      const isOpen = phase === 'propose' || held !== null;
      return (
        from(court) === whom &&
        self(court) === node &&
        !(isOpen && court.step?.message?.['b'] === ballot)
      );
    },
  },
  {
    words: rx(`^${N} accepts ${N} a second time`),
    holds: (court, whom = '', node) =>
      from(court) === whom && self(court) === node && before(court).accepts.includes(whom),
  },
  {
    words: rx(`^${N} accepts ${N} too late`),
    holds: (court, whom = '', node) =>
      from(court) === whom &&
      self(court) === node &&
      before(court).phase === 'propose' &&
      !after(court).accepts.includes(whom),
  },
  {
    words: rx(`^${N} refuses what ${N} has given up`),
    holds: (court, whom, node) => from(court) === whom && self(court) === node,
  },
];

const endings: readonly Claim[] = [
  {
    words: rx(`^The timer of ${N} has ended: it no longer holds`),
    holds: (court, node = '') => believes(court.was, node) && !isHolder(court, node),
  },
  {
    words: rx(`^The timer of ${N} has ended before a majority accepted`),
    holds: (court) => before(court).phase === 'propose' && after(court).phase === 'none',
  },
  {
    words: rx(`^${N} stops leading, and then tells the others`),
    holds: (court, node = '') =>
      believes(court.was, node) &&
      !isHolder(court, node) &&
      sentTo(court, 'Release').length === court.ids.length,
  },
  {
    words: rx(`^${N} has no lease to give back`),
    holds: (court, node = '') => !believes(court.was, node),
  },
];

const accepting: readonly Claim[] = [
  {
    words: rx(`^${N} tells ${N} that the lease is free\\.`),
    holds: (court, node, whom = '') =>
      self(court) === node &&
      before(court).accepted === null &&
      sentTo(court, 'PrepareReply').includes(whom),
  },
  {
    words: rx(`^${N} does not answer ${N}: it has promised a higher ballot`),
    holds: (court, _node, whom) =>
      from(court) === whom &&
      before(court).promised > Number(came(court)?.['b']) &&
      sentTo(court, 'Nack').length === 0,
  },
  {
    words: rx(`^${N} accepts that ${N} holds the lease, for ${MS}`),
    holds: (court, _node, owner = '', ms = '') =>
      after(court).accepted?.owner === owner &&
      came(court)?.['forUs'] === usOf(ms) &&
      sentTo(court, 'ProposeReply').includes(owner),
  },
  {
    words: rx(`^The time that ${N} gave ${N} has ended`),
    holds: (court, _node, owner) =>
      before(court).accepted?.owner === owner && after(court).accepted === null,
  },
  {
    words: rx(`^${N} has given the lease back: for ${N} it is free`),
    holds: (court, whom) =>
      from(court) === whom && before(court).accepted !== null && after(court).accepted === null,
  },
  {
    words: rx(`^${N} gives back a lease that ${N} does not know of`),
    holds: (court, whom) =>
      from(court) === whom && after(court).accepted === before(court).accepted,
  },
  {
    words: rx(`^${N} has restarted and does not answer ${N}`),
    holds: (court, node = '', whom) =>
      from(court) === whom &&
      before(court).silent &&
      (court.step?.world.node(node).incarnation ?? 0) > 1 &&
      (court.step?.effects.every((one) => one.do !== 'send' || one.to !== whom) ?? false),
  },
  {
    words: rx(`^${N} has been silent for long enough`),
    holds: (court) => before(court).silent && !after(court).silent,
  },
];

const hints: readonly Claim[] = [
  {
    words: rx(`^${N} hears that ${N} holds the lease`),
    holds: (court, node = '', whom) =>
      from(court) === whom && nodeIn(court.now, node).leader === whom,
  },
  {
    words: rx(`^${N} tells ${N} that it holds the lease: nothing changes`),
    holds: (court, whom, node = '') =>
      from(court) === whom && nodeIn(court.now, node).leader === nodeIn(court.was, node).leader,
  },
];

export const claims: readonly Claim[] = [
  ...beginning,
  ...counting,
  ...endings,
  ...accepting,
  ...hints,
].map(({ words, holds }) => ({
  words,
  holds: (court, ...groups) =>
    holds(court, ...groups.map((one) => (one === 'itself' ? self(court) : one))),
}));
