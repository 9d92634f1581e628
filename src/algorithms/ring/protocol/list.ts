/**
 * The circulating list election: every live node appends itself to a list, and the initiator picks
 * the top-ranked node when the list returns. A. Tanenbaum, M. van Steen, "Distributed Systems",
 * ring election, based on G. Le Lann, "Distributed systems: towards a formal approach", 1977.
 */
import { giveWay, run, settle } from './leading';
import { best } from './order';
import { acknowledge, isNew, passOn, receive, send } from './passing';
import type {
  ListCoordinator,
  ListElection,
  RingContext,
  RingMessageContext,
  RingState,
} from './types';

/** Sends the successor a list that contains only this node. */
export function begin(s: RingState, why: string, ctx: RingContext): void {
  ctx.rule('LI1');
  run(s, why, ctx);
  send(s, { type: 'ELECTION', initiator: ctx.self, list: [ctx.self] }, 'right', ctx);
}

export function onElection(s: RingState, m: ListElection, ctx: RingMessageContext): void {
  const { initiator, list } = m;
  acknowledge(m, ctx);
  // Discard a list that has skipped its crashed or slow initiator, because no other node can
  // complete that election.
  if (
    ctx.given('LI4', initiator !== ctx.self, { initiator }) &&
    ctx.when('LI4', list.includes(ctx.self), { members: list })
  )
    return;
  if (!isNew(s, m, ctx)) return;
  if (ctx.when('LI3', initiator === ctx.self, { initiator })) {
    const leader = best(list, ctx);
    s.members = list;
    settle(s, leader, leader === ctx.self ? 'best' : 'counted', ctx);
    send(s, { type: 'COORDINATOR', initiator, leader, list }, 'right', ctx);
    return;
  }
  ctx.rule('LI2');
  if (s.status !== 'running') giveWay(s, 'asked', ctx);
  passOn(s, { type: 'ELECTION', initiator, list: [...list, ctx.self] }, m, 'right', ctx);
}

export function onCoordinator(s: RingState, m: ListCoordinator, ctx: RingMessageContext): void {
  if (!receive(s, m, ctx)) return;
  const { initiator, leader, list } = m;
  if (ctx.when('LI6', initiator === ctx.self, { initiator })) return;
  ctx.rule('LI5');
  s.members = list;
  settle(s, leader, leader === ctx.self ? 'best' : 'announced', ctx);
  passOn(s, { type: 'COORDINATOR', initiator, leader, list }, m, 'right', ctx);
}
