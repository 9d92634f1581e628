/** What a declaration of stored work tells the backup. */

export type WorkKind = 'scenarios' | 'lessons' | 'homework' | 'programs' | 'grading' | 'progress';

/** This browser's version of something, or the backup's. */
export type Side = 'own' | 'offered';

/** Two values that cannot both stay, in words. */
export interface Conflict {
  readonly label: string;
  readonly own: string;
  readonly offered: string;
  /** The side that stays unless the user picks the other. By default, this browser's. */
  readonly suggested?: Side;
}

/** Shows a conflict to the user, and returns the side that stays. */
export type Choose = (conflict: Conflict) => Side;

export interface Combined<T> {
  readonly value: T;
  /** A version to store beside it, in a family. Its name must tell it apart. */
  readonly copy?: T;
}

export interface BackupRule<T> {
  readonly kind: WorkKind;
  /**
   * Names the piece of work that a value belongs to. `id` follows the key's first dot, and `items`
   * has the other stored texts by their keys. The value is null if it is damaged, and the rule may then throw.
   */
  name?(value: T, id: string, items: ReadonlyMap<string, string>): string;
  /** Combines two different versions without dropping anything unseen. By default, the declaration's `merge` does. */
  combine?(own: T, offered: T, choose: Choose): Combined<T>;
}

/** All that the backup needs to know about a stored value. */
export interface ValueDeclaration<T> {
  /** Checks what `format` has parsed, and throws if it is damaged. A zod schema's `parse` fits. */
  readonly parse: (stored: unknown) => T;
  /** JSON by default. */
  readonly format?: { parse(text: string): unknown; stringify(value: T): string };
  /** For a collection: `save` then takes only the changed items, and other tabs' items stay. */
  merge?(known: T, changed: T): T;
  readonly backup?: BackupRule<T>;
}
