/** Opens and writes the CLI's output files, and reports failures as usage errors. */
import { createUsageError } from '../exitCodesAndErrors';
import type { OutputFileOptions } from './outputConflictGuard';
import type { CliIo, LineWriter } from '../stdioAndFileAccess';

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

/** Writes to the file `out`, or else to stdout. */
export async function writeDocument(
  text: string,
  out: string | undefined,
  io: CliIo,
): Promise<void> {
  if (out === undefined) io.out(text);
  else await writeLinesToFile(out, [text.trimEnd()], io, { replacesStdout: true });
}

/** Rejects a file name that suggests another format, and explains how to get a PDF. */
export function requireHtmlOutput(out: string | undefined, subject: string): void {
  if (out === undefined || !/\.(pdf|png|svg|docx?)$/i.test(out)) return;
  throw createUsageError(
    `Cannot write ${out}: ${subject} is an HTML file. Use --out ${out.replace(/\.\w+$/, '.html')}, then open the file in a browser and print it or save it as PDF.`,
  );
}
