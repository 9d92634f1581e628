/**
 * Multi-Paxos leader election: a node runs phase 1 once for all slots it has not learned,
 * re-proposes the reported values and fills gaps with no-ops. See L. Lamport, "Paxos Made Simple"
 * (2001), section 3.
 */
import { getMajoritySize } from '../../../shared/quorum';
import type { MultiPaxosRuleId } from '../../presentation/multi/rules';
import { getNextBallot } from '../ballotNumbering';
import type {
  Ballot,
  MultiPaxosHandlerContext,
  MultiPaxosMessageContext,
  MultiPaxosMessages,
  MultiPaxosPromiseMessage,
  MultiPaxosNodeState,
  NackMessage,
} from '../types';
import { setKnownLeader, stepDown, resetElectionTimer } from './leaderTrackingAndTimeout';
import { proposeCommand, sendHeartbeat } from './leader';
import { mergeByHighestBallot } from './logSlotHelpers';

/** Starts a ballot when the node has not heard from a leader or its previous ballot timed out. */
export function onElectionTimeout(s: MultiPaxosNodeState, ctx: MultiPaxosHandlerContext): void {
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
  ctx.setTimer('retry', ctx.random.between(ctx.params.retryUsMin, ctx.params.retryUsMax));
  const prepare: { readonly type: 'Prepare' } & MultiPaxosMessages['Prepare'] = {
    type: 'Prepare',
    b: ballot,
    first: s.firstSlot,
  };
  ctx.broadcast(prepare);
  ctx.send(ctx.self, prepare);
}

/** Returns true and records the rule if this node is running phase 1 for ballot `b`. */
function whenPreparing(
  rule: MultiPaxosRuleId,
  { ballot, role }: MultiPaxosNodeState,
  b: Ballot,
  ctx: MultiPaxosHandlerContext,
): boolean {
  return (
    ctx.given(rule, b === ballot, { b, ballot }) && ctx.when(rule, role === 'preparing', { role })
  );
}

export function onPromiseMessage(
  s: MultiPaxosNodeState,
  m: MultiPaxosPromiseMessage,
  ctx: MultiPaxosMessageContext,
): void {
  const isCurrent = whenPreparing('MPM1', s, m.b, ctx);
  if (ctx.when('MPM5', !isCurrent, { b: m.b, ballot: s.ballot, role: s.role })) return;
  if (!s.promises.includes(ctx.from)) s.promises = [...s.promises, ctx.from];
  s.reported = mergeByHighestBallot(s.reported, m.slots);
  const promises = s.promises.length;
  const needed = getMajoritySize(ctx.all.length);
  if (ctx.when('MPM2', promises >= needed, { promises, needed })) becomeLeader(s, ctx);
}

/** Completes phase 1. Every later command needs only phase 2. */
function becomeLeader(s: MultiPaxosNodeState, ctx: MultiPaxosHandlerContext): void {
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
export function onNack(
  s: MultiPaxosNodeState,
  m: NackMessage,
  ctx: MultiPaxosMessageContext,
): void {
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

/**
 * Creates the handler for a first start or a restart. In both cases the node becomes a follower.
 */
export function createNodeStartHandler(
  rule: MultiPaxosRuleId,
  why: string,
): (s: MultiPaxosNodeState, ctx: MultiPaxosHandlerContext) => void {
  return (_s, ctx) => {
    ctx.rule(rule);
    ctx.becomes('follower', why);
    resetElectionTimer(ctx);
  };
}
