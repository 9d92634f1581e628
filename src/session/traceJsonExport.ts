/**
 * Converts a run to JSON Lines records, one per event, with its node, cause and effects. Times are
 * in milliseconds. A record contains only information known at that time.
 */
import type { AnyMessage, StepEffect, EventKind, Micros, NodeId } from '../engine/protocol';
import type { RunView } from './types';

function toMs(us: Micros): number {
  return us / 1000;
}

/** Returns a message's name, endpoints, type and fields. */
function toMessageJson(run: RunView, sent: number, message: AnyMessage | null): object {
  const { name, from, to, type } = run.trace.sent(sent);
  const { type: _, ...fields } = message ?? { type };
  return { name, from, to, type, fields };
}

function toEffectJson(run: RunView, effect: StepEffect): object {
  switch (effect.do) {
    case 'send':
      // A node's message to itself uses no link and has no name.
      return effect.sent < 0
        ? { do: 'send', to: effect.to, message: effect.message }
        : { do: 'send', message: toMessageJson(run, effect.sent, effect.message) };
    case 'setTimer':
      return { do: 'setTimer', name: effect.name, key: effect.key, ms: toMs(effect.us) };
    case 'persist':
      return { do: 'persist', writeMs: toMs(effect.writeUs) };
    default:
      return effect;
  }
}

/** One event of an exported trace, with its node, cause and effects. */
export interface TraceEvent {
  readonly event: number;
  readonly atMs: number;
  readonly kind: EventKind;
  readonly node?: NodeId;
  readonly message?: object;
  readonly timer?: { readonly part: string; readonly name: string; readonly key: string };
  readonly command?: number;
  readonly effects: readonly object[];
}

function toTraceEvent(run: RunView, event: number): TraceEvent {
  const { record, step } = { record: run.trace.event(event), step: run.step(event) };
  return {
    event,
    atMs: toMs(record.us),
    kind: record.kind,
    ...(record.actor !== null && { node: record.actor }),
    ...(record.message !== null && { message: toMessageJson(run, record.message, step.message) }),
    ...(record.timer !== null && { timer: record.timer }),
    ...(record.command !== null && { command: record.command }),
    effects: step.effects.map((effect) => toEffectJson(run, effect)),
  };
}

/** Yields the events in [from, to) in order; by default, all events. */
export function* iterateTraceEvents(
  run: RunView,
  from = 0,
  to = run.trace.length,
): Generator<TraceEvent> {
  for (let event = from; event < to; event++) yield toTraceEvent(run, event);
}
