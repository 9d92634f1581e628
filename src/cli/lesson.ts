/**
 * The `lesson` subcommand: plays every scene of a lesson headlessly and checks that it behaves as
 * its author intended.
 */
import type { SceneReport } from '../lessons/report';
import { reportScene } from '../lessons/report';
import { readSolutions } from '../lessons/solutions';
import type { Solutions } from '../lessons/solutions';
import type { LoadedLesson } from '../lessons/index';
import { parseFile } from '../scenario/document';
import type { Args } from './args';
import type { ExitCode } from './exit';
import type { Io } from './io';
import { printOutput } from './output';
import { EXIT, refused } from './exit';
import { openLesson, textOf } from './source';
import { formatCount, wrap } from './text';

async function solutionsFrom(path: string, lesson: LoadedLesson, io: Io): Promise<Solutions> {
  const document = parseFile(await textOf(path, io));
  const solutions = document.ok ? readSolutions(document.value, lesson) : document;
  if (!solutions.ok) throw refused(path, solutions.problems);
  return solutions.value;
}

function summarizeScene(
  { title, options = [], task, problems }: SceneReport,
  index: number,
  width: number,
): string[] {
  const details = options.filter(({ right }) => right).map(({ text }) => `Correct answer: ${text}`);
  if (task !== undefined) details.push(`Task: ${task.text}`);
  if (task?.solution?.solved === true)
    details.push(
      `The model solution completes the task in ${formatCount(task.solution.acts, 'action')}.`,
    );
  return [
    `${problems.length === 0 ? 'ok  ' : 'FAIL'}  ${index + 1}. ${title}`,
    ...details.flatMap((text) => wrap(text, width, ' '.repeat(9))),
  ];
}

/** `lesson`: plays every scene, and fails if any of them has a problem. */
export async function lesson(args: Args, io: Io): Promise<ExitCode> {
  const [source = ''] = args.given;
  const loaded = await openLesson(source, io);
  const path = args.options['solutions'];
  const solutions = path === undefined ? null : await solutionsFrom(path, loaded, io);
  const scenes = loaded.scenes.map((one) => reportScene(one, solutions?.get(one.scene.title)));
  const passed = scenes.filter(({ problems }) => problems.length === 0).length;
  const holds = passed === scenes.length;
  printOutput(args, io, {
    json: { title: loaded.lesson.title, holds, scenes },
    summarize: (width) => [
      `${loaded.lesson.title}: ${passed} of ${formatCount(scenes.length, 'scene')} passed`,
      '',
      ...scenes.flatMap((scene, index) => summarizeScene(scene, index, width)),
    ],
    findings: scenes.flatMap(({ title, problems }) =>
      problems.map((problem) => `${title}: ${problem}`),
    ),
  });
  return holds ? EXIT.fine : EXIT.weak;
}
