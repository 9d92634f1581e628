/** The `test` subcommand for a folder or a ZIP file of submissions. */
import { hasSeveralPrograms, mayHoldProgram } from '../../grading/programs/chooseProgram';
import { collectPrograms } from '../../grading/programs/collectPrograms';
import { flagEqualPrograms } from '../../grading/programs/flagEqualPrograms';
import { formatGradesCsv, listGradedSubmissions } from '../../grading/programs/gradedSubmissions';
import type { Grader } from '../../grading/programs/testSubmission';
import { testSubmissions } from '../../grading/programs/testSubmission';
import { toClassGrades } from '../../grading/programs/toClassGrades';
import { buildReport } from '../../assignments/testResults';
import type { StudentGrade } from '../../grading/gradeTypes';
import { formatGradesCsvFile } from '../../grading/gradebooks/gradesCsv';
import { BYTE_ORDER_MARK } from '../../lib/csvWriter';
import { parseShardOption } from '../options/batchOptions';
import { EXIT_CODES, createUsageError } from '../exitCodesAndErrors';
import type { ExitCode } from '../exitCodesAndErrors';
import { formatGradesTable } from '../output/formatTestReports';
import {
  listGradebookFindings,
  parseGradebookOption,
  requireUsableGradebook,
} from '../options/gradebookOption';
import { loadRoster } from '../input/loadRoster';
import type { CliArgs } from '../options/optionParsing';
import { openOutputFile } from '../output/outputFiles';
import { printSubcommandOutput } from '../output/printOutput';
import { startProgressBar } from '../output/progressBar';
import { readSubmissionInputs } from '../input/readSubmissionInputs';
import type { CliIo } from '../stdioAndFileAccess';
import { formatCountWithNoun } from '../output/terminalFormatting';

function listFindings({ id, name, status, source, flags, notes }: StudentGrade): string[] {
  if (status === 'missing') return [`Missing: ${id} ${name}`];
  return [
    ...flags.map(({ message }) => `Flag: ${source}: ${message}`),
    ...notes.map((note) => `Note: ${source}: ${note}`),
  ];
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
  const gradebook = parseGradebookOption(args);
  const replaces = args.flags.has('replace');
  const roster = await loadRoster(options, io);
  if (roster === null && (gradebook === 'moodle' || gradebook === 'canvas'))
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
  requireUsableGradebook(toClassGrades(assignment, untested, roster), gradebook);
  const sink =
    out === undefined
      ? null
      : await openOutputFile(out, io, { replacesStdout: format === undefined });

  // A shard's programs may equal those of another shard.
  const flags = flagEqualPrograms(
    assignment,
    programs.filter((one) => 'program' in one),
  );
  const advance = startProgressBar(io, to - from, 'submissions');
  const tested = await testSubmissions(grader, programs.slice(from, to), workers, () => advance());
  const grades = toClassGrades(assignment, tested, roster, flags);
  const rows = listGradedSubmissions(tested, grades);
  const csv = gradebook
    ? formatGradesCsvFile(grades, gradebook, { replaces })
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
      ...new Set(grades.students.flatMap(listFindings)),
      ...grades.warnings.map((warning) => `Warning: ${warning}`),
      ...(programs.some(hasSeveralPrograms)
        ? ['To choose among several programs, use --file.']
        : []),
      ...listGradebookFindings(grades, gradebook, replaces),
      `${submitted.filter(({ passed }) => passed).length} of ${formatCountWithNoun(submitted.length, 'submission')} passed all tests.`,
    ],
  });
  return submitted.every(({ graded }) => graded) ? EXIT_CODES.fine : EXIT_CODES.budget;
}
