/** Finds and reads students' programs: one file or one subfolder for each, as Canvas and Moodle unpack them. */
import type { Dirent } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { decodeProgramFile } from '../assignments/decodeProgramFile';
import { isSystemFile } from '../lessons/homework/systemFiles';
import { MAX_PROGRAM_CODE_POINTS } from '../scenario/limits';
import { readInputBytes } from './loadInput';
import type { CliIo } from './stdioAndFileAccess';

const PROGRAM_FILE = /(?<!\.d)\.(js|mjs|ts|py)$/i;
/** The lecturer's own files, such as the assignment and earlier grades. */
const COURSE_FILE = /\.(csv|json|md|pyi)$/i;
const MAX_FOLDER_DEPTH = 5;
const MAX_PROGRAM_BYTES = 4 * MAX_PROGRAM_CODE_POINTS;

/** `file` is relative to the folder, and empty if none was found. */
export type Submission = { readonly file: string } & (
  | { readonly program: string }
  | { readonly problem: string }
);

export async function isFolder(path: string): Promise<boolean> {
  // A path that cannot be examined is reported when it is read.
  return stat(path).then(
    (stats) => stats.isDirectory(),
    () => false,
  );
}

/** The order does not depend on the locale, so that all shards agree on it. */
async function listEntries(folder: string): Promise<readonly Dirent[]> {
  const entries = await readdir(folder, { withFileTypes: true });
  return entries
    .filter(({ name }) => !isSystemFile(name))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

async function holdsProgram(folder: string, entry: Dirent): Promise<boolean> {
  if (!entry.isDirectory()) return PROGRAM_FILE.test(entry.name);
  return (await listProgramFiles(folder, entry.name, MAX_FOLDER_DEPTH)).length > 0;
}

/** A hidden file or folder is a tool's, unless it holds a program. */
export async function listSubmissions(
  folder: string,
): Promise<{ names: string[]; skipped: string[] }> {
  const entries: Dirent[] = [];
  for (const entry of await listEntries(folder))
    if (!entry.name.startsWith('.') || (await holdsProgram(folder, entry))) entries.push(entry);
  const skipped = entries
    .filter((one) => one.isFile() && COURSE_FILE.test(one.name))
    .map(({ name }) => name);
  return {
    names: entries.map(({ name }) => name).filter((name) => !skipped.includes(name)),
    skipped,
  };
}

/** Does not follow symbolic links, which could point to another student's work. */
async function listProgramFiles(folder: string, path: string, depth: number): Promise<string[]> {
  const files: string[] = [];
  for (const entry of await listEntries(join(folder, path))) {
    const inner = `${path}/${entry.name}`;
    if (entry.isFile() && PROGRAM_FILE.test(entry.name)) files.push(inner);
    if (entry.isDirectory() && depth > 1)
      files.push(...(await listProgramFiles(folder, inner, depth - 1)));
  }
  return files;
}

/** Throws `CliError` if the file cannot be read. */
export async function readProgramFile(path: string, io: CliIo, file = path): Promise<Submission> {
  const bytes = await readInputBytes(path, MAX_PROGRAM_BYTES + 1, io);
  if (bytes.length > MAX_PROGRAM_BYTES)
    return {
      file,
      problem: `The file is too large. A program has at most ${MAX_PROGRAM_CODE_POINTS} characters.`,
    };
  const text = decodeProgramFile(bytes);
  return text.ok ? { file, program: text.value } : { file, problem: 'This is not a text file.' };
}

async function readStudentFolder(
  folder: string,
  name: string,
  io: CliIo,
  wanted?: string,
): Promise<Submission> {
  const all = await listProgramFiles(folder, name, MAX_FOLDER_DEPTH);
  const named = all.filter((file) => basename(file).toLowerCase() === wanted?.toLowerCase());
  // Hidden files are usually a tool's, so they count only if there is nothing else.
  const isVisible = (file: string): boolean => !file.slice(name.length).includes('/.');
  const preferred = [named.filter(isVisible), named, all.filter(isVisible)];
  const files = preferred.find(({ length }) => length > 0) ?? all;
  const read: Submission[] = [];
  for (const file of files) read.push(await readProgramFile(join(folder, file), io, file));
  const [only, another] =
    read.length > 1
      ? read.filter(
          (one) => 'program' in one && /\bonMessage\b|@(conclave\.)?on_message\b/.test(one.program),
        )
      : read;
  if (only !== undefined && another === undefined) return only;
  const problem =
    files.length === 0
      ? 'The folder contains no .js, .mjs, .ts or .py file.'
      : `The folder contains several programs: ${files.slice(0, 5).join(', ')}. Submit only one, or choose one with --file.`;
  return { file: '', problem };
}

/** Never rejects. `wanted` is the file name to prefer in a subfolder. */
export async function readSubmission(
  folder: string,
  name: string,
  io: CliIo,
  wanted?: string,
): Promise<Submission> {
  try {
    const stats = await stat(join(folder, name));
    if (stats.isDirectory()) return await readStudentFolder(folder, name, io, wanted);
    if (stats.isFile() && PROGRAM_FILE.test(name))
      return await readProgramFile(join(folder, name), io, name);
    return {
      file: name,
      problem: 'This is not a .js, .mjs, .ts or .py file. Unpack or rename it.',
    };
  } catch (error) {
    return { file: '', problem: error instanceof Error ? error.message : String(error) };
  }
}
