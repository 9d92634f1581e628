/**
 * Tests that user text never becomes a spreadsheet formula, whichever delimiter the spreadsheet
 * uses.
 */
import { expect, it } from 'vitest';
import { formatCsvRow } from './csvWriter';

it('leaves numbers and ordinary text unchanged', () => {
  expect(formatCsvRow([-1.5, true, null, 'Anne-Marie', 'a, "b"'])).toBe(
    '-1.5,true,,Anne-Marie,"a, ""b"""',
  );
});

it.each(['=1+1', 'a;=1+1;b', 'a; +1', 'a;"=1"', 'a\t@x', 'a\n-1', 'a;;=1', '"=1', '＝1'])(
  'keeps %j from becoming a formula under any delimiter',
  (text) => {
    const cells = formatCsvRow([text, 'x', text]).split(/[,;\t\r\n]/);
    expect(cells.filter((cell) => /^[\s"]*[=+\-@＝]/.test(cell))).toEqual([]);
    expect(formatCsvRow([text]).replaceAll(/["']/g, '')).toBe(text.replaceAll('"', ''));
  },
);
