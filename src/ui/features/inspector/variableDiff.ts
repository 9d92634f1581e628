/**
 * Computes how an event changed a node's variables, and finds the last event that a node handled.
 */
import type { Face, PartState, Step } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';
import { NOTHING, written } from './written';

const BACK_EVENTS = 20_000;

export interface Variable {
  readonly name: string;
  readonly value: string;
  /** The previous value, or null if it is unchanged. A dash if the variable did not exist. */
  readonly was: string | null;
  readonly durable: boolean;
  /** The key of the variable's help text in the algorithm's texts, or empty if there is none. */
  readonly help: string;
}

/** Lists the variables of `now` in order, compared with `before`. Removed variables come last. */
export function variablesOf(
  face: Pick<Face, 'variables'>,
  now: PartState,
  before: PartState | null,
): readonly Variable[] {
  const earlier = new Map(
    before === null ? [] : face.variables(before).map((one) => [one.name, one]),
  );
  const listed: Variable[] = [];
  for (const { name, value, durable, help = '' } of face.variables(now)) {
    const is = written(value);
    const old = earlier.get(name);
    earlier.delete(name);
    const was = old === undefined ? NOTHING : written(old.value);
    listed.push({
      name,
      value: is,
      was: before === null || was === is ? null : was,
      durable,
      help,
    });
  }
  for (const { name, value, durable, help = '' } of earlier.values()) {
    listed.push({ name, value: NOTHING, was: written(value), durable, help });
  }
  return listed;
}

export function changesOf(variables: readonly Variable[]): readonly Variable[] {
  return variables.filter(({ was }) => was !== null);
}

/**
 * Returns the last event before `handled` in which this node ran a handler, or -1 if there is none
 * within the lookback limit.
 */
export function lastEventOf(run: Pick<RunView, 'trace'>, index: number, handled: number): number {
  const { trace } = run;
  for (let event = handled - 1; event >= Math.max(0, handled - BACK_EVENTS); event--) {
    if (trace.actorOf(event) !== index) continue;
    const kind = trace.kind(event);
    if (kind !== 'drop' && kind !== 'arrive') return event;
  }
  return -1;
}

/**
 * Returns a protocol layer's state before a step, or null if the step belongs to another node.
 * Layer 0 is the outermost.
 */
export function beforeOf(step: Step | null, node: string, place = 0): PartState | null {
  if (step === null || step.node !== node) return null;
  return place === 0 ? step.before : (step.within?.before?.[place] ?? null);
}
