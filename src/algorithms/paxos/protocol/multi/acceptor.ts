/**
 * The Multi-Paxos acceptor: one promise covers all slots, and each slot has its own accepted value.
 * Both are persisted before replying. See L. Lamport, "Paxos Made Simple" (2001), sections 2.2 and
 * 3.
 */
import type { MultiRule } from '../../presentation/multi/rules';
import type { Ballot, MultiAccept, MultiMessageContext, MultiPrepare, MultiState } from '../types';
import { believe, follow, isCurrent, standDown, waitForLeader } from './following';
import { acceptedFrom, withSlot } from './slots';

export function onPrepare(s: MultiState, m: MultiPrepare, ctx: MultiMessageContext): void {
  const { maxBal } = s.stable;
  if (!ctx.when('MPP1', m.b > maxBal, { b: m.b, maxBal })) {
    refuse(s, m.b, 'MPP2', 'MPP3', ctx);
    return;
  }
  s.stable.maxBal = m.b;
  if (ctx.from !== ctx.self) {
    if (m.b > s.ballot) standDown(s, 'deposed', ctx);
    waitForLeader(ctx);
  }
  // This node will no longer accept anything from a leader with a lower ballot.
  if (s.leader !== null && s.leaderBallot < m.b) believe(s, null, 0, ctx);
  ctx.persist();
  ctx.reply({ type: 'Promise', b: m.b, slots: acceptedFrom(s.stable.accepted, m.first) });
}

export function onAccept(s: MultiState, m: MultiAccept, ctx: MultiMessageContext): void {
  const { maxBal } = s.stable;
  if (!ctx.when('MAC1', m.b >= maxBal, { b: m.b, maxBal })) {
    refuse(s, m.b, 'MAC2', 'MAC3', ctx);
    return;
  }
  s.stable.maxBal = m.b;
  s.stable.accepted = withSlot(s.stable.accepted, m.slot, { bal: m.b, command: m.command });
  if (isCurrent(s, m.b)) follow(s, m.b, ctx);
  ctx.persist();
  ctx.reply({ type: 'Accepted', b: m.b, slot: m.slot });
}

/**
 * Sends a Nack for a ballot below the promised one, if Nacks are on. A duplicate Prepare gets no
 * reply.
 */
export function refuse(
  s: MultiState,
  b: Ballot,
  saysNo: MultiRule,
  isSilent: MultiRule,
  ctx: MultiMessageContext,
): void {
  const { maxBal } = s.stable;
  const { nack } = ctx.params;
  const sendsNack = ctx.given(saysNo, b < maxBal, { b, maxBal }) && ctx.when(saysNo, nack);
  if (ctx.when(isSilent, !sendsNack, { b, maxBal, nack })) return;
  ctx.reply({ type: 'Nack', b, maxBal });
}
