/** Decodes a program file, in the same way for the page and for every subcommand. */
import { decodeByLine } from '../lessons/submissions/decodeAnswersFile';
import { decodeTextFile } from '../scenario/decodeTextFile';
import type { Result } from '../scenario/types';

/** A legacy encoding typically affects only a name in a comment, which must not stop the program, so it is read as Windows-1252. */
export function decodeProgramFile(bytes: Uint8Array): Result<string> {
  const text = decodeTextFile(bytes);
  return text.ok || bytes.includes(0) ? text : { ok: true, value: decodeByLine(bytes) };
}
