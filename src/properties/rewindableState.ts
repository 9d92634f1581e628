/**
 * Rewindable containers for checker state: a map, a single value and a list. Each change, and
 * undoing it, costs O(1).
 */
import type { Step } from '../engine/protocol';
import type { Violation, Checker } from './types';

/**
 * State that can be restored to an earlier checkpoint, called a mark. A mark is valid only for the
 * object that made it, and rewinding invalidates later marks.
 */
export interface Rewindable {
  mark(): unknown;
  rewind(mark: unknown): void;
}

/**
 * Rewindable state that stores its own history, so a checkpoint is just an index into that history.
 */
export interface IndexedRewindable extends Rewindable {
  mark(): number;
  rewind(mark: number): void;
}

/**
 * A map that can be restored to earlier checkpoints. It stores at most one old value per key and
 * checkpoint, and nothing for a key that ends up unchanged.
 */
export interface RewindableMap<K, V> extends IndexedRewindable {
  get(key: K): V | undefined;
  set(key: K, value: V): void;
  delete(key: K): void;
}

class UndoMap<K, V> implements RewindableMap<K, V> {
  private readonly now = new Map<K, V>();
  /** The undo log's keys: each key whose value changed between two checkpoints. */
  private readonly keys: K[] = [];
  private readonly values: (V | undefined)[] = [];
  /** The keys added to the undo log since the last checkpoint. */
  private readonly fresh = new Set<K>();
  private marked = 0;

  get(key: K): V | undefined {
    // Fast path: most maps are read at every event but stay empty until a fault occurs.
    return this.now.size === 0 ? undefined : this.now.get(key);
  }

  set(key: K, value: V | undefined): void {
    const was = this.get(key);
    if (was === value) return;
    if (!this.fresh.has(key)) {
      this.fresh.add(key);
      this.keys.push(key);
      this.values.push(was);
    }
    this.put(key, value);
  }

  delete(key: K): void {
    this.set(key, undefined);
  }

  mark(): number {
    if (this.fresh.size > 0) {
      this.compact();
      this.settle();
    }
    return this.keys.length;
  }

  rewind(mark: number): void {
    while (this.keys.length > mark) this.put(this.keys.pop() as K, this.values.pop());
    this.settle();
  }

  private put(key: K, value: V | undefined): void {
    if (value === undefined) this.now.delete(key);
    else this.now.set(key, value);
  }

  private settle(): void {
    this.fresh.clear();
    this.marked = this.keys.length;
  }

  /** Drops undo entries for keys that have the same value as at the last checkpoint. */
  private compact(): void {
    const { now, keys, values } = this;
    let kept = this.marked;
    for (let i = kept; i < keys.length; i++) {
      const key = keys[i] as K;
      if (now.get(key) === values[i]) continue;
      keys[kept] = key;
      values[kept] = values[i];
      kept += 1;
    }
    keys.length = kept;
    values.length = kept;
  }
}

export function createRewindableMap<K, V>(): RewindableMap<K, V> {
  return new UndoMap();
}

/** A single value that can be restored to earlier checkpoints. Cheaper than a map with one key. */
export interface RewindableValue<T> extends IndexedRewindable {
  now: T;
}

class UndoValue<T> implements RewindableValue<T> {
  /** The value at each checkpoint, without consecutive duplicates. */
  private readonly kept: T[];

  constructor(public now: T) {
    this.kept = [now];
  }

  mark(): number {
    if (this.kept[this.kept.length - 1] !== this.now) this.kept.push(this.now);
    return this.kept.length;
  }

  /** Restores the value at a checkpoint. Passing 0 restores the initial value. */
  rewind(mark: number): void {
    this.kept.length = Math.max(1, Math.min(mark, this.kept.length));
    this.now = this.kept[this.kept.length - 1] as T;
  }
}

export function createRewindableValue<T>(first: T): RewindableValue<T> {
  return new UndoValue(first);
}

/** An append-only list that can be truncated to an earlier checkpoint. */
export interface RewindableList<T> extends IndexedRewindable {
  readonly items: readonly T[];
  push(item: T): void;
}

export function createRewindableList<T>(): RewindableList<T> {
  const items: T[] = [];
  return {
    items,
    push: (item) => void items.push(item),
    mark: () => items.length,
    rewind: (mark) => {
      items.length = Math.min(items.length, mark);
    },
  };
}

type CheckerMethods = Omit<Checker, 'mark' | 'rewind'>;

/** Creates a checker that can be rewound. `memory` must hold all of the checker's state. */
export function createStatefulChecker(
  memory: readonly Rewindable[],
  methods: CheckerMethods,
): Checker {
  return {
    ...methods,
    mark: () => memory.map((one) => one.mark()),
    rewind: (mark) => {
      const marks = mark as readonly unknown[];
      memory.forEach((one, i) => one.rewind(marks[i]));
    },
  };
}

/** Creates a violation at the step's event. */
export function createViolation(step: Step, why: string, nodes: readonly string[]): Violation {
  return { event: step.event.number, us: step.event.us, why, nodes };
}
