/**
 * The CLI's access to stdout, stderr and files. It is passed in as an object so that tests can
 * replace it.
 */
import { statSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { isAbsolute, join } from 'node:path';
import type { OutputConflictGuard, OutputFileOptions } from './output/outputConflictGuard';
import { createOutputConflictGuard } from './output/outputConflictGuard';
import type { LineWriter } from './output/atomicFileWriter';
import { openAtomicWriter } from './output/atomicFileWriter';

export type { LineWriter };

export interface CliIo {
  /** Writes to stdout. */
  out(text: string): void;
  /** Writes binary data to stdout. Absent if stdout is a terminal. */
  readonly outBytes?: (bytes: Uint8Array) => void;
  /** Writes a human-readable line to stderr. */
  log(line: string): void;
  /** The terminal's features. Present only if stderr is a terminal. */
  readonly terminal?: {
    readonly columns: number;
    /** Replaces the status line, which holds the progress bar. An empty string erases it. */
    readonly setStatus: (text: string) => void;
  };
  /**
   * Reads at most `bytesMax` bytes from a file, or from stdin for `-`. Rejects with a Node.js error
   * that has a `code`.
   */
  read(path: string, bytesMax: number): Promise<Uint8Array>;
  /**
   * Opens a file to be written line by line; its old content stays until it is closed. Rejects if the file cannot be
   * written, or if it is an input or another output.
   */
  lines(path: string, options?: OutputFileOptions): Promise<LineWriter>;
}

const STDIN = 0;
const STDOUT = 1;

/**
 * Keeps text from users' files, such as a student's name, from sending escape sequences to the
 * terminal. Tabs and line ends stay.
 */
const makeSafeForTerminal = (text: string): string =>
  text.replaceAll(/\r(?!\n)|[^\P{Cc}\t\r\n]/gu, ' ');

async function readStdin(bytesMax: number, guard: OutputConflictGuard): Promise<Uint8Array> {
  guard.addInput(STDIN, 'on stdin');
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of process.stdin as AsyncIterable<Uint8Array>) {
    chunks.push(chunk);
    size += chunk.length;
    if (size >= bytesMax) break;
  }
  return Buffer.concat(chunks).subarray(0, bytesMax);
}

/** Reads at most `bytesMax` bytes, however large the file is. */
async function readFile(
  path: string,
  bytesMax: number,
  guard: OutputConflictGuard,
): Promise<Uint8Array> {
  const file = await open(path, 'r');
  try {
    guard.addInput(file.fd, path);
    const chunks: Uint8Array[] = [];
    let size = 0;
    while (size < bytesMax) {
      const buffer = Buffer.alloc(Math.min(65_536, bytesMax - size));
      const { bytesRead } = await file.read(buffer, 0, buffer.length);
      if (bytesRead === 0) break;
      chunks.push(buffer.subarray(0, bytesRead));
      size += bytesRead;
    }
    return Buffer.concat(chunks);
  } finally {
    await file.close();
  }
}

const isMissing = (error: unknown): boolean =>
  error instanceof Error && 'code' in error && error.code === 'ENOENT';

/**
 * Resolves a relative path against the current directory first, and then against the project root.
 */
async function readWithProjectFallback(
  path: string,
  bytesMax: number,
  root: string,
  guard: OutputConflictGuard,
): Promise<Uint8Array> {
  try {
    return await readFile(path, bytesMax, guard);
  } catch (error) {
    if (!isMissing(error) || isAbsolute(path)) throw error;
    const fallbackPath = join(root, path);
    const bytes = await readFile(fallbackPath, bytesMax, guard).catch((other: unknown) => {
      throw isMissing(other) ? error : other;
    });
    process.stderr.write(
      `Note: ${path} is not in the current directory. Using ${fallbackPath} instead.\n`,
    );
    return bytes;
  }
}

/**
 * Creates CLI input and output backed by the real streams and file system. `root` is the project
 * directory. `alreadyRead` holds the contents of inputs that another thread has read.
 */
export function createProcessIo(
  root: string,
  alreadyRead?: ReadonlyMap<string, Uint8Array>,
): CliIo {
  const guard = createOutputConflictGuard(STDOUT);
  // Some pseudo-terminals report a width of 0.
  const columns = process.stderr.columns || 80;
  let hasStatus = false;
  const setStatus = (text: string): void => {
    // Truncate the status to the terminal width, because a wrapped line could not be erased.
    if (hasStatus || text !== '') process.stderr.write(`\r\u001b[K${text.slice(0, columns - 1)}`);
    hasStatus = text !== '';
  };
  return {
    out: (text) => {
      setStatus('');
      // Redirected output is data, and stays exact.
      process.stdout.write(process.stdout.isTTY ? makeSafeForTerminal(text) : text);
    },
    log: (line) => {
      setStatus('');
      process.stderr.write(`${makeSafeForTerminal(line)}\n`);
    },
    ...(!process.stdout.isTTY && { outBytes: (bytes) => void process.stdout.write(bytes) }),
    ...(process.stderr.isTTY && { terminal: { columns, setStatus } }),
    read: async (path, bytesMax) => {
      const known = alreadyRead?.get(path);
      if (known === undefined)
        return path === '-'
          ? readStdin(bytesMax, guard)
          : readWithProjectFallback(path, bytesMax, root, guard);
      // The guard still has to know the input. Opening a pipe again could block.
      if (path === '-') guard.addInput(STDIN, 'on stdin');
      else if (statSync(path, { throwIfNoEntry: false })?.isFile()) await readFile(path, 0, guard);
      return known;
    },
    lines: async (path, options) => {
      guard.addOutput(path, options);
      return await openAtomicWriter(path);
    },
  };
}
