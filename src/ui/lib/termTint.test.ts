/** Tests the colors of terms in the log grid. */
import { expect, it } from 'vitest';
import { getTermTintStyle } from './termTint';

it.each([1, 7])('gives ten consecutive terms from term %i different tints', (first) => {
  const styles = Array.from({ length: 10 }, (_, index) => getTermTintStyle(first + index));
  expect(new Set(styles.map((style) => JSON.stringify(style))).size).toBe(10);
});
