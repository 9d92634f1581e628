/**
 * Flags routine messages, and the events that are more than routine, while a run is computed, so that
 * telling them apart needs no replay.
 */
import type { Trace } from '../engine/packedTrace';
import type { Algorithm, AnyMessage, EventKind, Fact, Step } from '../engine/protocol';

const NOTABLE_KINDS: readonly EventKind[] = ['start', 'command', 'restart', 'request', 'act'];

/** Returns true if the message, judged by content alone, is traffic that recurs in a healthy cluster. */
export function isRoutineMessage({ presentation }: Algorithm, message: AnyMessage): boolean {
  const describe = presentation.messages[message.type];
  const isRoutine = describe !== undefined && presentation.routine(message);
  if (!isRoutine && !presentation.bookkeeping?.includes(message.type)) return false;
  const shape = describe?.(message).shape;
  return shape !== 'refusal' && (isRoutine || shape !== 'announce');
}

/** Returns true if all of the step's messages are routine. */
function markRoutineMessages(algorithm: Algorithm, { effects }: Step, trace: Trace): boolean {
  let previous: AnyMessage | undefined;
  let isRoutine = true;
  let areAllRoutine = true;
  for (const effect of effects) {
    if (effect.do !== 'send' || effect.sent < 0) continue;
    // A broadcast sends the same message many times.
    if (effect.message !== previous) isRoutine = isRoutineMessage(algorithm, effect.message);
    previous = effect.message;
    if (isRoutine) trace.markRoutine(effect.sent);
    else areAllRoutine = false;
  }
  return areAllRoutine;
}

/** `facts` are all facts of the run so far, including the step's. */
export function markNotableEvent(
  algorithm: Algorithm,
  step: Step,
  facts: readonly Fact[],
  trace: Trace,
): void {
  const { event, message } = step;
  const sendsOnlyRoutine = markRoutineMessages(algorithm, step, trace);
  const isNotable =
    !sendsOnlyRoutine ||
    facts.at(-1)?.event === event.number ||
    (event.message === null || message === null
      ? NOTABLE_KINDS.includes(event.kind)
      : !trace.isRoutine(event.message));
  if (isNotable) trace.markNotable(event.number);
}
