/**
 * Finds the first event at which two supposedly identical runs differ, and describes it in both. It
 * compares trace hashes, so it detects any difference that the hash covers.
 */
import { Kernel } from '../../engine/kernel';
import type { StepEffect, Step } from '../../engine/protocol';
import type { RunSpec } from '../../engine/types/runSpec';
import { Trace } from '../../engine/packedTrace';
import { formatExactTime } from '../../lib/textFormats';
import type { TraceView } from '../types';

/** A run that can be compared with another. */
export interface ComparableRun {
  /** Number of events computed so far. */
  readonly events: number;
  /** Returns the trace hash after the given number of events. */
  hashAt(events: number): string;
  /** Describes an event and its effects in one line. */
  describeEvent(event: number): string;
}

/** The first event that differs. */
export interface RunDivergence {
  readonly event: number;
  /** The first run's description of the event. Null if that run had already ended. */
  readonly a: string | null;
  readonly b: string | null;
}

/**
 * An event-by-event record of a run. Plain data, so that it can come from another JavaScript
 * engine.
 */
export interface RecordedRun {
  /** Hash after 0, 1, 2 ... events. */
  readonly hashes: readonly string[];
  /** A one-line description of each event. */
  readonly lines: readonly string[];
}

function formatTimerName(name: string, key: string): string {
  return key === '' ? name : `${name} ${key}`;
}

/**
 * Describes an effect that contributes to the hash. Returns null for rules, notes and other
 * unhashed effects.
 */
function formatEffect(effect: StepEffect): string | null {
  switch (effect.do) {
    case 'send': {
      const { type, ...fields } = effect.message;
      return `sends ${type} to ${effect.to} ${JSON.stringify(fields)}`;
    }
    case 'setTimer':
      return `sets timer ${formatTimerName(effect.name, effect.key)} for ${formatExactTime(effect.us)}`;
    case 'persist':
      return 'writes to disk';
    case 'becomes':
      return `becomes ${effect.role}`;
    case 'believes':
      return `sets its leader to ${effect.leader ?? 'none'} (${effect.attempt ?? 'no term'})`;
    default:
      return null;
  }
}

function formatEvent({ event }: Step, trace: TraceView): string {
  const { kind, message, timer, command } = event;
  if (message !== null) {
    const { name, type } = trace.sent(message);
    return `${kind} ${name} ${type}`;
  }
  if (timer !== null) return `${kind} ${formatTimerName(timer.name, timer.key)}`;
  return command === null ? kind : `${kind} ${command}`;
}

/** Formats a step as one line: time, node, event and effects. */
function formatStep(step: Step, trace: TraceView): string {
  const effects = step.effects.map(formatEffect).filter((text) => text !== null);
  const who = step.node === null ? '' : `${step.node} `;
  const did = effects.length === 0 ? 'nothing' : effects.join(', ');
  return `${formatExactTime(step.event.us)} ${who}${formatEvent(step, trace)}: ${did}`;
}

/** Runs to the end, or for at most `eventsMax` events, and records each hash and step. */
export function recordRunHashes(spec: RunSpec, eventsMax = Infinity): RecordedRun {
  const kernel = new Kernel(spec);
  const trace = new Trace(spec.actors.map(({ id }) => id));
  const lines: string[] = [];
  const hashes = [kernel.hash()];
  // Format each step immediately, because its world view changes with the next event.
  const onStep = (step: Step): void => void lines.push(formatStep(step, trace));
  kernel.observe({ trace, facts: null, onStep });
  while (kernel.events < eventsMax && kernel.step()) hashes.push(kernel.hash());
  return { hashes, lines };
}

export function toComparableRecording({ hashes, lines }: RecordedRun): ComparableRun {
  return {
    events: lines.length,
    hashAt: (events) => hashes[events] ?? '',
    describeEvent: (event) => lines[event] ?? '',
  };
}

/**
 * Returns the first event at which two runs differ, or null if they are identical and equally long.
 */
export function findFirstDivergence(a: ComparableRun, b: ComparableRun): RunDivergence | null {
  const shared = Math.min(a.events, b.events);
  const isSame = (events: number): boolean => a.hashAt(events) === b.hashAt(events);
  let event = shared;
  if (isSame(shared)) {
    if (a.events === b.events) return null;
  } else {
    // Once two rolling hashes differ they stay different, so binary search works.
    let same = -1;
    let differs = shared;
    while (differs - same > 1) {
      const middle = Math.floor((same + differs) / 2);
      if (isSame(middle)) same = middle;
      else differs = middle;
    }
    event = Math.max(0, differs - 1);
  }
  const describeEventIn = (run: ComparableRun): string | null =>
    event < run.events ? run.describeEvent(event) : null;
  return { event, a: describeEventIn(a), b: describeEventIn(b) };
}

export function formatRunDivergence({ event, a, b }: RunDivergence): string {
  return `The runs first differ at event ${event}.\n  first:  ${a ?? 'already ended'}\n  second: ${b ?? 'already ended'}`;
}
