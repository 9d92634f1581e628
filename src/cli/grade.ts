/** `grade`: finds a class's answers in a file and grades each by replaying its run. */
import { formatAnswersCsv, formatAnswersFile, withBaseUrl } from '../lessons/answersTable';
import type { GradedAnswer, Grading } from '../lessons/grading';
import { grade as gradeAnswers } from '../lessons/grading';
import { ANSWERS_BYTES_MAX } from '../lessons/limits';
import { decodeAnswersFile } from '../lessons/submissions/encoding';
import { clip } from '../scenario/problems';
import type { Args } from './args';
import type { ExitCode } from './exit';
import type { Io } from './io';
import { printOutput } from './output';
import { startProgress } from './progress';
import { formatCount, formatTable } from './text';
import { EXIT, problemLine, refused, usage } from './exit';
import { baseOf } from './links';
import { bytesOf, openLesson } from './source';
import { writeLines } from './written';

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
    clip(answer.note || answer.by || '-', 28),
    clip(answer.task ?? '-', 32),
    formatResult(answer),
  ]);
  return formatTable([['Student', 'Task', 'Result'], ...rows], width);
}

function formatTotals({ answers, skippedLines, isCut }: Grading): string[] {
  const lines = skippedLines
    .slice(0, SKIPPED_LINES_SHOWN)
    .map((line) => `Skipped (no link): ${clip(line, 100)}`);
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
export async function grade(args: Args, io: Io): Promise<ExitCode> {
  const { given, options, flags } = args;
  if (flags.has('csv') && options['format'] !== undefined)
    throw usage('--csv and --format cannot be used together.');
  const [source = '', file = ''] = given;
  if (source === '-' && file === '-')
    throw usage('The lesson and the answers cannot both be read from stdin.');
  const base = options['base'] === undefined ? '' : baseOf(options['base']);
  const lesson = await openLesson(source, io);
  const fileName = file === '-' ? 'The input on stdin' : file;
  const text = decodeAnswersFile(await bytesOf(file, ANSWERS_BYTES_MAX + 1, io));
  if (!text.ok) throw refused(fileName, text.problems);
  for (const note of text.notes ?? []) {
    io.say(`Note: ${problemLine(note)}`);
  }

  const grading = gradeAnswers(lesson, text.value);
  let advance: ((count: number) => void) | undefined;
  let graded = 0;
  while (!grading.goOn()) {
    if (grading.found === null) continue;
    advance ??= startProgress(io, grading.found, 'answers');
    advance(grading.answers.length - graded);
    graded = grading.answers.length;
  }
  if (!grading.isCut && grading.answers.every(({ link }) => link === '')) {
    throw refused(fileName, [NO_ANSWER], 'graded');
  }

  const answers = withBaseUrl(grading.answers, base);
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
  return EXIT.fine;
}
