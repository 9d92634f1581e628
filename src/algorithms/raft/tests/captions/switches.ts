/**
 * Test checks for Raft's captions about PreVote, CheckQuorum, leases, reads and leadership
 * transfers.
 */
import type { RaftState } from '../../protocol/types';
import type { Claim, Court } from '../../../../narration/testing/claim';
import { believes, nodeIn, same, sentTo } from '../../../../narration/testing/claim';
import { asked, majorityOf as majority, votersOf } from './members';

const N = String.raw`(n\d+)`;
const rx = (source: string): RegExp => new RegExp(source, 'g');

const after = ({ step }: Court): RaftState => step?.after as RaftState;
const before = ({ step }: Court): RaftState => step?.before as RaftState;
const self = ({ step }: Court): string => step?.node ?? '';
const message = ({ step }: Court): { readonly [field: string]: unknown } => step?.message ?? {};
const clockUs = ({ step }: Court): number =>
  step?.world.node(step.node ?? '').clock.localUs ?? Number.NaN;

/** Counts the granted (or denied) pre-votes, including the reply just received. */
function answers(court: Court, granted: boolean): number {
  const votes = { [court.step?.from ?? '']: message(court)['granted'], ...before(court).votes };
  return votersOf(court).filter((id) => votes[id] === granted).length;
}

const says = (court: Court, granted: boolean): boolean =>
  message(court)['type'] === 'PreVoteReply' && message(court)['granted'] === granted;

/** True if a caption names the pre-candidate, the voter, the pre-votes so far and the number needed. */
const isTally = (court: Court, told: readonly (string | undefined)[]): boolean =>
  [self(court), court.step?.from, answers(court, true), majority(court)].join() === told.join();

const preVotes: readonly Claim[] = [
  {
    words: rx(`${N} times out\\. Before starting term (\\d+), it sends PreVote`),
    holds: (court, node, next) =>
      self(court) === node &&
      after(court).stable.currentTerm === Number(next) - 1 &&
      same(
        sentTo(court, 'PreVote', (m) => m['term'] === Number(next)),
        asked(court),
      ),
  },
  {
    words: rx(`^${N} (grants|rejects) ${N}'s PreVote(?: for term (\\d+))?`),
    holds: (court, voter, verb, whom = '', asked) =>
      self(court) === voter &&
      message(court)['type'] === 'PreVote' &&
      (asked === '' || message(court)['term'] === Number(asked)) &&
      sentTo(court, 'PreVoteReply', (m) => m['granted'] === (verb === 'grants')).includes(whom),
  },
  {
    words: rx('PreVote for term (\\d+) because it is already in term (\\d+)'),
    holds: (court, asked, own) =>
      Number(asked) < Number(own) && before(court).stable.currentTerm === Number(own),
  },
  {
    words: rx(`PreVote for term (\\d+) because ${N} is already the leader of that term`),
    holds: (court, asked, leader) => {
      const { stable, leaderHint } = before(court);
      return leaderHint === leader && stable.currentTerm === Number(asked);
    },
  },
  {
    words: rx(`for term (\\d+) because it has already voted for ${N} in that term`),
    holds: (court, asked, whom) => {
      const { currentTerm, votedFor } = before(court).stable;
      return votedFor === whom && currentTerm === Number(asked);
    },
  },
  {
    words: rx(`it has recently heard from the leader, ${N}`),
    holds: (court, leader) => {
      const { heardLeaderUs, leaderHint } = before(court);
      return leaderHint === leader && heardLeaderUs !== null && heardLeaderUs <= clockUs(court);
    },
  },
  {
    words: rx('It writes nothing to disk and stays in term (\\d+)'),
    holds: (court, own) =>
      after(court).stable === before(court).stable ||
      (after(court).stable.currentTerm === Number(own) &&
        before(court).stable.currentTerm === Number(own) &&
        court.step?.effects.every((effect) => effect.do !== 'persist') === true),
  },
  {
    words: rx(`${N} receives ${N}'s pre-vote and now has (\\d+) of the (\\d+) pre-votes`),
    holds: (court, node, voter, yes, needed) =>
      says(court, true) && isTally(court, [node, voter, yes, needed]),
  },
  {
    words: rx(
      `${N} has denied the pre-vote request, so ${N} still has (\\d+) of the (\\d+) pre-votes`,
    ),
    holds: (court, voter, node, yes, needed) =>
      says(court, false) && isTally(court, [node, voter, yes, needed]),
  },
  {
    words: rx(`${N} has pre-votes from (\\d+) of (\\d+) voters, a majority`),
    holds: (court, node, yes, total) =>
      self(court) === node &&
      answers(court, true) === Number(yes) &&
      Number(yes) >= majority(court) &&
      votersOf(court).length === Number(total),
  },
  {
    words: rx(
      `(\\d+) of (\\d+) voters have rejected ${N}'s PreVote, so it reverts to follower in term (\\d+)`,
    ),
    holds: (court, no, total, node = '', own) =>
      answers(court, false) === Number(no) &&
      Number(no) > Number(total) - majority(court) &&
      nodeIn(court.now, node).role === 'follower' &&
      after(court).stable.currentTerm === Number(own),
  },
  {
    words: rx(`learns that ${N} is the leader of term (\\d+), so it abandons its pre-vote`),
    holds: (court, leader, term) =>
      nodeIn(court.was, self(court)).role === 'precandidate' &&
      nodeIn(court.now, self(court)).leader === leader &&
      after(court).stable.currentTerm === Number(term),
  },
  {
    words: rx('abandons its pre-vote'),
    holds: (court) =>
      nodeIn(court.was, self(court)).role === 'precandidate' &&
      nodeIn(court.now, self(court)).role === 'follower',
  },
];

