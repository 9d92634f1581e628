/**
 * Schema fields for conditions that match an event, including the event that a scenario highlights
 * (`point`).
 */
import type { EventCondition, EventConditionName } from '../../engine/protocol';
import { selectSchemaByValue, listSchema } from './schemaCombinators';
import type { FieldSchema } from './schemaCombinators';
import {
  TIME_BOUNDS,
  nodeIdSchema,
  numberSchema,
  paragraphSchema,
  singleLineTextSchema,
  integerSchema,
  enumSchema,
} from './valueSchemas';
import { MAX_NODES, MAX_DOCUMENT_INTEGER, MAX_SENTENCE_CODE_POINTS } from '../limits';
import { optionalKey } from './sharedSchemas';
import { formatValueForErrorMessage } from '../validation/validationProblems';

/**
 * The extra keys of each event condition: true means required, false optional, and absent not
 * allowed.
 */
const CONDITION_KEYS: Readonly<
  Record<EventConditionName, { readonly type?: boolean; readonly rule?: true }>
> = {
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
  waits: { type: false },
  applies: { rule: true },
};

export const EVENT_CONDITION_NAMES = Object.keys(CONDITION_KEYS) as readonly EventConditionName[];

/** Returns whether a condition accepts a message `type`, and whether it requires a `rule`. */
export function getSupportedEventConditionKeys(when: EventConditionName): {
  readonly type: boolean;
  readonly rule: boolean;
} {
  const { type, rule } = CONDITION_KEYS[when];
  return { type: type !== undefined, rule: rule === true };
}

export const nodeOrNodeListSchema = selectSchemaByValue<NonNullable<EventCondition['node']>>(
  (value) =>
    Array.isArray(value)
      ? listSchema(nodeIdSchema, 1, MAX_NODES, 'nodes')
      : (nodeIdSchema as FieldSchema<string>),
);

export const eventConditionSchemaFields = {
  when: enumSchema(EVENT_CONDITION_NAMES),
  node: optionalKey(nodeOrNodeListSchema),
  type: optionalKey(singleLineTextSchema()),
  rule: optionalKey(singleLineTextSchema()),
  nth: optionalKey(integerSchema(1, MAX_DOCUMENT_INTEGER)),
  afterMs: optionalKey(numberSchema(TIME_BOUNDS)),
};

export const highlightSchemaFields = {
  ...eventConditionSchemaFields,
  say: optionalKey(paragraphSchema(MAX_SENTENCE_CODE_POINTS)),
};

/** Reports that an event condition lacks a required key, or has a key that it does not accept. */
export interface ConditionKeyProblem {
  readonly key: 'type' | 'rule';
  readonly problem: string;
  readonly hint: string;
}

export function findEventConditionKeyProblem(
  condition: EventCondition,
): ConditionKeyProblem | null {
  const supported = CONDITION_KEYS[condition.when];
  for (const key of ['type', 'rule'] as const) {
    const what = key === 'type' ? 'message type' : 'rule';
    const isGiven = condition[key] !== undefined;
    if (supported[key] === true && !isGiven) {
      const problem = `The condition ${formatValueForErrorMessage(condition.when)} requires a ${what}.`;
      return { key, problem, hint: `Add "${key}", or use a different condition.` };
    }
    if (supported[key] === undefined && isGiven) {
      const problem = `The condition ${formatValueForErrorMessage(condition.when)} does not take a ${what}.`;
      return { key, problem, hint: 'Remove this key.' };
    }
  }
  return null;
}
