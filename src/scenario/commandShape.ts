/**
 * Schemas of scenario commands, in documentation order. A command with several forms must use
 * exactly one of them. Node names and algorithm-specific names are validated later, by the semantic
 * and algorithm compatibility checks.
 */
import * as z from 'zod/mini';
import type { Op } from '../engine/protocol';
import type { Command } from './types';
import type { Field } from './field';
import type { ObjectMaker } from './linkShape';
import {
  CLOCK_PPM_MAX,
  COMMANDS_MAX,
  INSTANT_EVENTS_MAX,
  NODES_MAX,
  TARGETS_MAX,
  TIME_MS_MAX,
} from './limits';
import { byKey, either, listOf, pairOf } from './field';
import {
  TIME,
  TIME_NOT_ZERO,
  commandId,
  flag,
  numberIn,
  rangeIn,
  targetList,
  targets,
  textOf,
  wholeIn,
  wordOf,
} from './fields';
import { anyJson, linkRules, loosely, maybe, messageName } from './linkShape';
import { askNearest } from './nearest';
import { oneOf, quote } from './problems';

/** The kinds of event that a `hold` command can hold back, in documentation order. */
export const HELD_KINDS = ['messages', 'timers', 'writes'] as const;

const label = textOf();
const onlyTrue = z.literal(true);

function whenOf() {
  return {
    atMs: rangeIn(TIME),
    after: maybe(wholeIn(0, INSTANT_EVENTS_MAX)),
    id: maybe(commandId),
    origin: maybe(wordOf(['hand'])),
    unsupportedTarget: maybe(onlyTrue),
  };
}

/** Returns the keys in `known` that the unvalidated `value` has. */
function keysOf(value: unknown, known: readonly string[]): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  return known.filter((key) => Object.hasOwn(value, key));
}

/** Schema for a command with several mutually exclusive forms, each identified by a key. */
function oneWay(
  ways: { readonly [key: string]: Field<Command> },
  problem: string,
  hint: string,
): Field<Command> {
  const known = Object.keys(ways);
  return either<Command>((value, say) => {
    const given = keysOf(value, known);
    return given.length === 1 ? ways[given[0] ?? ''] : say(problem, hint);
  });
}

/** Schema for a command that needs at least one of `keys`. */
function atLeast(
  schema: Field<Command>,
  keys: readonly string[],
  problem: string,
  hint: string,
): Field<Command> {
  return either<Command>((value, say) =>
    keysOf(value, keys).length > 0 ? schema : say(problem, hint),
  );
}

/**
 * Schemas of commands that inject or clear node and network faults: crashes, pauses, link cuts and
 * message blocks.
 */
function faults(object: ObjectMaker): { readonly [word: string]: Field<Command> } {
  const when = whenOf();
  const ends = { from: targets, to: targets, oneWay: maybe(flag) };
  const types = {
    types: listOf(label, 1, TARGETS_MAX, 'message types'),
    from: maybe(targets),
    to: maybe(targets),
  };
  const clock = object({
    ...when,
    do: z.literal('clock'),
    node: targets,
    ppm: maybe(wholeIn(-CLOCK_PPM_MAX, CLOCK_PPM_MAX)),
    jumpMs: maybe(numberIn({ min: -TIME_MS_MAX, max: TIME_MS_MAX, ms: true })),
  });
  return {
    crash: object({
      ...when,
      do: z.literal('crash'),
      node: targets,
      how: maybe(wordOf(['power'])),
    }),
    restart: object({ ...when, do: z.literal('restart'), node: targets }),
    wipe: object({
      ...when,
      do: z.literal('wipe'),
      node: targets,
      keep: maybe(listOf(label, 1, TARGETS_MAX, 'variables')),
    }),
    pause: object({
      ...when,
      do: z.literal('pause'),
      node: targets,
      forMs: maybe(numberIn(TIME_NOT_ZERO)),
      resumeFirst: maybe(wordOf(['timers', 'messages'])),
    }),
    resume: object({ ...when, do: z.literal('resume'), node: targets }),
    clock: atLeast(
      clock,
      ['ppm', 'jumpMs'],
      'The clock command specifies neither a drift nor a jump.',
      'Add "ppm" (clock drift), "jumpMs" (clock jump), or both.',
    ),
    partition: object({
      ...when,
      do: z.literal('partition'),
      groups: listOf(targetList, 1, NODES_MAX, 'groups'),
    }),
    heal: object({ ...when, do: z.literal('heal') }),
    cut: object({ ...when, do: z.literal('cut'), ...ends }),
    join: object({ ...when, do: z.literal('join'), ...ends }),
    block: object({ ...when, do: z.literal('block'), ...types }),
    unblock: object({ ...when, do: z.literal('unblock'), ...types }),
  };
}

/**
 * Schemas of commands that act on a single message or timer, send a request to a node, or change
 * settings.
 */
