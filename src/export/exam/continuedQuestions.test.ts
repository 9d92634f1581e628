/** Prints questions that continue a run. */
import { expect, it } from 'vitest';
import { ask, loadScenes } from '../../lessons/testing/loadTestLesson';
import { buildExamProblems } from './examProblems';

it('warns once about a narrated run, and about a figure that shows an earlier answer', async () => {
  const lesson = await loadScenes(
    { until: { atMs: 0 } },
    { continues: true, until: { atMs: 0.5 } },
    { continues: true, until: { atMs: 1.5 }, ...ask('number', 'messages') },
    { continues: true, ...ask('node', 'leader') },
  );
  expect(await buildExamProblems(lesson, '1')).toMatchObject({
    value: [{ title: '3' }, { title: '4' }],
    warnings: [
      expect.stringContaining('“1” has no question'),
      expect.stringContaining('“4” continues “3”'),
    ],
  });
});
