/**
 * Multi-Paxos leader election: a node runs phase 1 once for all slots it has not learned,
 * re-proposes the reported values and fills gaps with no-ops. See L. Lamport, "Paxos Made Simple"
 * (2001), section 3.
 */
import { getMajoritySize } from '../../../shared/quorum';
import { getNextBallot } from '../ballotNumbering';
import { sendToAll } from '../messages';
import { startRetryTimer } from '../proposer';
import type { Ballot } from '../types';
import { setKnownLeader, stepDown } from './follower';
import { proposeCommand, sendHeartbeat } from './leader';
import type { Ctx, MessageCtx, Messages, MultiState, NumberedLogEntry } from './types';

/** Starts a ballot when the node has not heard from a leader or its previous ballot timed out. */
export function onElectionTimeout(s: MultiState, ctx: Ctx): void {
  if (!ctx.when('MRT1', s.role !== 'leader', { role: s.role })) {
    ctx.rule('MRT2');
    return;
  }
  const { lastTried, maxBal, ledger } = s.stable;
  const ballot = getNextBallot(Math.max(lastTried, maxBal, s.heard), ctx.self, ctx.all);
  s.stable.lastTried = ballot;
  s.role = 'preparing';
  s.ballot = ballot;
  s.firstSlot = ledger.length + 1;
  s.promises = [];
  s.refusals = [];
  s.reported = [];
  setKnownLeader(s, null, 0, ctx);
  ctx.becomes('preparing', 'timeout');
  ctx.attempt(ballot);
  // Persist first, so that the ballot is never reused, even after a crash.
  ctx.persist();
  startRetryTimer(ctx);
  sendToAll({ type: 'Prepare', b: ballot, first: s.firstSlot }, ctx);
}

/** Returns true and records the rule if this node is running phase 1 for ballot `b`. */
function whenPreparing(rule: string, { ballot, role }: MultiState, b: Ballot, ctx: Ctx): boolean {
  return (
    ctx.given(rule, b === ballot, { b, ballot }) && ctx.when(rule, role === 'preparing', { role })
  );
}

export function onPromise(s: MultiState, m: Messages['Promise'], ctx: MessageCtx): void {
  const isCurrent = whenPreparing('MPM1', s, m.b, ctx);
  if (ctx.when('MPM5', !isCurrent, { b: m.b, ballot: s.ballot, role: s.role })) return;
  if (!s.promises.includes(ctx.from)) s.promises = [...s.promises, ctx.from];
  s.reported = mergeByHighestBallot(s.reported, m.slots);
  const promises = s.promises.length;
  const needed = getMajoritySize(ctx.all.length);
  if (ctx.when('MPM2', promises >= needed, { promises, needed })) becomeLeader(s, ctx);
}

/**
 * Merges two lists of accepted log entries, sorted by slot. If both have an entry for a slot, the
 * one with the higher ballot wins.
 */
function mergeByHighestBallot(
  known: readonly NumberedLogEntry[],
  more: readonly NumberedLogEntry[],
): readonly NumberedLogEntry[] {
  const best = new Map(known.map((one) => [one.slot, one]));
  for (const one of more) {
    const existing = best.get(one.slot);
    if (existing === undefined || one.bal > existing.bal) best.set(one.slot, one);
  }
  return [...best.values()].sort((a, b) => a.slot - b.slot);
}

/** Completes phase 1. Every later command needs only phase 2. */
function becomeLeader(s: MultiState, ctx: Ctx): void {
  const { reported, firstSlot } = s;
  s.role = 'leader';
  s.promises = [];
  s.refusals = [];
  s.reported = [];
  s.nextSlot = firstSlot;
  s.proposals = [];
  s.beatSlot = 0;
  ctx.becomes('leader', 'promised');
  setKnownLeader(s, ctx.self, s.ballot, ctx);
  ctx.cancelTimer('retry');
  sendHeartbeat(s, ctx);
  if (!ctx.when('MPM3', reported.length > 0, { reported: reported.length })) return;
  const last = reported.at(-1)?.slot ?? 0;
  const bySlot = new Map(reported.map((one) => [one.slot, one.command]));
  for (let slot = firstSlot; slot <= last; slot++) proposeCommand(s, bySlot.get(slot) ?? null, ctx);
}

/** A Nack means that an acceptor has promised a higher ballot. */
export function onNack(s: MultiState, m: Messages['Nack'], ctx: MessageCtx): void {
  if (m.maxBal > s.heard) s.heard = m.maxBal;
  const { role, ballot } = s;
  if (
    ctx.given('MNK4', role === 'leader', { role }) &&
    ctx.when('MNK4', m.b === ballot, { b: m.b, ballot })
  ) {
    stepDown(s, 'refused', ctx);
    return;
  }
  const isCurrent = whenPreparing('MNK1', s, m.b, ctx);
  if (ctx.when('MNK3', !isCurrent, { b: m.b, ballot, role })) return;
  if (!s.refusals.includes(ctx.from)) s.refusals = [...s.refusals, ctx.from];
  const acceptors = ctx.all.length - s.refusals.length;
  const needed = getMajoritySize(ctx.all.length);
  if (ctx.when('MNK2', acceptors < needed, { acceptors, needed })) stepDown(s, 'refused', ctx);
}
