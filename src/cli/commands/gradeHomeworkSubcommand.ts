/** The `grade` subcommand for a homework lesson: points for each student, flags and gradebook files. */
import { gradeHomework } from '../../grading/homework/gradeHomework';
import type { ClassGrades, StudentGrade } from '../../grading/gradeTypes';
import type { Gradebook } from '../../grading/gradebooks/gradesCsv';
import { formatGradesCsv, formatGradesCsvFile } from '../../grading/gradebooks/gradesCsv';
import { listReasons } from '../../grading/gradebooks/feedback';
import { EARLY_END_PROBLEM, listEarlyEnds } from '../../lessons/earlyEnds';
import type { LoadedLesson } from '../../lessons/readLesson';
import { truncateWithEllipsis } from '../../scenario/validation/validationProblems';
import type { ExitCode } from '../exitCodesAndErrors';
import { EXIT_CODES, createInvalidInputError } from '../exitCodesAndErrors';
import {
  listGradebookFindings,
  parseGradebookOption,
  requireUsableGradebook,
} from '../options/gradebookOption';
import { loadRoster } from '../input/loadRoster';
import type { CliArgs } from '../options/optionParsing';
import { writeLinesToFile } from '../output/outputFiles';
import { printSubcommandOutput } from '../output/printOutput';
import { startProgressBar } from '../output/progressBar';
import { readSubmissionInputs } from '../input/readSubmissionInputs';
import type { CliIo } from '../stdioAndFileAccess';
import { formatTable } from '../output/terminalFormatting';

export const HOMEWORK_OPTIONS = ['roster', 'id-column', 'gradebook', 'replace', 'tell-answers'];

const getLabel = ({ id, name }: StudentGrade): string =>
  [...new Set([id, name])].filter(Boolean).join(' ');

function summarize(grades: ClassGrades, width: number): string[] {
  const rows = grades.students.map((student) => [
    truncateWithEllipsis(getLabel(student), 32),
    student.scores.map(({ points }) => points).join(' '),
    student.total === null ? student.status : `${student.total}/${grades.maxTotal}`,
    listReasons(grades, student).join(' '),
  ]);
  return formatTable([['Student', 'Points', 'Total', 'Reasons'], ...rows], width);
}

function listFindings(
  grades: ClassGrades,
  gradebook: Gradebook | undefined,
  replaces: boolean,
): string[] {
  const { students, unassigned, warnings } = grades;
  const listWith = (status: StudentGrade['status']): StudentGrade[] =>
    students.filter((student) => student.status === status);
  const missing = listWith('missing');
  const flagged = students.filter(({ flags }) => flags.length > 0);
  return [
    ...flagged.flatMap((one) =>
      one.flags.map(({ message }) => `Flag: ${getLabel(one)}: ${message}`),
    ),
    ...students.flatMap((one) => one.notes.map((note) => `Note: ${getLabel(one)}: ${note}`)),
    ...unassigned.map((problem) => `Skipped: ${problem}`),
    ...(missing.length > 0 ? [`Missing: ${missing.map(getLabel).join('; ')}`] : []),
    ...warnings.map((warning) => `Warning: ${warning}`),
    ...listGradebookFindings(grades, gradebook, replaces),
    `Graded: ${listWith('graded').length}, flagged: ${flagged.length}, unreadable: ${listWith('unreadable').length}, missing: ${missing.length}.`,
  ];
}

/** Fails if no submission can be graded, but not if answers are wrong or flagged. */
export async function runGradeHomeworkCommand(
  lesson: LoadedLesson,
  base: string,
  args: CliArgs,
  io: CliIo,
): Promise<ExitCode> {
  const { given, options, flags } = args;
  const [lessonSource = '', ...sources] = given;
  const { out } = options;
  const gradebook = parseGradebookOption(args);
  const replaces = flags.has('replace');
  const csvOptions = { base, replaces, tellsAnswers: flags.has('tell-answers') };
  const roster = await loadRoster(options, io);
  const ownFiles = [lessonSource, options['roster'] ?? ''];
  const grading = gradeHomework(lesson, await readSubmissionInputs(sources, ownFiles, io), roster);

  let advance: ((done: number) => void) | undefined;
  let step = await grading.next();
  for (; step.done !== true; step = await grading.next()) {
    if (step.value.all === null) continue;
    advance ??= startProgressBar(io, step.value.all, 'steps');
    advance(step.value.done);
  }
  advance?.(Infinity);
  if (!step.value.ok) throw createInvalidInputError(lessonSource, step.value.problems, 'graded');
  const earlyEnds = listEarlyEnds(lesson).map((title) => `${title}: ${EARLY_END_PROBLEM}`);
  const grades = { ...step.value.value, warnings: [...step.value.value.warnings, ...earlyEnds] };
  if (grades.students.every(({ status }) => status !== 'graded')) {
    const [reason] = [...grades.students.flatMap(({ notes }) => notes), ...grades.unassigned];
    const problem = `No submission for "${grades.lesson}" was found.`;
    const hint = reason ?? 'Students get a file or a link with "#h=" at the end of the homework.';
    throw createInvalidInputError('The input', [{ path: '', problem, hint }], 'graded');
  }
  requireUsableGradebook(grades, gradebook);

  if (out !== undefined) {
    const lines = formatGradesCsvFile(grades, gradebook, csvOptions).split('\n').slice(0, -1);
    await writeLinesToFile(out, lines, io, { replacesStdout: options['format'] !== 'text' });
  }
  const printCsv = (): void => {
    if (out === undefined) io.out(formatGradesCsv(grades, gradebook, csvOptions));
  };
  const isCsv = out !== undefined || gradebook !== undefined || flags.has('csv');
  const students = grades.students.map((one) => ({ ...one, link: one.link && base + one.link }));
  printSubcommandOutput(args, io, {
    json: isCsv ? printCsv : { ...grades, students },
    summarize: (width) => summarize(grades, width),
    findings: listFindings(grades, gradebook, replaces),
  });
  return EXIT_CODES.fine;
}
