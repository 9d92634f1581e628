/** Reads the files, folders and stdin that are given to `grade`. */
import { readdir } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import type { InputFile } from '../lessons/homework/submissionFiles';
import { isSystemFile } from '../lessons/homework/systemFiles';
import { MAX_HOMEWORK_INPUT_BYTES } from '../lessons/limits';
import { createUsageError } from './exitCodesAndErrors';
import { isFolder } from './findSubmissions';
import { readInputBytes } from './loadInput';
import type { CliIo } from './stdioAndFileAccess';

/** Does not follow symbolic links, which could point to another student's work. */
async function* listFiles(
  location: string,
  path: string,
  io: CliIo,
): AsyncGenerator<[string, string]> {
  if (!(await isFolder(location))) return yield [location, path];
  for (const entry of await readdir(location, { withFileTypes: true })) {
    if (isSystemFile(entry.name)) continue;
    const inner = `${path}/${entry.name}`;
    if (entry.isFile() || entry.isDirectory())
      yield* listFiles(join(location, entry.name), inner, io);
    else io.log(`Skipped: ${inner}: This is a symbolic link or a special file.`);
  }
}

/**
 * Paths start at the name of the given file or folder, as in a browser. Files in `excluded`, such as
 * the roster, are skipped inside folders.
 */
export async function readSubmissionInputs(
  sources: readonly string[],
  excluded: readonly string[],
  io: CliIo,
): Promise<InputFile[]> {
  const skipped = new Set(excluded.map((path) => resolve(path)));
  const files: InputFile[] = [];
  let bytesLeft = MAX_HOMEWORK_INPUT_BYTES;
  for (const source of sources) {
    const name = source === '-' ? '' : basename(resolve(source));
    for await (const [location, path] of listFiles(source, name, io)) {
      if (location !== source && skipped.has(resolve(location))) continue;
      const content = await readInputBytes(location, bytesLeft + 1, io);
      bytesLeft -= content.length;
      if (bytesLeft < 0) {
        const limit = MAX_HOMEWORK_INPUT_BYTES / 1024 / 1024;
        throw createUsageError(`The submissions exceed ${limit} MiB. Remove large attachments.`);
      }
      files.push({ path, content });
    }
  }
  return files;
}
