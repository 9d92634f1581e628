/** Output files of the CLI. */
import { usage } from './exit';
import type { OutputOptions } from './fileGuard';
import type { Io, LineSink } from './io';

/** Opens an output file. One that cannot be written, or that is also an input, is a usage error. */
export async function openOutput(path: string, io: Io, options?: OutputOptions): Promise<LineSink> {
  try {
    return await io.lines(path, options);
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    throw usage(`Cannot write ${path}: ${why}.`);
  }
}

export async function writeLines(
  path: string,
  lines: Iterable<string>,
  io: Io,
  options?: OutputOptions,
): Promise<void> {
  const sink = await openOutput(path, io, options);
  for (const line of lines) await sink.line(line);
  await sink.close();
}
