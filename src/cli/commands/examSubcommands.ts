/** The `worksheet` and `quiz` subcommands: export a lesson's questions for paper or for an LMS. */
import { MAX_QUIZ_VARIANTS, MAX_WORKSHEETS } from '../../export/exam/examLimits';
import type { ExamResult } from '../../export/exam/examTypes';
import { buildQuestionBank } from '../../export/exam/questionBank';
import type { QuizFormat } from '../../export/exam/quizFile';
import { QUIZ_FORMATS, renderQuizFile } from '../../export/exam/quizFile';
import { renderWorksheetHtml } from '../../export/exam/worksheetDocument';
import { buildWorksheets } from '../../export/exam/worksheets';
import type { ExitCode } from '../exitCodesAndErrors';
import { EXIT_CODES, createUsageError } from '../exitCodesAndErrors';
import { loadLessonInput } from '../input/loadInput';
import { loadRoster } from '../input/loadRoster';
import type { CliArgs } from '../options/optionParsing';
import { parseChoiceOption, parseIntegerOption } from '../options/optionParsing';
import { openOutputFile, requireHtmlOutput, writeDocument } from '../output/outputFiles';
import { startProgressBar } from '../output/progressBar';
import type { CliIo } from '../stdioAndFileAccess';
import { stripControlCharacters } from '../output/terminalFormatting';

/** Prints the warnings, or throws if there is no result. */
function unwrapResult<T>(result: ExamResult<T>, io: CliIo): T {
  if (!result.ok) throw createUsageError(stripControlCharacters(result.reason));
  for (const warning of result.warnings) io.log(`Note: ${stripControlCharacters(warning)}`);
  return result.value;
}

export async function runWorksheetCommand(
  { given: [source = ''], options, flags }: CliArgs,
  io: CliIo,
): Promise<ExitCode> {
  const { count, roster, only, out } = options;
  if ((count === undefined) === (roster === undefined))
    throw createUsageError('Give either --count <n> or --roster <file>.');
  if (source === '-' && roster === '-')
    throw createUsageError('The lesson and the roster cannot both come from stdin.');
  const contents = only === undefined ? 'both' : parseChoiceOption('only', only, ['sheets', 'key']);
  requireHtmlOutput(out, 'a worksheet');
  const students =
    (await loadRoster(options, io))?.students ??
    parseIntegerOption('count', count ?? '', 1, MAX_WORKSHEETS);
  const loaded = await loadLessonInput(source, io);
  const total = typeof students === 'number' ? students : students.length;
  const set = await buildWorksheets(loaded, students, startProgressBar(io, total, 'sheets'));
  const isDoubleSided = flags.has('double-sided');
  await writeDocument(
    renderWorksheetHtml(unwrapResult(set, io), { contents, isDoubleSided }),
    out,
    io,
  );
  return EXIT_CODES.fine;
}

/** Uses `--format`, or else infers the format from the extension of `--out`. */
function parseQuizFormat({ format, out = '' }: CliArgs['options']): QuizFormat {
  const all = Object.keys(QUIZ_FORMATS) as readonly QuizFormat[];
  const named = all.find((one) => out.toLowerCase().endsWith(`.${QUIZ_FORMATS[one].extension}`));
  const given = format ?? named;
  if (given === undefined)
    throw createUsageError('Give --format moodle, or --format qti for Canvas.');
  const chosen = parseChoiceOption('format', given, all);
  if (named === undefined || named === chosen) return chosen;
  throw createUsageError(
    `Cannot write ${out}: --format ${chosen} needs a .${QUIZ_FORMATS[chosen].extension} file.`,
  );
}

export async function runQuizCommand(
  { given: [source = ''], options }: CliArgs,
  io: CliIo,
): Promise<ExitCode> {
  const { out } = options;
  const format = parseQuizFormat(options);
  if (options['count'] === undefined)
    throw createUsageError('Give the number of variants per question, such as --count 20.');
  const count = parseIntegerOption('count', options['count'], 1, MAX_QUIZ_VARIANTS);
  if (format === 'qti' && out === undefined && io.outBytes === undefined) {
    throw createUsageError(
      'A QTI package is a ZIP file, which a terminal cannot show. Use --out quiz.zip, or redirect the output.',
    );
  }
  const loaded = await loadLessonInput(source, io);
  const bank = await buildQuestionBank(loaded, count, startProgressBar(io, count, 'variants'));
  const bytes = unwrapResult(renderQuizFile(unwrapResult(bank, io), format), io);
  if (format === 'moodle') {
    await writeDocument(new TextDecoder().decode(bytes), out, io);
  } else if (out === undefined) {
    io.outBytes?.(bytes);
  } else {
    const file = await openOutputFile(out, io, { replacesStdout: true });
    await file.write(bytes);
    await file.close();
  }
  return EXIT_CODES.fine;
}
