/** Tests how the test commands count their results. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { runStages } from './lib/testStages.mjs';

it.each([
  ['one failed test', { passed: 4, failed: 1, skipped: 0 }, 1],
  ['three failed tests', { passed: 4, failed: 3, skipped: 0 }, 3],
  ['an error outside any test', { passed: 4, failed: 0, skipped: 0 }, 1],
])('a stage with %s counts each failure once', async (_, counts, failed) => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  onTestFinished(() => log.mockRestore());
  const run = () => Promise.resolve({ code: 1, output: '', counts });
  expect(await runStages([[{ name: 'unit', run }]])).toEqual({ ...counts, failed });
});
