/** Flags the events that are more than routine while a run is computed, so that finding them needs no replay. */
import type { Trace } from '../engine/packedTrace';
import type { Algorithm, AnyMessage, EventKind, Fact, Step } from '../engine/protocol';

const NOTABLE_KINDS: ReadonlySet<EventKind> = new Set([
  'start',
  'command',
  'restart',
  'request',
  'act',
]);

/** Returns true if the message, judged by content alone, is traffic that recurs in a healthy cluster. */
export function isRoutineMessage({ presentation }: Algorithm, message: AnyMessage): boolean {
  const describe = presentation.messages[message.type];
  const isRoutine = describe !== undefined && presentation.routine(message);
  if (!isRoutine && !presentation.bookkeeping?.includes(message.type)) return false;
  const shape = describe?.(message).shape;
  return shape !== 'refusal' && (isRoutine || shape !== 'announce');
}

/** `facts` are all facts of the run so far, including the step's. */
export function markNotableEvent(
  algorithm: Algorithm,
  { event, message, effects }: Step,
  facts: readonly Fact[],
  trace: Trace,
): void {
  const isNotable =
    NOTABLE_KINDS.has(event.kind) ||
    facts.at(-1)?.event === event.number ||
    (event.message !== null && message !== null && !isRoutineMessage(algorithm, message)) ||
    effects.some(
      (one) => one.do === 'send' && one.sent >= 0 && !isRoutineMessage(algorithm, one.message),
    );
  if (isNotable) trace.markNotable(event.number);
}
