/** Tests what a student submitted. A file that could not be read fails every test. */
import type { ChosenProgram } from '../assignments/grading/chooseProgram';
import { buildReport, failWithoutRun } from '../assignments/testResults';
import type { Assignment, AssignmentReport } from '../assignments/types';
import { findLanguage } from '../lib/programLanguage';
import { testUnderWatchdog } from './testUnderWatchdog';

export interface Grader {
  readonly assignment: Assignment;
  /** The URL to put before each link. May be empty. */
  readonly base: string;
}

export async function testSubmission(
  { assignment, base }: Grader,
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
  const report = await testUnderWatchdog(job, { onResult });
  const tests = report.tests.map((test) =>
    test.passed || test.link === null ? test : { ...test, link: base + test.link },
  );
  return { ...report, tests };
}
