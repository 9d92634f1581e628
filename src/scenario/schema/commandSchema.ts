/**
 * Schemas of scenario commands, in documentation order. A command with several forms must use
 * exactly one of them. Node names and algorithm-specific names are validated later, by the semantic
 * and algorithm compatibility checks.
 */
import * as z from 'zod/mini';
import type { ClientOperation, Command } from '../../engine/protocol';
import type { FieldSchema } from './schemaCombinators';
import type { ObjectSchemaFactory } from './sharedSchemas';
import {
  MAX_CLOCK_DRIFT_PPM,
  MAX_COMMANDS,
  MAX_EVENTS_PER_TIMESTAMP,
  MAX_NODES,
  MAX_COMMAND_TARGETS,
  MAX_TIME_MS,
} from '../limits';
import { recordSchema, selectSchemaByValue, listSchema, pairSchema } from './schemaCombinators';
import {
  TIME_BOUNDS,
  POSITIVE_TIME_BOUNDS,
  commandIdSchema,
  booleanSchema,
  nodeIdSchema,
  numberSchema,
  rangeSchema,
  partitionGroupSchema,
  targetsSchema,
  singleLineTextSchema,
  integerSchema,
  enumSchema,
} from './valueSchemas';
import {
  anyJsonSchema,
  createLinkSettingsSchemaFields,
  looseObjectSchema,
  optionalKey,
  messageNameSchema,
} from './sharedSchemas';
import { formatDidYouMeanHint } from '../validation/fuzzyMatch';
import { formatOrList, formatValueForErrorMessage } from '../validation/validationProblems';

/** The kinds of event that a `hold` command can hold back, in documentation order. */
export const HOLDABLE_EVENT_KINDS = ['messages', 'timers', 'writes'] as const;

const label = singleLineTextSchema();
/** A timer's key is often the node that the timer waits for. */
const timerKey = selectSchemaByValue<string>((value) =>
  typeof value === 'number' ? nodeIdSchema : label,
);
const onlyTrue = z.literal(true);

function createCommonFields() {
  return {
    atMs: rangeSchema(TIME_BOUNDS),
    after: optionalKey(integerSchema(0, MAX_EVENTS_PER_TIMESTAMP)),
    id: optionalKey(commandIdSchema),
    origin: optionalKey(enumSchema(['hand'])),
    unsupportedTarget: optionalKey(onlyTrue),
  };
}

/** Returns the keys in `known` that the unvalidated `value` has. */
function getPresentKeys(value: unknown, known: readonly string[]): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  return known.filter((key) => Object.hasOwn(value, key));
}

/** Schema for a command with several mutually exclusive forms, each identified by a key. */
function exactlyOneOf(
  forms: { readonly [key: string]: FieldSchema<Command> },
  problem: string,
  hint: string,
): FieldSchema<Command> {
  const known = Object.keys(forms);
  return selectSchemaByValue<Command>((value, report) => {
    const given = getPresentKeys(value, known);
    return given.length === 1 ? forms[given[0] ?? ''] : report(problem, hint);
  });
}

/** Schema for a command that needs at least one of `keys`. */
function requireAnyKey(
  schema: FieldSchema<Command>,
  keys: readonly string[],
  problem: string,
  hint: string,
): FieldSchema<Command> {
  return selectSchemaByValue<Command>((value, report) =>
    getPresentKeys(value, keys).length > 0 ? schema : report(problem, hint),
  );
}

/**
 * Schemas of commands that inject or clear node and network faults: crashes, pauses, link cuts and
 * message blocks.
 */
