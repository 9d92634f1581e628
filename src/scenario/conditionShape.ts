/** Schema fields for event conditions and for a scenario's highlight (`point`). */
import type { Condition, InstantName } from './types';
import { either } from './field';
import type { Field } from './field';
import { TIME, nodeId, numberIn, textOf, wholeIn, wordOf } from './fields';
import { NODES_MAX, ORDINAL_MAX, SENTENCE_POINTS_MAX } from './limits';
import { listOf } from './field';
import { maybe } from './linkShape';
import { quote } from './problems';

/**
 * The extra keys of each event condition: true means required, false optional, and absent not
 * allowed.
 */
const ASKS: Readonly<Record<InstantName, { readonly type?: boolean; readonly rule?: true }>> = {
  grants: {},
  stands: {},
  seated: {},
  unseated: {},
  election: {},
  rivals: {},
  broken: {},
  crashes: {},
  acts: {},
  delivered: { type: true },
  lost: { type: false },
  applies: { rule: true },
};

export const INSTANT_WORDS = Object.keys(ASKS) as readonly InstantName[];

/** Returns whether a condition accepts a message `type`, and whether it requires a `rule`. */
export function asksOf(when: InstantName): { readonly type: boolean; readonly rule: boolean } {
  const { type, rule } = ASKS[when];
  return { type: type !== undefined, rule: rule === true };
}

export const someNodes = either<NonNullable<Condition['node']>>((value) =>
  Array.isArray(value) ? listOf(nodeId, 1, NODES_MAX, 'nodes') : (nodeId as Field<string>),
);

export const conditionFields = {
  when: wordOf(INSTANT_WORDS),
  node: maybe(someNodes),
  type: maybe(textOf()),
  rule: maybe(textOf()),
  nth: maybe(wholeIn(1, ORDINAL_MAX)),
  afterMs: maybe(numberIn(TIME)),
};

export const pointFields = { ...conditionFields, say: maybe(textOf(SENTENCE_POINTS_MAX)) };

/** A `type` or `rule` key that a condition requires but lacks, or has but does not accept. */
export interface Misfit {
  readonly key: 'type' | 'rule';
  readonly problem: string;
  readonly hint: string;
}

export function misfitOf(condition: Condition): Misfit | null {
  const asks = ASKS[condition.when];
  for (const key of ['type', 'rule'] as const) {
    const what = key === 'type' ? 'message type' : 'rule';
    const isGiven = condition[key] !== undefined;
    if (asks[key] === true && !isGiven) {
      const problem = `The condition ${quote(condition.when)} requires a ${what}.`;
      return { key, problem, hint: `Add "${key}", or use a different condition.` };
    }
    if (asks[key] === undefined && isGiven) {
      const problem = `The condition ${quote(condition.when)} does not take a ${what}.`;
      return { key, problem, hint: 'Remove this key.' };
    }
  }
  return null;
}
