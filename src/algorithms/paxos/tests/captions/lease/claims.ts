/** Test checks that verify the captions of PaxosLease against ballots, timers and messages. */
import type { LeaseParams, LeaseState } from '../../../protocol/types';
import type { AnyMessage } from '../../../../../engine/protocol';
import type { Claim, Court } from '../../../../../narration/testing/claim';
import { believes, majority, nodeIn, sentTo } from '../../../../../narration/testing/claim';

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
    words: rx(`^${N} starts and sends Prepare`),
    holds: (court, node) => self(court) === node && kind(court) === 'start',
  },
  {
    words: rx('sends Prepare to all acceptors'),
    holds: (court) => sentTo(court, 'Prepare').length === court.ids.length,
  },
  {
    words: rx(`^${N} starts and will request the lease in ${MS}`),
    holds: (court, _node, ms = '') =>
      kind(court) === 'start' &&
      court.step?.effects.some(
        (one) => one.do === 'setTimer' && one.name === 'retry' && one.us === usOf(ms),
      ) === true,
  },
  {
    words: rx(`restarts and has forgotten .* will not reply to any proposer for ${MS}`),
    holds: (court, ms = '') =>
      kind(court) === 'restart' && after(court).silent && params(court).restartWaitUs === usOf(ms),
  },
  {
    words: rx('has forgotten its promises, but it will reply to proposers immediately'),
    holds: (court) => kind(court) === 'restart' && !after(court).silent,
  },
  {
    words: rx(`^The run starts with ${N} already holding the lease`),
    holds: (court, node = '') => isHolder(court, node) && after(court).held !== null,
  },
  {
    words: rx(`^At the start of the run, ${N} has already accepted ${N} as the leaseholder`),
    holds: (court, _node, owner) => after(court).accepted?.owner === owner,
  },
  {
    words: rx(`^${N} tries (?:again )?to (acquire the|extend its) lease`),
    holds: (court, node = '', how = '') => isHolder(court, node) !== how.startsWith('acquire'),
  },
  {
    words: rx(`^${N} has not heard from the leaseholder ${N} in time`),
    holds: (court, _node, owner) =>
      before(court).hint?.owner === owner && after(court).hint === null && timer(court) === 'hint',
  },
  {
    words: rx(`^${N} has released the lease, so`),
    holds: (court, whom) =>
      from(court) === whom && came(court)?.type === 'Release' && after(court).hint === null,
  },
];

