/** Prints questions that continue a run. */
import { assert, expect, it } from 'vitest';
import { ask, loadScenes } from '../../lessons/testing/loadTestLesson';
import { buildExamProblems } from './examProblems';

it('warns once about a narrated run, and shows no figure past an earlier question', async () => {
  const lesson = await loadScenes(
    { until: { atMs: 0 } },
    { continues: true, until: { atMs: 0.5 } },
    { continues: true, until: { atMs: 1.5 }, ...ask('number', 'messages') },
    { continues: true, ...ask('node', 'leader') },
  );
  const result = await buildExamProblems(lesson, '1');
  assert(result.ok);
  const [first, second] = result.value;
  expect(second!.figures).toEqual(first!.figures);
  expect(first!.givens.at(-1)).toMatch(/where this question begins\.$/);
  expect(second!.givens.at(-1)).toMatch(/This question begins later, at /);
  expect(result).toMatchObject({
    value: [{ title: '3' }, { title: '4' }],
    warnings: [expect.stringContaining('“1” has no question')],
  });
});