const contact: readonly Claim[] = [
  {
    words: rx('has heard from (?:only )?(\\d+) of (\\d+) voters, including itself'),
    holds: (court, active, total) => {
      const present = votersOf(court).filter(
        (id) => id === self(court) || before(court).active[id],
      );
      return present.length === Number(active) && votersOf(court).length === Number(total);
    },
  },
  {
    words: rx('quorum check(?:\\. It| and|, so n\\d+) (remains|steps down)'),
    holds: (court, what) => believes(court.now, self(court)) === (what === 'remains'),
  },
  {
    words: rx(`${N} ignores ${N}'s vote request`),
    holds: (court, node, whom) =>
      self(court) === node &&
      court.step?.from === whom &&
      /^(PreVote|RequestVote)$/.test(String(message(court)['type'])) &&
      court.step.effects.every((effect) => effect.do !== 'send'),
  },
  {
    words: rx(
      `A majority has acknowledged ${N}'s heartbeat, so its lease is valid for another (\\d+) ms`,
    ),
    holds: (court, node, left) => {
      const leftUs = Math.max(0, after(court).leaseUntilUs - clockUs(court));
      return self(court) === node && Math.round(leftUs / 1000) === Number(left);
    },
  },
  {
    words: rx("n\\d+'s lease (?:expires before|timer is fired manually)"),
    holds: (court) => court.step?.event.timer?.name === 'lease',
  },
];

const reads: readonly Claim[] = [
  {
    words: rx(
      `^${N}[^,]*(?:, so it)? serves the read of (\\w+)[^.]*\\. The (?:key has no value|value is “(\\w+)”)\\.`,
    ),
    holds: (court, node, key = '', value = '') => {
      const answered = after(court).answered.at(-1);
      return (
        self(court) === node &&
        answered?.key === key &&
        (answered.value ?? '') === value &&
        answered.index === after(court).lastApplied
      );
    },
  },
  {
    words: rx('holds a lease, so it'),
    holds: (court) => before(court).leaseUntilUs > clockUs(court),
  },
  {
    words: rx('Before serving the read of (\\w+), n\\d+ sends heartbeats'),
    holds: (court, key) =>
      after(court).reading.at(-1)?.key === key &&
      sentTo(court, 'AppendEntries').length === court.ids.length - 1,
  },
  {
    words: rx('serves (\\d+) pending reads'),
    holds: (court, count) => after(court).answered.length === Number(count),
  },
  {
    words: rx(
      `rejects the (?:request|membership change) because it is transferring leadership to ${N}`,
    ),
    holds: (court, target) =>
      before(court).transferee === target &&
      after(court).stable.log.length === before(court).stable.log.length,
  },
];

const transfers: readonly Claim[] = [
  {
    words: rx('is not the leader, so it cannot transfer leadership'),
    holds: (court) => !believes(court.now, self(court)),
  },
  {
    words: rx('remains the leader\\. It can only transfer leadership'),
    holds: (court) => after(court).transferee === null && believes(court.now, self(court)),
  },
  {
    words: rx(`is already transferring leadership to ${N}|starts transferring leadership to ${N}`),
    holds: (court, a = '', b = '') => after(court).transferee === (a || b),
  },
  {
    words: rx(
      `transfers leadership to ${N}, whose log is up-to-date|^${N}'s log is now up-to-date`,
    ),
    holds: (court, a = '', b = '') =>
      after(court).transferee === (a || b) && sentTo(court, 'TimeoutNow').includes(a || b),
  },
  {
    words: rx(`${N} has not taken over in time, so ${N} aborts the transfer`),
    holds: (court, target, node = '') =>
      before(court).transferee === target &&
      after(court).transferee === null &&
      believes(court.now, node),
  },
  {
    words: rx(`${N} receives TimeoutNow from ${N}`),
    holds: (court, node, leader) =>
      court.step?.from === leader &&
      self(court) === node &&
      message(court)['type'] === 'TimeoutNow',
  },
  {
    words: rx(
      `is already in term (\\d+), so it ignores the outdated TimeoutNow from ${N}|so it ignores TimeoutNow from ${N}`,
    ),
    holds: (court, own, a = '', b = '') =>
      court.step?.from === (a || b) &&
      (own === '' || Number(message(court)['term']) < Number(own)) &&
      court.step.effects.every((effect) => effect.do !== 'send'),
  },
];

export const raftSwitchClaims: readonly Claim[] = [...preVotes, ...contact, ...reads, ...transfers];
