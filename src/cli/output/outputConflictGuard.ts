/**
 * Keeps the CLI from overwriting a file that it reads, and from sending two outputs to one file. Files are compared by
 * device and inode, so symbolic links, hard links and different spellings of a path are all recognized.
 */
import type { BigIntStats } from 'node:fs';
import { fstatSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

export interface OutputFileOptions {
  /**
   * True if the subcommand prints nothing else, so stdout may be redirected to this output file, as
   * in `--out /dev/stdout > a.svg`.
   */
  readonly replacesStdout?: boolean;
}

/**
 * Registers input and output files, and throws if a file is already in use. The error message
 * completes "Cannot write FILE: ...".
 */
export interface OutputConflictGuard {
  /**
   * Registers an input. `file` is an open file descriptor, and `name` is how error messages refer
   * to it.
   */
  addInput(file: number, name: string): void;
  addOutput(path: string, options?: OutputFileOptions): void;
}

/**
 * Identifies a file by device and inode. Returns null for pipes and devices, which hold nothing
 * that could be overwritten.
 */
function identify(stats: BigIntStats): string | null {
  return stats.isFile() ? `${stats.dev}:${stats.ino}` : null;
}

/** A file that does not exist yet is identified by its real path. */
function identifyPath(path: string): string | null {
  const stats = statSync(path, { bigint: true, throwIfNoEntry: false });
  return stats ? identify(stats) : join(realpathSync.native(dirname(path)), basename(path));
}

/** `stdout` is the descriptor of standard output, which the shell may have redirected to a file. */
export function createOutputConflictGuard(stdout: number): OutputConflictGuard {
  const inputs = new Map<string, string>();
  const outputs = new Map<string, string>();
  const redirected = identify(fstatSync(stdout, { bigint: true }));
  const refuseIfUsed = (id: string, uses: ReadonlyMap<string, string>, role: string): void => {
    const name = uses.get(id);
    if (name === undefined) return;
    throw new Error(`it is the same file as the ${role} ${name}. Choose a different output file`);
  };
  const refuseIfStdout = (id: string): void => {
    if (id !== redirected) return;
    throw new Error('stdout is redirected to the same file. Choose a different output file');
  };
  return {
    addInput(file, name) {
      const id = identify(fstatSync(file, { bigint: true }));
      if (id === null) return;
      refuseIfUsed(id, outputs, 'output');
      refuseIfStdout(id);
      inputs.set(id, name);
    },
    addOutput(path, { replacesStdout = false } = {}) {
      const id = identifyPath(path);
      if (id === null) return;
      refuseIfUsed(id, inputs, 'input');
      refuseIfUsed(id, outputs, 'output');
      if (!replacesStdout) refuseIfStdout(id);
      outputs.set(id, path);
    },
  };
}
