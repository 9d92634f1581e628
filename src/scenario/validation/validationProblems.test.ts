/** Tests that validation messages are short and escape invisible characters. */
import { describe, expect, it } from 'vitest';
import {
  truncateWithEllipsis,
  formatOrList,
  formatJsonPath,
  createValidationProblem,
  formatValueForErrorMessage,
  failWithProblems,
  sanitizeForErrorMessage,
} from './validationProblems';

describe('createProblem', () => {
  it('limits the path, problem and hint to 300 characters in total', () => {
    const long = 'x'.repeat(1000);
    const { path, problem, hint } = createValidationProblem([long, 3, long], long, long);
    expect(path.length + problem.length + hint.length).toBe(300);
    expect(problem.endsWith('…')).toBe(true);
    expect(createValidationProblem('v', 'Short.', 'Do it.')).toEqual({
      path: 'v',
      problem: 'Short.',
      hint: 'Do it.',
    });
  });

  it('reports at most 20 problems', () => {
    const one = createValidationProblem('', 'Wrong.', 'Mend it.');
    const failure = failWithProblems(Array.from({ length: 30 }, () => one));
    expect(failure.ok ? [] : failure.problems).toHaveLength(20);
  });
});

describe('quoting', () => {
  it('escapes invisible and text direction characters', () => {
    expect(sanitizeForErrorMessage('a\u202eb\u200bc\u0000')).toBe('a\\u{202e}b\\u{200b}c\\u{0}');
    expect(sanitizeForErrorMessage('\ud800')).toBe('\\u{d800}');
    expect(sanitizeForErrorMessage('käse 🗳')).toBe('käse 🗳');
  });

  it('truncates long text without splitting a surrogate pair', () => {
    expect(formatValueForErrorMessage('x'.repeat(100)).length).toBeLessThanOrEqual(50);
    expect(truncateWithEllipsis('🗳🗳🗳', 4)).toBe('🗳…');
    expect(truncateWithEllipsis('abc', 3)).toBe('abc');
  });

  it('formats non-string values as a literal or by type', () => {
    expect([1, true, null, undefined, [], {}, -0].map(formatValueForErrorMessage)).toEqual([
      '1',
      'true',
      'null',
      'nothing',
      'a list',
      'an object',
      '0',
    ]);
  });
});

describe('paths and lists', () => {
  it('formats a path in JavaScript notation', () => {
    expect(formatJsonPath([])).toBe('');
    expect(formatJsonPath(['commands', 2, 'node'])).toBe('commands[2].node');
    expect(formatJsonPath(['network', 'links', 'n1>n2', 'loss'])).toBe(
      'network.links["n1>n2"].loss',
    );
    expect(formatJsonPath([0, 'a'])).toBe('[0].a');
  });

  it('lists up to eight alternatives and indicates that there are more', () => {
    expect(formatOrList(['a'])).toBe('a');
    expect(formatOrList(['a', 'b', 'c'])).toBe('a, b or c');
    expect(formatOrList([...'abcdefghij'])).toBe('a, b, c, d, e, f, g, h, among others');
    expect(formatOrList([])).toBe('');
  });
});