function createFaultSchemas(object: ObjectSchemaFactory): {
  readonly [word: string]: FieldSchema<Command>;
} {
  const common = createCommonFields();
  const ends = { from: targetsSchema, to: targetsSchema, oneWay: optionalKey(booleanSchema) };
  const types = {
    types: listSchema(label, 1, MAX_COMMAND_TARGETS, 'message types'),
    from: optionalKey(targetsSchema),
    to: optionalKey(targetsSchema),
  };
  const clock = object({
    ...common,
    do: z.literal('clock'),
    node: targetsSchema,
    ppm: optionalKey(integerSchema(-MAX_CLOCK_DRIFT_PPM, MAX_CLOCK_DRIFT_PPM)),
    jumpMs: optionalKey(numberSchema({ min: -MAX_TIME_MS, max: MAX_TIME_MS, ms: true })),
  });
  return {
    crash: object({
      ...common,
      do: z.literal('crash'),
      node: targetsSchema,
      how: optionalKey(enumSchema(['power'])),
    }),
    restart: object({ ...common, do: z.literal('restart'), node: targetsSchema }),
    wipe: object({
      ...common,
      do: z.literal('wipe'),
      node: targetsSchema,
      keep: optionalKey(listSchema(label, 1, MAX_COMMAND_TARGETS, 'variables')),
    }),
    pause: object({
      ...common,
      do: z.literal('pause'),
      node: targetsSchema,
      forMs: optionalKey(numberSchema(POSITIVE_TIME_BOUNDS)),
      resumeFirst: optionalKey(enumSchema(['timers', 'messages'])),
    }),
    resume: object({ ...common, do: z.literal('resume'), node: targetsSchema }),
    clock: requireAnyKey(
      clock,
      ['ppm', 'jumpMs'],
      'The clock command specifies neither a drift nor a jump.',
      'Add "ppm" (clock drift), "jumpMs" (clock jump), or both.',
    ),
    partition: object({
      ...common,
      do: z.literal('partition'),
      groups: listSchema(partitionGroupSchema, 1, MAX_NODES, 'groups'),
    }),
    heal: object({ ...common, do: z.literal('heal') }),
    cut: object({ ...common, do: z.literal('cut'), ...ends }),
    join: object({ ...common, do: z.literal('join'), ...ends }),
    block: object({ ...common, do: z.literal('block'), ...types }),
    unblock: object({ ...common, do: z.literal('unblock'), ...types }),
  };
}

/**
 * Schemas of commands that act on a single message or timer, send a request to a node, or change
 * settings.
 */
function createRequestSchemas(object: ObjectSchemaFactory): {
  readonly [word: string]: FieldSchema<Command>;
} {
  const common = createCommonFields();
  const one = { message: messageNameSchema, type: optionalKey(label) };
  const put = object({ put: pairSchema(label, 'strings (a key and a value)') });
  const get = object({ get: label });
  const op = selectSchemaByValue<ClientOperation>((value, report) => {
    const given = getPresentKeys(value, ['put', 'get']);
    const hint = 'Use {"put": ["key", "value"]} or {"get": "key"}.';
    if (given.length !== 1) return report('A request must be either a put or a get.', hint);
    return given[0] === 'put' ? put : get;
  });
  return {
    drop: object({ ...common, do: z.literal('drop'), ...one }),
    duplicate: object({ ...common, do: z.literal('duplicate'), ...one }),
    delay: object({
      ...common,
      do: z.literal('delay'),
      ...one,
      byMs: numberSchema(POSITIVE_TIME_BOUNDS),
    }),
    deliver: object({ ...common, do: z.literal('deliver'), ...one }),
    timeout: object({
      ...common,
      do: z.literal('timeout'),
      node: targetsSchema,
      timer: optionalKey(label),
      key: optionalKey(timerKey),
    }),
    request: object({ ...common, do: z.literal('request'), node: targetsSchema, op }),
    act: object({
      ...common,
      do: z.literal('act'),
      node: targetsSchema,
      action: label,
      args: optionalKey(anyJsonSchema),
    }),
    set: createSetSchema(object),
  };
}

