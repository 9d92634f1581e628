/**
 * Test checks that verify the captions of ZooKeeper's Fast Leader Election against votes, epochs
 * and logs.
 */
import type { FleState, Heard, Votes } from '../../protocol/types';
import type { Claim, Court } from '../../../../narration/testing/claim';
import { believes, majority, nodeIn, sentTo } from '../../../../narration/testing/claim';
import { servingClaims } from './serving';
import {
  N,
  NUMBER,
  ZXID,
  rx,
  self,
  from,
  params,
  before,
  after,
  came,
  isCome,
  last,
  joins,
} from './court';

const looksIn = (court: Court, round: string): boolean =>
  after(court).state === 'LOOKING' &&
  after(court).round === Number(round) &&
  after(court).vote.leader === self(court);

/** Counts the received votes that match the server's current vote. */
function alike({ vote, round, recvset }: FleState): number {
  return Object.values(recvset).filter(
    (one) =>
      one.leader === vote.leader &&
      one.zxid === vote.zxid &&
      one.round === round &&
      one.peerEpoch === vote.peerEpoch,
  ).length;
}

/** Counts the votes for `leader`, including the one just received. */
function naming(votes: Votes, said: Heard, sender: string, leader: string): number {
  const all = { ...votes, [sender]: said };
  return Object.values(all).filter((one) => one.leader === leader).length;
}

/** Returns true if a quorum and the leader itself have confirmed the leader. */
function isConfirmed(court: Court, leader: string): boolean {
  const said = came(court) as unknown as Heard;
  const { recvset, outofelection } = before(court);
  const known = [recvset, outofelection].map((votes) => naming(votes, said, from(court), leader));
  if (Math.max(...known) < majority(court)) return false;
  if (leader === self(court)) return said.round === before(court).round;
  const words = [recvset[leader], outofelection[leader], from(court) === leader ? said : undefined];
  return words.some((word) => word?.state === 'LEADING');
}

const isElected = (court: Court, node: string): boolean =>
  self(court) === node && nodeIn(court.now, node).role === 'elected' && !believes(court.now, node);

const looking: readonly Claim[] = [
  {
    words: rx(`^${N} (starts|restarts) in the LOOKING state`),
    holds: (court, node, how) =>
      self(court) === node && court.step?.event.kind === (how === 'starts' ? 'start' : 'restart'),
  },
  {
    words: rx(`in the LOOKING state and votes for itself in round ${NUMBER}`),
    holds: (court, round = '') => looksIn(court, round),
  },
  {
    words: rx(`returns to LOOKING in round ${NUMBER}\\.`),
    holds: (court, round = '') => looksIn(court, round),
  },
  {
    words: rx(`last zxid on disk: ${ZXID}\\)\\.$`),
    holds: (court, zxid) => last(after(court)) === zxid,
  },
  {
    words: rx(`^${N} times out waiting to hear from ${N}`),
    holds: (court, node = '', leader) =>
      before(court).vote.leader === leader &&
      nodeIn(court.was, node).role !== 'looking' &&
      court.step?.event.timer?.name === 'syncLimit',
  },
  {
    words: rx(`^${N} stops following ${N} and`),
    holds: (court, _node, leader) =>
      before(court).state === 'FOLLOWING' && before(court).vote.leader === leader,
  },
  {
    words: rx(`^${N} times out while trying to join ${N}`),
    holds: (court, node = '', leader) =>
      nodeIn(court.was, node).role === 'joining' && before(court).vote.leader === leader,
  },
  {
    words: rx(`^${N} was elected, but too few`),
    holds: (court, node = '') => nodeIn(court.was, node).role === 'elected',
  },
  {
    words: rx(`^${N} has closed the connection, so ${N}`),
    holds: (court, leader, node) =>
      isCome(court, 'CLOSE') && from(court) === leader && self(court) === node,
  },
  {
    words: rx(
      `has lost contact with a quorum \\(${NUMBER} of ${NUMBER} servers\\), so it steps down`,
    ),
    holds: (court, needed, voters) =>
      nodeIn(court.was, self(court)).role === 'leading' &&
      majority(court) === Number(needed) &&
      court.ids.length === Number(voters),
  },
  {
    words: rx(`^${N} proposes epoch ${NUMBER}, but ${N} has already accepted epoch ${NUMBER}`),
    holds: (court, leader, epoch, _node, accepted) =>
      from(court) === leader &&
      came(court)?.['epoch'] === Number(epoch) &&
      before(court).stable.acceptedEpoch === Number(accepted) &&
      Number(epoch) < Number(accepted),
  },
  {
    words: rx(`^An earlier message from ${N} never reached ${N}`),
    holds: (court, leader, node) => from(court) === leader && self(court) === node,
  },
];