function requests(object: ObjectMaker): { readonly [word: string]: Field<Command> } {
  const when = whenOf();
  const one = { message: messageName, type: maybe(label) };
  const put = object({ put: pairOf(label, 'strings (a key and a value)') });
  const get = object({ get: label });
  const op = either<Op>((value, say) => {
    const given = keysOf(value, ['put', 'get']);
    const hint = 'Use {"put": ["key", "value"]} or {"get": "key"}.';
    if (given.length !== 1) return say('A request must be either a put or a get.', hint);
    return given[0] === 'put' ? put : get;
  });
  return {
    drop: object({ ...when, do: z.literal('drop'), ...one }),
    duplicate: object({ ...when, do: z.literal('duplicate'), ...one }),
    delay: object({ ...when, do: z.literal('delay'), ...one, byMs: numberIn(TIME_NOT_ZERO) }),
    deliver: object({ ...when, do: z.literal('deliver'), ...one }),
    timeout: object({
      ...when,
      do: z.literal('timeout'),
      node: targets,
      timer: maybe(label),
      key: maybe(label),
    }),
    request: object({ ...when, do: z.literal('request'), node: targets, op }),
    act: object({
      ...when,
      do: z.literal('act'),
      node: targets,
      action: label,
      args: maybe(anyJson),
    }),
    set: setting(object),
  };
}

/** Schema of the `set` command, which changes all links, selected links, disks or parameters. */
function setting(object: ObjectMaker): Field<Command> {
  const when = { ...whenOf(), do: z.literal('set') };
  const rules = linkRules(object);
  const names = Object.keys(rules);
  const some = <T>(schema: Field<T>, keys: readonly string[] | null): Field<T> =>
    either<T>((value, say) => {
      const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
      if (!isObject || keysOf(value, keys ?? Object.keys(value)).length > 0) return schema;
      return say(
        'This command does not change any setting.',
        keys === null ? 'Add at least one parameter.' : `Add ${oneOf(keys)}.`,
      );
    });
  const ends = { from: targets, to: targets, oneWay: maybe(flag) };
  return oneWay(
    {
      network: object({ ...when, network: some(object(rules), names) }),
      link: object({ ...when, link: some(object({ ...ends, ...rules }), names) }),
      disk: object({
        ...when,
        disk: some(object({ node: targets, writeMs: maybe(rangeIn(TIME)), stuck: maybe(flag) }), [
          'writeMs',
          'stuck',
        ]),
      }),
      params: object({ ...when, params: some(byKey(label, anyJson), null) }),
    },
    'A "set" command must change exactly one thing: the network, a link, a disk or the parameters.',
    'Use exactly one of "network", "link", "disk" and "params".',
  );
}

/** Schemas of the manual scheduling commands: `hold`, `choose` and `unhold`. */
function holding(object: ObjectMaker): { readonly [word: string]: Field<Command> } {
  const when = whenOf();
  const choose = { ...when, do: z.literal('choose') };
  return {
    hold: object({
      ...when,
      do: z.literal('hold'),
      kinds: maybe(listOf(wordOf(HELD_KINDS), 1, HELD_KINDS.length, 'kinds')),
      nodes: maybe(targets),
    }),
    choose: oneWay(
      {
        message: object({ ...choose, message: messageName, type: maybe(label) }),
        timer: object({ ...choose, node: targets, timer: label, key: maybe(label) }),
        write: object({ ...choose, node: targets, write: onlyTrue }),
      },
      'A "choose" command must select exactly one message, timer or disk write.',
      'Use exactly one of "message", "timer" and "write".',
    ),
    unhold: object({ ...when, do: z.literal('unhold') }),
  };
}

function deeds(object: ObjectMaker): { readonly [word: string]: Field<Command> } {
  return { ...faults(object), ...requests(object), ...holding(object) };
}

/** All valid values of a command's `do` key, in documentation order. */
export const COMMAND_WORDS: readonly string[] = Object.keys(deeds(loosely));

export function commands(object: ObjectMaker): Field<Command[]> {
  const byWord = new Map(Object.entries(deeds(object)));
  const words = [...byWord.keys()];
  const command = either<Command>((value, say) => {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) {
      const hint = 'Example: {"atMs": 1000, "do": "crash", "node": "leader"}.';
      return say(`Expected a command object, but found ${quote(value)}.`, hint);
    }
    const word: unknown = Reflect.get(value, 'do');
    const schema = typeof word === 'string' ? byWord.get(word) : undefined;
    if (schema !== undefined) return schema;
    const problem =
      word === undefined ? 'The command has no "do" key.' : `Unknown command ${quote(word)}.`;
    const others = `Use a command such as ${oneOf(words.slice(0, 5))}.`;
    const hint = askNearest(word, words, others);
    return say(problem, hint, ['do']);
  });
  return listOf(command, 0, COMMANDS_MAX, 'commands');
}
