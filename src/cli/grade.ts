/**
 * The `grade` subcommand: reads students' lesson answers from a file and grades each by replaying
 * its run.
 */
import { formatAnswersCsv, formatAnswersFile, prefixAnswerLinks } from '../lessons/answersCsv';
import type { GradedAnswer, GradingJob } from '../lessons/grading';
import { startGrading as gradeAnswers } from '../lessons/grading';
import { MAX_ANSWERS_FILE_BYTES } from '../lessons/limits';
import { decodeAnswersFile } from '../lessons/submissions/encoding';
import { truncateWithEllipsis } from '../scenario/validationProblems';
import type { CliArgs } from './args';
import type { ExitCode } from './exitCodes';
import type { CliIo } from './io';
import { printOutput } from './output';
import { startProgress } from './progress';
import { formatCount, formatTable } from './textFormat';
import { EXIT_CODES, formatProblem, createInvalidInputError, createUsageError } from './exitCodes';
import { parseBaseUrl } from './shareLinks';
import { readInputBytes, openLessonSource } from './inputSource';
import { writeLines } from './outputFiles';

const SKIPPED_LINES_SHOWN = 20;

const NO_ANSWER = {
  path: '',
  problem: 'The file contains no answer links.',
  hint: 'Students get their link from "Copy my answer". It contains "#s=".',
};

function formatResult({ link, solved, acts, why }: GradedAnswer): string {
  if (link === '') return 'no answer';
  if (solved) return `solved with ${formatCount(acts ?? 0, 'action')}`;
  return why === undefined ? 'not solved' : `not solved. ${why}`;
}

function summarize(answers: readonly GradedAnswer[], width: number): string[] {
  const rows = answers.map((answer) => [
    truncateWithEllipsis(answer.note || answer.by || '-', 28),
    truncateWithEllipsis(answer.task ?? '-', 32),
    formatResult(answer),
  ]);
  return formatTable([['Student', 'Task', 'Result'], ...rows], width);
}

function formatTotals({ answers, skippedLines, isCut }: GradingJob): string[] {
  const lines = skippedLines
    .slice(0, SKIPPED_LINES_SHOWN)
    .map((line) => `Skipped (no link): ${truncateWithEllipsis(line, 100)}`);
  const hidden = skippedLines.length - SKIPPED_LINES_SHOWN;
  if (hidden > 0) lines.push(`Skipped ${formatCount(hidden, 'more line')}.`);
  if (isCut)
    lines.push(
      `Only the first ${answers.length} answers were graded. Split the file to grade the rest.`,
    );
  const missing = answers.filter(({ link }) => link === '').length;
  const counts = [
    `Answers: ${answers.length - missing}`,
    `solved: ${answers.filter(({ solved }) => solved).length}`,
    ...(missing > 0 ? [`missing answers: ${missing}`] : []),
    `lines without a link: ${skippedLines.length}`,
  ];
  return [...lines, `${counts.join(', ')}.`];
}

/** `grade LESSON ANSWERS [--csv] [--out FILE] [--base URL]`. Wrong answers are not an error, but a file without any is. */
export async function runGradeCommand(args: CliArgs, io: CliIo): Promise<ExitCode> {
  const { given, options, flags } = args;
  if (flags.has('csv') && options['format'] !== undefined)
    throw createUsageError('--csv and --format cannot be used together.');
  const [source = '', file = ''] = given;
  if (source === '-' && file === '-')
    throw createUsageError('The lesson and the answers cannot both be read from stdin.');
  const base = options['base'] === undefined ? '' : parseBaseUrl(options['base']);
  const lesson = await openLessonSource(source, io);
  const fileName = file === '-' ? 'The input on stdin' : file;
  const text = decodeAnswersFile(await readInputBytes(file, MAX_ANSWERS_FILE_BYTES + 1, io));
  if (!text.ok) throw createInvalidInputError(fileName, text.problems);
  for (const note of text.notes ?? []) {
    io.say(`Note: ${formatProblem(note)}`);
  }

  const grading = gradeAnswers(lesson, text.value);
  let advance: ((count: number) => void) | undefined;
  let graded = 0;
  while (!grading.advance()) {
    if (grading.found === null) continue;
    advance ??= startProgress(io, grading.found, 'answers');
    advance(grading.answers.length - graded);
    graded = grading.answers.length;
  }
  if (!grading.isCut && grading.answers.every(({ link }) => link === '')) {
    throw createInvalidInputError(fileName, [NO_ANSWER], 'graded');
  }

  const answers = prefixAnswerLinks(grading.answers, base);
  const { out } = options;
  if (out !== undefined) {
    const lines = formatAnswersFile(answers).split('\n').slice(0, -1);
    await writeLines(out, lines, io, { replacesStdout: options['format'] !== 'text' });
  }
  const printCsv = (): void => {
    if (out === undefined) io.out(formatAnswersCsv(answers));
  };
  printOutput(args, io, {
    json: out !== undefined || flags.has('csv') ? printCsv : { answers },
    summarize: (width) => summarize(answers, width),
    findings: formatTotals(grading),
  });
  return EXIT_CODES.fine;
}
