/** `grade`: finds a class's answers in a file and grades each by replaying its run. */
import { formatAnswersCsv, formatAnswersFile, withBaseUrl } from '../lessons/answersTable';
import type { Grading } from '../lessons/grading';
import { grade as gradeAnswers } from '../lessons/grading';
import { readLessonText } from '../lessons/index';
import { ANSWERS_BYTES_MAX } from '../lessons/limits';
import { decodeAnswersFile } from '../lessons/submissions/encoding';
import { clip } from '../scenario/problems';
import type { Args } from './args';
import type { ExitCode } from './exit';
import type { Io } from './io';
import { EXIT, problemLine, refused, usage } from './exit';
import { baseOf } from './links';
import { bytesOf, textOf } from './source';
import { writeLines } from './written';

const SKIPPED_LINES_SHOWN = 20;

const NO_ANSWER = {
  path: '',
  problem: 'It contains no link to a run.',
  hint: 'Students get their link from "Copy my answer". It contains "#s=".',
};

function printSummary({ answers, skippedLines, isCut }: Grading, io: Io): void {
  for (const line of skippedLines.slice(0, SKIPPED_LINES_SHOWN)) {
    io.say(`Skipped, no link: ${clip(line, 100)}`);
  }
  const hidden = skippedLines.length - SKIPPED_LINES_SHOWN;
  if (hidden > 0) io.say(`Skipped lines not shown: ${hidden}.`);
  if (isCut) io.say(`Only the first ${answers.length} answers were graded. Split the file.`);
  const missing = answers.filter(({ link }) => link === '').length;
  const counts = [
    `Answers: ${answers.length - missing}`,
    `solved: ${answers.filter(({ solved }) => solved).length}`,
    ...(missing > 0 ? [`missing answers: ${missing}`] : []),
    `lines without a link: ${skippedLines.length}`,
  ];
  io.say(`${counts.join(', ')}.`);
}

/** `grade LESSON ANSWERS [--csv] [--out FILE] [--base URL]`. Wrong answers are not an error, but a file without any is. */
export async function grade({ given, options, flags }: Args, io: Io): Promise<ExitCode> {
  const [source = '', file = ''] = given;
  if (source === '-' && file === '-') throw usage('Only one of LESSON and ANSWERS can be stdin.');
  const base = options['base'] === undefined ? '' : baseOf(options['base']);
  const read = await readLessonText(await textOf(source, io));
  if (!read.ok) throw refused(source === '-' ? 'The lesson on stdin' : source, read.problems);
  const fileName = file === '-' ? 'The text on stdin' : file;
  const text = decodeAnswersFile(await bytesOf(file, ANSWERS_BYTES_MAX + 1, io));
  if (!text.ok) throw refused(fileName, text.problems);
  for (const note of [...(read.notes ?? []), ...(text.notes ?? [])]) {
    io.say(`Note: ${problemLine(note)}`);
  }

  const grading = gradeAnswers(read.value, text.value);
  while (!grading.goOn()) {
    const { answers: done, found } = grading;
    if (found !== null) io.progress?.(`${done.length} of ${found}`);
  }
  io.progress?.('');
  if (!grading.isCut && grading.answers.every(({ link }) => link === '')) {
    throw refused(fileName, [NO_ANSWER], 'graded');
  }

  const answers = withBaseUrl(grading.answers, base);
  if (options['out'] !== undefined) {
    const lines = formatAnswersFile(answers).split('\n').slice(0, -1);
    await writeLines(options['out'], lines, io, { replacesStdout: true });
  } else if (flags.has('csv')) io.out(formatAnswersCsv(answers));
  else io.out(`${JSON.stringify({ answers }, null, 2)}\n`);
  printSummary(grading, io);
  return EXIT.fine;
}
