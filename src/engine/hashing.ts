/**
 * Adds messages to the trace hash, field by field in schema order. Each string contributes a 32-bit
 * hash that is computed only once.
 */
import { hashText } from '../lib/hash';
import type { Sink } from '../lib/hash';
import type { FieldKind, Schema } from './protocol';

/** Represents null in the hash. No small number or boolean produces this value. */
const NULL_WORD = 0x6e756c6c;
const texts = new Map<string, number>();

/**
 * Returns the 32-bit hash of a string. Cached because names, types and IDs recur millions of times.
 */
export function textWord(text: string): number {
  let word = texts.get(text);
  if (word === undefined) {
    word = hashText(text) | 0;
    // Requests can contain arbitrary user text, so bound the cache to keep long sessions from
    // growing forever.
    if (texts.size > 10_000) texts.clear();
    texts.set(text, word);
  }
  return word;
}

type HashField = (sink: Sink, value: unknown) => void;

/** A precompiled message schema: field names with their hash functions. */
export interface CompiledSchema {
  readonly fields: readonly string[];
  readonly hash: readonly HashField[];
  /** Number of leading fields up to the last required one. All later fields are optional. */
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

/** An absent optional field contributes nothing to the hash. */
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

/** Compiles a message schema. Fields are hashed in the order in which they are declared. */
export function compileSchema(schema: Schema): CompiledSchema {
  // Key order matters here, but is deterministic because a schema is a literal in the algorithm's
  // source.
  // oxlint-disable-next-line conclave/no-restricted-syntax -- see above: nothing of a run hangs on it
  const entries = Object.entries(schema);
  return {
    fields: entries.map(([name]) => name),
    hash: entries.map(([, kind]) => hashAny(kind)),
    needed: entries.findLastIndex(([name, kind]) => name === 'type' || !isMaybe(kind)) + 1,
  };
}

/**
 * Returns the single hash word for a boolean, string, null or empty array; null for any other
 * value.
 */
function plainWord(value: unknown): number | null {
  if (typeof value === 'boolean') return value ? 1 : 2;
  if (value === null) return NULL_WORD;
  if (typeof value === 'string') return textWord(value);
  return Array.isArray(value) && value.length === 0 ? 0 : null;
}

/** Adds the fields of a message, or of a list entry, to the hash. */
export function hashFields(sink: Sink, schema: CompiledSchema, value: object): void {
  const record = value as Readonly<Record<string, unknown>>;
  const { fields, hash } = schema;
  let at = 0;
  let isPassedOver = false;
  // Iterating over keys is much faster than looking them up by name, and most messages list their
  // fields in schema order.
  // oxlint-disable-next-line conclave/no-restricted-syntax -- a key out of its turn is passed over, and asked for below
  for (const name in record) {
    if (at < fields.length && name === fields[at]) {
      const field = record[name];
      // Handle simple values directly to avoid an indirect call that V8 cannot inline.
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
