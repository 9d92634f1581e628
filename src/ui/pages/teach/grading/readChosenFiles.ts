/** Reads the files and folders that the user chose or dropped. */
import type { ContentFilter } from '../../../../grading/submissions/submissionFiles';
import { isSystemFile } from '../../../../grading/submissions/systemFiles';
import { MAX_HOMEWORK_INPUT_BYTES } from '../../../../lessons/limits';
import type { Upload } from './gradedClass';

export interface ChosenFile {
  readonly path: string;
  readonly file: File;
}

export const listChosenFiles = (files: readonly File[]): ChosenFile[] =>
  files.map((file) => ({ path: file.webkitRelativePath || file.name, file }));

async function listEntry(entry: FileSystemEntry): Promise<ChosenFile[]> {
  if (entry.isFile) {
    const file = await new Promise<File>((resolve, reject) =>
      (entry as FileSystemFileEntry).file(resolve, reject),
    );
    return [{ path: entry.fullPath.slice(1), file }];
  }
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const files: ChosenFile[] = [];
  // A reader returns a folder's entries in batches.
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) =>
      reader.readEntries(resolve, reject),
    );
    if (batch.length === 0) return files;
    files.push(...(await Promise.all(batch.map(listEntry))).flat());
  }
}

/** Call this during the drop event, because the browser empties `transfer` afterward. */
export async function listDroppedFiles(transfer: DataTransfer): Promise<ChosenFile[]> {
  const entries = [...transfer.items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  if (!entries.some(({ isDirectory }) => isDirectory)) return listChosenFiles([...transfer.files]);
  return (await Promise.all(entries.map(listEntry))).flat();
}

/** Rejects if a file cannot be read, or if the files are too large. */
export async function readChosenFiles(
  chosen: readonly ChosenFile[],
  needsContent: ContentFilter = () => true,
): Promise<Upload> {
  const blobs = chosen
    .filter(({ path }) => !isSystemFile(path))
    .map(({ path, file }) => ({ path, blob: needsContent(path) ? file : new Blob() }));
  if (blobs.reduce((bytes, { blob }) => bytes + blob.size, 0) > MAX_HOMEWORK_INPUT_BYTES)
    throw new Error(
      `The files exceed ${MAX_HOMEWORK_INPUT_BYTES / 1024 / 1024} MiB. Remove large attachments.`,
    );
  const files = blobs.map(async ({ path, blob }) => ({
    path,
    content: new Uint8Array(await blob.arrayBuffer()),
  }));
  const names = new Set(chosen.map(({ path }) => path.replace(/\/.*/s, '')));
  return { names: [...names], files: await Promise.all(files) };
}
