/** Follows the happens-before relation backward through a run's trace. */
import type { NodeId } from '../../engine/protocol';
import type { RunView } from '../../session/types';

/** True if a node runs a handler in this event. */
function isNodeStep({ trace }: RunView, event: number): boolean {
  const kind = trace.kind(event);
  return kind !== 'drop' && kind !== 'arrive' && kind !== 'command';
}

export function getActor({ trace, world }: RunView, event: number): NodeId | null {
  return world.ids[trace.actorOf(event)] ?? null;
}

/** Returns the event that sent the message which this event delivers or drops, if there is one. */
export function findSendingEvent({ trace }: RunView, event: number): number | null {
  const message = trace.messageOf(event);
  return message < 0 ? null : trace.sent(message).sentBy;
}

/**
 * Lists, in order, the steps in [first, last] that happen before event `last`, or before the state
 * that one of `nodes` has at that event. Two conflicting leaders may never have heard of each other,
 * so the past of one event would show only half of the conflict.
 */
export function listCausalPast(
  run: RunView,
  first: number,
  last: number,
  nodes: readonly NodeId[],
): readonly number[] {
  const { trace, world } = run;
  // On each node, the causal past is a prefix of its steps, so its last step represents it.
  const latest = world.ids.map((id) => (nodes.includes(id) ? last : -1));
  if (isNodeStep(run, last)) latest[trace.actorOf(last)] = last;
  const past: number[] = [];
  for (let event = last; event >= first; event--) {
    if (!isNodeStep(run, event) || event > (latest[trace.actorOf(event)] ?? -1)) continue;
    past.push(event);
    const sending = findSendingEvent(run, event);
    const sender = sending === null ? -1 : trace.actorOf(sending);
    if (sending !== null && sender >= 0) latest[sender] = Math.max(latest[sender] ?? -1, sending);
  }
  return past.reverse();
}

/** Lists the steps that led to this one by a chain of messages, from the latest to the earliest. */
export function listMessageChain(run: RunView, event: number): readonly number[] {
  const chain: number[] = [];
  for (let at = findSendingEvent(run, event); at !== null; at = findSendingEvent(run, at)) {
    if (isNodeStep(run, at)) chain.push(at);
  }
  return chain;
}
