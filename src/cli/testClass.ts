/** The `test` subcommand for a folder or a ZIP file of submissions. */
import { mayHoldProgram } from '../assignments/grading/chooseProgram';
import type { StudentProgram } from '../assignments/grading/collectPrograms';
import { collectPrograms } from '../assignments/grading/collectPrograms';
import { flagEqualPrograms } from '../assignments/grading/flagEqualPrograms';
import type { TestedProgram } from '../assignments/grading/toClassGrades';
import { getGradeStatus, toClassGrades } from '../assignments/grading/toClassGrades';
import { buildReport } from '../assignments/testResults';
import { formatGradesCsvFile } from '../lessons/homework/gradesCsv';
import { BYTE_ORDER_MARK } from '../lib/csvWriter';
import { parseShardOption } from './batchOptions';
import { EXIT_CODES, createUsageError } from './exitCodesAndErrors';
import type { ExitCode } from './exitCodesAndErrors';
import { formatGradesCsv, formatGradesTable } from './formatTestReports';
import type { GradedSubmission } from './formatTestReports';
import {
  listGradebookFindings,
  parseGradebookOption,
  requireUsableGradebook,
} from './gradebookOption';
import { loadRoster } from './loadRoster';
import type { CliArgs } from './optionParsing';
import { openOutputFile } from './outputFiles';
import { printSubcommandOutput } from './printOutput';
import { startProgressBar } from './progressBar';
import { readSubmissionInputs } from './readSubmissionInputs';
import type { CliIo } from './stdioAndFileAccess';
import { formatCountWithNoun } from './terminalFormatting';
import type { Grader } from './testSubmission';
import { testSubmission } from './testSubmission';

async function testAll(
  grader: Grader,
  programs: readonly StudentProgram[],
  workers: number,
  io: CliIo,
): Promise<TestedProgram[]> {
  const advance = startProgressBar(io, programs.length, 'submissions');
  const tested: TestedProgram[] = [];
  const queue = programs.entries();
  const work = async (): Promise<void> => {
    for (const [index, one] of queue) {
      tested[index] = { ...one, report: await testSubmission(grader, one) };
      advance(1);
    }
  };
  await Promise.all(Array.from({ length: workers }, work));
  return tested;
}

function toRow(tested: TestedProgram, flag: string | undefined): GradedSubmission {
  const {
    name: submission,
    file,
    student: { id, name, email },
    report: { points, ...report },
  } = tested;
  const status = getGradeStatus(tested);
  return {
    submission,
    file,
    student: { id, name, email },
    status,
    flag,
    ...report,
    ...(status === 'missing' && { graded: false }),
    ...(status === 'graded' && points && { points }),
  };
}

function listFindings(one: TestedProgram, flag: string | undefined, hasRoster: boolean): string[] {
  const { name, student } = one;
  if (name === '') return [`Missing: ${student.id} ${student.name}`];
  const note = 'problem' in one ? one.problem : one.report.points?.note;
  const hint =
    student.name === ''
      ? 'Name it after the student ID.'
      : "For namesakes, use Moodle's grading worksheet or Canvas's export as the roster.";
  return [
    flag !== undefined && `Flag: ${name}: ${flag}`,
    note !== undefined && `Note: ${name}: ${note}`,
    hasRoster && one.onRoster === null && `No match in the roster: ${name}. ${hint}`,
    !one.report.graded && `Not graded, because a test could not be finished: ${name}`,
  ].filter((line) => line !== false);
}

/** As in `grade`, a wrong submission is not an error. */
export async function testClass(
  path: string,
  grader: Grader,
  workers: number,
  args: CliArgs,
  io: CliIo,
): Promise<ExitCode> {
  const { options } = args;
  const { out, format } = options;
  const { assignment } = grader;
  const gradebook = parseGradebookOption(options);
  const roster = await loadRoster(options, io);
  const hasRoster = roster !== null;
  if (!hasRoster && (gradebook === 'moodle' || gradebook === 'canvas'))
    throw createUsageError(
      `--gradebook ${gradebook} requires --roster, because programs contain no student ID.`,
    );
  const files = await readSubmissionInputs([path], [options['roster'] ?? ''], io, mayHoldProgram);
  const { programs, skipped } = collectPrograms(files, roster, {
    assignment,
    wanted: options['file'],
  });
  const [first] = programs;
  if (!first?.name) throw createUsageError(`${path} contains no submissions.`);
  if ('problem' in first && first.file === files[0]?.path)
    throw createUsageError(`Cannot read ${path}: ${first.problem}`);
  const { from, to } = parseShardOption(options['shard'] ?? '1/1', programs.length);
  if (gradebook !== undefined && options['shard'] !== undefined)
    throw createUsageError('--gradebook cannot be used with --shard.');
  // These errors are reported before any time is spent on testing.
  const untested = programs.map((one) => ({ ...one, report: buildReport(assignment, [], '') }));
  requireUsableGradebook(toClassGrades(assignment, untested, hasRoster), gradebook);
  const sink =
    out === undefined
      ? null
      : await openOutputFile(out, io, { replacesStdout: format === undefined });

  // A shard's programs may equal those of another shard.
  const flags = flagEqualPrograms(
    assignment,
    programs.filter((one) => 'program' in one),
  );
  const tested = await testAll(grader, programs.slice(from, to), workers, io);
  const rows = tested.map((one) => toRow(one, flags.get(one.name)));
  const grades = toClassGrades(assignment, tested, hasRoster);
  const csv = gradebook
    ? formatGradesCsvFile(grades, gradebook)
    : `${formatGradesCsv(assignment, rows).join('\n')}\n`;
  await sink?.line((gradebook ? '' : BYTE_ORDER_MARK) + csv.slice(0, -1));
  await sink?.close();
  const printCsv = (): void => {
    if (sink === null) io.out(csv);
  };
  const submitted = rows.filter(({ status }) => status !== 'missing');
  printSubcommandOutput(args, io, {
    json: format === 'json' ? { submissions: rows } : printCsv,
    summarize: (width) => formatGradesTable(submitted, width),
    findings: [
      ...skipped.map((name) => `Skipped (not a submission): ${name}`),
      ...tested.flatMap((one) => listFindings(one, flags.get(one.name), hasRoster)),
      ...listGradebookFindings(grades, gradebook),
      `${submitted.filter(({ passed }) => passed).length} of ${formatCountWithNoun(submitted.length, 'submission')} passed all tests.`,
    ],
  });
  return submitted.every(({ graded }) => graded) ? EXIT_CODES.fine : EXIT_CODES.budget;
}
