/**
 * Decodes file contents for the web app and the CLI. Supports UTF-8, and UTF-16 as written by
 * Windows editors and shells. Other encodings are rejected, because a wrong guess would silently
 * change characters.
 */
import { fromUtf8 } from '../../lib/utf8';
import { failWithProblem } from '../validation/validationProblems';
import type { Result } from '../types';

const HINT = 'Save the file as UTF-8 plain text.';
/** `String.fromCharCode` accepts a limited number of arguments, so decoding is done in chunks. */
const CODE_UNITS_PER_CHUNK = 4096;

/**
 * Returns which byte of each code unit comes first, or null if the data is not UTF-16. Without a
 * byte order mark, the zero byte of an ASCII character reveals the order.
 */
function detectUtf16ByteOrder([first, second]: Uint8Array): 'low' | 'high' | null {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'low';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'high';
  return null;
}

function decodeUtf16(bytes: Uint8Array, order: 'low' | 'high'): string {
  const [low, high] = order === 'low' ? [0, 1] : [1, 0];
  const pieces: string[] = [];
  for (let from = 0; from < bytes.length; from += 2 * CODE_UNITS_PER_CHUNK) {
    const units: number[] = [];
    const to = Math.min(bytes.length, from + 2 * CODE_UNITS_PER_CHUNK);
    for (let at = from; at < to; at += 2) {
      units.push((bytes[at + low] ?? 0) | ((bytes[at + high] ?? 0) << 8));
    }
    pieces.push(String.fromCharCode(...units));
  }
  return pieces.join('');
}

/**
 * Decodes bytes to text and strips the byte order mark. Fails on binary data and unsupported
 * encodings.
 */
export function decodeTextFile(bytes: Uint8Array): Result<string> {
  const order = bytes.length > 1 ? detectUtf16ByteOrder(bytes) : null;
  if (order !== null && bytes.length % 2 === 0) {
    return { ok: true, value: decodeUtf16(bytes, order).replace(/^\ufeff/, '') };
  }
  const read = fromUtf8(bytes);
  if (read.ok && !read.text.includes('\0')) {
    return { ok: true, value: read.text.replace(/^\ufeff/, '') };
  }
  if (bytes.includes(0)) return failWithProblem('', 'This is not a text file.', HINT);
  const at = read.ok ? 0 : read.at;
  const line = bytes.subarray(0, at).reduce((lines, byte) => lines + +(byte === 0x0a), 1);
  const byte = (bytes[at] ?? 0).toString(16).toUpperCase();
  const problem = `The file is not valid UTF-8 (byte 0x${byte}). It may use a legacy encoding.`;
  return failWithProblem(`line ${line}`, problem, HINT);
}
