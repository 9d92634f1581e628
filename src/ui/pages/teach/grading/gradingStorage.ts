/** Keeps each grading's submissions, roster and test reports in IndexedDB, so that it continues after a reload. */
import i18next from 'i18next';
import {
  createStore as createDatabase,
  del,
  get,
  getMany,
  keys,
  promisifyRequest,
  set,
  setMany,
} from 'idb-keyval';
import * as z from 'zod/mini';
import { createStore } from 'zustand/vanilla';
import type { AssignmentJob, AssignmentReport } from '../../../../assignments/types';
import type { InputFile } from '../../../../grading/submissions/submissionFiles';
import { fromBase64url, toBase64url } from '../../../../lib/base64url';
import { decodeTextFile } from '../../../../scenario/parsing/decodeTextFile';
import type { BackupRule, Choose, ValueDeclaration } from '../../../lib/backupRule';
import { getTrustedScriptUrl } from '../../../lib/workers/trustedTypesPolicy';
import type { Upload } from './gradedClass';
import { declareGradingBackup } from './gradedVersions';

interface RosterFile {
  readonly file: InputFile;
  readonly idColumn?: string | undefined;
}

export interface GradingInputs {
  readonly uploads: readonly Upload[];
  readonly text: string;
  readonly roster: RosterFile | null;
}

export const NO_INPUTS: GradingInputs = { uploads: [], text: '', roster: null };

const database = createDatabase('conclave.grading', 'entries');

/** True once storage has failed. Grading still works, but a reload forgets the files. */
export const storageFailureStore = createStore(() => false);

async function attempt<T>(access: () => Promise<T>): Promise<T | undefined> {
  try {
    return await access();
  } catch {
    storageFailureStore.setState(true);
    return undefined;
  }
}

const read = <T>(...key: string[]): Promise<T | undefined> => attempt(() => get<T>(key, database));
const write = (key: string[], value: unknown): Promise<void> =>
  attempt(() => set(key, value, database));

/** The text of the file of the activity that was graded last. */
export const loadLastActivity = (): Promise<string | undefined> => read('last');
export const saveLastActivity = (text: string): Promise<void> => write(['last'], text);

export const loadInputs = async (id: string): Promise<GradingInputs> => ({
  uploads: (await read(id, 'uploads')) ?? [],
  text: (await read(id, 'text')) ?? '',
  roster: (await read(id, 'roster')) ?? null,
});

export const isEmptyInput = (value: GradingInputs[keyof GradingInputs]): boolean =>
  !value || (Array.isArray(value) && value.length === 0);

const isSameContent = (a: InputFile['content'], b: InputFile['content']): boolean =>
  typeof a === 'string' || typeof b === 'string'
    ? a === b
    : a.length === b.length && a.every((byte, at) => byte === b[at]);

const isSameUpload = ({ files }: Upload, { files: others }: Upload): boolean =>
  files.length === others.length &&
  files.every(
    ({ path, content }, at) =>
      path === others[at]!.path && isSameContent(content, others[at]!.content),
  );

const omitUploads = (uploads: readonly Upload[], omitted: readonly Upload[]): Upload[] =>
  uploads.filter((one) => !omitted.some((other) => isSameUpload(one, other)));

/** Two sections' downloads have one name, so only an equal upload is replaced. */
export const joinUploads = (earlier: readonly Upload[], added: readonly Upload[]): Upload[] => [
  ...omitUploads(earlier, added),
  ...added,
];

function changeUploads(
  stored: readonly Upload[],
  before: readonly Upload[],
  after: readonly Upload[],
): Upload[] {
  const removed = before.filter((one) => !after.includes(one));
  return joinUploads(
    omitUploads(stored, removed),
    after.filter((one) => !before.includes(one)),
  );
}

