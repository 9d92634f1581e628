/**
 * Finds share links in pasted text, such as prose, line-wrapped email, Markdown or tables. A
 * deflate stream marks its own end, so a link can be recovered regardless of the surrounding text
 * or how it was wrapped.
 */
import { parseJson } from './document';
import { LINK_PREFIX, pack, unpack } from './link';
import { FRAGMENT_CHARACTERS_MAX } from './limits';
import { clip } from './problems';

export interface PastedLink {
  /**
   * The original `#s=...` fragment. For a corrupted link, this is what remains of it, so that
   * `decodeLink` can report the problem.
   */
  readonly fragment: string;
  /** True if the link is intact and can be decompressed. */
  readonly whole: boolean;
  /** The text before the URL on the same line, such as `Ada` in `Ada: http://...`. */
  readonly note: string;
  /**
   * The link's start and end offsets in the text, including the full URL and any parameters
   * appended by an email client.
   */
  readonly from: number;
  readonly to: number;
}

const NOTE_CHARACTERS_MAX = 80;
/**
 * Number of characters to search backward for the note and the start of the URL. Some email
 * gateways wrap a link in a much longer URL.
 */
const BEFORE_CHARACTERS_MAX = 500;

/**
 * Matches filler that may have been inserted into a link: whitespace, email quote markers,
 * invisible characters, backslashes and quoted-printable soft line breaks.
 */
const BETWEEN = String.raw`(?:[\s>\\\u00AD\u200B-\u200D\u2060\uFEFF]|=(?=\r?\n)|%0[AD]|%20){0,99}`;
/** Matches `#s=` in literal, percent-encoded or HTML-escaped form. */
const PREFIX = new RegExp(
  `(?:#|%(?:25)*23|&#35;|&#[xX]23;)${BETWEEN}s${BETWEEN}(?:%(?:25)*3[dD]|&#61;|=)${BETWEEN}`,
  'g',
);
const LETTERS = /[\w-]+/y;
const GAP = new RegExp(BETWEEN, 'y');
/** Quoted-printable email encodes `=` as `=3D`. */
const EQUALS_NUMBER = '3D';
/** Matches parameters that an email client appends to a URL. */
const TAIL = /[&?%][^\s<>"'()[\]]*/y;

function matchAt(pattern: RegExp, text: string, at: number): string {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0] ?? '';
}

/**
 * A link's base64url characters with the filler removed, and the position of each unbroken run in
 * the text.
 */
interface Joined {
  readonly letters: string;
  readonly runs: readonly { readonly from: number; readonly length: number }[];
}

function joinedAt(text: string, start: number): Joined {
  let letters = '';
  const runs = [];
  for (let at = start; letters.length < FRAGMENT_CHARACTERS_MAX;) {
    const run = matchAt(LETTERS, text, at).slice(0, FRAGMENT_CHARACTERS_MAX - letters.length);
    if (run === '') break;
    runs.push({ from: at, length: run.length });
    letters += run;
    at += run.length;
    at += matchAt(GAP, text, at).length;
  }
  return { letters, runs };
}

/** Returns the text offset just after the first `count` payload characters. */
function endOf({ runs }: Joined, count: number): number {
  let left = count;
  for (const { from, length } of runs) {
    if (left <= length) return from + left;
    left -= length;
  }
  return 0;
}

/** Decompresses a base64url payload. Returns null unless the result is valid JSON. */
function jsonIn(letters: string): string | null {
  const text = unpack(LINK_PREFIX + letters);
  return text.ok && parseJson(text.value).ok ? text.value : null;
}

/** Like `unpackJson`, but ignores extra characters after the end of the deflate stream. */
const jsonBefore = (letters: string): string | null =>
  jsonIn(letters.padEnd(Math.ceil(letters.length / 4) * 4, 'A'));

/** Returns how many leading characters form a valid link payload, or 0 if no prefix does. */
function lengthOf(letters: string): number {
  const json = jsonBefore(letters);
  if (json === null) return 0;
  const own = pack(json).slice(LINK_PREFIX.length);
  if (letters.startsWith(own)) return own.length;
  // The link was compressed by another program, so find its end by binary search.
  let [none, enough] = [0, letters.length];
  while (enough - none > 1) {
    const middle = Math.floor((none + enough) / 2);
    if (jsonBefore(letters.slice(0, middle)) === null) none = middle;
    else enough = middle;
  }
  // Padding may have substituted for the last characters, so also try slightly longer prefixes.
  for (let length = enough; length <= Math.min(enough + 2, letters.length); length++) {
    if (jsonIn(letters.slice(0, length)) !== null) return length;
  }
  return 0;
}

