/** Tests a class's programs in web workers. */
import { collectPrograms } from '../../../../grading/programs/collectPrograms';
import { flagEqualPrograms } from '../../../../grading/programs/flagEqualPrograms';
import {
  formatGradesCsv,
  listGradedSubmissions,
} from '../../../../grading/programs/gradedSubmissions';
import type { Grader, TestedProgram } from '../../../../grading/programs/testSubmission';
import { testSubmissions } from '../../../../grading/programs/testSubmission';
import { describeFailedTest, toClassGrades } from '../../../../grading/programs/toClassGrades';
import type { Assignment } from '../../../../assignments/types';
import type { InputFile } from '../../../../grading/submissions/submissionFiles';
import { BYTE_ORDER_MARK } from '../../../../lib/csvWriter';
import { requireWebAssembly } from '../../../../lib/programs/interpreterErrors';
import { getShareUrl } from '../../../lib/shareUrl';
import { testInWorker } from '../../../lib/workers/testInWorker';
import { getWorkerCount } from '../../../lib/workers/workerCount';
import type { GradedClass, GradingJob, StudentWork, Upload } from './gradedClass';
import { findOrComputeReport } from './gradingStorage';

/** One folder or ZIP file holds the class, as in the CLI. Of several that were chosen together, each is a student's. */
export function listClassFiles(
  { names, files }: Upload,
  at: number,
  all: readonly Upload[],
): readonly InputFile[] {
  if (names.length !== 1) return files.map((file) => ({ ...file, path: `class/${file.path}` }));
  // Downloads are told apart by name, so a repeated name gets a number, as in a browser.
  const count = all.slice(0, at).filter((one) => one.names.join() === names[0]).length;
  if (count === 0) return files;
  return files.map((file) => ({
    ...file,
    path: file.path.replace(/(\.zip)?(\/|$)/i, (end) => end && ` (${count})${end}`),
  }));
}

function describeWork(tested: TestedProgram): StudentWork {
  if (!('program' in tested)) return { items: [] };
  const items = tested.report.tests.map((test) => {
    const { scenario = null } = test.passed ? {} : test;
    const lines = [...(test.passed ? [] : describeFailedTest(test)), ...(test.notes ?? [])];
    const runNote = lines.slice(0, 2).join(' ').replaceAll('`', '');
    return { title: test.name, lines, runNote, run: scenario && JSON.stringify(scenario) };
  });
  return { items, program: tested.program };
}

/** The course site can be entered after grading. */
function completeLinks(tested: TestedProgram): TestedProgram {
  if (!('program' in tested)) return tested;
  const tests = tested.report.tests.map((test) =>
    test.passed || test.link === null ? test : { ...test, link: getShareUrl(test.link) },
  );
  return { ...tested, report: { ...tested.report, tests } };
}

export async function gradeProgramClass(
  assignment: Assignment,
  { id, uploads, roster, signal, onProgress }: GradingJob,
): Promise<GradedClass> {
  requireWebAssembly();
  const { programs, skipped } = collectPrograms(uploads.flatMap(listClassFiles), roster, {
    assignment,
  });
  const grader: Grader = {
    assignment,
    base: '',
    test: (job) => findOrComputeReport(id, job, () => testInWorker(job, signal)),
  };
  let done = 0;
  onProgress(0);
  const tested = await testSubmissions(grader, programs, getWorkerCount(true), () =>
    onProgress(++done / programs.length),
  );
  const flags = flagEqualPrograms(
    assignment,
    programs.filter((one) => 'program' in one),
  );
  return {
    grades: { ...toClassGrades(assignment, tested, roster, flags), unassigned: skipped },
    submissions: tested.map((one) => ('program' in one ? one.program : '')),
    loadWork: async (at) => describeWork(tested[at]!),
    formatDetails: (changed) =>
      `${BYTE_ORDER_MARK}${formatGradesCsv(assignment, listGradedSubmissions(tested.map(completeLinks), changed)).join('\n')}\n`,
  };
}
