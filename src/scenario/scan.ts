/**
 * A look at JSON text before anything is built from it: its grammar, its depth, the length of its
 * lists, keys given twice. `JSON.parse` runs only on what passed, so a hostile text costs one pass.
 * Says where by line and column in every engine alike. Builds no values.
 *
 * What people write by hand may be loose: comments, commas before a closing bracket, spaces that only look like some.
 * These are blanked out, so that every place stays where it is.
 */
import type { Problem } from './types';
import type { PathStep } from './problems';
import { DEPTH_MAX, FORBIDDEN_KEYS, LIST_ITEMS_MAX, OBJECT_KEYS_MAX } from './limits';
import { pathText, problemAt, quote } from './problems';

/** Ends a scan from any depth; caught in `scanJson` and nowhere else. */
class Stop extends Error {
  constructor(readonly found: Problem) {
    super(found.problem);
  }
}

const NUMBER = /-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][+-]?[0-9]+)?/y;
const ESCAPE = /\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})/y;
const WORDS = ['true', 'false', 'null'];
/** What programs write where they have no value. */
const NOTHINGS = ['NaN', 'Infinity', 'undefined', 'None', 'nil'];

const SYNTAX_HINT = 'Check for a missing comma, quote or bracket just before this position.';
/** Spaces that come along from pages and letters. */
const ODD_SPACE = /[\u00a0\u1680\u2000-\u200d\u202f\u205f\u2060\u3000\ufeff]/;
const ODD_QUOTE = /['`´‘’‚“”„«»]/;
/** What ends a comment, by what begins it. */
const COMMENTS = { '//': '\n', '/*': '*/' } as const;

class Scanner {
  private at = 0;
  /** Where the last comma stood. */
  private comma = 0;
  private readonly path: PathStep[] = [];

  constructor(
    private readonly text: string,
    private readonly isLoose: boolean,
  ) {}

  /** What is no JSON though it may stand there: from where to where. */
  readonly blanks: (readonly [from: number, to: number])[] = [];

  /** The first place that is neither space nor comment. */
  begin(): number {
    this.space();
    return this.at;
  }

  document(): void {
    this.value(0);
    this.space();
    if (this.at < this.text.length) this.stop('Unexpected text after the end of the document.');
  }

  private value(depth: number): void {
    this.space();
    const first = this.text.charAt(this.at);
    if (first === '{') this.object(depth + 1);
    else if (first === '[') this.list(depth + 1);
    else if (first === '"') this.string();
    else if (first === '-' || (first >= '0' && first <= '9')) this.number();
    else this.word();
  }

  private number(): void {
    this.match(NUMBER, 'a number');
    if (!/[0-9]/.test(this.text.charAt(this.at))) return;
    this.stop(
      'A number cannot have a leading zero.',
      'Omit leading zeros and thousands separators: 1000, not 1,000.',
    );
  }

  private object(depth: number): void {
    this.enter(depth);
    const keys = new Set<string>();
    this.space();
    if (this.take('}')) return;
    do {
      this.space();
      if (this.isLast('}')) break;
      const key = this.key();
      if (keys.has(key)) this.refuse('Duplicate key.', 'Remove one of the two occurrences.', key);
      if (FORBIDDEN_KEYS.includes(key)) {
        this.refuse(`The key ${quote(key)} is not allowed.`, 'Remove this key.', key);
      }
      keys.add(key);
      if (keys.size > OBJECT_KEYS_MAX) {
        this.refuse(`The object has more than ${OBJECT_KEYS_MAX} keys.`, 'Remove some keys.');
      }
      this.space();
      if (!this.take(':')) this.stop('Expected a colon after the key.');
      this.path.push(key);
      this.value(depth);
      this.path.pop();
      this.space();
    } while (this.take(','));
    if (!this.take('}')) this.stop('Expected a comma or }.');
  }

  private list(depth: number): void {
    this.enter(depth);
    this.space();
    if (this.take(']')) return;
    let items = 0;
    do {
      if (items === LIST_ITEMS_MAX) {
        this.refuse(`The list has more than ${LIST_ITEMS_MAX} items.`, 'Shorten the list.');
      }
      this.space();
      if (items > 0 && this.isLast(']')) break;
      this.path.push(items++);
      this.value(depth);
      this.path.pop();
      this.space();
    } while (this.take(','));
    if (!this.take(']')) this.stop('Expected a comma or ].');
  }

  /** Steps over the opening bracket. */
  private enter(depth: number): void {
    if (depth > DEPTH_MAX) {
      this.refuse(`The data is nested more than ${DEPTH_MAX} levels deep.`, 'Reduce the nesting.');
    }
    this.at++;
  }

  private key(): string {
    const start = this.at;
    if (this.text.charAt(start) !== '"') this.noKey(this.text.charAt(start));
    this.string();
    const raw = this.text.slice(start, this.at);
    return raw.includes('\\') ? String(JSON.parse(raw)) : raw.slice(1, -1);
  }

  /** Says what stands in place of a key. */
  private noKey(letter: string): never {
    this.oddQuote(letter);
    if (/[0-9]/.test(letter)) {
      this.stop('A number cannot contain a comma.', 'Write 1000, not 1,000.');
    }
    const word = this.wordHere();
    const hint = word === '' ? SYNTAX_HINT : `Put the key in double quotes: "${word}".`;
    return this.stop('Expected a key in double quotes.', hint);
  }

  /** The bare word that begins here, or ''. */
  private wordHere(): string {
    const [word = ''] =
      /^[\p{L}_$][\p{L}\d_$-]*/u.exec(this.text.slice(this.at, this.at + 24)) ?? [];
    return word;
  }

  /** Says of a bare word what it should be. */
  private noValue(word: string): void {
    if (word === '') return;
    const small = WORDS.find((one) => one === word.toLowerCase());
    if (small !== undefined && small !== word) {
      this.stop(`${quote(word)} must be lowercase.`, `Use ${small}.`);
    }
    if (NOTHINGS.includes(word)) {
      this.stop(`JSON does not support ${word}.`, 'Use a number, or omit this key.');
    }
    this.stop(
      `Expected a value, but found ${quote(word.charAt(0))}.`,
      `Put strings in double quotes: "${word}".`,
    );
  }

  private oddQuote(letter: string): void {
    if (!ODD_QUOTE.test(letter)) return;
    this.stop(
      `The quotation mark ${letter} is not allowed in JSON.`,
      'Use straight double quotes (").',
    );
  }

  private string(): void {
    const start = this.at++;
    for (;;) {
      const code = this.text.charCodeAt(this.at);
      if (code === 0x22) break;
      if (code === 0x5c) {
        this.match(ESCAPE, 'a valid escape sequence');
      } else if (code >= 0x20) {
        this.at++;
      } else if (Number.isNaN(code)) {
        this.at = start;
        this.stop('Unterminated string.');
      } else {
        this.stop('A string cannot contain a line break or control character.');
      }
    }
    this.at++;
  }

  private word(): void {
    for (const word of WORDS) {
      if (this.text.startsWith(word, this.at)) {
        this.at += word.length;
        return;
      }
    }
    if (this.at >= this.text.length) this.stop('Unexpected end of input.');
    this.oddQuote(this.text.charAt(this.at));
    this.noValue(this.wordHere());
    this.stop(`Expected a value, but found ${quote(this.text.charAt(this.at))}.`);
  }

  private match(pattern: RegExp, what: string): void {
    pattern.lastIndex = this.at;
    if (!pattern.test(this.text)) this.stop(`Expected ${what}.`);
    this.at = pattern.lastIndex;
  }

  private take(letter: string): boolean {
    if (this.text.charAt(this.at) !== letter) return false;
    if (letter === ',') this.comma = this.at;
    this.at++;
    return true;
  }

  private space(): void {
    for (;;) {
      const code = this.text.charCodeAt(this.at);
      if (code === 0x20 || code === 0x0a || code === 0x0d || code === 0x09) this.at++;
      else if (!this.isLoose || !this.blank()) return;
    }
  }

  /** Steps over a comment or an odd space; false if there is none. */
  private blank(): boolean {
    const from = this.at;
    const code = this.text.charCodeAt(from);
    // Most letters are neither.
    if (code !== 0x2f && !(code >= 0xa0)) return false;
    if (ODD_SPACE.test(this.text.charAt(from))) this.at++;
    for (const [begin, end] of Object.entries(COMMENTS)) {
      if (!this.text.startsWith(begin, from)) continue;
      const last = this.text.indexOf(end, from + begin.length);
      if (last < 0 && end !== '\n') this.stop('Unterminated comment.');
      this.at = last < 0 ? this.text.length : last + end.length;
    }
    if (this.at === from) return false;
    this.blanks.push([from, this.at]);
    return true;
  }

  /** True where a comma was the last thing before this bracket; steps back to it. */
  private isLast(bracket: string): boolean {
    if (!this.isLoose || this.text.charAt(this.at) !== bracket) return false;
    this.blanks.push([this.comma, this.comma + 1]);
    return true;
  }

  /** Line and column of where we stand, both from 1. */
  private place(): string {
    let line = 1;
    let start = 0;
    for (let at = 0; at < this.at; at++) {
      if (this.text.charCodeAt(at) !== 0x0a) continue;
      line++;
      start = at + 1;
    }
    return `line ${line}, column ${this.at - start + 1}`;
  }

  private stop(problem: string, hint = SYNTAX_HINT): never {
    throw new Stop(problemAt('', `Invalid JSON at ${this.place()}: ${problem}`, hint));
  }

  private refuse(problem: string, hint: string, key?: string): never {
    const path = pathText(key === undefined ? this.path : [...this.path, key]);
    throw new Stop(problemAt(path, `${problem} (${this.place()})`, hint));
  }
}

function scanned(text: string, isLoose: boolean): Scanner | Problem {
  const scanner = new Scanner(text, isLoose);
  try {
    scanner.document();
    return scanner;
  } catch (stop) {
    if (stop instanceof Stop) return stop.found;
    throw stop;
  }
}

/** What keeps this text from being read as JSON of a size and depth we take; null if nothing. */
export function scanJson(text: string): Problem | null {
  const found = scanned(text, false);
  return found instanceof Scanner ? null : found;
}

/** JSON as people write it as JSON alone, every letter at its place; or what keeps it from being read. */
export function strictJson(text: string): string | Problem {
  const found = scanned(text, true);
  if (!(found instanceof Scanner)) return found;
  const pieces: string[] = [];
  let at = 0;
  for (const [from, to] of found.blanks.toSorted(([one], [other]) => one - other)) {
    pieces.push(text.slice(at, from), text.slice(from, to).replaceAll(/[^\n]/g, ' '));
    at = to;
  }
  return pieces.join('') + text.slice(at);
}

/** Where the first thing stands that is neither space nor comment. */
export function beginOf(text: string): number {
  const scanner = new Scanner(text, true);
  try {
    return scanner.begin();
  } catch (stop) {
    // A comment without an end: whoever reads the text says so.
    if (stop instanceof Stop) return 0;
    throw stop;
  }
}