/** Schema of the `set` command, which changes all links, selected links, disks or parameters. */
function createSetSchema(object: ObjectSchemaFactory): FieldSchema<Command> {
  const common = { ...createCommonFields(), do: z.literal('set') };
  const rules = createLinkSettingsSchemaFields(object);
  const names = Object.keys(rules);
  const some = <T>(schema: FieldSchema<T>, keys: readonly string[] | null): FieldSchema<T> =>
    selectSchemaByValue<T>((value, report) => {
      const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
      if (!isObject || getPresentKeys(value, keys ?? Object.keys(value)).length > 0) return schema;
      return report(
        'This command does not change any setting.',
        keys === null ? 'Add at least one parameter.' : `Add ${formatOrList(keys)}.`,
      );
    });
  const ends = { from: targetsSchema, to: targetsSchema, oneWay: optionalKey(booleanSchema) };
  return exactlyOneOf(
    {
      network: object({ ...common, network: some(object(rules), names) }),
      link: object({ ...common, link: some(object({ ...ends, ...rules }), names) }),
      disk: object({
        ...common,
        disk: some(
          object({
            node: targetsSchema,
            writeMs: optionalKey(rangeSchema(TIME_BOUNDS)),
            stuck: optionalKey(booleanSchema),
          }),
          ['writeMs', 'stuck'],
        ),
      }),
      params: object({
        ...common,
        node: optionalKey(targetsSchema),
        params: some(recordSchema(label, anyJsonSchema), null),
      }),
    },
    'A "set" command must change exactly one thing: the network, a link, a disk or the parameters.',
    'Use exactly one of "network", "link", "disk" and "params".',
  );
}

/** Schemas of the manual scheduling commands: `hold`, `choose` and `unhold`. */
function createHoldSchemas(object: ObjectSchemaFactory): {
  readonly [word: string]: FieldSchema<Command>;
} {
  const common = createCommonFields();
  const choose = { ...common, do: z.literal('choose') };
  return {
    hold: object({
      ...common,
      do: z.literal('hold'),
      kinds: optionalKey(
        listSchema(enumSchema(HOLDABLE_EVENT_KINDS), 1, HOLDABLE_EVENT_KINDS.length, 'kinds'),
      ),
      nodes: optionalKey(targetsSchema),
    }),
    choose: exactlyOneOf(
      {
        message: object({ ...choose, message: messageNameSchema, type: optionalKey(label) }),
        timer: object({ ...choose, node: targetsSchema, timer: label, key: optionalKey(timerKey) }),
        write: object({ ...choose, node: targetsSchema, write: onlyTrue }),
      },
      'A "choose" command must select exactly one message, timer or disk write.',
      'Use exactly one of "message", "timer" and "write".',
    ),
    unhold: object({ ...common, do: z.literal('unhold') }),
  };
}

function createCommandSchemas(object: ObjectSchemaFactory): {
  readonly [word: string]: FieldSchema<Command>;
} {
  return {
    ...createFaultSchemas(object),
    ...createRequestSchemas(object),
    ...createHoldSchemas(object),
    detect: object({ ...createCommonFields(), do: z.literal('detect') }),
  };
}

/** All valid values of a command's `do` key, in documentation order. */
export const COMMAND_NAMES: readonly string[] = Object.keys(
  createCommandSchemas(looseObjectSchema),
);

export function createCommandListSchema(object: ObjectSchemaFactory): FieldSchema<Command[]> {
  const schemasByName = new Map(Object.entries(createCommandSchemas(object)));
  const commandNames = [...schemasByName.keys()];
  const command = selectSchemaByValue<Command>((value, report) => {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) {
      const hint = 'Example: {"atMs": 1000, "do": "crash", "node": "leader"}.';
      return report(
        `Expected a command object, but found ${formatValueForErrorMessage(value)}.`,
        hint,
      );
    }
    const word: unknown = Reflect.get(value, 'do');
    const schema = typeof word === 'string' ? schemasByName.get(word) : undefined;
    if (schema !== undefined) return schema;
    const problem =
      word === undefined
        ? 'The command has no "do" key.'
        : `Unknown command ${formatValueForErrorMessage(word)}.`;
    const others = `Use a command such as ${formatOrList(commandNames.slice(0, 5))}.`;
    const hint = formatDidYouMeanHint(word, commandNames, others);
    return report(problem, hint, ['do']);
  });
  return listSchema(command, 0, MAX_COMMANDS, 'commands');
}
