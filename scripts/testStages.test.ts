/** Tests how the test commands count their results. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { findOverlookedTestFiles } from './lib/skippedTestFiles.mjs';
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

it('reports a file whose slow tests neither command would run', () => {
  const files = ['src/properties/engine/sendIndexMap.test.ts', 'src/sdk/topology.test.ts'];
  const results = files.map((file) => ({
    name: `/project/${file}`,
    assertionResults: [{ tags: ['full'] }],
  }));
  expect(findOverlookedTestFiles(results)).toEqual([files[0]]);
});
