/** The time to grade the homework of 120 students, from reading their files to the CSV. */
import { formatGradesCsv } from '../src/grading/gradebooks/gradesCsv';
import {
  createSampleClass,
  gradeAtOnce,
  loadSampleHomework,
} from '../src/grading/testing/sampleHomework';
import { getCpuSeconds } from './measure';
import type { Bench } from './types';

export const bench: Bench = {
  name: 'homework',
  async run() {
    const { files, roster } = await createSampleClass();
    const startSeconds = getCpuSeconds();
    formatGradesCsv(await gradeAtOnce(await loadSampleHomework(), files, roster));
    const value = 1000 * (getCpuSeconds() - startSeconds);
    return [{ id: 'homework/grade-120', value, unit: 'ms', atMost: 80e6 }];
  },
};
