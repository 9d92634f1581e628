/**
 * The circulating list election: every live node appends itself to a list, and the initiator picks
 * the top-ranked node when the list returns. A. Tanenbaum, M. van Steen, "Distributed Systems",
 * ring election, based on G. Le Lann, "Distributed systems: towards a formal approach", 1977.
 */
import { becomeRelay, becomeCandidate, adoptLeader } from './roleTransitions';
import { findTopRankedNode } from './topology';
import {
  sendAck,
  recordMessageIfUnseen,
  forwardMessage,
  acknowledgeAndDeduplicate,
  sendNewRingMessage,
} from './messageForwarding';
import type {
  ListCoordinatorMessage,
  ListElectionMessage,
  RingHandlerContext,
  RingMessageContext,
  RingNodeState,
} from './types';

/** Sends the successor a list that contains only this node. */
export function startElection(s: RingNodeState, why: string, ctx: RingHandlerContext): void {
  ctx.rule('LI1');
  becomeCandidate(s, why, ctx);
  sendNewRingMessage(s, { type: 'ELECTION', initiator: ctx.self, list: [ctx.self] }, 'right', ctx);
}

export function onElectionMessage(
  s: RingNodeState,
  m: ListElectionMessage,
  ctx: RingMessageContext,
): void {
  const { initiator, list } = m;
  sendAck(m, ctx);
  // Discard the list if it was forwarded past the node that started the election. That node is
  // crashed or slow, and no other node can complete its election.
  if (
    ctx.given('LI4', initiator !== ctx.self, { initiator }) &&
    ctx.when('LI4', list.includes(ctx.self), { members: list })
  )
    return;
  if (!recordMessageIfUnseen(s, m, ctx)) return;
  if (ctx.when('LI3', initiator === ctx.self, { initiator })) {
    const leader = findTopRankedNode(list, ctx);
    s.members = list;
    adoptLeader(s, leader, leader === ctx.self ? 'best' : 'counted', ctx);
    sendNewRingMessage(s, { type: 'COORDINATOR', initiator, leader, list }, 'right', ctx);
    return;
  }
  ctx.rule('LI2');
  if (s.status !== 'running') becomeRelay(s, 'asked', ctx);
  forwardMessage(s, { type: 'ELECTION', initiator, list: [...list, ctx.self] }, m, 'right', ctx);
}

export function onCoordinatorMessage(
  s: RingNodeState,
  m: ListCoordinatorMessage,
  ctx: RingMessageContext,
): void {
  if (!acknowledgeAndDeduplicate(s, m, ctx)) return;
  const { initiator, leader, list } = m;
  if (ctx.when('LI6', initiator === ctx.self, { initiator })) return;
  ctx.rule('LI5');
  s.members = list;
  adoptLeader(s, leader, leader === ctx.self ? 'best' : 'announced', ctx);
  forwardMessage(s, { type: 'COORDINATOR', initiator, leader, list }, m, 'right', ctx);
}
