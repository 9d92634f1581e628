/**
 * Parses untrusted JSON with jsonc-parser and stops at the first problem. Unlike `JSON.parse`, it limits depth and size,
 * rejects duplicate and prototype keys, and reports the same line and column in every JavaScript engine.
 */
import { createScanner, visit } from 'jsonc-parser';
import type { Json } from '../../engine/protocol';
import { describeJsonSyntaxError, LEADING_ZERO_ERROR } from './jsonSyntaxErrors';
import type { ExpectedJsonToken, JsonSyntaxError } from './jsonSyntaxErrors';
import {
  MAX_JSON_DEPTH,
  PROTOTYPE_POLLUTION_KEYS,
  MAX_LIST_ITEMS,
  MAX_OBJECT_KEYS,
} from '../limits';
import {
  formatJsonPath,
  createValidationProblem,
  formatValueForErrorMessage,
  failWithProblems,
} from '../validation/validationProblems';
import type { PathSegment } from '../validation/validationProblems';
import type { Problem, Result } from '../types';

/** Spaces that come along when text is copied from a web page or an email. */
const UNICODE_SPACES = /[\u00a0\u1680\u2000-\u200d\u202f\u205f\u2060\u3000\ufeff]/g;

/**
 * Normalizes whitespace without changing any offsets. A carriage return becomes a tab, which is
 * still invalid inside a string but does not end a comment.
 */
const normalizeWhitespace = (text: string): string =>
  text.replaceAll(UNICODE_SPACES, ' ').replaceAll('\r', '\t');

/** Thrown to leave the parser, which would otherwise recover and continue. */
class ParseFailure extends Error {
  constructor(readonly problem: Problem) {
    super(problem.problem);
  }
}

/** An array or object whose closing bracket has not been read yet. */
interface OpenContainer {
  readonly value: Json[] | Record<string, Json>;
  readonly path: readonly PathSegment[];
  keyCount: number;
}

function formatPosition(text: string, offset: number): string {
  const before = text.slice(0, offset);
  return `line ${before.split('\n').length}, column ${offset - before.lastIndexOf('\n')}`;
}

function buildValue(text: string, isLenient: boolean): Json {
  const root: Json[] = [];
  const parents: OpenContainer[] = [];
  let current: OpenContainer = { value: root, path: [], keyCount: 0 };
  let key = '';
  let expected: ExpectedJsonToken = 'value';

  function failSyntax({ offset, message, hint }: JsonSyntaxError): never {
    const position = formatPosition(text, offset);
    throw new ParseFailure(
      createValidationProblem('', `Invalid JSON at ${position}: ${message}`, hint),
    );
  }

  function failAtToken(offset: number): never {
    const container =
      parents.length === 0 ? 'root' : Array.isArray(current.value) ? 'array' : 'object';
    failSyntax(describeJsonSyntaxError(text, offset, { expected, container, isLenient }));
  }

  function reject(
    offset: number,
    path: readonly PathSegment[],
    message: string,
    hint: string,
  ): never {
    const position = formatPosition(text, offset);
    throw new ParseFailure(
      createValidationProblem(formatJsonPath(path), `${message} (${position})`, hint),
    );
  }

  function addValue(value: Json): void {
    if (Array.isArray(current.value)) current.value.push(value);
    else current.value[key] = value;
    expected = 'separator';
  }

  function open(value: OpenContainer['value'], offset: number, path: readonly PathSegment[]): void {
    if (parents.length === MAX_JSON_DEPTH) {
      reject(
        offset,
        path,
        `The data is nested more than ${MAX_JSON_DEPTH} levels deep.`,
        'Reduce the nesting.',
      );
    }
    addValue(value);
    parents.push(current);
    current = { value, path, keyCount: 0 };
    expected = Array.isArray(value) ? 'value' : 'key';
  }

  function close(offset: number): void {
    // At the end of the input, the parser closes the container before it reports the missing bracket.
    if (offset >= text.length) failAtToken(offset);
    current = parents.pop() ?? current;
    expected = 'separator';
  }

  // Keys and values are read from the original text, because normalizing also changes the spaces inside strings.
  const readLiteral = (offset: number, length: number) =>
    JSON.parse(text.slice(offset, offset + length)) as Json;

  function readKey(offset: number, length: number): void {
    key = readLiteral(offset, length) as string;
    const end = offset + length;
    const { value, path } = current;
    if (Object.hasOwn(value, key)) {
      reject(end, [...path, key], 'Duplicate key.', 'Remove one of the two occurrences.');
    }
    if (PROTOTYPE_POLLUTION_KEYS.includes(key)) {
      reject(
        end,
        [...path, key],
        `The key ${formatValueForErrorMessage(key)} is not allowed.`,
        'Remove this key.',
      );
    }
    if (++current.keyCount > MAX_OBJECT_KEYS) {
      reject(end, path, `The object has more than ${MAX_OBJECT_KEYS} keys.`, 'Remove some keys.');
    }
    expected = 'colon';
  }

  function readSeparator(separator: string, offset: number): void {
    const { value, path } = current;
    if (Array.isArray(value) && value.length === MAX_LIST_ITEMS) {
      reject(
        offset + 1,
        path,
        `The list has more than ${MAX_LIST_ITEMS} items.`,
        'Shorten the list.',
      );
    }
    expected = separator === ':' || Array.isArray(value) ? 'value' : 'key';
  }

  visit(
    isLenient ? normalizeWhitespace(text) : text,
    {
      onObjectBegin: (offset, _length, _line, _column, getPath) => open({}, offset, getPath()),
      onArrayBegin: (offset, _length, _line, _column, getPath) => open([], offset, getPath()),
      onObjectEnd: close,
      onArrayEnd: close,
      onObjectProperty: (_key, offset, length) => readKey(offset, length),
      onSeparator: readSeparator,
      onLiteralValue(value, offset, length) {
        const end = offset + length;
        if (typeof value === 'number' && /\d/.test(text.charAt(end))) {
          failSyntax({ offset: end, ...LEADING_ZERO_ERROR });
        }
        addValue(readLiteral(offset, length));
      },
      onError: (_code, offset) => failAtToken(offset),
    },
    { disallowComments: !isLenient, allowTrailingComma: isLenient },
  );
  return root[0] ?? null;
}

/**
 * Parses JSON text. With `isLenient`, also accepts comments, trailing commas and Unicode spaces.
 */
export function parseJsonText(text: string, { isLenient = false } = {}): Result<Json> {
  try {
    return { ok: true, value: buildValue(text, isLenient) };
  } catch (error) {
    if (error instanceof ParseFailure) return failWithProblems([error.problem]);
    throw error;
  }
}

/** The offset of the first character that is neither whitespace nor part of a comment. */
export function findFirstJsonTokenOffset(text: string): number {
  const scanner = createScanner(normalizeWhitespace(text), true);
  scanner.scan();
  return scanner.getTokenOffset();
}
