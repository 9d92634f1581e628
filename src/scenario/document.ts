/** Parses untrusted text as JSON, within limits on size and depth. Other modules validate the content. */
import type { Json } from '../engine/protocol';
import type { Result } from './types';
import { findFirstToken, parseJsonText } from './jsonParser';
import { FILE_BYTES_MAX } from './limits';
import { refuseAt } from './problems';

/** The value of a JSON text, or the first thing that is wrong with it. */
export function parseJson(text: string): Result<Json> {
  return parseJsonText(text);
}

/** Bytes of a text in UTF-8, counted no further than just past `max`. */
function utf8Bytes(text: string, max: number): number {
  let bytes = text.length;
  for (let at = 0; at < text.length && bytes <= max; at++) {
    const code = text.charCodeAt(at);
    // Halves of a pair: two units of two bytes each are the four bytes of one character.
    if (code >= 0x800 && (code < 0xd800 || code > 0xdfff)) bytes += 2;
    else if (code >= 0x80) bytes += 1;
  }
  return bytes;
}

/** A part of a text behind as many line breaks as stand before it, so that its lines keep their numbers. */
function partOf(text: string, from: number, to = text.length): string {
  return '\n'.repeat(text.slice(0, from).split('\n').length - 1) + text.slice(from, to);
}

/** The first letters of a line that opens or closes a block of code in Markdown. */
const FENCE = /^[ \t>]*(?:`{3,}|~{3,}).*$/gm;
/** What npm prints before the output of a script. */
const BANNER = /^\s*(?:> .*\n\s*)+(?=\{)/;

/**
 * The document in a text as people copy it: out of a block of code, with what npm printed before it. Else the text as it
 * is.
 */
export function unwrapped(text: string): string {
  if (text.charAt(findFirstToken(text)) === '{') return text;
  const banner = BANNER.exec(text)?.[0].length ?? 0;
  if (banner > 0) return partOf(text, banner);
  const [open, close] = text.slice(0, FILE_BYTES_MAX).matchAll(FENCE);
  if (open === undefined) return text;
  const inner = partOf(text, open.index + open[0].length, close?.index);
  return inner.charAt(findFirstToken(inner)) === '{' ? inner : text;
}

/**
 * The JSON of a file of at most 2 MiB, as people write and copy it: with comments, commas too many, in a block of code.
 * Refuses text that is empty, too large, no JSON, nested too deep, or gives a key twice.
 */
export function parseFile(text: string): Result<Json> {
  if (text.length > FILE_BYTES_MAX || utf8Bytes(text, FILE_BYTES_MAX) > FILE_BYTES_MAX) {
    const hint = 'Conclave files are much smaller. Check that you chose the right file.';
    return refuseAt('', 'The file is larger than 2 MiB.', hint);
  }
  if (text.trim() === '') {
    return refuseAt('', 'The file is empty.', 'Choose a file saved by Conclave.');
  }
  return parseJsonText(unwrapped(text), { isLenient: true });
}
