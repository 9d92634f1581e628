/**
 * The `lesson` subcommand: plays every step of a lesson without a browser and checks that it
 * behaves as its author intended.
 */
import type { SceneCheckReport } from '../lessons/sceneCheckReport';
import { createLessonSceneCheckReport } from '../lessons/sceneCheckReport';
import { readTaskSolutions } from '../lessons/readTaskSolutions';
import type { TaskSolutions } from '../lessons/readTaskSolutions';
import type { LoadedLesson } from '../lessons/index';
import { parseJsonFile } from '../scenario/parseJsonText';
import type { CliArgs } from './optionParsing';
import type { ExitCode } from './exitCodesAndErrors';
import type { CliIo } from './stdioAndFileAccess';
import { printSubcommandOutput } from './printOutput';
import { EXIT_CODES, createInvalidInputError } from './exitCodesAndErrors';
import { loadLessonInput, readValidatedInputText } from './loadInput';
import { formatCountWithNoun, wrapText } from './terminalFormatting';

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

function summarizeScene(
  { title, options = [], task, problems }: SceneCheckReport,
  index: number,
  width: number,
): string[] {
  const details = options.filter(({ right }) => right).map(({ text }) => `Correct answer: ${text}`);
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

/** Runs the `lesson` subcommand, which fails if any step of the lesson has a problem. */
export async function runLessonSubcommand(args: CliArgs, io: CliIo): Promise<ExitCode> {
  const [source = ''] = args.given;
  const loaded = await loadLessonInput(source, io);
  const path = args.options['solutions'];
  const solutions = path === undefined ? null : await loadSolutions(path, loaded, io);
  const scenes = loaded.scenes.map((one) =>
    createLessonSceneCheckReport(one, solutions?.get(one.scene.title)),
  );
  const passed = scenes.filter(({ problems }) => problems.length === 0).length;
  const holds = passed === scenes.length;
  printSubcommandOutput(args, io, {
    json: { title: loaded.lesson.title, holds, scenes },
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
