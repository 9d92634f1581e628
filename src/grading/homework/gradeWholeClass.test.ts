/**
 * Grades 120 simulated students, who submit through Moodle, Canvas, email and a form.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import { createSampleClass, gradeAtOnce, loadSampleHomework } from '../testing/sampleHomework';

it('gives each of 120 students the expected total and flags', async () => {
  const { roster, files, expected } = await createSampleClass();
  const grades = await gradeAtOnce(await loadSampleHomework(), files, roster);
  const actual = grades.students.map(({ id, status, total, flags }) => ({
    id,
    status,
    total,
    flags: flags.map(({ kind }) => kind),
  }));
  expect(actual).toEqual(expected);
  expect(grades).toMatchObject({ unassigned: [], warnings: [], maxTotal: 6 });
});
