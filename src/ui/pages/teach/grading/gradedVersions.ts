/** Remembers which versions of which material each stored grading belongs to, and names a grading by them. */
import i18next from 'i18next';
import * as z from 'zod/mini';
import { getReleasedId } from '../../../../assignments/activity';
import { gradingTexts } from '../../../../i18n/en/teach/grading';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import type { BackupRule, Choose } from '../../../lib/backupRule';
import { isRandomId } from '../../../lib/randomId';
import { createStoredStore } from '../../../lib/storedStore';

registerUiTranslations(gradingTexts);

type Items = ReadonlyMap<string, string>;

export interface MaterialName {
  readonly releasedId: string;
  readonly title: string;
}

export interface MaterialVersion extends MaterialName {
  /** True if no other material has this `releasedId`: the editor drew its seed, or it is a built-in lab. */
  readonly isUnique: boolean;
  /** The sorted hashes of its questions or tests. */
  readonly parts: readonly number[];
}

export interface GradedVersion extends MaterialVersion {
  /** The grading's ID: the `releasedId` of its first version, and a second line if that was taken. */
  readonly id: string;
}

const formatVersion = ({ releasedId, title, isUnique, parts }: MaterialVersion): string =>
  JSON.stringify([releasedId, title, isUnique, parts]);

export const isSameVersion = (a: MaterialVersion, b: MaterialVersion): boolean =>
  formatVersion(a) === formatVersion(b);

const addVersions = (
  earlier: readonly GradedVersion[],
  later: readonly GradedVersion[],
): readonly GradedVersion[] => [
  ...earlier.filter((one) => !later.some((other) => isSameVersion(one, other))),
  ...later,
];

/** Oldest first. A version belongs to one grading. */
export const gradedVersionsStore = createStoredStore<readonly GradedVersion[]>({
  key: 'gradedVersions',
  lifetime: 'browser',
  initial: [],
  isOnlyCopy: true,
  parse: z.array(
    z.object({
      id: z.string(),
      releasedId: z.string(),
      title: z.string(),
      isUnique: z.boolean(),
      parts: z.array(z.number()),
    }),
  ).parse,
  backup: { kind: 'grading', combine: (own, offered) => ({ value: addVersions(offered, own) }) },
});

export function rememberVersion(version: GradedVersion): void {
  gradedVersionsStore.save(addVersions(gradedVersionsStore.read(), [version]));
}

export function splitGradingId(id: string): {
  readonly releasedId: string;
  readonly kind: string;
  readonly seedOrTitle: string;
} {
  const [releasedId = '', kind = '', seedOrTitle = ''] = /^(\S*) ?([^\n]*)/.exec(id)!;
  return { releasedId, kind, seedOrTitle };
}

/** Grading from 0.6 has no version, but `documents` may have its material. */
export function nameGrading(
  id: string,
  graded: readonly GradedVersion[],
  documents: readonly MaterialName[],
): string {
  const { releasedId, seedOrTitle } = splitGradingId(id);
  const known =
    graded.findLast((one) => one.id === id) ??
    documents.find((one) => one.releasedId === releasedId);
  return known?.title || (isRandomId(seedOrTitle) ? i18next.t('grading.untitled') : seedOrTitle);
}

/** Reads a backup's drafts and its last graded file, if they mention `seed`. A damaged one names nothing. */
function listDocuments(items: Items, prefix: string, seed: string): readonly MaterialName[] {
  return [...items].flatMap(([key, text]) => {
    if (!key.startsWith(prefix) || !text.includes(JSON.stringify(seed).slice(1, -1))) return [];
    try {
      const body = JSON.parse(text.slice(text.indexOf('\n') + 1));
      const document = key === 'last' ? JSON.parse(body) : body.lesson;
      return { releasedId: getReleasedId(document), title: String(document.title) };
    } catch {
      return [];
    }
  });
}

/** The editor may have renamed the material since it was graded. */
function nameInBackup(id: string, items: Items): string {
  const graded = gradedVersionsStore.declaration.parse(
    JSON.parse(items.get('gradedVersions') ?? '[]'),
  );
  const latest = graded.findLast((one) => one.id === id);
  const { releasedId, seedOrTitle } = splitGradingId(latest?.releasedId ?? id);
  const drafts = listDocuments(items, 'lesson.', seedOrTitle).filter(
    (one) => one.releasedId === releasedId,
  );
  const hasNamesake = graded.some((one) => one.releasedId === releasedId && one.id !== id);
  const isRenamed = !hasNamesake && drafts.every(({ title }) => title !== latest?.title);
  return (
    (isRenamed && drafts[0]?.title) ||
    nameGrading(id, graded, listDocuments(items, 'last', seedOrTitle))
  );
}

/** The rule for one part of a grading, such as its roster. */
export const declareGradingBackup = <T>(
  combine: (own: T, offered: T, choose: Choose) => T,
): BackupRule<T> => ({
  kind: 'grading',
  name: (_, id, items) => nameInBackup(id, items),
  combine: (own, offered, choose) => ({ value: combine(own, offered, choose) }),
});
