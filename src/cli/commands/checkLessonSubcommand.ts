/**
 * The `lesson` subcommand: plays every step of a lesson without a browser and checks that it
 * behaves as its author intended.
 */
import type { LessonSceneReport } from '../../lessons/reportTypes';
import { correctEarlyEnds, listEarlyEnds } from '../../lessons/earlyEnds';
import { createLessonCheckReport } from '../../lessons/lessonCheckReport';
import { readTaskSolutions } from '../../lessons/readTaskSolutions';
import type { TaskSolutions } from '../../lessons/readTaskSolutions';
import { formatResponse, instantiateLesson, normalizeStudentId } from '../../lessons/index';
import type { AnswerSpread, LoadedLesson } from '../../lessons/index';
import { recordVariants } from '../../lessons/templates/recordVariants';
import { parseJsonFile } from '../../scenario/parsing/parseJsonText';
import type { CliArgs } from '../options/optionParsing';
import type { ExitCode } from '../exitCodesAndErrors';
import type { CliIo } from '../stdioAndFileAccess';
import { printSubcommandOutput } from '../output/printOutput';
import { EXIT_CODES, createInvalidInputError, createUsageError } from '../exitCodesAndErrors';
import { loadLessonInput, readValidatedInputText } from '../input/loadInput';
import { writeLinesToFile } from '../output/outputFiles';
import { formatCountWithNoun, wrapText } from '../output/terminalFormatting';

async function loadSolutions(
  path: string,
  lesson: LoadedLesson,
  io: CliIo,
): Promise<TaskSolutions> {
  const document = parseJsonFile(await readValidatedInputText(path, io));
  const solutions = document.ok ? readTaskSolutions(document.value, lesson) : document;
  if (!solutions.ok) throw createInvalidInputError(path, solutions.problems);
  return solutions.value;
}

const MAX_LISTED_ANSWERS = 5;

function summarizeTemplate({
  instances,
  distinctInstances,
  answers,
  rejected,
}: AnswerSpread): string[] {
  const redrawn = rejected.reduce((sum, { count }) => sum + count, 0);
  const frequent = answers
    .slice(0, MAX_LISTED_ANSWERS)
    .map(({ answer, count }) => `${answer} (${count}×)`);
  return [
    `Template: ${distinctInstances} different variants among ${instances}, after ${formatCountWithNoun(redrawn, 'rejected draw')}.`,
    ...(answers.length === 0
      ? []
      : [
          `${formatCountWithNoun(answers.length, 'different answer')}. Most frequent: ${frequent.join('; ')}`,
        ]),
  ];
}

function summarizeScene(
  {
    title,
    pool,
    givens,
    continues,
    from,
    until,
    rules = [],
    question,
    options = [],
    answer,
    task,
    template,
    warnings = [],
    problems,
  }: LessonSceneReport,
  index: number,
  width: number,
): string[] {
  const details = pool === undefined ? [] : [`Pool: ${pool}`];
  if (continues && from && until && rules.length === 0)
    details.push(`Continues from ${from.atMs} to ${until.atMs} ms.`);
  details.push(...rules.map((rule, at) => `Rule ${at + 1}: ${rule.replaceAll('**', '')}`));
  if (template !== undefined)
    details.push(...summarizeTemplate(template), ...warnings.map((text) => `Warning: ${text}`));
  if (givens?.length) details.push(`${template ? 'Example' : 'Given'}: ${givens.join(' ')}`);
  if (question !== undefined && (givens ?? answer) !== undefined)
    details.push(`Question: ${question}`);
  details.push(
    ...options.filter(({ right }) => right).map(({ text }) => `Correct answer: ${text}`),
  );
  if (answer !== undefined) details.push(`Correct answer: ${formatResponse(answer)}`);
  if (task !== undefined) details.push(`Task: ${task.text}`);
  if (task?.solution?.solved === true)
    details.push(
      `The model solution completes the task in ${formatCountWithNoun(task.solution.acts, 'action')}.`,
    );
  return [
    `${problems.length === 0 ? 'ok  ' : 'FAIL'}  ${index + 1}. ${title}`,
    ...details.flatMap((text) => wrapText(text, width, ' '.repeat(9))),
  ];
}

async function loadStudentLesson(lesson: LoadedLesson, studentId: string): Promise<LoadedLesson> {
  if (normalizeStudentId(studentId) === '')
    throw createUsageError("--student needs a student's ID, such as 12345.");
  const instance = await instantiateLesson(lesson, studentId);
  if (!instance.ok) throw createInvalidInputError('The lesson', instance.problems);
  return instance.value;
}

async function saveWithVariants(loaded: LoadedLesson, path: string, io: CliIo): Promise<void> {
  if (loaded.lesson.variants === undefined)
    throw createUsageError(
      '--record needs "variants": {} in the lesson. Add it only if the lesson is not handed out yet, because it gives every student new variants.',
    );
  const recorded = recordVariants(loaded);
  if (!recorded.ok) throw createInvalidInputError('The lesson', recorded.problems);
  await writeLinesToFile(path, [JSON.stringify(recorded.value, null, 2)], io);
  const advice =
    loaded.lesson.mode === 'homework'
      ? 'Grade with that file. It has the answers, so open it on Teach to save the students’ file.'
      : 'Hand out that file, and grade with it.';
  io.log(`The variants are recorded in ${path}. ${advice}`);
}

async function saveCorrected(loaded: LoadedLesson, path: string, io: CliIo): Promise<LoadedLesson> {
  const count = formatCountWithNoun(listEarlyEnds(loaded).length, 'question');
  const corrected = await correctEarlyEnds(loaded);
  if (!corrected.ok) throw createInvalidInputError('The lesson', corrected.problems);
  await writeLinesToFile(path, [JSON.stringify(corrected.value.lesson, null, 2)], io);
  io.log(`Corrected ${count} in ${path}. Grade with that file.`);
  return corrected.value;
}

/** Runs the `lesson` subcommand, which fails if any step of the lesson has a problem. */
export async function runLessonSubcommand(args: CliArgs, io: CliIo): Promise<ExitCode> {
  const [source = ''] = args.given;
  const studentId = args.options['student'];
  const { correct, record } = args.options;
  const needsAnswers = (correct ?? record) !== undefined;
  const given = await loadLessonInput(source, io, { needsAnswers });
  const lesson = correct === undefined ? given : await saveCorrected(given, correct, io);
  const loaded = studentId === undefined ? lesson : await loadStudentLesson(lesson, studentId);
  const path = args.options['solutions'];
  const solutions = path === undefined ? null : await loadSolutions(path, loaded, io);
  if (record !== undefined) await saveWithVariants(lesson, record, io);
  const report = createLessonCheckReport(loaded, { solutions, studentId });
  const { scenes, holds } = report;
  const passed = scenes.filter(({ problems }) => problems.length === 0).length;
  printSubcommandOutput(args, io, {
    json: report,
    summarize: (width) => [
      `${loaded.lesson.title}: ${passed} of ${formatCountWithNoun(scenes.length, 'scene')} passed`,
      '',
      ...scenes.flatMap((scene, index) => summarizeScene(scene, index, width)),
    ],
    findings: scenes.flatMap(({ title, problems }) =>
      problems.map((problem) => `${title}: ${problem}`),
    ),
  });
  return holds ? EXIT_CODES.fine : EXIT_CODES.weak;
}