function changeText(stored: string, before: string, after: string): string {
  if (stored === before) return after;
  const [theirs, known, own] = [
    stored.split('\n'),
    new Set(before.split('\n')),
    new Set(after.split('\n')),
  ];
  const seen = new Set([...theirs, ...known]);
  const kept = theirs.filter((line) => own.has(line) || !known.has(line));
  return [...kept, ...after.split('\n').filter((line) => !seen.has(line))].join('\n').trimStart();
}

/** Reads and writes in one transaction, like idb-keyval's `update`, but deletes an empty input. */
const updateInput = <Name extends keyof GradingInputs>(
  key: [id: string, name: Name],
  change: (stored: GradingInputs[Name]) => GradingInputs[Name],
): Promise<GradingInputs[Name] | undefined> =>
  attempt(() =>
    database('readwrite', async (store) => {
      const value = change((await promisifyRequest(store.get(key))) ?? NO_INPUTS[key[1]]);
      if (isEmptyInput(value)) store.delete(key);
      else store.put(value, key);
      await promisifyRequest(store.transaction);
      return value;
    }),
  );

/**
 * Applies this tab's additions and removals to what is stored, which another tab or a restore may
 * have changed since `before`. Returns the inputs that differ from this tab's for that reason.
 */
export async function saveInputs(
  id: string,
  before: GradingInputs,
  { uploads, text, roster }: Partial<GradingInputs>,
): Promise<Partial<GradingInputs>> {
  const [allUploads, allText] = await Promise.all([
    uploads &&
      updateInput([id, 'uploads'], (stored) => changeUploads(stored, before.uploads, uploads)),
    text === undefined
      ? text
      : updateInput([id, 'text'], (stored) => changeText(stored, before.text, text)),
    roster !== undefined && updateInput([id, 'roster'], () => roster),
  ]);
  // What storage has refused is only in this tab.
  if (storageFailureStore.getState()) return {};
  const isAsShown =
    allUploads?.length === uploads?.length &&
    omitUploads(allUploads ?? [], uploads ?? []).length === 0;
  return {
    ...(allUploads && !isAsShown && { uploads: allUploads }),
    ...(allText !== undefined && allText !== text && { text: allText }),
  };
}

/** Version 0.6 stored an empty text and roster for whatever was chosen. Uploads are too large to read here. */
export async function listIdsWithInputs(): Promise<readonly string[]> {
  const ids: string[] = [];
  for (const key of (await attempt(() => keys<string[]>(database))) ?? [])
    if (key.length === 2 && (key[1] === 'uploads' || (await read(...key)))) ids.push(key[0]!);
  return ids;
}

export async function removeStoredClass(id: string): Promise<void> {
  // An array sorts after every string.
  const all = (): IDBValidKey => IDBKeyRange.bound([id], [id, []]) as unknown as IDBValidKey;
  await attempt(() => Promise.all([del(all(), database), del(['last'], database)]));
}

/** A backup has each entry as JSON, under `NAME.ID` or `last`. Test reports are left out, because they are computed again. */
export type GradingItemName = keyof GradingInputs | 'last';

export const isGradingItem = (key: string): boolean =>
  Object.hasOwn(GRADING_DECLARATIONS, key.split('.', 1)[0]!);

const encodeBytes = (_: string, value: unknown): unknown =>
  value instanceof Uint8Array ? { base64url: toBase64url(value) } : value;

function decodeBytes(name: string, value: unknown): unknown {
  if (name !== 'content' || typeof value === 'string') return value;
  const decoded = fromBase64url((value as { base64url: string }).base64url);
  if (!decoded.ok) throw new Error('A file in the backup is damaged.');
  return decoded.bytes;
}

const FORMAT = {
  parse: (text: string): unknown => JSON.parse(text, decodeBytes),
  stringify: (value: unknown): string => JSON.stringify(value, encodeBytes),
};

/** This browser's come last, because the last download from an LMS counts. */
const combineUploads = (own: readonly Upload[], offered: readonly Upload[]): readonly Upload[] =>
  joinUploads(offered, own);

export function joinTexts(earlier: string, added: string): string {
  if (earlier.includes(added)) return earlier;
  return added.includes(earlier) ? added : `${earlier}\n${added}`;
}

