/** Reads the files, folders and stdin that are given to `grade` and `test`. */
import { readdir, stat } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import type { ContentFilter, InputFile } from '../../grading/submissions/submissionFiles';
import { isSystemFile } from '../../grading/submissions/systemFiles';
import { MAX_HOMEWORK_INPUT_BYTES } from '../../lessons/limits';
import { createUsageError } from '../exitCodesAndErrors';
import { readInputBytes } from './loadInput';
import type { CliIo } from '../stdioAndFileAccess';

export async function isFolder(path: string): Promise<boolean> {
  // A path that cannot be examined is reported when it is read.
  return stat(path).then(
    (stats) => stats.isDirectory(),
    () => false,
  );
}

/**
 * Lists an empty folder with a trailing slash. Follows only the lecturer's own symbolic links, directly
 * in the given folder, because a student's could point to another student's work.
 */
async function* listFiles(
  location: string,
  path: string,
  io: CliIo,
): AsyncGenerator<[string, string]> {
  if (!(await isFolder(location))) return yield [location, path];
  const entries = await readdir(location, { withFileTypes: true }).catch((error: Error) => {
    throw createUsageError(`Cannot read ${location}: ${error.message}.`);
  });
  let isEmpty = true;
  for (const entry of entries.filter(({ name }) => !isSystemFile(name))) {
    const [target, inner] = [join(location, entry.name), `${path}/${entry.name}`];
    const kind = path.includes('/') ? entry : await stat(target).catch(() => entry);
    if (kind.isFile() || kind.isDirectory()) {
      isEmpty = false;
      yield* listFiles(target, inner, io);
    } else io.log(`Skipped: ${inner}: This is a symbolic link or a special file.`);
  }
  if (isEmpty) yield [location, `${path}/`];
}

/**
 * Paths start at the name of the given file or folder, as in a browser. Files in `excluded`, such as
 * the roster, are skipped inside folders.
 */
export async function readSubmissionInputs(
  sources: readonly string[],
  excluded: readonly string[],
  io: CliIo,
  needsContent: ContentFilter = () => true,
): Promise<InputFile[]> {
  const skipped = new Set(excluded.map((path) => resolve(path)));
  const files: InputFile[] = [];
  let bytesLeft = MAX_HOMEWORK_INPUT_BYTES;
  for (const source of sources) {
    const name = source === '-' ? '' : basename(resolve(source));
    for await (const [location, path] of listFiles(source, name, io)) {
      if (location !== source && skipped.has(resolve(location))) continue;
      const content =
        needsContent(path) && !path.endsWith('/')
          ? await readInputBytes(location, bytesLeft + 1, io)
          : new Uint8Array();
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
