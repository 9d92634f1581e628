/** Turns a token that the JSON parser rejected into a message that names the likely mistake. */
import { formatValueForErrorMessage } from '../validation/validationProblems';

export interface JsonSyntaxError {
  readonly offset: number;
  readonly message: string;
  readonly hint: string;
}

/**
 * The token that the parser expected. `separator` is what follows a value: a comma, a closing
 * bracket or the end of the input.
 */
export type ExpectedJsonToken = 'value' | 'key' | 'colon' | 'separator';

interface ParserState {
  readonly expected: ExpectedJsonToken;
  readonly container: keyof typeof MISSING_SEPARATOR;
  readonly isLenient: boolean;
}

type Explanation = readonly [message: string, hint?: string];

export const LEADING_ZERO_ERROR = {
  message: 'A number cannot have a leading zero.',
  hint: 'Omit leading zeros and thousands separators: 1000, not 1,000.',
};

const MISSING_SEPARATOR = {
  root: 'Unexpected text after the end of the document.',
  array: 'Expected a comma or ].',
  object: 'Expected a comma or }.',
};

const DEFAULT_HINT = 'Check for a missing comma, quote or bracket just before this position.';
const KEYWORDS = ['true', 'false', 'null'];
/** Words that other languages use for a missing or infinite value, and that JSON does not allow. */
const UNSUPPORTED_VALUES = ['NaN', 'Infinity', 'undefined', 'None', 'nil'];
const WRONG_QUOTE = /['`´‘’‚“”„«»]/;
const LEADING_LITERAL = /^(?:true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?)/;
/** Matches a valid escape sequence, or captures a stray backslash or a control character. */
const ESCAPE_OR_INVALID = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})|(\\|[^ -\uffff])/g;

/** Describes the likely mistake at `offset`, where the rejected token starts. */
export function describeJsonSyntaxError(
  text: string,
  offset: number,
  { expected, container, isLenient }: ParserState,
): JsonSyntaxError {
  const rest = text.slice(offset);
  const at = (distance: number, [message, hint = DEFAULT_HINT]: Explanation): JsonSyntaxError => ({
    offset: offset + distance,
    message,
    hint,
  });

  if (isLenient && rest.startsWith('/*')) return at(0, ['Unterminated comment.']);
  if (expected === 'colon') return at(0, ['Expected a colon after the key.']);
  if (expected === 'separator') return at(0, [MISSING_SEPARATOR[container]]);
  if (rest.startsWith('"')) return at(...explainString(rest));
  if (WRONG_QUOTE.test(rest.charAt(0))) {
    return at(0, [
      `The quotation mark ${rest.charAt(0)} is not allowed in JSON.`,
      'Use straight double quotes (").',
    ]);
  }
  if (expected === 'key') return at(0, explainKey(rest));
  // The parser rejects `true;` or `1.` as a whole, but the mistake is what follows the value.
  const literal = LEADING_LITERAL.exec(rest)?.[0];
  if (literal !== undefined) return at(literal.length, [MISSING_SEPARATOR[container]]);
  return at(0, explainValue(rest));
}

function explainString(rest: string): [distance: number, Explanation] {
  for (const { 1: invalid, index } of rest.matchAll(ESCAPE_OR_INVALID)) {
    if (invalid === '\\') return [index, ['Expected a valid escape sequence.']];
    if (invalid !== undefined) {
      return [index, ['A string cannot contain a line break or control character.']];
    }
  }
  return [0, ['Unterminated string.']];
}

function explainKey(rest: string): Explanation {
  if (/^\d/.test(rest)) return ['A number cannot contain a comma.', 'Write 1000, not 1,000.'];
  const message = 'Expected a key in double quotes.';
  const word = readWord(rest);
  return word === undefined ? [message] : [message, `Put the key in double quotes: "${word}".`];
}

function explainValue(rest: string): Explanation {
  if (rest === '') return ['Unexpected end of input.'];
  if (rest.startsWith('-')) return ['Expected a number.'];
  const message = `Expected a value, but found ${formatValueForErrorMessage(rest.charAt(0))}.`;
  const word = readWord(rest);
  if (word === undefined) return [message];
  if (KEYWORDS.includes(word.toLowerCase())) {
    return [`${formatValueForErrorMessage(word)} must be lowercase.`, `Use ${word.toLowerCase()}.`];
  }
  if (UNSUPPORTED_VALUES.includes(word)) {
    return [`JSON does not support ${word}.`, 'Use a number, or omit this key.'];
  }
  return [message, `Put strings in double quotes: "${word}".`];
}

/** The unquoted word at the start of `rest`, shortened to fit in a hint. */
function readWord(rest: string): string | undefined {
  return /^[\p{L}_$][\p{L}\d_$-]*/u.exec(rest.slice(0, 24))?.[0];
}
