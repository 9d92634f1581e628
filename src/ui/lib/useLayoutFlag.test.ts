/** Checks that the style sheets use layout flags, and not `:has()`, above what animates. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const SOURCE = join(import.meta.dirname, '../..');
const files = readdirSync(SOURCE, { recursive: true, encoding: 'utf8' });

function findAll(extension: string, pattern: RegExp): string[] {
  const matches = files
    .filter((file) => file.endsWith(extension))
    .flatMap((file) => readFileSync(join(SOURCE, file), 'utf8').match(pattern) ?? []);
  return [...new Set(matches)].toSorted();
}

/** Nothing inside these elements animates. For any other element, use `useLayoutFlag`. */
const STILL_ELEMENTS = [
  "&[data-scene='answer'] .lesson__body > ",
  '.act-menu__title',
  '.answer-field__option',
  '.choice',
  '.dialog--slides',
  '.dialog--solution',
  '.dialog--worksheet',
  '.exercise-sheet',
  ".lesson[data-full-page='false'] > .lesson__head",
  '.lesson__head',
  '.menu-popover',
  '.menu:not(.menu--algorithms)',
  '.next',
  '.page__actions',
  '.page__actions .faults',
  '.scorm-bar .note',
  '.side-panel',
  '.topic__more',
  '.worksheet__problem',
  '.writing__mark',
  '.writing__ways',
  'td',
];

it('uses :has() only on elements in which nothing animates', () => {
  expect(findAll('.css', /(?<=^ *)(\S.*)?(?=:has\()/gm)).toEqual(STILL_ELEMENTS);
});

it('sets at most ten layout flags, and exactly those that the style sheets read', () => {
  const flags = findAll('.tsx', /(?<=useLayoutFlag\(\s*')[\w-]+/g);
  expect(flags).toContain('quiz-step');
  expect(flags.length).toBeLessThanOrEqual(10);
  expect(findAll('.css', /(?<=\[data-shows-)[\w-]+/g)).toEqual(flags);
});

it('keeps the rules of the page out of the features that fill its slots', () => {
  const inSlots = /features.(lesson|present|quiz|notices|caption|branch|steps)\b(?!-).*\.css$/;
  const sheets = files.filter((file) => inSlots.test(file));
  expect(sheets.length).toBeGreaterThan(10);
  const pageRule = /\.(app|page|page__\w+|caption-row)\b|\[data-(grid|shows)/;
  expect(sheets.filter((file) => pageRule.test(readFileSync(join(SOURCE, file), 'utf8')))).toEqual(
    [],
  );
});
