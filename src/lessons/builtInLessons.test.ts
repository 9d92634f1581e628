/**
 * Checks every built-in lesson: each scene starts and ends, exactly one answer is correct, and each
 * task is solvable but not without an action. Also checks that a broken condition is detected.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { decodeShareLink, encodeShareLink, validateDecodedLink } from '../scenario/links/shareLink';
import { getCurrentVersions } from '../scenario/versions/simulatorVersions';
import { FORMER_LESSON_TITLES, findLessonByTitle } from './findByCurrentOrFormerTitle';
import { readLesson } from './readLesson';
import type { LoadedLesson, LoadedLessonScene } from './readLesson';
import { createLessonSceneCheckReport } from './sceneCheckReport';
import { loadLessonCatalog } from './lessonCatalog';
import { isRunOfLessonScene } from './isRunOfLessonScene';
import { loadBuiltInSolutions, LESSON_IDS_WITH_SOLUTIONS } from './testing/loadBuiltInSolutions';
import type { AnswerOption, LessonScene } from './types';

const lessons = await loadLessonCatalog();

describe.each(lessons.map((lesson) => [lesson.id, lesson] as const))('%s', (id, { load }) => {
  it('passes the checks for every scene', async () => {
    const lesson = await load();
    const solutions = await loadBuiltInSolutions(id, lesson);
    for (const loaded of lesson.scenes) {
      const { title, task } = loaded.scene;
      const { problems, task: taskReport } = createLessonSceneCheckReport(
        loaded,
        solutions.get(title),
      );
      expect({ title, problems }).toEqual({ title, problems: [] });
      if (task) {
        expect({ title, solved: taskReport?.solution?.solved }).toEqual({ title, solved: true });
        expect(isRecognizedFromLink(loaded), title).toBe(true);
      }
    }
  });

  it('has instructor notes in every scene that opens a run', async () => {
    const { lesson } = await load();
    expect(lesson.scenes.filter(({ notes, continues }) => !notes && !continues)).toEqual([]);
  });
});

/**
 * True if the task's run is still recognized as that task after a round trip through a share link.
 */
function isRecognizedFromLink({ scenario, algorithm }: LoadedLessonScene): boolean {
  const link = encodeShareLink({ scenario, made: getCurrentVersions(algorithm) });
  const decoded = decodeShareLink(link.ok ? link.value : '');
  const opened = decoded.ok ? validateDecodedLink(decoded.value, algorithm) : decoded;
  return opened.ok && isRunOfLessonScene(scenario, opened.value.scenario);
}

it('lists the course first and has no solutions for unknown lessons', () => {
  const ids = lessons.map(({ id }) => id);
  const isCourse = lessons.map(({ algorithm }) => algorithm === null);
  expect(isCourse.lastIndexOf(true)).toBeLessThan(
    isCourse.includes(false) ? isCourse.indexOf(false) : Infinity,
  );
  expect(LESSON_IDS_WITH_SOLUTIONS.filter((id) => !ids.includes(id))).toEqual([]);
});

it('finds a renamed lesson by its former title, unless another lesson has that title', () => {
  for (const [title, id] of FORMER_LESSON_TITLES) {
    expect(findLessonByTitle(lessons, title)?.id).toBe(id);
    expect(findLessonByTitle([{ id: 'file', title }, ...lessons], title)?.id).toBe('file');
  }
  expect(findLessonByTitle(lessons, 'No such lesson')).toBeUndefined();
});

it('introduces each exam term in bold, in exactly one scene of the first lesson', () => {
  const terms = [
    'coordinator',
    'election timeout',
    'heartbeat',
    'failure detector',
    'majority',
    'quorum',
    'term',
    'network partition',
    'split brain',
    'stale leader',
    'lease',
    'fencing token',
    'safety',
    'liveness',
    'message complexity',
  ];
  const scenes = (lessons[0]?.scenes ?? []).map((scene) => JSON.stringify(scene));
  for (const term of terms) {
    expect(
      scenes.filter((scene) => scene.includes(`**${term}**`)),
      term,
    ).toHaveLength(1);
  }
});

describe('detection of broken conditions', () => {
  /** Never met in these runs, because nodes do not crash on their own. */
  const NEVER = { when: 'crashes', node: 'n1', nth: 50 } as const;
  const YES: AnswerOption = {
    text: 'yes',
    right: { when: 'seated', node: ['n3', 'n4', 'n5'] },
    because: 'so',
  };
  const NO: AnswerOption = { text: 'no', right: { when: 'seated', node: 'n1' }, because: 'so' };
  const SCENE: LessonScene = {
    title: 'One',
    scenario: 'raft/old-leader',
    from: { atMs: 350 },
    until: { when: 'seated' },
    ask: { text: 'Who?', options: [YES, NO] },
  };
  const TASK: LessonScene = {
    title: 'Two',
    scenario: { v: 2, algorithm: 'bully', nodes: 5 },
    from: { when: 'seated' },
    task: { text: 'Crash it.', goal: { when: 'unseated' }, atMost: 1 },
  };
  const CRASH = [{ atMs: 500, do: 'crash', node: 'leader' }] as const;

  async function loadLesson(scene: LessonScene): Promise<LoadedLesson> {
    const read = await readLesson({ v: 1, title: 'Test', scenes: [scene] }, 'link');
    if (!read.ok) throw new Error(JSON.stringify(read.problems));
    return read.value;
  }
  async function getProblems(scene: LessonScene): Promise<string> {
    const { scenes } = await loadLesson(scene);
    return createLessonSceneCheckReport(
      scenes[0] as LoadedLessonScene,
      scene.task && CRASH,
    ).problems.join(' ');
  }
  const answers = (yes: Partial<AnswerOption>, no: Partial<AnswerOption>): LessonScene => ({
    ...SCENE,
    ask: {
      text: 'Who?',
      options: [
        { ...YES, ...yes },
        { ...NO, ...no },
      ],
    },
  });

  it('reports no problems when all conditions are met', async () => {
    expect(await getProblems(SCENE)).toBe('');
    expect(await getProblems(TASK)).toBe('');
  });

  it('reports a "from" or "until" that is never reached', async () => {
    expect(await getProblems({ ...SCENE, from: NEVER })).toContain('"from" is never reached.');
    expect(await getProblems({ ...SCENE, until: NEVER })).toContain('"until" is never reached.');
  });

  it('reports a question with no correct answer or with several', async () => {
    expect(await getProblems(answers({ right: NEVER }, {}))).toBe(
      'None of the answers is correct.',
    );
    expect(await getProblems(answers({}, { right: { not: NEVER } }))).toBe(
      'More than one answer is correct: "yes", "no".',
    );
  });

  it('reports an unmet goal, a goal met without any action, and too many actions', async () => {
    const task = TASK.task as NonNullable<LessonScene['task']>;
    const withGoal = (goal: typeof task.goal): LessonScene => ({
      ...TASK,
      task: { ...task, goal },
    });
    expect(await getProblems(withGoal(NEVER))).toBe(
      'The model solution does not complete the task.',
    );
    expect(await getProblems(withGoal({ not: NEVER }))).toBe(
      'The task is solved without any action.',
    );
    const { scenes } = await loadLesson(TASK);
    const twice = [{ atMs: 400, do: 'crash', node: 'n1' } as const, ...CRASH];
    expect(createLessonSceneCheckReport(scenes[0] as LoadedLessonScene, twice).problems).toEqual([
      'The model solution does not complete the task.',
    ]);
  });
});
