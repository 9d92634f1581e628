/**
 * Test fixtures for grading: answer links as learners submit them, and 60 submissions of mixed
 * quality with their expected grades.
 */
import { encodeShareLink } from '../../scenario/links/shareLink';
import { loadScenarioDocument } from '../../scenario/loadScenario';
import type { Command } from '../../engine/protocol';
import type { ShareLinkContent } from '../../scenario/types';
import { createSession } from '../../session/createSession';
import type { Session } from '../../session/types';
import type { LoadedLesson, LoadedLessonScene } from '../../lessons/readLesson';
import { startSceneDryRun } from '../../lessons/sceneDryRun';
import { playLessonSceneWithCommands } from '../../lessons/sceneCheckReport';
import { hashInstance } from '../../lessons/templates/instanceIdentity';
import type { Lesson } from '../../lessons/types';

/** Plays a task to the end of its scene with `commands` as user actions. */
function playTask(scene: LoadedLessonScene, commands: readonly Command[]): ShareLinkContent {
  // Skip property checks: browser tests cannot load them, and no goal here needs one.
  const createFreshSession = (): Session =>
    createSession(scene.scenario, scene.algorithm, undefined, () => []);
  const dryRun = startSceneDryRun(scene, createFreshSession());
  while (dryRun.from === null && !dryRun.advance());
  if (dryRun.from === null) throw new Error(`Scene ${scene.scene.title} never starts`);
  return playLessonSceneWithCommands(scene, dryRun.from, commands, createFreshSession()).toLink();
}

/** Caches runs so that identical answers are simulated only once. */
const runCache = new Map<string, ShareLinkContent>();

/**
 * Returns the answer link of a learner who issued `commands`. Omit `by` for an anonymous answer.
 */
export function createAnswerLink(
  { lesson }: LoadedLesson,
  scene: LoadedLessonScene,
  commands: readonly Command[],
  by?: string,
): string {
  const { title } = scene.scene;
  const key = JSON.stringify([scene.scenario, title, commands]);
  const run = runCache.get(key) ?? playTask(scene, commands);
  runCache.set(key, run);
  const answer = { task: title, lesson: lesson.title, ...(by !== undefined && { by }) };
  const link = encodeShareLink({ ...run, answer });
  if (!link.ok) throw new Error(JSON.stringify(link.problems));
  return link.value;
}

/**
 * A lesson with two tasks that start from the same run. The second has a state condition as its
 * goal.
 */
export const GRADING_TEST_LESSON = {
  v: 1,
  title: 'A class of its own',
  scenes: [
    {
      title: 'Crash it',
      scenario: { v: 2, algorithm: 'bully', nodes: 5, untilMs: 4000 },
      from: { when: 'seated' },
      task: { text: 'Crash the leader.', goal: { when: 'unseated' }, atMost: 2 },
    },
    {
      title: 'Two at once',
      scenario: { v: 2, algorithm: 'bully', nodes: 5, untilMs: 4000 },
      from: { when: 'seated' },
      task: {
        text: 'Make two servers lead at once for half a second.',
        goal: { when: 'rivals', forMs: 500 },
        atMost: 1,
      },
    },
  ],
} as const satisfies Lesson;

const CRASH: Command = { atMs: 500, do: 'crash', node: 'leader' };
const PARTITION: Command = { atMs: 500, do: 'partition', groups: [['n5'], ['rest']] };
const PAUSE: Command = { atMs: 400, do: 'pause', node: 'n1', forMs: 1 };

export interface ExpectedGrade {
  readonly by: string;
  readonly task: string | null;
  readonly solved: boolean;
  readonly acts: number | null;
}

export interface SampleClassSubmissions {
  readonly text: string;
  readonly expected: readonly ExpectedGrade[];
}

/** Inserts `between` after every `every` characters, as email clients do when wrapping lines. */
function wrapLines(text: string, every: number, between: string): string {
  return text.match(new RegExp(`[^]{1,${every}}`, 'g'))?.join(between) ?? '';
}

/**
 * Creates 60 submissions: correct, incorrect, over the action limit, corrupted, line-wrapped, for
 * another lesson, and without a link.
 */
export async function createSampleClassSubmissions(
  baseUrl = 'http://127.0.0.1:4400/',
): Promise<SampleClassSubmissions> {
  const lesson = await loadLesson(GRADING_TEST_LESSON);
  const other = await loadLesson({
    ...GRADING_TEST_LESSON,
    scenes: [{ ...GRADING_TEST_LESSON.scenes[0], scenario: { v: 2, algorithm: 'raft', nodes: 3 } }],
  });
  const [crashScene, splitBrainScene] = lesson.scenes as [LoadedLessonScene, LoadedLessonScene];
  const [otherScene] = other.scenes as [LoadedLessonScene];
  const kinds: readonly ((by: string) => readonly [text: string, ExpectedGrade | null])[] = [
    (by) => [
      `${by}: ${baseUrl}${createAnswerLink(lesson, crashScene, [CRASH], by)}`,
      { by, task: 'Crash it', solved: true, acts: 1 },
    ],
    (by) => [
      `> ${wrapLines(baseUrl + createAnswerLink(lesson, splitBrainScene, [PARTITION], by), 72, '\n> ')}\n> Yours, ${by}`,
      { by, task: 'Two at once', solved: true, acts: 1 },
    ],
    (by) => [
      `[my answer](${baseUrl}${createAnswerLink(lesson, splitBrainScene, [CRASH], by)}).`,
      { by, task: 'Two at once', solved: false, acts: 1 },
    ],
    (by) => [
      wrapLines(
        `${baseUrl}${createAnswerLink(lesson, splitBrainScene, [PAUSE, PARTITION], by)}`,
        75,
        '=\r\n',
      ),
      { by, task: 'Two at once', solved: false, acts: 2 },
    ],
    (by) => [
      `${by}: ${baseUrl}${createAnswerLink(lesson, crashScene, [CRASH], by).slice(0, -40)}.`,
      { by: '', task: null, solved: false, acts: null },
    ],
    (by) => [
      `"${by}","${baseUrl}${createAnswerLink(other, otherScene, [CRASH], by)}"`,
      { by, task: null, solved: false, acts: null },
    ],
    (by) => [`${by}: I could not do it.`, null],
    (by) => [
      `<${baseUrl}${createAnswerLink(lesson, crashScene, [], by)}&amp;utm_source=mail>`,
      { by, task: 'Crash it', solved: false, acts: 0 },
    ],
  ];
  const lines = Array.from({ length: 60 }, (_, at) => kinds[at % kinds.length]!(`Student ${at}`));
  return {
    text: lines.map(([text]) => text).join('\n'),
    expected: lines.flatMap(([, expected]) => expected ?? []),
  };
}

/** Loads a lesson without the scenario library, which browser tests cannot import. */
async function loadLesson(lesson: Lesson): Promise<LoadedLesson> {
  const scenes: LoadedLessonScene[] = [];
  for (const scene of lesson.scenes) {
    const run = await loadScenarioDocument(scene.scenario, 'link');
    if (!run.ok) throw new Error(JSON.stringify(run.problems));
    const { scenario, algorithm } = run.value;
    scenes.push({
      scene,
      scenario,
      algorithm,
      questionId: scene.title,
      instanceHash: hashInstance(scene, scenario),
    });
  }
  return { lesson, scenes };
}
