/**
 * The `grade` subcommand: reads students' lesson answers from a file and grades each by replaying
 * its run.
 */
import {
  formatGradedAnswersCsv,
  formatGradedAnswersCsvFile,
  makeAnswerLinksAbsolute,
} from '../../grading/tasks/gradedAnswersCsv';
import type { GradedAnswer, GradingJob } from '../../grading/tasks/grading';
import { startGradingAnswers as gradeAnswers } from '../../grading/tasks/grading';
import { MAX_ANSWERS_FILE_BYTES } from '../../lessons/limits';
import { decodeAnswersFile } from '../../lessons/decodeAnswersFile';
import { truncateWithEllipsis } from '../../scenario/validation/validationProblems';
import type { CliArgs } from '../options/optionParsing';
import type { ExitCode } from '../exitCodesAndErrors';
import type { CliIo } from '../stdioAndFileAccess';
import { printSubcommandOutput } from '../output/printOutput';
import { startProgressBar } from '../output/progressBar';
import { formatCountWithNoun, formatTable } from '../output/terminalFormatting';
import {
  EXIT_CODES,
  formatValidationProblem,
  createInvalidInputError,
  createUsageError,
} from '../exitCodesAndErrors';
import { HOMEWORK_OPTIONS, runGradeHomeworkCommand } from './gradeHomeworkSubcommand';
import { parseBaseUrl } from './shareLinkSubcommands';
import { readInputBytes, loadLessonInput } from '../input/loadInput';
import { writeLinesToFile } from '../output/outputFiles';

const SKIPPED_LINES_SHOWN = 20;

const NO_ANSWER = {
  path: '',
  problem: 'The file contains no answer links.',
  hint: 'Students get their link from "Copy my answer". It contains "#s=".',
};

function formatResult({ link, solved, acts, why }: GradedAnswer): string {
  if (link === '') return 'no answer';
  const result = solved ? `solved with ${formatCountWithNoun(acts ?? 0, 'action')}` : 'not solved';
  return why === undefined ? result : `${result}. ${why}`;
}

function summarize(answers: readonly GradedAnswer[], width: number): string[] {
  const rows = answers.map((answer) => [
    truncateWithEllipsis(answer.note || answer.by || '-', 28),
    truncateWithEllipsis(answer.task ?? '-', 32),
    formatResult(answer),
  ]);
  return formatTable([['Student', 'Task', 'Result'], ...rows], width);
}

function formatTotals({ answers, skippedLines, isTruncated }: GradingJob): string[] {
  const lines = skippedLines
    .slice(0, SKIPPED_LINES_SHOWN)
    .map((line) => `Skipped (no link): ${truncateWithEllipsis(line, 100)}`);
  const hidden = skippedLines.length - SKIPPED_LINES_SHOWN;
  if (hidden > 0) lines.push(`Skipped ${formatCountWithNoun(hidden, 'more line')}.`);
  if (isTruncated)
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

/**
 * Runs `grade LESSON ANSWERS [--csv] [--out FILE] [--base URL]`. Fails if the file contains no
 * answers, but not if answers are wrong.
 */
export async function runGradeAnswersCommand(args: CliArgs, io: CliIo): Promise<ExitCode> {
  const { given, options, flags } = args;
  if (flags.has('csv') && options['format'] !== undefined)
    throw createUsageError('--csv and --format cannot be used together.');
  const [source = '', file = '', ...otherFiles] = given;
  if (source === '-' && file === '-')
    throw createUsageError('The lesson and the answers cannot both be read from stdin.');
  if ([...given, options['roster']].filter((one) => one === '-').length > 1)
    throw createUsageError('Only one input can be read from stdin.');
  const base = parseBaseUrl(options['base'], io);
  const lesson = await loadLessonInput(source, io);
  if (lesson.lesson.mode === 'homework') return runGradeHomeworkCommand(lesson, base, args, io);
  const option = HOMEWORK_OPTIONS.find((name) => options[name] !== undefined || flags.has(name));
  if (option !== undefined || otherFiles.length > 0) {
    const feature = option === undefined ? 'Grading several files' : `--${option}`;
    throw createUsageError(`${feature} needs a lesson with "mode": "homework".`);
  }
  const fileName = file === '-' ? 'The input on stdin' : file;
  const text = decodeAnswersFile(await readInputBytes(file, MAX_ANSWERS_FILE_BYTES + 1, io));
  if (!text.ok) throw createInvalidInputError(fileName, text.problems);
  for (const note of text.notes ?? []) {
    io.log(`Note: ${formatValidationProblem(note)}`);
  }

  const grading = gradeAnswers(lesson, text.value);
  let advance: ((done: number) => void) | undefined;
  while (!grading.advance()) {
    if (grading.found === null) continue;
    advance ??= startProgressBar(io, grading.found, 'answers');
    advance(grading.answers.length);
  }
  if (!grading.isTruncated && grading.answers.every(({ link }) => link === '')) {
    throw createInvalidInputError(fileName, [NO_ANSWER], 'graded');
  }

  const answers = makeAnswerLinksAbsolute(grading.answers, base);
  const { out } = options;
  if (out !== undefined) {
    const lines = formatGradedAnswersCsvFile(answers).split('\n').slice(0, -1);
    await writeLinesToFile(out, lines, io, { replacesStdout: options['format'] !== 'text' });
  }
  const printCsv = (): void => {
    if (out === undefined) io.out(formatGradedAnswersCsv(answers));
  };
  printSubcommandOutput(args, io, {
    json: out !== undefined || flags.has('csv') ? printCsv : { answers },
    summarize: (width) => summarize(answers, width),
    findings: formatTotals(grading),
  });
  return EXIT_CODES.fine;
}
