/**
 * The circulating list election: every live node appends itself to a list, and the initiator picks
 * the top-ranked node when the list returns. A. Tanenbaum, M. van Steen, "Distributed Systems",
 * ring election, based on G. Le Lann, "Distributed systems: towards a formal approach", 1977.
 */
import { defineLayer } from '../../../sdk/defineLayer';
import { onPing, onPong } from '../../shared/pingFailureDetector';
import {
  sendAck,
  recordIfNew,
  forward,
  acknowledgeAndDeduplicate,
  onAck,
  originate,
} from './forwarding';
import { findTopRanked } from './ids';
import { createRecoveringLifecycle } from './lifecycle';
import { LIST_SCHEMAS } from './messages';
import { becomeRelay, becomeCandidate, adoptLeader } from './roles';
import type { ListMessages as Messages, RingContext, RingMessageContext, State } from './types';

/** Sends the successor a list that contains only this node. */
function startElection(s: State, why: string, ctx: RingContext): void {
  ctx.rule('LI1');
  becomeCandidate(s, why, ctx);
  originate(s, { type: 'ELECTION', initiator: ctx.self, list: [ctx.self] }, ctx);
}

function onElection(s: State, m: Messages['ELECTION'], ctx: RingMessageContext): void {
  const { initiator, list } = m;
  sendAck(m, ctx);
  // Discard the list if it was forwarded past the node that started the election. That node is
  // crashed or slow, and no other node can complete its election.
  if (
    ctx.given('LI4', initiator !== ctx.self, { initiator }) &&
    ctx.when('LI4', list.includes(ctx.self), { members: list })
  )
    return;
  if (!recordIfNew(s, m, ctx)) return;
  if (ctx.when('LI3', initiator === ctx.self, { initiator })) {
    const leader = findTopRanked(list, ctx);
    s.members = list;
    adoptLeader(s, leader, leader === ctx.self ? 'best' : 'counted', ctx);
    originate(s, { type: 'COORDINATOR', initiator, leader, list }, ctx);
    return;
  }
  ctx.rule('LI2');
  if (s.status !== 'running') becomeRelay(s, 'asked', ctx);
  forward(s, { type: 'ELECTION', initiator, list: [...list, ctx.self] }, m, ctx);
}

function onCoordinator(s: State, m: Messages['COORDINATOR'], ctx: RingMessageContext): void {
  if (!acknowledgeAndDeduplicate(s, m, ctx)) return;
  const { initiator, leader, list } = m;
  if (ctx.when('LI6', initiator === ctx.self, { initiator })) return;
  ctx.rule('LI5');
  s.members = list;
  adoptLeader(s, leader, leader === ctx.self ? 'best' : 'announced', ctx);
  forward(s, { type: 'COORDINATOR', initiator, leader, list }, m, ctx);
}

export const circulatingList = defineLayer({
  ...createRecoveringLifecycle(startElection),
  messages: LIST_SCHEMAS,
  onMessage: {
    ELECTION: onElection,
    COORDINATOR: onCoordinator,
    ACK: onAck,
    PING: onPing,
    PONG: onPong,
  },
});
