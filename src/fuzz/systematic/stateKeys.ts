/**
 * Keys that are equal for states of a program that differ only in counters and clock readings. A key that is too
 * coarse can hide a bug, but cannot invent one, because every finding is confirmed by an ordinary run.
 */
import type { AnyMessage, Json, LayerState, NodeId } from '../../engine/protocol';

/** What the search reads of a program's state in the engine. */
export interface ProgramState extends LayerState {
  readonly json: string;
  readonly leader: NodeId | null;
  readonly term: number | undefined;
  stable: { readonly saved: string };
}

/** A text is usually a role or a message kind, of which a program can have many. */
const MAX_TEXT_VALUES = 32;
const MASK = '*';

/** The items of a list, and the entries of an object whose keys are node IDs, count as one field. */
const getChildField = (field: string, key: string): string =>
  `${field}.${/^\d+$/.test(key) ? '' : key}`;

/** Lists the numeric fields in which two values differ. */
function listChangedNumbers(a: unknown, b: unknown, field: string): readonly string[] {
  if (typeof a === 'number' && typeof b === 'number') return a === b ? [] : [field];
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return [];
  return Object.entries(a).flatMap(([key, value]) =>
    listChangedNumbers(value, Reflect.get(b, key), getChildField(field, key)),
  );
}

export class StateKeys {
  private readonly values = new Map<string, Set<number | string>>();
  private readonly masked = new Set<string>();
  /** Short keys by JSON text or message. They are computed again when another field is masked. */
  private cache = new Map<string, number>();
  private messageCache = new WeakMap<AnyMessage, number>();
  private readonly numbers = new Map<string, number>();

  /** A numeric field is masked once it has had a fraction, or more than `maxValues` values. */
  constructor(private readonly maxValues: number) {}

  /** `timers` are the names of the running timers, in a fixed order. */
  getNodeKey({ json, leader, stable }: ProgramState, timers: readonly string[]): string {
    return `${this.getJsonKey(json)} ${this.getJsonKey(stable.saved)} ${leader} ${timers.join()}`;
  }

  getMessageKey(message: AnyMessage): number {
    let key = this.messageCache.get(message);
    if (key === undefined) {
      key = this.shorten(message.type + this.format(message as Json, `/${message.type}`));
      this.messageCache.set(message, key);
    }
    return key;
  }

  /** Masks the fields that changed in both of two consecutive firings of a timer, as a count of ticks does. */
  maskCounters(first: ProgramState, second: ProgramState, third: ProgramState): void {
    const [a, b, c] = [first, second, third].map(({ json }): unknown => JSON.parse(json));
    const later = listChangedNumbers(b, c, '');
    for (const field of listChangedNumbers(a, b, '')) if (later.includes(field)) this.mask(field);
  }

  private getJsonKey(json: string): number {
    let key = this.cache.get(json);
    if (key === undefined) {
      key = this.shorten(json === '' ? '' : this.format(JSON.parse(json) as Json, ''));
      this.cache.set(json, key);
    }
    return key;
  }

  private shorten(text: string): number {
    if (!this.numbers.has(text)) this.numbers.set(text, this.numbers.size);
    return this.numbers.get(text) as number;
  }

  private mask(field: string): void {
    if (this.masked.has(field)) return;
    this.masked.add(field);
    this.cache = new Map();
    this.messageCache = new WeakMap();
  }

  private format(value: Json, field: string): string {
    if (value === null || typeof value === 'boolean') return String(value);
    if (typeof value === 'object') {
      const parts = Object.entries(value).map(
        ([key, one]) => `${key}:${this.format(one, getChildField(field, key))}`,
      );
      return `{${parts.join()}}`;
    }
    if (this.masked.has(field)) return MASK;
    const seen = (this.values.get(field) ?? new Set()).add(value);
    this.values.set(field, seen);
    const isVolatile =
      typeof value === 'string'
        ? seen.size > MAX_TEXT_VALUES
        : seen.size > this.maxValues || !Number.isInteger(value);
    if (!isVolatile) return JSON.stringify(value);
    this.mask(field);
    return MASK;
  }
}
