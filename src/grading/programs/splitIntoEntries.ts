/** Splits a folder or a ZIP file into the files and subfolders that students sent. */
import { findLatestTime } from '../submissions/attemptTimes';
import type { Sender } from '../submissions/senders';
import { findLmsSender, findSenderInPath, isAnonymousInCanvas } from '../submissions/senders';
import type { InputFile, UnpackedFile } from '../submissions/submissionFiles';
import { unpackFiles } from '../submissions/submissionFiles';
import { groupBy } from '../../lib/collections/groupBy';
import { isProgramFile, mayHoldProgram } from './chooseProgram';

/** The lecturer's own files, such as the assignment and earlier grades. */
const COURSE_FILE = /^[^/]+\.(csv|json|md|pyi)$/i;

/** A file or subfolder that one student sent. */
export interface SubmittedEntry {
  readonly name: string;
  readonly sender: Sender;
  readonly files: readonly UnpackedFile[];
  readonly mayBeCourseFile: boolean;
}

const getTopName = (path: string): string => path.replace(/\/.*/s, '');

const removeTopName = (files: readonly UnpackedFile[]): UnpackedFile[] =>
  files.map((file) => ({ ...file, path: file.path.replace(/^[^/]*\//, '') }));

/** Paths become relative to the folder or ZIP file, and to a folder that was zipped as a whole. */
function removeRoot(files: readonly UnpackedFile[]): UnpackedFile[] {
  const inner = removeTopName(files);
  const top = getTopName(inner[0]?.path ?? '');
  const isZippedFolder =
    /\.zip$/i.test(getTopName(files[0]?.path ?? '')) &&
    findLmsSender(top) === null &&
    inner.every(({ path }) => path.startsWith(`${top}/`));
  return isZippedFolder ? removeTopName(inner) : inner;
}

/** Canvas's names could be anyone's. Those of the other systems are unmistakable, at any depth. */
const isUnmistakable = (account: Sender | null): boolean =>
  account !== null && account.lmsId?.column !== 'ID';

function getEntryName({ path }: UnpackedFile): string {
  const names = path.split('/');
  const at = names.findIndex((name) => isUnmistakable(findLmsSender(name)));
  return names.slice(0, Math.max(0, at) + 1).join('/');
}

/** Names such as `lab_2_4711_ring.js` look like Canvas's, whose first number differs for each student. */
function createAccountFinder(entryNames: readonly string[]): (path: string) => Sender | null {
  const accounts = entryNames.flatMap((name) => findLmsSender(name)?.lmsId?.value ?? []);
  const isCanvas = accounts.length === 1 || new Set(accounts).size > 1;
  return (path) => {
    const account = findLmsSender(path);
    return isCanvas || isAnonymousInCanvas(account?.lmsId) || isUnmistakable(account)
      ? account
      : null;
  };
}

/** If a later download has a program from the same account, it replaces the account's earlier files, unless the LMS says that it is older. */
function keepLatest(downloads: readonly (readonly UnpackedFile[])[]): UnpackedFile[] {
  return downloads.reduce<UnpackedFile[]>((earlier, files) => {
    const findAccount = createAccountFinder([...new Set([...earlier, ...files].map(getEntryName))]);
    const getAccount = ({ path }: UnpackedFile): string | undefined =>
      findAccount(path)?.lmsId?.value;
    const findTimes = (some: readonly UnpackedFile[]): Map<string | undefined, string> => {
      const programs = some.filter((file) => isProgramFile(file.path) && getAccount(file));
      const getTime = ({ path, uploadedAt }: UnpackedFile): string | undefined =>
        findAccount(path)?.sentAt ?? uploadedAt;
      return new Map(
        [...groupBy(programs, getAccount)].map(([id, own]) => [
          id,
          findLatestTime(own.map(getTime)),
        ]),
      );
    };
    const [before, added] = [findTimes(earlier), findTimes(files)];
    const isOutdated = (file: UnpackedFile): boolean => {
      const time = added.get(getAccount(file)) ?? '';
      return time !== '' && time < (before.get(getAccount(file)) ?? '');
    };
    return [
      ...earlier.filter((file) => !added.has(getAccount(file)) || isOutdated(file)),
      ...files.filter((file) => !isOutdated(file)),
    ];
  }, []);
}

/** `class (1).zip` is `class.zip` again, so each of its files replaces the one with the same path. */
function omitReplaced(
  names: readonly string[],
  downloads: readonly UnpackedFile[][],
): UnpackedFile[][] {
  const bases = names.map((name) => name.replace(/ \(\d+\)(?=(\.zip)?$)/i, ''));
  return downloads.map((files, at) => {
    const later = downloads.filter((_, other) => other > at && bases[other] === bases[at]);
    const paths = new Set(later.flat().map(({ path }) => path));
    // The LMS's times decide among an account's files.
    return files.filter(({ path }) => !paths.has(path) || isUnmistakable(findLmsSender(path)));
  });
}

/** The paths of `input` start with the name of the folder or ZIP file. */
export function splitIntoEntries(input: readonly InputFile[]): SubmittedEntry[] {
  const roots = groupBy([...unpackFiles(input, mayHoldProgram)], ({ path }) => getTopName(path));
  const names = [...new Set(input.map(({ path }) => getTopName(path).normalize('NFC')))];
  const downloads = names.map((name) => removeRoot(roots.get(name) ?? []));
  const groups = [...groupBy(keepLatest(omitReplaced(names, downloads)), getEntryName)]
    // A hidden file or folder is a tool's, unless it holds a program.
    .filter(
      ([name, files]) =>
        name !== '' && (!name.startsWith('.') || files.some(({ path }) => isProgramFile(path))),
    )
    // The order does not depend on the locale, so that all shards agree on it.
    .sort(([a], [b]) => (a < b ? -1 : 1));
  const findAccount = createAccountFinder(groups.map(([name]) => name));
  // Brightspace adds a page with the students' comments.
  const hasIndex = groups.some(([name]) => findAccount(name)?.lmsId?.column === 'UserId');
  return groups.map(([name, files]) => {
    const account = findAccount(name);
    // A dot in a folder's name does not start an extension.
    const isFolder = files[0]?.path !== name && !/\.zip$/i.test(name);
    return {
      name,
      sender: account ?? findSenderInPath(isFolder ? `${name}.folder` : name),
      files,
      mayBeCourseFile:
        account === null &&
        !isFolder &&
        (COURSE_FILE.test(name) || (hasIndex && /(^|\/)index\.html$/.test(name))),
    };
  });
}
