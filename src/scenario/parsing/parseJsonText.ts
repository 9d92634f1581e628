/** Parses untrusted text as JSON, within limits on size and depth. Other modules validate the content. */
import type { Json } from '../../engine/protocol';
import type { Result } from '../types';
import { findFirstJsonTokenOffset, parseJsonText } from './jsonParser';
import { MAX_SCENARIO_FILE_BYTES } from '../limits';
import { failWithProblem } from '../validation/validationProblems';

/** Parses strict JSON. On failure, reports only the first problem. */
export function parseJson(text: string): Result<Json> {
  return parseJsonText(text);
}

/** Counts the UTF-8 bytes of `text`, stopping as soon as the count exceeds `max`. */
function countUtf8Bytes(text: string, max: number): number {
  let bytes = text.length;
  for (let at = 0; at < text.length && bytes <= max; at++) {
    const code = text.charCodeAt(at);
    // Each half of a surrogate pair counts as two bytes, which adds up to the character's four.
    if (code >= 0x800 && (code < 0xd800 || code > 0xdfff)) bytes += 2;
    else if (code >= 0x80) bytes += 1;
  }
  return bytes;
}

/**
 * Prepends the line breaks that precede the slice, so that errors report the original line numbers.
 */
function sliceKeepingLineNumbers(text: string, from: number, to = text.length): string {
  return '\n'.repeat(text.slice(0, from).split('\n').length - 1) + text.slice(from, to);
}

/** Matches a line that opens or closes a Markdown code block. */
const CODE_FENCE = /^[ \t>]*(?:`{3,}|~{3,}).*$/gm;
/** Matches the banner that npm prints before a script's output. */
const NPM_BANNER = /^\s*(?:> .*\n\s*)+(?=\{)/;

/**
 * Extracts a JSON document from a Markdown code block or from after an npm banner. Returns any
 * other text unchanged.
 */
export function stripTextAroundJson(text: string): string {
  if (text.charAt(findFirstJsonTokenOffset(text)) === '{') return text;
  const banner = NPM_BANNER.exec(text)?.[0].length ?? 0;
  if (banner > 0) return sliceKeepingLineNumbers(text, banner);
  const [open, close] = text.slice(0, MAX_SCENARIO_FILE_BYTES).matchAll(CODE_FENCE);
  if (open === undefined) return text;
  const inner = sliceKeepingLineNumbers(text, open.index + open[0].length, close?.index);
  return inner.charAt(findFirstJsonTokenOffset(inner)) === '{' ? inner : text;
}

/**
 * Parses a JSON file of at most 2 MiB, tolerating comments, trailing commas and a Markdown code
 * block. Rejects text that is empty, too large, malformed or nested too deeply, or that has
 * duplicate keys.
 */
export function parseJsonFile(text: string): Result<Json> {
  if (
    text.length > MAX_SCENARIO_FILE_BYTES ||
    countUtf8Bytes(text, MAX_SCENARIO_FILE_BYTES) > MAX_SCENARIO_FILE_BYTES
  ) {
    const hint = 'Conclave files are much smaller. Check that you chose the right file.';
    return failWithProblem('', 'The file is larger than 2 MiB.', hint);
  }
  if (text.trim() === '') {
    return failWithProblem('', 'The file is empty.', 'Choose a file saved by Conclave.');
  }
  return parseJsonText(stripTextAroundJson(text), { isLenient: true });
}