const votes: readonly Claim[] = [
  {
    words: rx(`is already in round ${NUMBER}, so ${N} discards .* votes for ${N}\\.$`),
    holds: (court, round, _node, leader) =>
      before(court).round < Number(round) &&
      after(court).round === Number(round) &&
      after(court).vote.leader === leader,
  },
  {
    words: rx(`^${N} sends a better vote, so ${N} now votes for ${N}`),
    holds: (court, sender, node = '', leader = '') =>
      from(court) === sender &&
      after(court).vote.leader === leader &&
      came(court)?.['leader'] === leader &&
      sentTo(court, 'NOTIFICATION', (message) => message['leader'] === leader).length >=
        court.ids.filter((id) => id !== node).length,
  },
  {
    words: rx(`^${N} counts its own vote for ${N}`),
    holds: (court, node, leader) => from(court) === node && came(court)?.['leader'] === leader,
  },
  {
    words: rx(`^${N} votes for ${N}, which matches ${N}’s vote`),
    holds: (court, sender, leader) =>
      from(court) === sender &&
      came(court)?.['leader'] === leader &&
      after(court).vote.leader === leader,
  },
  {
    words: rx(`^${N} votes for ${N}, but ${N} keeps its vote for ${N}`),
    holds: (court, sender, leader, node, own) =>
      from(court) === sender &&
      came(court)?.['leader'] === leader &&
      self(court) === node &&
      after(court).vote.leader === own,
  },
  {
    words: rx(`^${NUMBER} of ${NUMBER} servers vote for ${N}, forming a quorum`),
    holds: (court, count, voters, leader) =>
      alike(after(court)) === Number(count) &&
      Number(count) >= majority(court) &&
      court.ids.length === Number(voters) &&
      after(court).vote.leader === leader,
  },
  {
    words: rx(`waits (?:another )?${NUMBER} ms(?: for a better|\\.)`),
    holds: (court, ms) =>
      after(court).finalizing && Math.round(params(court).finalizeWaitUs / 1000) === Number(ms),
  },
  {
    words: rx(`^${N} also votes for ${N}, which already has a quorum`),
    holds: (court, node, leader) =>
      from(court) === node &&
      came(court)?.['leader'] === leader &&
      alike(after(court)) >= majority(court),
  },
  {
    words: rx(`^${N} receives its own vote for ${N}`),
    holds: (court, node, leader) => from(court) === node && came(court)?.['leader'] === leader,
  },
  {
    words: rx(`still in round ${NUMBER}, so ${N} replies with its own vote from round ${NUMBER}`),
    holds: (court, asked, _node, round) =>
      came(court)?.['round'] === Number(asked) &&
      Number(asked) < Number(round) &&
      sentTo(court, 'NOTIFICATION', (message) => message['round'] === Number(round)).includes(
        from(court),
      ),
  },
  {
    words: rx(`resends its vote for ${N}\\. The next timeout is ${NUMBER} ms`),
    holds: (court, leader, ms) =>
      after(court).vote.leader === leader &&
      sentTo(court, 'NOTIFICATION').length > 0 &&
      Math.round(after(court).notTimeoutUs / 1000) === Number(ms),
  },
  {
    words: rx(`^${N} reports that it (is the leader|follows)`),
    holds: (court, sender, how) =>
      from(court) === sender &&
      came(court)?.['state'] === (how === 'follows' ? 'FOLLOWING' : 'LEADING') &&
      after(court).state === 'LOOKING',
  },
  {
    words: rx(`^${N} is LOOKING, so n\\d+ replies that it (is the leader|follows n\\d+)`),
    holds: (court, whom = '', how = '') =>
      came(court)?.['state'] === 'LOOKING' &&
      sentTo(court, 'NOTIFICATION', ({ state, leader }) =>
        how.startsWith('is ') ? state === 'LEADING' : how === `follows ${String(leader)}`,
      ).includes(whom),
  },
];

