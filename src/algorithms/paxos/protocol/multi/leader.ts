/**
 * The Multi-Paxos leader: assigns commands to slots using only phase 2, announces chosen values and
 * sends heartbeats. See L. Lamport, "Paxos Made Simple" (2001), section 3. Heartbeats and
 * retransmission are Conclave's additions.
 */
import type { ClientOperation, MessageOf, NodeId } from '../../../../engine/protocol';
import { sliceList } from '../../../../lib/collections/persistentList';
import { createQuorumLeaderFinder, getMajoritySize } from '../../../shared/quorum';
import { sendToAll } from '../messages';
import { recordChosenValue } from './learner';
import type { Ctx, MessageCtx, Messages, MultiState, PendingProposal } from './types';

/** The maximum number of log slots that the leader resends in one batch. */
const MAX_RESEND_BATCH = 32;

function createAccept(s: MultiState, { slot, command }: PendingProposal): MessageOf<Messages> {
  return { type: 'Accept', b: s.ballot, slot, command };
}

/** Sends Accept to all acceptors for the next free slot. */
export function proposeCommand(s: MultiState, command: string | null, ctx: Ctx): void {
  const proposal: PendingProposal = { slot: s.nextSlot, command, from: [] };
  s.nextSlot += 1;
  s.proposals = [...s.proposals, proposal];
  sendToAll(createAccept(s, proposal), ctx);
}

/** Handles a client request. Only the leader can assign it a slot. */
export function onRequest(s: MultiState, op: ClientOperation, ctx: Ctx): void {
  if (!ctx.when('MCR1', s.role === 'leader', { role: s.role })) {
    ctx.rule('MCR2');
    ctx.note(s.leader === null ? 'refused: no leader known' : `refused: ask ${s.leader}`);
    ctx.refuse('notLeader');
    return;
  }
  proposeCommand(s, JSON.stringify(op), ctx);
}

export function onAccepted(s: MultiState, m: Messages['Accepted'], ctx: MessageCtx): void {
  const proposal =
    s.role === 'leader' && m.b === s.ballot
      ? s.proposals.find(({ slot }) => slot === m.slot)
      : undefined;
  const pending = proposal !== undefined;
  if (!ctx.when('MAD1', pending, { role: s.role, pending }) || !pending) {
    ctx.rule('MAD3');
    return;
  }
  const from = addUnique(proposal.from, ctx.from);
  const needed = getMajoritySize(ctx.all.length);
  if (!ctx.when('MAD2', from.length >= needed, { acceptances: from.length, needed })) {
    s.proposals = s.proposals.map((one) => (one === proposal ? { ...one, from } : one));
    return;
  }
  s.proposals = s.proposals.filter((one) => one !== proposal);
  const { slot, command } = proposal;
  recordChosenValue(s, { slot, bal: s.ballot, command });
  ctx.broadcast({ type: 'Chosen', b: s.ballot, slot, command });
}

function addUnique(nodes: readonly NodeId[], node: NodeId): readonly NodeId[] {
  return nodes.includes(node) ? nodes : [...nodes, node];
}

/**
 * Sends a heartbeat, and resends every proposal that was already pending at the previous heartbeat.
 */
export function onHeartbeatDue(s: MultiState, ctx: Ctx): void {
  // The timer can be fired manually on a node that is not the leader.
  if (!ctx.when('MHB1', s.role === 'leader', { role: s.role })) return;
  const overdue = s.proposals.filter(({ slot }) => slot <= s.beatSlot);
  sendHeartbeat(s, ctx);
  if (!ctx.when('MHB2', overdue.length > 0, { overdue: overdue.length })) return;
  for (const proposal of overdue.slice(0, MAX_RESEND_BATCH)) {
    for (const node of ctx.all) {
      if (!proposal.from.includes(node)) ctx.send(node, createAccept(s, proposal));
    }
  }
}

export function sendHeartbeat(s: MultiState, ctx: Ctx): void {
  ctx.setTimer('heartbeat', ctx.params.heartbeatUs);
  s.beatSlot = s.nextSlot - 1;
  s.beatLedger = s.stable.ledger.length;
  ctx.broadcast({ type: 'Heartbeat', b: s.ballot, chosen: s.beatLedger });
}

/**
 * Sends a lagging follower the values that it is missing. Only values chosen before the last
 * heartbeat are sent.
 */
export function onHeartbeatReply(
  s: MultiState,
  m: Messages['HeartbeatReply'],
  ctx: MessageCtx,
): void {
  const { role, ballot, beatLedger } = s;
  if (ctx.when('MHR3', role !== 'leader' || m.b !== ballot, { role, b: m.b, ballot })) return;
  if (ctx.when('MHR1', m.chosen >= beatLedger, { chosen: m.chosen, beatLedger })) return;
  ctx.rule('MHR2');
  const upTo = Math.min(m.chosen + MAX_RESEND_BATCH, beatLedger);
  sliceList(s.stable.ledger, m.chosen, upTo).forEach(({ bal, command }, i) => {
    ctx.reply({ type: 'Chosen', b: bal, slot: m.chosen + 1 + i, command });
  });
}

/** Finds the leader that can still get a command chosen, and its ballot. */
export const findLeaderWithQuorum = createQuorumLeaderFinder({
  leads: (state) => {
    const { role, ballot } = state as MultiState;
    return role === 'leader' ? ballot : null;
  },
  agreedTo: (state) => (state as MultiState).stable.maxBal,
});
