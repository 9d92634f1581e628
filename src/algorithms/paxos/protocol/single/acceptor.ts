/**
 * The single-decree acceptor (phases 1b and 2b). Promises and accepted values are persisted before
 * replying. See L. Lamport, "Paxos Made Simple" (2001), section 2.2, and the TLA+ specification
 * Paxos: Phase1b needs a strictly higher ballot, Phase2b one at least as high.
 */
import type { SingleDecreeRuleId } from '../../presentation/single/rules';
import type {
  AcceptMessage,
  Ballot,
  PrepareMessage,
  SingleDecreeMessageContext,
  SingleDecreeNodeState,
} from '../types';

export function onPrepare(
  s: SingleDecreeNodeState,
  m: PrepareMessage,
  ctx: SingleDecreeMessageContext,
): void {
  const { maxBal } = s.stable;
  if (!ctx.when('PP1', m.b > maxBal, { b: m.b, maxBal })) {
    rejectBallot(s, m.b, 'PP2', 'PP3', ctx);
    return;
  }
  s.stable.maxBal = m.b;
  ctx.persist();
  ctx.reply({ type: 'Promise', b: m.b, vBal: s.stable.maxVBal, vVal: s.stable.maxVal });
}

export function onAccept(
  s: SingleDecreeNodeState,
  m: AcceptMessage,
  ctx: SingleDecreeMessageContext,
): void {
  const { maxBal } = s.stable;
  if (!ctx.when('AC1', m.b >= maxBal, { b: m.b, maxBal })) {
    rejectBallot(s, m.b, 'AC2', 'AC3', ctx);
    return;
  }
  s.stable.maxBal = m.b;
  s.stable.maxVBal = m.b;
  s.stable.maxVal = m.v;
  ctx.persist();
  const accepted = { type: 'Accepted', b: m.b, v: m.v } as const;
  if (ctx.params.learners === 'distinguished') {
    ctx.reply(accepted);
    return;
  }
  ctx.broadcast(accepted);
  ctx.send(ctx.self, accepted);
}

/**
 * Sends a Nack if the ballot is lower than the promised one and the `nack` option is on. A
 * duplicate Prepare gets no reply.
 */
function rejectBallot(
  s: SingleDecreeNodeState,
  b: Ballot,
  nackRule: SingleDecreeRuleId,
  ignoreRule: SingleDecreeRuleId,
  ctx: SingleDecreeMessageContext,
): void {
  const { maxBal } = s.stable;
  const { nack } = ctx.params;
  const sendsNack = ctx.given(nackRule, b < maxBal, { b, maxBal }) && ctx.when(nackRule, nack);
  if (ctx.when(ignoreRule, !sendsNack, { b, maxBal, nack })) return;
  ctx.reply({ type: 'Nack', b, maxBal });
}
