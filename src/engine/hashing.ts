/**
 * How messages enter the run's hash: by the fields of their schema, in declared order. Strings enter
 * by a 32-bit hash that is computed once per text.
 */
import { hashText } from '../lib/hash';
import type { Sink } from '../lib/hash';
import type { FieldKind, Schema } from './protocol';

/** Words that no small number or flag produces. */
const NULL_WORD = 0x6e756c6c;
const texts = new Map<string, number>();

/** The 32-bit hash of a text, remembered (names, types and ids recur millions of times). */
export function textWord(text: string): number {
  let word = texts.get(text);
  if (word === undefined) {
    word = hashText(text) | 0;
    // Texts of requests come from people; the bound keeps a long session from growing for ever.
    if (texts.size > 10_000) texts.clear();
    texts.set(text, word);
  }
  return word;
}

type HashField = (sink: Sink, value: unknown) => void;

/** A schema made ready: field names beside their hashing. */
export interface CompiledSchema {
  readonly fields: readonly string[];
  readonly hash: readonly HashField[];
  /** After so many fields all may be missing. */
  readonly needed: number;
}

function hashInt(sink: Sink, value: unknown): void {
  if (value === null) sink.word(NULL_WORD);
  else sink.number(value as number);
}

function hashBool(sink: Sink, value: unknown): void {
  sink.word(value === null ? NULL_WORD : value === true ? 1 : 2);
}

function hashTextField(sink: Sink, value: unknown): void {
  sink.word(value === null ? NULL_WORD : textWord(value as string));
}

function hashList(items: FieldKind | Schema): HashField {
  const item = hashAny(items);
  return (sink, value) => {
    if (value === null) {
      sink.word(NULL_WORD);
      return;
    }
    const list = value as readonly unknown[];
    sink.word(list.length);
    for (const entry of list) item(sink, entry);
  };
}

/** A field that may be missing: then it enters nothing. */
function hashMaybe(kind: FieldKind): HashField {
  const present = hashAny(kind);
  return (sink, value) => {
    if (value !== undefined) present(sink, value);
  };
}

/** Hashes any JSON value. Keys are sorted, so the order in which an object was written does not matter. */
function hashJson(sink: Sink, value: unknown): void {
  if (typeof value === 'number') return sink.number(value);
  const word = plainWord(value ?? null);
  if (word !== null) return sink.word(word);
  if (Array.isArray(value)) return hashJsonList(sink, value);
  // oxlint-disable-next-line conclave/no-restricted-syntax -- the entries are sorted by key
  const entries = Object.entries(value as object).sort(([a], [b]) => (a < b ? -1 : 1));
  hashJsonList(sink, entries);
}

const hashJsonList = hashList('json');

function hashAny(kind: FieldKind | Schema): HashField {
  if (kind === 'int') return hashInt;
  if (kind === 'bool') return hashBool;
  if (kind === 'json') return hashJson;
  if (kind === 'text' || kind === 'id') return hashTextField;
  const { maybe, list } = kind as { maybe?: FieldKind; list?: FieldKind | Schema };
  if (maybe !== undefined) return hashMaybe(maybe);
  if (list !== undefined) return hashList(list);
  const compiled = compileSchema(kind as Schema);
  return (sink, value) => hashFields(sink, compiled, value as object);
}

const isMaybe = (kind: FieldKind): boolean => typeof kind === 'object' && 'maybe' in kind;

/** Compiles a schema; the order of its fields is the order in which it was written. */
export function compileSchema(schema: Schema): CompiledSchema {
  // The one place where key order counts: a schema is a literal in the algorithm's source.
  // oxlint-disable-next-line conclave/no-restricted-syntax -- see above: nothing of a run hangs on it
  const entries = Object.entries(schema);
  return {
    fields: entries.map(([name]) => name),
    hash: entries.map(([, kind]) => hashAny(kind)),
    needed: entries.findLastIndex(([name, kind]) => name === 'type' || !isMaybe(kind)) + 1,
  };
}

/** The one word by which a flag, a text, null or an empty list enters; null for all else. */
function plainWord(value: unknown): number | null {
  if (typeof value === 'boolean') return value ? 1 : 2;
  if (value === null) return NULL_WORD;
  if (typeof value === 'string') return textWord(value);
  return Array.isArray(value) && value.length === 0 ? 0 : null;
}

/** Adds the fields of a message (or of an entry in a list) to the sink. */
export function hashFields(sink: Sink, schema: CompiledSchema, value: object): void {
  const record = value as Readonly<Record<string, unknown>>;
  const { fields, hash } = schema;
  let at = 0;
  let isPassedOver = false;
  // Walking over an object is much quicker than asking it for names, and most are written as their schema is.
  // oxlint-disable-next-line conclave/no-restricted-syntax -- a key out of its turn is passed over, and asked for below
  for (const name in record) {
    if (at < fields.length && name === fields[at]) {
      const field = record[name];
      // Plain values are spared a call that V8 cannot see through.
      const word = typeof field === 'number' ? null : plainWord(field);
      if (typeof field === 'number') sink.number(field);
      else if (word !== null) sink.word(word);
      else (hash[at] as HashField)(sink, field);
      at++;
    } else if (name !== 'type') isPassedOver = true;
  }
  if (!isPassedOver && at >= schema.needed) return;
  for (; at < fields.length; at++) {
    const field = fields[at] === '*' ? record : record[fields[at] as string];
    if (typeof field === 'number') sink.number(field);
    else (hash[at] as HashField)(sink, field);
  }
}