const counting: readonly Claim[] = [
  {
    words: rx(
      `^${N} reports to ${N} that the lease is free\\. The proposer has ${COUNT} of the ${COUNT}`,
    ),
    holds: (court, whom, node, open = '', needed = '') =>
      from(court) === whom &&
      self(court) === node &&
      came(court)?.['owner'] === null &&
      after(court).open.length === Number(open) &&
      majority(court) === Number(needed),
  },
  {
    words: rx(
      `^${N} reports to ${N} that there is no competing lease\\. The proposer has ${COUNT} of the ${COUNT}`,
    ),
    holds: (court, whom, node, open = '', needed = '') =>
      from(court) === whom &&
      came(court)?.['owner'] === node &&
      self(court) === node &&
      after(court).open.length === Number(open) &&
      majority(court) === Number(needed),
  },
  {
    words: rx(
      `^A majority reports .*\\. ${N} starts (?:its|a new) ${MS} lease timer and then sends Propose`,
    ),
    holds: (court, node = '', ms = '') =>
      after(court).open.length >= majority(court) &&
      sentTo(court, 'Propose', ({ owner, forUs }) => owner === node && forUs === usOf(ms))
        .length === court.ids.length,
  },
  {
    words: rx(`sends Propose to extend its lease`),
    holds: (court) => before(court).held !== null && after(court).held !== null,
  },
  {
    words: rx(`^${N} (?:reports|replies) to ${N} that it has granted the lease to ${N}\\.`),
    holds: (court, one, other, owner) =>
      came(court)?.type === 'Prepare'
        ? self(court) === one && from(court) === other && before(court).accepted?.owner === owner
        : from(court) === one &&
          self(court) === other &&
          came(court)?.['owner'] === owner &&
          owner !== other,
  },
  {
    words: rx(`Unable to win a majority, ${N} will retry`),
    holds: (court, node) =>
      self(court) === node &&
      after(court).phase === 'none' &&
      court.ids.length - after(court).against.length < majority(court),
  },
  {
    words: rx(
      `^${N} (?:receives a Nack because|sends a Nack to) ${N} (?:because it )?has promised a higher ballot`,
    ),
    holds: (court, one, other) => {
      const ballot = Number(came(court)?.['b']);
      if (came(court)?.type === 'Nack') {
        return (
          from(court) === other && self(court) === one && Number(came(court)?.['maxBal']) > ballot
        );
      }
      return from(court) === other && self(court) === one && before(court).promised > ballot;
    },
  },
  {
    words: rx(`^${N} ignores a late PrepareReply from ${N}`),
    holds: (court, _node, whom) => from(court) === whom && sentTo(court, 'Propose').length === 0,
  },
  {
    words: rx(
      `^${N} has accepted ${N} as the leaseholder\\. The proposer has ${COUNT} of the ${COUNT}`,
    ),
    holds: (court, whom, node, accepts = '', needed = '') =>
      from(court) === whom &&
      self(court) === node &&
      after(court).accepts.length === Number(accepts) &&
      majority(court) === Number(needed),
  },
  {
    words: rx(`^A majority has accepted ${N}’s (proposal|extension)`),
    holds: (court, node = '', what = '') =>
      after(court).accepts.length >= majority(court) &&
      isHolder(court, node) &&
      believes(court.was, node) === (what === 'extension'),
  },
  {
    words: rx(`holds the lease for the next ${MS}`),
    holds: (court, ms = '') => {
      const { us } = court.now;
      const due = court.step?.world
        .node(self(court))
        .timers.find(
          ({ name, key }) => name === 'lease' && key === after(court).held?.timer,
        )?.dueUs;
      // The duration is on the node's own clock, so skip the check if that clock drifts or any
      // clock was set.
      const isPlain = court.witness.clockSet.size === 0;
      const { ppm } = court.step?.world.node(self(court)).clock ?? { ppm: 1 };
      return !isPlain || ppm !== 0 || Math.abs((due ?? 0) - us - usOf(ms)) <= 500;
    },
  },
  {
    words: rx(`^${N} receives a ProposeReply from ${N} but already holds`),
    holds: (court, node = '', whom = '') =>
      from(court) === whom && self(court) === node && isHolder(court, node),
  },
  {
    words: rx(`^${N} ignores a ProposeReply from ${N} because it belongs to an earlier round`),
    holds: (court, node, whom) => {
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
    words: rx(`^${N} ignores a duplicate ProposeReply from ${N}`),
    holds: (court, node, whom = '') =>
      from(court) === whom && self(court) === node && before(court).accepts.includes(whom),
  },
  {
    words: rx(`^${N} ignores a ProposeReply from ${N} because too little time is left`),
    holds: (court, node, whom = '') =>
      from(court) === whom &&
      self(court) === node &&
      before(court).phase === 'propose' &&
      !after(court).accepts.includes(whom),
  },
  {
    words: rx(`^${N} receives a Nack from ${N} that no longer affects`),
    holds: (court, node, whom) => from(court) === whom && self(court) === node,
  },
];

const endings: readonly Claim[] = [
  {
    words: rx(`^${N}’s lease timer expires, so it no longer holds`),
    holds: (court, node = '') => believes(court.was, node) && !isHolder(court, node),
  },
  {
    words: rx(`^${N}’s lease timer expires before a majority has accepted`),
    holds: (court) => before(court).phase === 'propose' && after(court).phase === 'none',
  },
  {
    words: rx(`^${N} steps down and then sends Release`),
    holds: (court, node = '') =>
      believes(court.was, node) &&
      !isHolder(court, node) &&
      sentTo(court, 'Release').length === court.ids.length,
  },
  {
    words: rx(`^${N} has no lease to release`),
    holds: (court, node = '') => !believes(court.was, node),
  },
];

const accepting: readonly Claim[] = [
  {
    words: rx(`^${N} replies to ${N} that the lease is free\\.`),
    holds: (court, node, whom = '') =>
      self(court) === node &&
      before(court).accepted === null &&
      sentTo(court, 'PrepareReply').includes(whom),
  },
  {
    words: rx(`^${N} does not reply to ${N} because it has promised a higher ballot`),
    holds: (court, _node, whom) =>
      from(court) === whom &&
      before(court).promised > Number(came(court)?.['b']) &&
      sentTo(court, 'Nack').length === 0,
  },
  {
    words: rx(`^${N} accepts ${N} as the leaseholder for the next ${MS}`),
    holds: (court, _node, owner = '', ms = '') =>
      after(court).accepted?.owner === owner &&
      came(court)?.['forUs'] === usOf(ms) &&
      sentTo(court, 'ProposeReply').includes(owner),
  },
  {
    words: rx(`^The lease that ${N} granted to ${N} expires`),
    holds: (court, _node, owner) =>
      before(court).accepted?.owner === owner && after(court).accepted === null,
  },
  {
    words: rx(`^${N} receives Release from ${N} and now considers the lease free`),
    holds: (court, _node, whom) =>
      from(court) === whom && before(court).accepted !== null && after(court).accepted === null,
  },
  {
    words: rx(`^${N} ignores Release from ${N} because it has no record`),
    holds: (court, _node, whom) =>
      from(court) === whom && after(court).accepted === before(court).accepted,
  },
  {
    words: rx(`^${N} does not reply to ${N} because it restarted recently`),
    holds: (court, node = '', whom) =>
      from(court) === whom &&
      before(court).silent &&
      (court.step?.world.node(node).incarnation ?? 0) > 1 &&
      (court.step?.effects.every((one) => one.do !== 'send' || one.to !== whom) ?? false),
  },
  {
    words: rx(`^${N} has waited long enough after its restart`),
    holds: (court) => before(court).silent && !after(court).silent,
  },
];

const hints: readonly Claim[] = [
  {
    words: rx(`^${N} learns that ${N} holds the lease`),
    holds: (court, node = '', whom) =>
      from(court) === whom && nodeIn(court.now, node).leader === whom,
  },
  {
    words: rx(`^${N} ignores a Learn message in which ${N} claims the lease`),
    holds: (court, node = '', whom) =>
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
