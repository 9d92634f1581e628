/** Decodes files of answers. Links are ASCII, so a wrongly guessed encoding can misspell a name but not change a grade. */
import { decodeTextFile } from '../scenario/parsing/decodeTextFile';
import {
  createValidationProblem,
  failWithProblem,
} from '../scenario/validation/validationProblems';
import type { Result } from '../scenario/types';
import { MAX_ANSWERS_FILE_BYTES } from './limits';

/** Available in browsers and in Node, but this module is compiled without the types of either. */
declare const TextDecoder: new (charset: string) => {
  readonly encoding: string;
  decode(bytes: Uint8Array): string;
};

/**
 * The Windows-1252 characters 0x80 to 0x9F. Some Node versions decode these bytes as Latin-1
 * control characters.
 */
const WINDOWS_1252 = '€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008dŽ\u008f\u0090‘’“”•–—˜™š›œ\u009džŸ';

const decodeWindows1252 = (bytes: Uint8Array): string =>
  new TextDecoder('windows-1252')
    .decode(bytes)
    .replace(/[\u0080-\u009f]/g, (char) => WINDOWS_1252.charAt(char.charCodeAt(0) - 0x80));

/**
 * Detects the encoding of each line separately, because a mailbox or a concatenated file can mix
 * UTF-8 with Windows-1252.
 */
export function decodeByLine(bytes: Uint8Array): string {
  const utf8 = new TextDecoder('utf-8');
  const lines: string[] = [];
  for (let from = 0; from < bytes.length;) {
    const to = bytes.indexOf(0x0a, from) + 1 || bytes.length;
    const line = bytes.subarray(from, to);
    const text = utf8.decode(line);
    lines.push(text.includes('\ufffd') ? decodeWindows1252(line) : text);
    from = to;
  }
  return lines.join('');
}

/** Decodes part of an email. The encoding is guessed if the declared charset is unknown. */
export function decodeBytesWithCharset(bytes: Uint8Array, charset: string): string {
  try {
    const decoder = new TextDecoder(charset);
    if (decoder.encoding !== 'windows-1252') return decoder.decode(bytes);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
  return decodeByLine(bytes);
}

/** Decodes a file of answers to text. Adds a note if the encoding had to be guessed. */
export function decodeAnswersFile(bytes: Uint8Array): Result<string> {
  if (bytes.length > MAX_ANSWERS_FILE_BYTES) {
    const problem = `The file is larger than ${MAX_ANSWERS_FILE_BYTES / 1024 / 1024} MiB.`;
    return failWithProblem('', problem, 'Split it into smaller files.');
  }
  const text = decodeTextFile(bytes);
  if (text.ok) return text;
  if (bytes.includes(0)) {
    const hint = 'Save spreadsheets as CSV and emails as .eml or mbox. Extract ZIP archives first.';
    return failWithProblem('', 'The file contains NUL bytes, so it is not a text file.', hint);
  }
  const problem = 'The file is not UTF-8, so it was read as Windows-1252.';
  const hint = 'If names look wrong, save it as UTF-8.';
  return {
    ok: true,
    value: decodeByLine(bytes),
    notes: [createValidationProblem('', problem, hint)],
  };
}
