/** Opens and writes the CLI's output files, and reports failures as usage errors. */
import { createUsageError } from './exitCodesAndErrors';
import type { OutputFileOptions } from './outputConflictGuard';
import type { CliIo, LineWriter } from './stdioAndFileAccess';

/** Opens an output file. One that cannot be written, or that is also an input, is a usage error. */
export async function openOutputFile(
  path: string,
  io: CliIo,
  options?: OutputFileOptions,
): Promise<LineWriter> {
  try {
    return await io.lines(path, options);
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    throw createUsageError(`Cannot write ${path}: ${why}.`);
  }
}

export async function writeLinesToFile(
  path: string,
  lines: Iterable<string>,
  io: CliIo,
  options?: OutputFileOptions,
): Promise<void> {
  const sink = await openOutputFile(path, io, options);
  for (const line of lines) await sink.line(line);
  await sink.close();
}
