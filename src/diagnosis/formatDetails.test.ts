/** Tests the wording of a cause outside its full explanation. */
import { expect, it } from 'vitest';
import { listStandaloneConclusions } from './formatDetails';
import type { Explanation } from './types';

it('names steps by their times where the steps are not listed', () => {
  const explanation = {
    conclusions: [{ text: 'n3 voted in step 1, and step 2 cleared its vote.' }],
    steps: [{ atMs: 5 }, { atMs: 7.5 }],
  } as unknown as Explanation;
  expect(listStandaloneConclusions(explanation)).toEqual([
    'n3 voted at 5 ms, and the step at 7.5 ms cleared its vote.',
  ]);
});
