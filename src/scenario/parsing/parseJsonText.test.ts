/** Tests JSON file parsing: the size limit, byte order marks and syntax error messages. */
import { describe, expect, it } from 'vitest';
import { parseJsonFile } from './parseJsonText';
import { MAX_SCENARIO_FILE_BYTES } from '../limits';

/** Creates a JSON string of exactly `bytes` UTF-8 bytes, mostly from two-byte characters. */
function createJsonOfSize(bytes: number): string {
  const letters = Math.floor((bytes - 2) / 2);
  return `"${'é'.repeat(letters)}${'x'.repeat(bytes - 2 - 2 * letters)}"`;
}

describe('parseJsonFile', () => {
  it('parses JSON with or without a byte order mark', () => {
    expect(parseJsonFile('{"v": 2}')).toEqual({ ok: true, value: { v: 2 } });
    expect(parseJsonFile('\ufeff{"v": 2}\n')).toEqual({ ok: true, value: { v: 2 } });
  });

  it('accepts at most 2 MiB of UTF-8', () => {
    expect(parseJsonFile(createJsonOfSize(MAX_SCENARIO_FILE_BYTES)).ok).toBe(true);
    const over = createJsonOfSize(MAX_SCENARIO_FILE_BYTES + 1);
    expect(over.length).toBeLessThan(MAX_SCENARIO_FILE_BYTES);
    expect(parseJsonFile(over)).toMatchObject({
      ok: false,
      problems: [{ problem: 'The file is larger than 2 MiB.' }],
    });
    expect(parseJsonFile(`"${'🗳'.repeat(MAX_SCENARIO_FILE_BYTES / 4)}"`).ok).toBe(false);
    expect(parseJsonFile(`"${'🗳'.repeat(MAX_SCENARIO_FILE_BYTES / 4 - 1)}"`).ok).toBe(true);
  });

  it('rejects an empty file', () => {
    for (const text of ['', ' \n ', '\ufeff']) {
      expect(parseJsonFile(text)).toMatchObject({ problems: [{ problem: 'The file is empty.' }] });
    }
  });

  it('reports the line and column of a syntax error', () => {
    const result = parseJsonFile('{\n  "v": 2,\n  "nodes": 5,,\n}');
    expect(result.ok ? '' : result.problems[0]?.problem).toBe(
      'Invalid JSON at line 3, column 14: Expected a key in double quotes.',
    );
  });

  it('rejects an image or an HTML page', () => {
    expect(parseJsonFile('\u0089PNG\r\n\u001a\n')).toMatchObject({ ok: false });
    expect(parseJsonFile('<!doctype html><title>x</title>')).toMatchObject({
      problems: [{ problem: 'Invalid JSON at line 1, column 1: Expected a value, but found "<".' }],
    });
  });
});
