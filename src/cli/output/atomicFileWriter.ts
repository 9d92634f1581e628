/**
 * Writes lines to a temporary file and renames it on close, so that interrupting the CLI leaves an
 * existing file intact.
 */
import type { WriteStream } from 'node:fs';
import { createWriteStream, rmSync } from 'node:fs';
import { access, constants, realpath, rename, rm, stat, writeFile } from 'node:fs/promises';
import { once } from 'node:events';

export interface LineWriter {
  /** Writes a line, and resolves when the stream can accept more. */
  line(text: string): Promise<void>;
  /** Writes binary data. */
  write(bytes: Uint8Array): Promise<void>;
  close(): Promise<void>;
}

/** The signals that interrupt the CLI, with the exit codes that shells expect. */
const SIGNAL_EXIT_CODES = { SIGHUP: 129, SIGINT: 130, SIGTERM: 143 } as const;

/** Deletes the file if the process exits before the returned function is called. */
function removeOnExit(path: string): () => void {
  const remove = (): void => rmSync(path, { force: true });
  const unsubscribers = Object.entries(SIGNAL_EXIT_CODES).map(([signal, code]) => {
    const stop = (): void => process.exit(code);
    process.once(signal, stop);
    return () => process.off(signal, stop);
  });
  process.once('exit', remove);
  return () => {
    process.off('exit', remove);
    for (const unsubscribe of unsubscribers) unsubscribe();
  };
}

interface TempFile {
  /** The file is written here, and renamed to `path` when it is complete. */
  readonly tempPath: string;
  readonly path: string;
  readonly mode: number;
}

/** Returns null if the destination has to be written directly, without a temporary file. */
async function planTempFile(path: string): Promise<TempFile | null> {
  const old = await stat(path).catch(() => null);
  // Devices and pipes cannot be replaced by renaming.
  if (old !== null && !old.isFile()) return null;
  if (old !== null) await access(path, constants.W_OK);
  const real = old === null ? path : await realpath(path);
  const tempPath = `${real}.${process.pid}.part`;
  try {
    await writeFile(tempPath, '');
    await rm(tempPath);
  } catch {
    // The directory is not writable, but the file in it may be.
    return null;
  }
  return { tempPath, path: real, mode: old?.mode ?? 0o666 };
}

async function openStream(path: string, mode?: number): Promise<WriteStream> {
  const stream = createWriteStream(path, { encoding: 'utf8', ...(mode !== undefined && { mode }) });
  await once(stream, 'open');
  return stream;
}

/**
 * Opens a file for atomic writing, and rejects if it is not writable. The temporary file is created
 * when the first line is written, so an earlier interruption needs no cleanup.
 */
export async function openAtomicWriter(path: string): Promise<LineWriter> {
  const temp = await planTempFile(path);
  let stream = temp === null ? await openStream(path) : null;
  let cancelRemoval = (): void => undefined;
  const ensureStream = async (): Promise<WriteStream> => {
    if (stream !== null || temp === null) return stream as WriteStream;
    cancelRemoval = removeOnExit(temp.tempPath);
    stream = await openStream(temp.tempPath, temp.mode);
    return stream;
  };
  const write = async (chunk: string | Uint8Array): Promise<void> => {
    const target = stream ?? (await ensureStream());
    if (!target.write(chunk)) await once(target, 'drain');
  };
  return {
    line: (text) => write(`${text}\n`),
    write,
    async close() {
      const target = await ensureStream();
      target.end();
      await once(target, 'finish');
      if (temp !== null) await rename(temp.tempPath, temp.path);
      cancelRemoval();
    },
  };
}
