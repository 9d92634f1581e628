/** Decides what restoring a backup would change, without changing anything. */
import i18next from 'i18next';
import { hashText } from '../../../lib/rollingHash';
import type { Choose, Combined, Conflict, Side } from '../../lib/backupRule';
import type { Items } from './backupFile';
import type { WorkDeclaration } from './declarations';
import { findDeclaration } from './declarations';

/** The side that the user picked for a conflict or a copy, by its ID. For a copy, `own` leaves it out. */
export type Choices = ReadonlyMap<string, Side>;

export interface RestorePlan {
  readonly writes: Items;
  /** By the backup's keys. It leaves out the items that add nothing, and those that only conflict. */
  readonly outcomes: ReadonlyMap<string, 'added' | 'updated' | 'unreadable'>;
  /** The versions that can be stored beside this browser's, by their new keys, which are also their IDs. */
  readonly copies: Items;
  readonly conflicts: readonly (Conflict & { readonly id: string; readonly key: string })[];
}

/** Returns null if what `read` parses is damaged. */
function readOrNull<T>(read: () => T): T | null {
  try {
    return read();
  } catch {
    return null;
  }
}

const decode = ({ parse, format = JSON }: WorkDeclaration, text: string): unknown =>
  parse(format.parse(text));

/** Returns null for an item that only accompanies other work, and for progress. */
export function nameItem(key: string, items: Items): string | null {
  const declaration = findDeclaration(key);
  if (declaration?.backup.name === undefined) return null;
  const id = key.slice(key.indexOf('.') + 1);
  const text = items.get(key)!;
  const value = readOrNull(() => decode(declaration, text));
  const name = readOrNull(() => declaration.backup.name!(value, id, items));
  // The damage is usually elsewhere in the item.
  return name ?? /"(?:name|title)":"([^"\\]+)"/.exec(text)?.[1] ?? id;
}

/** `own` is undefined if this browser lacks the item. Throws if the backup's version is damaged. */
function combineTexts(
  declaration: WorkDeclaration,
  own: string | undefined,
  offered: string,
  choose: Choose,
): Combined<string> {
  const { format = JSON, backup, merge } = declaration;
  const theirs = decode(declaration, offered);
  if (own === undefined) return { value: offered };
  const known = readOrNull(() => ({ value: decode(declaration, own) }));
  if (known === null) {
    const side = choose({
      label: '',
      own: i18next.t('restore.ownDamaged'),
      offered: i18next.t('restore.intact'),
      suggested: 'offered',
    });
    return { value: { own, offered }[side] };
  }
  const { value, copy } = backup.combine?.(known.value, theirs, choose) ?? {
    value: merge!(known.value, theirs),
  };
  const text = format.stringify(value);
  return {
    value: text === format.stringify(known.value) ? own : text,
    ...(copy !== undefined && { copy: format.stringify(copy) }),
  };
}

export function planRestore(
  stored: Items,
  backup: Items,
  choices: Choices = new Map(),
): RestorePlan {
  const [writes, copies] = [new Map<string, string>(), new Map<string, string>()];
  const outcomes = new Map<string, 'added' | 'updated' | 'unreadable'>();
  const conflicts: RestorePlan['conflicts'][number][] = [];
  for (const [key, offered] of backup) {
    const [declaration, own] = [findDeclaration(key), stored.get(key)];
    if (own === offered) continue;
    const combine = (choose: Choose): Combined<string> | null =>
      declaration && readOrNull(() => combineTexts(declaration, own, offered, choose));
    const withoutConflicts = combine(() => 'own');
    if (withoutConflicts === null) {
      outcomes.set(key, 'unreadable');
      continue;
    }
    if (withoutConflicts.value !== own) outcomes.set(key, own === undefined ? 'added' : 'updated');
    let count = 0;
    const choose: Choose = (conflict) => {
      const id = `${key}\n${count++}`;
      conflicts.push({ ...conflict, id, key });
      return choices.get(id) ?? conflict.suggested ?? 'own';
    };
    const { value, copy } = combine(choose)!;
    if (value !== own) writes.set(key, value);
    // The key depends on the version that is copied, so restoring twice makes one copy.
    const copied = own === undefined || value === own ? offered : own;
    const copyKey = `${key}-${hashText(copied).toString(36)}`;
    if (copy === undefined || stored.has(copyKey)) continue;
    copies.set(copyKey, copy);
    if (choices.get(copyKey) !== 'own') writes.set(copyKey, copy);
  }
  return { writes, outcomes, copies, conflicts };
}
