/**
 * Writes lines to a temporary file and renames it on close, so that interrupting the CLI leaves an
 * existing file intact.
 */
import type { WriteStream } from 'node:fs';
import { createWriteStream, rmSync } from 'node:fs';
import { access, constants, realpath, rename, rm, stat, writeFile } from 'node:fs/promises';
import { once } from 'node:events';

export interface LineSink {
  /** Writes a line, and resolves when the stream can accept more. */
  line(text: string): Promise<void>;
  close(): Promise<void>;
}

/** The signals that interrupt the CLI, with the exit codes that shells expect. */
const SIGNALS = { SIGHUP: 129, SIGINT: 130, SIGTERM: 143 } as const;

/** Deletes the file if the process exits before the returned function is called. */
function removeUnless(path: string): () => void {
  const remove = (): void => rmSync(path, { force: true });
  const stops = Object.entries(SIGNALS).map(([signal, code]) => {
    const stop = (): void => process.exit(code);
    process.once(signal, stop);
    return () => process.off(signal, stop);
  });
  process.once('exit', remove);
  return () => {
    process.off('exit', remove);
    for (const forget of stops) forget();
  };
}

interface Place {
  /** The file is written here, and renamed to `path` when it is complete. */
  readonly beside: string;
  readonly path: string;
  readonly mode: number;
}

/** Returns null if the destination has to be written directly, without a temporary file. */
async function placeOf(path: string): Promise<Place | null> {
  const old = await stat(path).catch(() => null);
  // Devices and pipes cannot be replaced by renaming.
  if (old !== null && !old.isFile()) return null;
  if (old !== null) await access(path, constants.W_OK);
  const real = old === null ? path : await realpath(path);
  const beside = `${real}.${process.pid}.part`;
  try {
    await writeFile(beside, '');
    await rm(beside);
  } catch {
    // The directory is not writable, but the file in it may be.
    return null;
  }
  return { beside, path: real, mode: old?.mode ?? 0o666 };
}

async function streamTo(path: string, mode?: number): Promise<WriteStream> {
  const stream = createWriteStream(path, { encoding: 'utf8', ...(mode !== undefined && { mode }) });
  await once(stream, 'open');
  return stream;
}

/**
 * Rejects with a Node.js error if the file is not writable. The temporary file is created only for
 * the first line, so an earlier interruption needs no cleanup.
 */
export async function openSink(path: string): Promise<LineSink> {
  const place = await placeOf(path);
  let stream = place === null ? await streamTo(path) : null;
  let keep = (): void => undefined;
  const begun = async (): Promise<WriteStream> => {
    if (stream !== null || place === null) return stream as WriteStream;
    keep = removeUnless(place.beside);
    stream = await streamTo(place.beside, place.mode);
    return stream;
  };
  return {
    async line(text) {
      const to = stream ?? (await begun());
      if (!to.write(`${text}\n`)) await once(to, 'drain');
    },
    async close() {
      const to = await begun();
      to.end();
      await once(to, 'finish');
      if (place !== null) await rename(place.beside, place.path);
      keep();
    },
  };
}
