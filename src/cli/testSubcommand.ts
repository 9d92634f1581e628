/** The `test` subcommand: tests one program against an assignment, or grades a folder of submissions. */
import { basename, dirname, resolve } from 'node:path';
import { ASSIGNMENT_IDS } from '../assignments/assignmentCatalog';
import { flagEqualPrograms } from '../assignments/flagEqualPrograms';
import { buildReport, failWithoutRun } from '../assignments/testResults';
import type { Assignment, AssignmentReport } from '../assignments/types';
import { BYTE_ORDER_MARK } from '../lib/csvWriter';
import { findLanguage } from '../lib/programLanguage';
import { formatProgramWarning } from '../lib/programWarnings';
import { loadAssignmentInput } from './assignmentSubcommand';
import { parseJobsOption, parseShardOption } from './batchOptions';
import { EXIT_CODES, createUsageError } from './exitCodesAndErrors';
import type { ExitCode } from './exitCodesAndErrors';
import { isFolder, listSubmissions, readProgramFile, readSubmission } from './findSubmissions';
import type { Submission } from './findSubmissions';
import { formatGradesCsv, formatGradesTable, formatTestReport } from './formatTestReports';
import type { GradedSubmission } from './formatTestReports';
import { printGradescopeResults } from './gradescope/printResults';
import { parseChoiceOption } from './optionParsing';
import type { CliArgs } from './optionParsing';
import { openOutputFile } from './outputFiles';
import { printSubcommandOutput } from './printOutput';
import { startProgressBar } from './progressBar';
import { parseBaseUrl } from './shareLinkSubcommands';
import type { CliIo } from './stdioAndFileAccess';
import { formatCountWithNoun } from './terminalFormatting';
import { testUnderWatchdog } from './testUnderWatchdog';

const FORMATS = ['json', 'text', 'gradescope'] as const;
const FOLDER_OPTIONS = ['out', 'shard', 'file'];

interface Grader {
  readonly assignment: Assignment;
  /** The URL to put before each link. May be empty. */
  readonly base: string;
}

async function testSubmission(
  { assignment, base }: Grader,
  submission: Submission,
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

async function gradeFolder(
  folder: string,
  grader: Grader,
  workers: number,
  args: CliArgs,
  io: CliIo,
): Promise<ExitCode> {
  const { options } = args;
  const { names: all, skipped } = await listSubmissions(folder).catch((error: Error) => {
    throw createUsageError(`Cannot read ${folder}: ${error.message}.`);
  });
  if (all.length === 0) throw createUsageError(`${folder} contains no submissions.`);
  const { from, to } = parseShardOption(options['shard'] ?? '1/1', all.length);
  const { out, format } = options;
  // Open the file first, so that a write error is reported before any time is spent on grading.
  const sink =
    out === undefined
      ? null
      : await openOutputFile(out, io, { replacesStdout: format === undefined });

  // A shard reads the whole class, because its programs may equal those of another shard.
  const submissions: (Submission & { readonly name: string })[] = [];
  for (const name of all)
    submissions.push({ name, ...(await readSubmission(folder, name, io, options['file'])) });
  const flags = flagEqualPrograms(
    grader.assignment,
    submissions.filter((one) => 'program' in one),
  );

  const advance = startProgressBar(io, to - from, 'submissions');
  const graded: GradedSubmission[] = [];
  const queue = submissions.slice(from, to).entries();
  const work = async (): Promise<void> => {
    for (const [index, submission] of queue) {
      graded[index] = {
        submission: submission.name,
        file: submission.file,
        flag: flags.get(submission.name),
        ...(await testSubmission(grader, submission)),
      };
      advance(1);
    }
  };
  await Promise.all(Array.from({ length: workers }, work));

  const csv = formatGradesCsv(grader.assignment, graded);
  for (const [index, line] of csv.entries())
    await sink?.line(index === 0 ? BYTE_ORDER_MARK + line : line);
  await sink?.close();
  const printCsv = (): void => {
    if (sink === null) io.out(`${csv.join('\n')}\n`);
  };
  const passed = graded.filter((one) => one.passed).length;
  const ungraded = graded.filter((one) => one.graded === false);
  printSubcommandOutput(args, io, {
    json: format === 'json' ? { submissions: graded } : printCsv,
    summarize: (width) => formatGradesTable(graded, width),
    findings: [
      ...skipped.map((name) => `Skipped (not a submission): ${name}`),
      ...graded.flatMap(({ submission, flag }) => (flag ? `Flag: ${submission}: ${flag}` : [])),
      `${passed} of ${formatCountWithNoun(graded.length, 'submission')} passed all tests.`,
      ...ungraded.map(
        ({ submission }) => `Not graded, because a test could not be finished: ${submission}`,
      ),
    ],
  });
  return ungraded.length === 0 ? EXIT_CODES.fine : EXIT_CODES.budget;
}

/** `test PROGRAM|FOLDER --assignment ID|FILE`. As in `grade`, a wrong submission in a folder is not an error. */
export async function runTestCommand(args: CliArgs, io: CliIo): Promise<ExitCode> {
  const { given, options } = args;
  const [path = ''] = given;
  const isGradescope =
    parseChoiceOption('format', options['format'] ?? 'json', FORMATS) === 'gradescope';
  const source = options['assignment'];
  if (source === undefined)
    throw createUsageError(
      `'test' requires --assignment with a file or one of: ${ASSIGNMENT_IDS.join(', ')}.`,
    );
  if (source === '-' && path === '-')
    throw createUsageError('The program and the assignment cannot both be read from stdin.');
  const workers = parseJobsOption(options);
  const base = options['base'] === undefined ? '' : parseBaseUrl(options['base']);
  const grader = { assignment: await loadAssignmentInput(source, io), base };
  const hasFolder = await isFolder(path);
  if (hasFolder && !isGradescope) return gradeFolder(path, grader, workers, args, io);
  // Gradescope puts one student's files in a folder.
  const submission = hasFolder
    ? await readSubmission(dirname(resolve(path)), basename(resolve(path)), io, options['file'])
    : await readProgramFile(path, io);
  const misplaced = FOLDER_OPTIONS.find(
    (name) => options[name] !== undefined && !(hasFolder && name === 'file'),
  );
  if (misplaced !== undefined)
    throw createUsageError(`--${misplaced} applies only to a folder of submissions.`);
  const advance = startProgressBar(io, grader.assignment.tests.length, 'tests');
  const report = await testSubmission(grader, submission, () => advance(1));
  if (isGradescope) return printGradescopeResults(grader.assignment, report, io);
  printSubcommandOutput(args, io, {
    json: report,
    summarize: (width) => formatTestReport(report, width),
    findings: report.warnings?.map(formatProgramWarning) ?? [],
  });
  if (report.graded === false) return EXIT_CODES.budget;
  return report.passed ? EXIT_CODES.fine : EXIT_CODES.failedTest;
}
