/** Tests what a student submitted. A file that could not be read fails every test. */
import { findLanguage } from '../../lib/programs/programLanguage';
import { buildReport, failWithoutRun } from '../../assignments/testResults';
import type { Assignment, AssignmentJob, AssignmentReport } from '../../assignments/types';
import type { ChosenProgram } from './chooseProgram';
import type { StudentProgram } from './collectPrograms';

export type TestedProgram = StudentProgram & { readonly report: AssignmentReport };

export interface Grader {
  readonly assignment: Assignment;
  /** The URL to put before each link. May be empty. */
  readonly base: string;
  /** Runs the tests in another thread, under a watchdog. */
  readonly test: (
    job: AssignmentJob,
    options: { readonly onResult: () => void },
  ) => Promise<AssignmentReport>;
}

export async function testSubmission(
  { assignment, base, test: runTests }: Grader,
  submission: ChosenProgram,
  onResult = (): void => undefined,
): Promise<AssignmentReport> {
  if ('problem' in submission)
    return buildReport(
      assignment,
      assignment.tests.map(({ name }) => failWithoutRun(name, submission.problem)),
      '',
    );
  const { program, file } = submission;
  const job = { assignment, program, language: findLanguage(program, file) };
  const report = await runTests(job, { onResult });
  const tests = report.tests.map((test) =>
    test.passed || test.link === null ? test : { ...test, link: base + test.link },
  );
  return { ...report, tests };
}

/** Tests `workers` programs at a time, and equal files only once. `onTested` is called for each student. */
export async function testSubmissions(
  grader: Grader,
  programs: readonly StudentProgram[],
  workers: number,
  onTested: () => void,
): Promise<TestedProgram[]> {
  const reports = new Map<string, Promise<AssignmentReport>>();
  const test: Grader['test'] = (job, options) => {
    const key = `${job.language} ${job.program}`;
    const report = reports.get(key) ?? grader.test(job, options);
    reports.set(key, report);
    return report;
  };
  const tested: TestedProgram[] = [];
  const queue = programs.entries();
  const work = async (): Promise<void> => {
    for (const [index, one] of queue) {
      tested[index] = { ...one, report: await testSubmission({ ...grader, test }, one) };
      onTested();
    }
  };
  await Promise.all(Array.from({ length: workers }, work));
  return tested;
}
