/** Tests the declarations that `defineProperty` refuses. */
import { expect, it } from 'vitest';
import { defineProperty } from './defineProperty';

it('refuses an assumption that the monitor would never evaluate', () => {
  const property = { id: 'P', claim: 'It holds.', source: '', findUnmetAssumption: () => '' };
  expect(() => defineProperty(property)).toThrow('would ignore findUnmetAssumption');
  expect(() => defineProperty({ ...property, kind: 'IF', unless: () => '' })).toThrow('ignore');
  expect(defineProperty({ ...property, kind: 'IF' }).kind).toBe('IF');
});
