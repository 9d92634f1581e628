/**
 * Finds the events of a run that match a JSON condition such as `{ "when": "seated", "node": ["n1",
 * "n2"], "nth": 2 }`. Used to wait for events and to evaluate runs. `EVENT_CONDITIONS` lists the
 * supported kinds.
 */
import type { NodeId } from '../engine/protocol';
import { usOf } from '../scenario/assemble';
import type { Condition } from '../scenario/types';
import { INSTANTS } from './instants';
import type { Looked } from './instants';
import type { RunView } from './types';

export type { Condition };

/** A condition and the event that matched it. */
export interface Met {
  readonly condition: Condition;
  readonly event: number;
}

/**
 * Returns the first event in [from, to) that matches any condition; ties go to the first condition
 * listed. `nth` counts from event `since`.
 */
export function firstMet(
  run: Looked,
  conditions: readonly Condition[],
  from: number,
  to: number,
  since = 0,
): Met | null {
  let best: Met | null = null;
  for (const condition of conditions) {
    const event = eventOf(run, condition, from, best?.event ?? to, since);
    if (event >= 0) best = { condition, event };
  }
  return best;
}

/** Returns the nodes that a condition names, or null if it matches any node. */
export function nodesOf({ node }: Pick<Condition, 'node'>): readonly NodeId[] | null {
  if (node === undefined) return null;
  return typeof node === 'string' ? [node] : node;
}

function eventOf(
  run: Looked,
  condition: Condition,
  from: number,
  to: number,
  since: number,
): number {
  const { when, type = '', rule = '', nth, afterMs = 0 } = condition;
  const wanted = { nodes: nodesOf(condition), type, rule };
  const early = afterMs > 0 ? run.trace.countAt(usOf(afterMs) - 1) : 0;
  const next = (given: number, end: number): number => {
    const first = Math.max(given, early);
    return first < end ? INSTANTS[when].find(run, wanted, first, end) : -1;
  };
  let event = next(from, to);
  if (nth === undefined || event < 0) return event;
  let count = 1;
  for (let one = next(since, event); one >= 0; one = next(one + 1, event)) count++;
  for (; event >= 0 && count < nth; count++) event = next(event + 1, to);
  return count === nth ? event : -1;
}

/**
 * True if the condition can match in this run: the named nodes, message type and rule exist, and
 * the algorithm has such events.
 */
export function fits(run: Pick<RunView, 'algorithm' | 'world'>, condition: Condition): boolean {
  const { when, type, rule } = condition;
  if (nodesOf(condition)?.some((id) => !run.world.ids.includes(id)) === true) return false;
  if (INSTANTS[when].happens?.(run) === false) return false;
  if (rule !== undefined && !run.algorithm.rules.some(({ id }) => id === rule)) return false;
  return type === undefined || Object.hasOwn(run.algorithm.face.messages, type);
}