const decisions: readonly Claim[] = [
  {
    words: rx('^No better vote arrived in time'),
    holds: (court) => before(court).finalizing && court.step?.event.timer?.name === 'finalize',
  },
  {
    words: rx(`settles on ${N} and sends it FOLLOWERINFO`),
    holds: (court, leader = '') => joins(court, leader) && before(court).vote.leader === leader,
  },
  {
    words: rx(`so ${N} sends FOLLOWERINFO to join ${N}\\.`),
    holds: (court, node, leader = '') => self(court) === node && joins(court, leader),
  },
  {
    words: rx(`^${N} is connected to ${N} and is waiting to synchronize`),
    holds: (court, node, leader) =>
      self(court) === node &&
      after(court).vote.leader === leader &&
      after(court).zab === 'SYNCHRONIZATION',
  },
  {
    words: rx('is elected, but becomes the leader only after a quorum joins it'),
    holds: (court) => isElected(court, self(court)),
  },
  {
    words: rx(`^A quorum has elected ${N}`),
    holds: (court, leader = '') => isConfirmed(court, leader),
  },
  {
    words: rx(`^${N} sends FOLLOWERINFO, but ${N} has not been elected`),
    holds: (court, sender = '', node = '') =>
      !['elected', 'leading'].includes(nodeIn(court.was, node).role) &&
      sentTo(court, 'CLOSE').includes(sender),
  },
  {
    words: rx(`^${N} counts itself toward the quorum`),
    holds: (court, node = '') => from(court) === node && after(court).learners[node] !== undefined,
  },
  {
    words: rx(`^${N} has connected to ${N}`),
    holds: (court, sender = '') =>
      isCome(court, 'FOLLOWERINFO') && after(court).learners[sender] !== undefined,
  },
  {
    words: rx(`replies with LEADERINFO for epoch ${NUMBER}`),
    holds: (court, epoch) =>
      sentTo(court, 'LEADERINFO', (message) => message['epoch'] === Number(epoch)).includes(
        from(court),
      ),
  },
  {
    words: rx(`^With ${NUMBER} of ${NUMBER} servers connected, .* proposes epoch ${NUMBER}`),
    holds: (court, needed, voters, epoch) =>
      Number(needed) === majority(court) &&
      Number(voters) === court.ids.length &&
      Object.keys(after(court).learners).length >= majority(court) &&
      Object.values(after(court).learners).every((one) => one.acceptedEpoch < Number(epoch)) &&
      after(court).stable.acceptedEpoch === Number(epoch),
  },
  {
    words: rx(`accepts epoch ${NUMBER} from ${N}`),
    holds: (court, epoch, leader) =>
      from(court) === leader &&
      before(court).stable.acceptedEpoch < Number(epoch) &&
      after(court).stable.acceptedEpoch === Number(epoch),
  },
  {
    words: rx(`has already accepted epoch ${NUMBER}, so its ACKEPOCH`),
    holds: (court, epoch) => before(court).stable.acceptedEpoch === Number(epoch),
  },
  {
    words: rx(`^${N} (?:has|had already) accepted epoch ${NUMBER}(?: from|, so) ${N}`),
    holds: (court, sender, epoch, node) =>
      from(court) === sender && self(court) === node && after(court).epoch === Number(epoch),
  },
  {
    words: rx(`^${N}’s log is ahead of ${N}’s, so`),
    holds: (court, sender = '') =>
      isCome(court, 'ACKEPOCH') && sentTo(court, 'CLOSE').includes(sender),
  },
  {
    words: rx(`^${NUMBER} of ${NUMBER} servers have accepted epoch ${NUMBER}`),
    holds: (court, needed, _voters, epoch) =>
      Number(needed) === majority(court) && after(court).stable.currentEpoch === Number(epoch),
  },
];

export const claims: readonly Claim[] = [...looking, ...votes, ...decisions, ...servingClaims];
