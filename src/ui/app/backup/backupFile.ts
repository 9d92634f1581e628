/** The format of a backup: the stored texts by their keys, with a version and checksums. */
import i18next from 'i18next';
import type { ParseError } from 'jsonc-parser';
import { parse as parseLeniently } from 'jsonc-parser';
import * as z from 'zod/mini';
import { backupTexts } from '../../../i18n/en/backup';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { hashText } from '../../../lib/rollingHash';
import { decodeTextFile } from '../../../scenario/parsing/decodeTextFile';
import type { Result } from '../../../scenario/types';
import { failWithProblem } from '../../../scenario/validation/validationProblems';

registerUiTranslations(backupTexts);

/** Stored texts by their keys. */
export type Items = ReadonlyMap<string, string>;

const VERSION = 1;
const LENIENT = { allowTrailingComma: true };
export const MAX_BACKUP_MIB = 100;

export const isTooLarge = ({ size }: Blob): boolean => size > MAX_BACKUP_MIB * 1024 * 1024;

export interface Backup {
  readonly items: Items;
  /** What is left of the items that are damaged. */
  readonly damaged: Items;
  /** The number of items that a damaged file lacks altogether. */
  readonly missing: number;
  /** False if the file is damaged, and has no checksums that tell where. */
  readonly isVerified: boolean;
}

const hashItem = (item: readonly string[]): number => hashText(item.join('\0'));

/** A sum does not depend on the order of the items, which a JSON formatter may change. */
const sumHashes = (hashes: readonly number[]): string =>
  hashes.reduce((sum, hash) => (sum + hash) >>> 0, 0).toString(36);

export function formatBackup(items: Items): Blob {
  const hashes = [...items].map(hashItem);
  const backup = {
    conclaveBackup: VERSION,
    checksum: sumHashes(hashes),
    checksums: hashes.map((hash) => hash.toString(36)).join(' '),
    items: Object.fromEntries(items),
  };
  return new Blob([JSON.stringify(backup, null, 2)], { type: 'application/json' });
}

const schema = z.object({
  conclaveBackup: z.optional(z.unknown()),
  checksum: z.optional(z.unknown()),
  checksums: z.optional(z.unknown()),
  items: z.record(z.string(), z.unknown()),
});

type Fields = z.infer<typeof schema> & { readonly unparsed?: ReadonlySet<string> };

/** Each field and item is written on a line of its own, so damage to the syntax costs only that line. */
function salvageFields(text: string): Fields {
  const unparsed = new Set<string>();
  const entries = text.split('\n').flatMap((line) => {
    const errors: ParseError[] = [];
    // A formatter may have put the whole file on one line.
    const isWhole = /^\s*\{/.test(line);
    const found = parseLeniently(isWhole ? line : `{${line}\n}`, errors, LENIENT) ?? {};
    const own = Object.entries({ ...found, ...found.items }).slice(0, isWhole ? undefined : 1);
    if (own.length > 0 && errors.length > 0) unparsed.add(own.at(-1)![0]);
    return own.filter(([, value]) => typeof value !== 'object');
  });
  const { conclaveBackup, checksum, checksums, ...items } = Object.fromEntries(entries);
  return { conclaveBackup, checksum, checksums, items, unparsed };
}

function parseFields(text: string): Fields {
  try {
    return schema.parse(JSON.parse(text));
  } catch {
    return salvageFields(text);
  }
}

function verifyItems({ checksum, checksums, items: found, unparsed }: Fields): Backup {
  const all = Object.entries(found).map(([key, text]) => [key, String(text)] as const);
  const hashes = all.map(hashItem);
  if (sumHashes(hashes) === checksum)
    return { items: new Map(all), damaged: new Map(), missing: 0, isVerified: true };
  const expected = typeof checksums === 'string' ? new Set(checksums.split(' ')) : null;
  const isIntact = ([key]: readonly string[], at: number): boolean =>
    expected?.has(hashes[at]!.toString(36)) ?? !unparsed?.has(key!);
  return {
    items: new Map(all.filter(isIntact)),
    damaged: new Map(all.filter((item, at) => !isIntact(item, at))),
    missing: Math.max(0, (expected?.size ?? 0) - all.length),
    isVerified: expected !== null,
  };
}

export async function readBackup(file: Blob): Promise<Result<Backup>> {
  const { t } = i18next;
  const fail = (name: string, values: object = {}): Result<never> =>
    failWithProblem('', t(`restore.${name}`, { ...values }), t(`restore.${name}Hint`));
  if (isTooLarge(file)) return fail('tooLarge', { limit: MAX_BACKUP_MIB });
  let fields: Fields;
  try {
    const text = decodeTextFile(new Uint8Array(await file.arrayBuffer()));
    // A damaged byte is no valid UTF-8, and the checksums will find its item.
    fields = parseFields(text.ok ? text.value : await file.text());
  } catch (error) {
    return fail('unreadable', { message: (error as Error).message });
  }
  const version = fields.conclaveBackup;
  if ((version ?? fields.checksums) === undefined) return fail('other');
  if (typeof version === 'number' && version > VERSION)
    return fail('newer', { version, known: VERSION });
  const backup = verifyItems(fields);
  const isWhole = backup.isVerified && backup.damaged.size + backup.missing === 0;
  return isWhole || backup.items.size > 0 ? { ok: true, value: backup } : fail('damaged');
}
