/**
 * Rewindable containers for checker state: a map, a single value and a list. Each change, and
 * undoing it, costs O(1).
 */
import type { Fact, Step } from '../engine/protocol';
import type { Violation, Checker } from './types';

/**
 * State that can be restored to an earlier checkpoint, called a mark. A mark is valid only for the
 * object that made it, and rewinding invalidates later marks.
 */
export interface Rewindable {
  mark(): unknown;
  rewind(mark: unknown): void;
}

/** A rewindable that stores its own history, so a mark is just an index into it. */
export interface IndexedRewindable extends Rewindable {
  mark(): number;
  rewind(mark: number): void;
}

/**
 * A map that can be restored to its marks. Between two marks, only a key's first value is kept, and
 * only if it differs at the second mark. A value that changes at every event therefore costs one
 * entry per mark, and a temporary key costs nothing.
 */
export interface RewindableMap<K, V> extends IndexedRewindable {
  get(key: K): V | undefined;
  set(key: K, value: V): void;
  delete(key: K): void;
}

class UndoMap<K, V> implements RewindableMap<K, V> {
  private readonly now = new Map<K, V>();
  /** The undo log: each key that changed between two marks, with its value at the earlier mark. */
  private readonly keys: K[] = [];
  private readonly values: (V | undefined)[] = [];
  /** Keys added to the undo log since the last mark. */
  private readonly fresh = new Set<K>();
  private marked = 0;

  get(key: K): V | undefined {
    // Most maps stay empty until a fault occurs, and are read at every event.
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

  /** Drops undo entries for keys whose value is the same as at the last mark. */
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

/** A single value that can be restored to its marks. Cheaper than a map with one key. */
export interface RewindableValue<T> extends IndexedRewindable {
  now: T;
}

class UndoValue<T> implements RewindableValue<T> {
  /** The values at the marks, without consecutive duplicates. */
  private readonly kept: T[];

  constructor(public now: T) {
    this.kept = [now];
  }

  mark(): number {
    if (this.kept[this.kept.length - 1] !== this.now) this.kept.push(this.now);
    return this.kept.length;
  }

  /** Rewinding to 0, which `mark` never returns, restores the initial value. */
  rewind(mark: number): void {
    this.kept.length = Math.max(1, Math.min(mark, this.kept.length));
    this.now = this.kept[this.kept.length - 1] as T;
  }
}

export function createRewindableValue<T>(first: T): RewindableValue<T> {
  return new UndoValue(first);
}

/** An append-only list that can be truncated to a mark. */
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

/** Creates a checker whose `mark` and `rewind` cover `memory`, which must hold all of its state. */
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

/** Creates a checker that examines each step in isolation. */
export function createStatelessChecker(
  see: (step: Step, facts: readonly Fact[]) => Violation | null,
): Checker {
  return { see, mark: () => null, rewind: () => undefined };
}

/** Creates a violation at the step's event. */
export function createViolation(step: Step, why: string, nodes: readonly string[]): Violation {
  return { event: step.event.number, us: step.event.us, why, nodes };
}
