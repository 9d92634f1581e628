/** Turns the files that a lecturer collected, including ZIP archives, into texts. */
import { unzipSync } from 'fflate';
import { fromUtf8 } from '../../lib/utf8';
import type { Problem } from '../../scenario/types';
import { MAX_ANSWERS_FILE_BYTES, MAX_HOMEWORK_INPUT_BYTES } from '../../lessons/limits';
import { decodeAnswersFile } from '../../lessons/decodeAnswersFile';
import { isSystemFile } from './systemFiles';
import { readZipEntryTimes } from './zipEntryTimes';

/** `path` is the file's name, after its folders if a folder was given. It uses `/` on every system, and ends with it for an empty folder. */
export interface InputFile {
  readonly path: string;
  readonly content: Uint8Array | string;
  /** When Moodle received the file, if it is from Moodle's ZIP archive. It sorts as text. */
  readonly uploadedAt?: string | undefined;
}

export type InputText = Omit<InputFile, 'content'> &
  (
    | { readonly text: string; readonly notes?: readonly Problem[] | undefined }
    | { readonly problem: string }
  );

export type UnpackedFile = InputFile | (Omit<InputFile, 'content'> & { readonly problem: string });

/** A file whose content is not needed is listed as empty, so that attachments do not count toward the limits. */
export type ContentFilter = (path: string) => boolean;

/** A student may zip their file before the LMS zips it again. */
const MAX_ZIP_DEPTH = 2;
/** Office documents are ZIP archives too, even if renamed as a script, but their parts are not submissions. */
const OFFICE_FILE = /\.(?:docx|xlsx|pptx|od[tsp]|pages|numbers|[cm]?js|ts|py)$/i;
/** Moodle dates an uploaded file by its upload, but an online text by the download. Other archives have times from anyone's clock. */
const MOODLE_UPLOAD = '_assignsubmission_file';
const OTHER_ARCHIVE = /\.(?:7z|rar|tar|tgz|gz|bz2|xz|zst)$/i;
const NOT_ZIP = 'Only ZIP archives can be opened. Extract this archive first.';
const ENCRYPTED = 'The ZIP archive is encrypted with a password. Extract it first.';
const TOO_DEEP = `ZIP archives are opened only ${MAX_ZIP_DEPTH} levels deep, and this one is beyond that limit. Extract it first.`;
const TOO_LARGE = `The file is too large. The limits are ${MAX_ANSWERS_FILE_BYTES / 1024 / 1024} MiB for one file, and ${MAX_HOMEWORK_INPUT_BYTES / 1024 / 1024} MiB for all together.`;
const NOT_TEXT =
  'This is not a text file. If it has a link, paste that instead. Save a spreadsheet as CSV.';

export const isArchive = (path: string): boolean =>
  /\.zip$/i.test(path) || OTHER_ARCHIVE.test(path);

export const isZip = (bytes: Uint8Array): boolean =>
  bytes[0] === 0x50 && bytes[1] === 0x4b && (bytes[2] === 3 || bytes[2] === 5);

/** Reads the flag of the first entry that has content. The library ignores it, and would return the encrypted bytes. */
function isEncrypted(bytes: Uint8Array): boolean {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const read = (at: number): number => view.getUint16(at, true);
  // A header has 30 bytes, a name and extra fields. Only a folder's is followed directly by the next.
  for (let at = 0; at + 30 <= bytes.length; at += 30 + read(at + 26) + read(at + 28)) {
    if (view.getUint32(at) !== 0x504b0304) break;
    if (read(at + 6) % 2 === 1) return true;
  }
  return false;
}

const isText = (bytes: Uint8Array): boolean => bytes.length > 0 && !bytes.includes(0);

/** Some programs write UTF-8 names without declaring it, so they are first read as Latin-1. */
function repairEntryName(name: string): string {
  const codes = Array.from(name, (char) => char.charCodeAt(0));
  const utf8 = codes.every((code) => code < 256) ? fromUtf8(Uint8Array.from(codes)) : null;
  return (utf8?.ok ? utf8.text : name).replaceAll('\\', '/');
}

