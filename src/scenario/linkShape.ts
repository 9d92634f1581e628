/**
 * Building blocks shared by the scenario and command schemas: strict and loose object factories,
 * and schemas for network link names, link settings and message names.
 */
import * as z from 'zod/mini';
import type { Json } from '../engine/protocol';
import type { Delay, LinkRules } from './types';
import type { Field } from './field';
import { MESSAGES_MAX } from './limits';
import { either, field } from './field';
import { TIME_NOT_ZERO, flag, numberIn, rangeIn, readNodeId, wordOf } from './fields';
import { quote } from './problems';

/** Creates an object schema that either rejects or drops unknown keys. */
export type ObjectMaker = <S extends z.core.$ZodLooseShape>(
  shape: S,
) => z.ZodMiniType<z.output<z.ZodMiniObject<S, z.core.$strip>>>;

/**
 * Rejects unknown keys. The message holds the list of valid keys, from which the closest
 * match is later suggested.
 */
export const strictly: ObjectMaker = (shape) =>
  z.strictObject(shape, {
    error: ({ code }) => (code === 'unrecognized_keys' ? Object.keys(shape).join(' ') : undefined),
  });
/** Returns a strict object factory that also adds every key it defines to `keys`. */
export const noting =
  (keys: Set<string>): ObjectMaker =>
  (shape) => {
    for (const key of Object.keys(shape)) keys.add(key);
    return strictly(shape);
  };
export const loosely: ObjectMaker = (shape) => z.object(shape);

/** Marks a key that may be absent but not `undefined`. */
export const maybe = z.exactOptional;
export const ratio: Field<number> = numberIn({ min: 0, max: 1 });

/**
 * Accepts any value, which the algorithm validates later. The input has already been copied as
 * plain JSON.
 */
export const anyJson = z.unknown() as unknown as Field<Json>;

/**
 * Parses a link name such as `n1>n2`, or returns null if it is malformed. Does not check that the
 * nodes exist.
 */
export function linkEnds(name: string): readonly [from: string, to: string] | null {
  const [from = '', to = '', more] = name.split('>');
  const quiet = () => undefined;
  if (more !== undefined || !readNodeId(from, quiet) || !readNodeId(to, quiet)) return null;
  return [from, to];
}

/** Schema for the name of a directed network link, such as `n1>n2`. */
export const linkName: Field<string> = field((value, say) =>
  typeof value === 'string' && linkEnds(value) !== null
    ? value
    : say(
        `${quote(value)} is not a valid network link name.`,
        'Use the form sender>receiver, as in "n1>n2".',
      ),
);

const NUMBERED = /^([1-9][0-9]{0,8}|0)b?$/;

/**
 * Returns the sender and receiver in a message name (`n1>n2#14`, `n1>n2#14b`), or null if it is
 * malformed.
 */
export function messageEnds(name: string): readonly [from: string, to: string] | null {
  const [link = '', number = '', more] = name.split('#');
  if (more !== undefined || !NUMBERED.test(number) || parseInt(number, 10) > MESSAGES_MAX)
    return null;
  return linkEnds(link);
}

/**
 * A message name consists of the network link, the message's number on that link, and `b` for a
 * duplicate.
 */
export const messageName: Field<string> = field((value, say) =>
  typeof value === 'string' && messageEnds(value) !== null
    ? value
    : say(
        `${quote(value)} is not a valid message name.`,
        'Use the link and the message number, as in "n1>n2#14" (or "n1>n2#14b" for a duplicate).',
      ),
);

/** Creates the schema fields for a network link's settings, all optional. */
export function linkRules(object: ObjectMaker): {
  [K in keyof LinkRules]-?: z.ZodMiniExactOptional<Field<NonNullable<LinkRules[K]>>>;
} {
  const curve = object({
    dist: wordOf(['normal', 'longTail']),
    p50: numberIn(TIME_NOT_ZERO),
    p99: numberIn(TIME_NOT_ZERO),
    min: numberIn(TIME_NOT_ZERO),
  });
  const range = rangeIn(TIME_NOT_ZERO);
  const delay = either<Delay>((value) =>
    typeof value === 'object' && value !== null && !Array.isArray(value) ? curve : range,
  );
  return {
    delayMs: maybe(delay),
    loss: maybe(ratio),
    duplicate: maybe(ratio),
    fifo: maybe(flag),
  };
}
