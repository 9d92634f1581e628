/** Tests how the names above the lanes are shortened. */
import { expect, it } from 'vitest';
import { createTestSession } from '../testing/fixtures';
import { layoutLaneHeads } from './layoutLaneHeads';

it('keeps the start of a long name, or its end if that is a number', async () => {
  const nodes = ['Amsterdam', 'frankfurt-12', 'Oslo'].map((id) => ({ id }));
  const heads = layoutLaneHeads(await createTestSession({ nodes }), 130, 0);
  expect(heads.map(({ text }) => text).join(' ')).toMatch(/^Am\w*… …\S*-12 Oslo$/);
});