/** Sorts by code unit, so that results depend on neither the locale nor the order of selection. */
const sortByPath = (files: readonly InputFile[]): InputFile[] =>
  files.toSorted((a, b) => Number(a.path > b.path) - Number(a.path < b.path));

function* readArchive(
  { path, uploadedAt }: Omit<InputFile, 'content'>,
  bytes: Uint8Array,
  needsContent: ContentFilter,
  budget: { bytes: number },
  depth: number,
): Generator<UnpackedFile, void> {
  if (OTHER_ARCHIVE.test(path) && !isZip(bytes)) return yield { path, problem: NOT_ZIP };
  if (depth >= MAX_ZIP_DEPTH) return yield { path, problem: TOO_DEEP };
  if (isEncrypted(bytes)) return yield { path, problem: ENCRYPTED };
  const unread: string[] = [];
  const oversized: string[] = [];
  let entries: { readonly [name: string]: Uint8Array };
  try {
    // An entry is never inflated beyond its declared size.
    entries = unzipSync(bytes, {
      filter: ({ name, size, originalSize }) => {
        if (name.endsWith('/') || isSystemFile(name)) return false;
        if (!needsContent(name)) {
          unread.push(name);
          return false;
        }
        const needed = Math.max(size, originalSize);
        const fits = needed <= Math.min(MAX_ANSWERS_FILE_BYTES, budget.bytes);
        if (fits) budget.bytes -= needed;
        else oversized.push(name);
        return fits;
      },
    });
  } catch {
    yield {
      path,
      problem: `The ZIP archive is damaged or encrypted, or uses a compression method other than Deflate. ${depth === 0 ? 'Download it again.' : 'Ask for a new one.'}`,
    };
    return;
  }
  const toPath = (name: string): string => `${path}/${repairEntryName(name)}`;
  for (const name of oversized) yield { path: toPath(name), problem: TOO_LARGE };
  const times = readZipEntryTimes(bytes);
  const files = Object.entries(entries).map(([name, content]): InputFile => ({
    path: toPath(name),
    content,
    uploadedAt: uploadedAt ?? (name.includes(MOODLE_UPLOAD) ? times.get(name) : undefined),
  }));
  for (const name of unread) files.push({ path: toPath(name), content: new Uint8Array() });
  if (files.length + oversized.length === 0) yield { path, problem: 'The ZIP archive is empty.' };
  yield* unpackFiles(files, needsContent, budget, depth + 1);
}

/** Replaces each ZIP archive by its files, whose paths start with the archive's. */
export function* unpackFiles(
  files: readonly InputFile[],
  needsContent: ContentFilter = () => true,
  budget = { bytes: MAX_HOMEWORK_INPUT_BYTES },
  depth = 0,
): Generator<UnpackedFile> {
  // macOS decomposes accents in file names.
  const named = files.map((file) => ({ ...file, path: file.path.normalize('NFC') }));
  for (const file of sortByPath(named)) {
    const { path, content } = file;
    if (isSystemFile(path)) continue;
    if (typeof content === 'string') yield file;
    else if (content.length > MAX_HOMEWORK_INPUT_BYTES) yield { path, problem: TOO_LARGE };
    else if (isZip(content) ? !OFFICE_FILE.test(path) : isArchive(path) && !isText(content))
      yield* readArchive(file, content, needsContent, budget, depth);
    else if (content.length > MAX_ANSWERS_FILE_BYTES) yield { path, problem: TOO_LARGE };
    else yield file;
  }
}

export function* readInputFiles(files: readonly InputFile[]): Generator<InputText> {
  for (const file of unpackFiles(files)) {
    const { path, uploadedAt } = file;
    if (path.endsWith('/')) continue;
    if ('problem' in file) yield file;
    else if (typeof file.content === 'string') yield { path, text: file.content };
    else {
      const text = decodeAnswersFile(file.content);
      yield text.ok
        ? { path, uploadedAt, text: text.value, notes: text.notes }
        : { path, problem: NOT_TEXT };
    }
  }
}
