/**
 * The Multi-Paxos acceptor: one promise covers all slots, and each slot has its own accepted value.
 * Both are persisted before replying. See L. Lamport, "Paxos Made Simple" (2001), sections 2.2 and
 * 3.
 */
import type { MultiPaxosRuleId } from '../../presentation/multi/rules';
import type {
  Ballot,
  MultiPaxosAccept,
  MultiPaxosMessageContext,
  MultiPaxosPrepare,
  MultiPaxosNodeState,
} from '../types';
import {
  setKnownLeader,
  followLeader,
  isBallotUpToDate,
  stepDown,
  resetElectionTimer,
} from './leaderTrackingAndTimeout';
import { listAcceptedFromSlot, copyLogWithSlot } from './logSlotHelpers';

export function onPrepare(
  s: MultiPaxosNodeState,
  m: MultiPaxosPrepare,
  ctx: MultiPaxosMessageContext,
): void {
  const { maxBal } = s.stable;
  if (!ctx.when('MPP1', m.b > maxBal, { b: m.b, maxBal })) {
    rejectBallot(s, m.b, 'MPP2', 'MPP3', ctx);
    return;
  }
  s.stable.maxBal = m.b;
  if (ctx.from !== ctx.self) {
    if (m.b > s.ballot) stepDown(s, 'deposed', ctx);
    resetElectionTimer(ctx);
  }
  // This node will no longer accept anything from a leader with a lower ballot.
  if (s.leader !== null && s.leaderBallot < m.b) setKnownLeader(s, null, 0, ctx);
  ctx.persist();
  ctx.reply({ type: 'Promise', b: m.b, slots: listAcceptedFromSlot(s.stable.accepted, m.first) });
}

export function onAccept(
  s: MultiPaxosNodeState,
  m: MultiPaxosAccept,
  ctx: MultiPaxosMessageContext,
): void {
  const { maxBal } = s.stable;
  if (!ctx.when('MAC1', m.b >= maxBal, { b: m.b, maxBal })) {
    rejectBallot(s, m.b, 'MAC2', 'MAC3', ctx);
    return;
  }
  s.stable.maxBal = m.b;
  s.stable.accepted = copyLogWithSlot(s.stable.accepted, m.slot, { bal: m.b, command: m.command });
  if (isBallotUpToDate(s, m.b)) followLeader(s, m.b, ctx);
  ctx.persist();
  ctx.reply({ type: 'Accepted', b: m.b, slot: m.slot });
}

/**
 * Sends a Nack if the ballot is lower than the promised one and the `nack` option is on. A
 * duplicate Prepare gets no reply.
 */
export function rejectBallot(
  s: MultiPaxosNodeState,
  b: Ballot,
  nackRule: MultiPaxosRuleId,
  ignoreRule: MultiPaxosRuleId,
  ctx: MultiPaxosMessageContext,
): void {
  const { maxBal } = s.stable;
  const { nack } = ctx.params;
  const sendsNack = ctx.given(nackRule, b < maxBal, { b, maxBal }) && ctx.when(nackRule, nack);
  if (ctx.when(ignoreRule, !sendsNack, { b, maxBal, nack })) return;
  ctx.reply({ type: 'Nack', b, maxBal });
}
