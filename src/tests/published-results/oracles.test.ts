/**
 * Every published figure and case is reproduced by a test that bears its id, or is listed with the reason
 * why not. docs/figures.md shows which is where; UPDATE_ORACLES=1 writes it anew.
 */
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import type { Oracle } from './list';
import { all } from './list';

const SRC = fileURLToPath(new URL('../../', import.meta.url));
const PAGE = new URL('../../../docs/figures.md', import.meta.url);
const TABLE_HEAD = [
  '<!-- prettier-ignore -->',
  '| id | what | reproduced in |',
  '| --- | --- | --- |',
].join('\n');

/** The test files that name an id in a title (any text in quotes), by id. Paths from `src` on. */
function named(): ReadonlyMap<string, readonly string[]> {
  const found = new Map<string, string[]>();
  const files = readdirSync(SRC, { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll('\\', '/'))
    .filter(
      (file) => file.endsWith('.test.ts') && !file.startsWith('tests/published-results/oracles.'),
    )
    .sort();
  for (const file of files) {
    const text = readFileSync(`${SRC}${file}`, 'utf8');
    for (const [title] of text.matchAll(
      /(['"`])(?:(?!\1)[^\n])*\b[OC]-[A-Z]\d+(?:(?!\1)[^\n])*\1/g,
    )) {
      for (const [id] of title.matchAll(/\b[OC]-[A-Z]\d+\b/g)) {
        const known = found.get(id) ?? [];
        if (!known.includes(file)) found.set(id, [...known, file]);
      }
    }
  }
  return found;
}

const tests = named();

function rowOf({ id, what, left = '' }: Oracle): string {
  const files = tests.get(id) ?? [];
  const where = files.map((file) => `\`${file}\``).join(', ');
  return `| ${id} | ${what} | ${where === '' ? `not: ${left}` : where} |`;
}

describe('published figures and cases', () => {
  it('each is reproduced by a test that bears its id, or its absence is explained', () => {
    const missing = all.filter(({ id, left }) => !tests.has(id) && left === undefined);
    expect(missing).toEqual([]);
  });

  it('nothing is called missing that is there, and nothing is listed twice', () => {
    expect(all.filter(({ id, left }) => left !== undefined && tests.has(id))).toEqual([]);
    const ids = all.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
  });

  it('are listed in docs/figures.md, row by row', () => {
    const text = readFileSync(PAGE, 'utf8');
    const kept = text.slice(0, text.indexOf(TABLE_HEAD));
    const wanted = `${kept}${TABLE_HEAD}\n${all.map(rowOf).join('\n')}\n`;
    if (process.env['UPDATE_ORACLES'] === '1') writeFileSync(PAGE, wanted);
    else expect(text).toBe(wanted);
  });
});