interface Found {
  readonly letters: string;
  readonly to: number;
}

/** Matches an intact link payload at `start`. Returns null if there is none. */
function wholeAt(text: string, start: number): Found | null {
  const first = matchAt(LETTERS, text, start);
  // Fast path: most links contain no filler and end at the last base64url character.
  if (first.length > FRAGMENT_CHARACTERS_MAX) return null;
  if (/[^_-]$/.test(first) && jsonIn(first) !== null)
    return { letters: first, to: start + first.length };
  const joined = joinedAt(text, start);
  const length = lengthOf(joined.letters);
  if (length === 0) return null;
  return { letters: joined.letters.slice(0, length), to: endOf(joined, length) };
}

/**
 * Matches the remains of a corrupted link: everything up to the next space or URL delimiter,
 * without trailing punctuation.
 */
function restAt(text: string, start: number): Found {
  const rest = text.slice(start, start + 2 * FRAGMENT_CHARACTERS_MAX);
  const [word = ''] = /^[^\s<>"&]*/.exec(rest) ?? [];
  let length = word.length;
  while (length > 0 && !/[\w-]/.test(word.charAt(length - 1))) length--;
  return { letters: word.slice(0, length), to: start + length };
}

/** Returns the start offset of the URL whose fragment begins at `at`. */
function addressBefore(text: string, at: number, least: number): number {
  let from = at;
  const first = Math.max(least, at - BEFORE_CHARACTERS_MAX);
  while (from > first && !/[\s<>"'()[\]{}|,;]/.test(text.charAt(from - 1))) from--;
  const word = text.slice(from, at);
  const scheme = /[a-z][a-z0-9+.-]*(?::|%3A)(?:\/|%2F){2}/i.exec(word);
  if (scheme !== null) return from + scheme.index;
  return /[./]|^localhost/.test(word) ? from : at;
}

/** Strips quotes, tags, bullets and separators from the text that precedes a link. */
function noteIn(text: string): string {
  const plain = text
    .replace(/<[^<>]*>?/g, ' ')
    .replace(/[\p{Cc}\p{Cf}\s]+/gu, ' ')
    .replace(/^[\s>*•"'([\];:,.|-]+/, '')
    .replace(/[\s:;,|"'(<[\]*_=–—-]+$/, '');
  return clip(plain, NOTE_CHARACTERS_MAX);
}

/** Lazily yields every share link in `text`, in order. */
export function* linksIn(text: string): Generator<PastedLink, void> {
  let behind = 0;
  PREFIX.lastIndex = 0;
  for (let found = PREFIX.exec(text); found !== null; found = PREFIX.exec(text)) {
    const start = found.index + found[0].length;
    const isNumbered = text.startsWith(EQUALS_NUMBER, start);
    const whole =
      (isNumbered ? wholeAt(text, start + EQUALS_NUMBER.length) : null) ?? wholeAt(text, start);
    // A prefix that contains whitespace counts as a link only if an intact payload follows.
    if (whole === null && /\s/.test(found[0])) continue;
    const { letters, to } = whole ?? restAt(text, start);
    const line = Math.max(behind, text.lastIndexOf('\n', found.index) + 1);
    const from = addressBefore(text, found.index, line);
    behind = to + matchAt(TAIL, text, to).length;
    yield {
      fragment: LINK_PREFIX + letters,
      whole: whole !== null,
      note: noteIn(text.slice(Math.max(line, from - BEFORE_CHARACTERS_MAX), from)),
      from,
      to: behind,
    };
    // Another generator may have used the shared regex while this one was suspended.
    PREFIX.lastIndex = behind;
  }
}

/**
 * Returns the first intact link in `text`, or else the first corrupted one. Returns null if there
 * is no link.
 */
export function linkIn(text: string): PastedLink | null {
  let first: PastedLink | null = null;
  for (const link of linksIn(text)) {
    if (link.whole) return link;
    first ??= link;
  }
  return first;
}
