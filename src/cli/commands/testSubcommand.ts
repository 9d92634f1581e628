/** The `test` subcommand: tests one program against an assignment, or grades a class's submissions. */
import { ASSIGNMENT_IDS } from '../../assignments/assignmentCatalog';
import type { ChosenProgram, ProgramChoice } from '../../grading/programs/chooseProgram';
import {
  MAX_PROGRAM_BYTES,
  chooseProgram,
  mayHoldProgram,
  readProgram,
} from '../../grading/programs/chooseProgram';
import type { Grader } from '../../grading/programs/testSubmission';
import { testSubmission } from '../../grading/programs/testSubmission';
import { isArchive, unpackFiles } from '../../grading/submissions/submissionFiles';
import { formatProgramWarning } from '../../lib/programs/programWarnings';
import { loadAssignmentInput } from './assignmentSubcommand';
import { parseJobsOption } from '../options/batchOptions';
import { EXIT_CODES, createUsageError } from '../exitCodesAndErrors';
import type { ExitCode } from '../exitCodesAndErrors';
import { formatTestReport } from '../output/formatTestReports';
import { AUTOGRADER_HEAP_MIB } from '../gradescope/limits';
import { addProvisionalPoints, printGradescopeResults } from '../gradescope/printResults';
import { readInputBytes } from '../input/loadInput';
import { parseChoiceOption, parseDurationOption } from '../options/optionParsing';
import type { CliArgs } from '../options/optionParsing';
import { printSubcommandOutput } from '../output/printOutput';
import { startProgressBar } from '../output/progressBar';
import { isFolder, readSubmissionInputs } from '../input/readSubmissionInputs';
import { parseBaseUrl } from './shareLinkSubcommands';
import type { CliIo } from '../stdioAndFileAccess';
import { testClass } from '../workers/testClass';
import type { GuardedTestOptions } from '../workers/testUnderWatchdog';
import { testUnderWatchdog } from '../workers/testUnderWatchdog';

const FORMATS = ['json', 'text', 'gradescope'] as const;
const FOLDER_OPTIONS = ['out', 'shard', 'file', 'roster', 'id-column', 'gradebook', 'replace'];

async function readStudentFolder(
  path: string,
  io: CliIo,
  choice: ProgramChoice,
): Promise<ChosenProgram> {
  const files = await readSubmissionInputs([path], [], io, mayHoldProgram);
  return chooseProgram([...unpackFiles(files, mayHoldProgram)], choice);
}

function parseLimits(
  { 'time-limit': seconds }: CliArgs['options'],
  isGradescope: boolean,
): GuardedTestOptions {
  if (seconds !== undefined && !isGradescope)
    throw createUsageError('--time-limit requires --format gradescope.');
  return {
    ...(isGradescope && { heapLimitMiB: AUTOGRADER_HEAP_MIB }),
    ...(seconds !== undefined && {
      deadlineMs:
        performance.now() + 1000 * parseDurationOption('time-limit', seconds, 1, 86_400, 's'),
    }),
  };
}

/** `test PROGRAM|FOLDER|ZIP --assignment ID|FILE` */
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
  const base = parseBaseUrl(options['base'], io);
  const limits = parseLimits(options, isGradescope);
  const grader: Grader = {
    assignment: await loadAssignmentInput(source, io),
    base,
    test: (job, callbacks) => testUnderWatchdog(job, { ...callbacks, ...limits }),
  };
  const hasFolder = isArchive(path) || (await isFolder(path));
  if (hasFolder && !isGradescope) return testClass(path, grader, workers, args, io);
  // Gradescope puts one student's files in a folder.
  const submission = hasFolder
    ? await readStudentFolder(path, io, { ...grader, wanted: options['file'] })
    : readProgram({ path, content: await readInputBytes(path, MAX_PROGRAM_BYTES + 1, io) });
  const misplaced = FOLDER_OPTIONS.find(
    (name) =>
      (options[name] !== undefined || args.flags.has(name)) && !(hasFolder && name === 'file'),
  );
  if (misplaced !== undefined)
    throw createUsageError(`--${misplaced} applies only to a folder of submissions.`);
  const advance = startProgressBar(io, grader.assignment.tests.length, 'tests');
  const report = await testSubmission(grader, submission, () => advance());
  if (isGradescope) {
    const scored =
      limits.deadlineMs !== undefined && 'program' in submission
        ? addProvisionalPoints(grader.assignment, report, submission.program)
        : report;
    return printGradescopeResults(grader.assignment, scored, io);
  }
  printSubcommandOutput(args, io, {
    json: report,
    summarize: (width) => formatTestReport(report, width),
    findings: report.warnings?.map(formatProgramWarning) ?? [],
  });
  if (report.graded === false) return EXIT_CODES.budget;
  return report.passed ? EXIT_CODES.fine : EXIT_CODES.failedTest;
}
