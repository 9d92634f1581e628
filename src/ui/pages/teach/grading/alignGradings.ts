/** Two browsers may give one ID to different material, or two IDs to the same. A backup's grading therefore takes this browser's IDs. */
import { createGradingId, describeVersion, findBuiltInLab, isSameMaterial } from './findGrading';
import type { GradedVersion } from './gradedVersions';
import { gradedVersionsStore, isSameVersion } from './gradedVersions';

type Items = ReadonlyMap<string, string>;

const PART = /^(marks|uploads|text|roster)\.(.*)/s;

const listIds = (items: Items): string[] =>
  [...items.keys()].flatMap((key) => PART.exec(key)?.[2] ?? []);

/** The restore reports a damaged item. Here it only identifies nothing. */
function readOrNone(read: () => readonly GradedVersion[]): readonly GradedVersion[] {
  try {
    return read();
  } catch {
    return [];
  }
}

/** Version 0.6 stored no versions, but it kept the last graded file. */
function listVersions(items: Items): readonly GradedVersion[] {
  const graded = readOrNone(() =>
    gradedVersionsStore.declaration.parse(JSON.parse(items.get('gradedVersions') ?? '[]')),
  );
  const last = readOrNone(() => {
    const version = describeVersion(JSON.parse(JSON.parse(items.get('last')!)));
    const id = version.releasedId;
    const isKnown = graded.some((one) => one.id === id || isSameVersion(one, version));
    // It may be an earlier release's version of a built-in lab.
    return isKnown || findBuiltInLab(version.title) || !listIds(items).includes(id)
      ? []
      : [{ ...version, id }];
  });
  return [...graded, ...last];
}

/** Returns the backup's items, with each grading under the ID that its material has in `stored`, or else under a free one. */
export function alignGradings(stored: Items, backup: Items): Items {
  const [own, offered] = [listVersions(stored), listVersions(backup)];
  const newIds = new Map<string, string>();
  const isFree = (id: string): boolean => ![...newIds.values()].includes(id);
  for (const id of listIds(backup)) if (!offered.some((one) => one.id === id)) newIds.set(id, id);
  const assign = (find: (version: GradedVersion) => string | undefined): void => {
    for (const version of offered) {
      const id = newIds.has(version.id) ? undefined : find(version);
      if (id !== undefined) newIds.set(version.id, id);
    }
  };
  // Classes under two titles stay apart, because joining them cannot be undone.
  const isCorrection = (a: GradedVersion, b: GradedVersion): boolean =>
    a.releasedId === b.releasedId && isSameMaterial(a, b);
  for (const fits of [isSameVersion, isCorrection])
    assign((version) => own.findLast((one) => isFree(one.id) && fits(one, version))?.id);
  assign(({ id }) => (isFree(id) && !own.some((one) => one.id === id) ? id : undefined));
  assign((version) =>
    createGradingId(version, { graded: own, storedIds: [...listIds(stored), ...newIds.values()] }),
  );
  if ([...newIds].every(([id, newId]) => id === newId)) return backup;
  const moved = [...backup].map(
    ([key, text]) =>
      [key.replace(PART, (_, name, id) => `${name}.${newIds.get(id)}`), text] as const,
  );
  const versions = offered.map((one) => ({ ...one, id: newIds.get(one.id) }));
  return new Map([...moved, ['gradedVersions', JSON.stringify(versions)]]);
}