const MAX_LINES_SHOWN = 5;

/** A workbook has none. */
function listLines({ file: { content } }: RosterFile): readonly string[] {
  const read =
    typeof content === 'string' ? ({ ok: true, value: content } as const) : decodeTextFile(content);
  return read.ok && !read.value.includes('\0') ? read.value.split(/[\r\n]+/).filter(Boolean) : [];
}

/** Two rosters often have one file name, so this quotes the lines that `other` lacks. */
function formatRoster(roster: RosterFile, other: RosterFile): string {
  const { t } = i18next;
  const { file, idColumn } = roster;
  const shared = new Set(listLines(other));
  const lines = listLines(roster).filter((line) => !shared.has(line));
  const shown = lines.slice(0, MAX_LINES_SHOWN).join(' · ');
  return [
    t('grading.conflict.file', { name: file.path, count: file.content.length }),
    idColumn !== undefined && t('grading.conflict.idColumn', { idColumn }),
    lines.length > 0 && t('grading.conflict.lines', { count: lines.length, lines: shown }),
  ]
    .filter(Boolean)
    .join(' ');
}

function chooseRoster(own: RosterFile, offered: RosterFile, choose: Choose): RosterFile {
  const side = choose({
    label: i18next.t('grading.conflict.roster'),
    own: formatRoster(own, offered),
    offered: formatRoster(offered, own),
  });
  return { own, offered }[side];
}

const declareEntry = <T>(schema: z.ZodMiniType<T>, backup: BackupRule<T>): ValueDeclaration<T> => ({
  format: FORMAT,
  parse: (stored) => schema.parse(stored),
  backup,
});

const fileSchema = z.object({
  path: z.string(),
  content: z.union([z.string(), z.instanceof(Uint8Array)]),
});

export const GRADING_DECLARATIONS = {
  uploads: declareEntry<readonly Upload[]>(
    z.array(z.object({ names: z.array(z.string()), files: z.array(fileSchema) })),
    declareGradingBackup(combineUploads),
  ),
  text: declareEntry(z.string(), declareGradingBackup(joinTexts)),
  roster: declareEntry<RosterFile>(
    z.object({ file: fileSchema, idColumn: z.optional(z.string()) }),
    declareGradingBackup(chooseRoster),
  ),
  last: declareEntry(z.string(), { kind: 'grading', combine: (own) => ({ value: own }) }),
} satisfies Record<GradingItemName, unknown>;

/** Rejects if storage is blocked. */
export async function readGradingItems(): Promise<ReadonlyMap<string, string>> {
  const found = (await keys<string[]>(database)).filter(({ length }) => length <= 2);
  const values = await getMany<unknown>(found, database);
  const empty = Object.values(NO_INPUTS).map((value) => JSON.stringify(value));
  const items = found.map(
    (key, at) => [key.toReversed().join('.'), FORMAT.stringify(values[at])] as const,
  );
  return new Map(items.filter(([, text]) => !empty.includes(text)));
}

/** Writes all items, or rejects and writes none. */
export const writeGradingItems = async (
  items: readonly (readonly [string, string])[],
): Promise<void> =>
  setMany(
    items.map(([key, text]) => [key.split(/\.(.*)/s, 2).toReversed(), FORMAT.parse(text)]),
    database,
  );

/** Tests are deterministic, so a report holds until the assignment changes, or the hash in the worker's name. */
export async function findOrComputeReport(
  id: string,
  { assignment, language = 'javascript', program }: AssignmentJob,
  compute: () => Promise<AssignmentReport>,
): Promise<AssignmentReport> {
  const key = [id, language, program];
  const version = `${getTrustedScriptUrl('worker')} ${JSON.stringify(assignment)}`;
  const stored = await read<{ version: string; report: AssignmentReport }>(...key);
  if (stored?.version === version) return stored.report;
  const report = await compute();
  if (report.graded) await write(key, { version, report });
  return report;
}
