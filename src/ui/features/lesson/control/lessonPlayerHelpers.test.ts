/**
 * Tests the lesson player's pure logic: bold text, sections, saved progress and lesson file
 * detection.
 */
import { describe, expect, it } from 'vitest';
import { getSectionTitleAt } from '../../../../lessons/sceneSections';
import { looksLikeLessonDocument } from '../../../../scenario/parsing/detectDocument';
import { buildLessonSceneScenario } from '../../../../lessons/sceneSteps';
import type { ActiveLesson } from '../../../state/stores/lessonStore';
import {
  lessonProgressStore,
  parseLessonProgress,
  findUnfinishedLesson,
} from '../../../state/stores/lessonProgress';
import { saveLessonProgress } from '../../../state/stores/saveLessonProgress';
import { splitBoldText } from '../../../../lessons/splitBoldText';
import { createLessonGuide } from './lessonGuide';
import { runGuide } from '../../../state/guides/runGuide';

const strong = (text: string): readonly string[] =>
  splitBoldText(text).map((part) => (part.strong ? `<${part.text}>` : part.text));

const createGuide = (active: ActiveLesson) =>
  createLessonGuide(active, { goTo: () => undefined, goToPrevious: () => undefined }, {} as never);

describe('lesson text', () => {
  it('is bold between pairs of double asterisks and otherwise unchanged', () => {
    expect(strong('Half is **not** a **majority**.')).toEqual([
      'Half is ',
      '<not>',
      ' a ',
      '<majority>',
      '.',
    ]);
    expect(strong('2 ** 3 and **open')).toEqual(['2 ** 3 and **open']);
    expect(strong('<b>no</b>')).toEqual(['<b>no</b>']);
  });
});

describe('lesson sections', () => {
  const scenes = [{}, { part: 'One' }, {}, { part: 'Two' }];

  it('start at each scene that names one', () => {
    expect([0, 1, 2, 3].map((at) => getSectionTitleAt(scenes, at))).toEqual([
      '',
      'One',
      'One',
      'Two',
    ]);
  });
});

describe('saved lesson progress', () => {
  it('ignores invalid stored entries', () => {
    const good = { id: 'a', at: 1, of: 3 };
    const tried = { ...good, tried: { 0: true } };
    const bad = [{ id: 'b', at: 4, of: 3 }, { id: 1 }, { ...good, tried: { 0: 1 } }, null, 'x'];
    expect(parseLessonProgress(JSON.stringify([good, tried, ...bad]))).toEqual([good, tried]);
    for (const text of [null, '', '{"a"', '{}', '7']) expect(parseLessonProgress(text)).toEqual([]);
  });

  it('resumes the latest lesson, skipping finished lessons and files', () => {
    expect(findUnfinishedLesson([])).toBeNull();
    const file = { id: 'file Mine', at: 1, of: 3 };
    const finished = { id: 'b', at: 3, of: 3 };
    const left = { id: 'a', at: 1, of: 3 };
    expect(findUnfinishedLesson([left, finished, file])).toBe(left);
    expect(findUnfinishedLesson([finished, file])).toBeNull();
  });

  it('stays in memory when storage is unavailable', () => {
    const before = lessonProgressStore.getState();
    lessonProgressStore.setState({ places: [] });
    saveLessonProgress({ id: 'a', at: 1, of: 3 });
    saveLessonProgress({ id: 'b', at: 0, of: 2 });
    saveLessonProgress({ id: 'a', at: 2, of: 3 });
    expect(lessonProgressStore.getState().places).toEqual([
      { id: 'b', at: 0, of: 2, tried: {} },
      { id: 'a', at: 2, of: 3, tried: {} },
    ]);
    lessonProgressStore.setState(before);
  });
});

describe("a scene's scenario", () => {
  it("ends with the scene, drops descriptive fields and uses the scene's view", () => {
    const plain = { v: 2, algorithm: 'raft', nodes: 3 } as const;
    const scenario = { ...plain, name: 'Told elsewhere', about: 'So is this.', untilMs: 9000 };
    expect(buildLessonSceneScenario(scenario, { select: 'n3' }, { event: 7, us: 350_500 })).toEqual(
      {
        ...plain,
        untilMs: 350.5,
        view: { select: 'n3' },
      },
    );
    expect(buildLessonSceneScenario(scenario, {}, null).untilMs).toBe(9000);
  });
});

describe('after a command', () => {
  const scenario = 'raft/old-leader';
  const task = { text: 'Crash the leader.', goal: { when: 'crashes' } } as const;
  const scenes = [
    { title: 'One', scenario },
    { title: 'Two', scenario, task },
  ];
  const createActiveLesson = (at: number, phase: ActiveLesson['phase']): ActiveLesson => ({
    id: 'a',
    at,
    phase,
    run: null,
    onStage: null,
    createGuide,
    instance: null,
    response: null,
    questionIndex: null,

    end: null,
    solved: null,
    revealed: false,
    tried: {},
    responses: {},
    loaded: { lesson: { v: 1, title: 'x', scenes }, scenes: [] },
  });
  const plays = (one: ActiveLesson): boolean => createGuide(one)(runGuide).afterFault === 'play';

  it('playback continues in an unsolved task', () => {
    expect(plays(createActiveLesson(1, 'stands'))).toBe(true);
    expect(plays(createActiveLesson(1, 'plays'))).toBe(true);
    expect(plays(createActiveLesson(1, 'seen'))).toBe(false);
    expect(plays(createActiveLesson(0, 'stands'))).toBe(false);
  });
});

describe('lesson file detection', () => {
  it('treats any JSON object with scenes as a lesson, even if it is invalid', () => {
    expect(looksLikeLessonDocument('{ "v": 1, "scenes": 3 }')).toBe(true);
    expect(looksLikeLessonDocument('\ufeff{ "scenes": [] }')).toBe(true);
    expect(looksLikeLessonDocument('{ "v": 2, "algorithm": "raft" }')).toBe(false);
    expect(looksLikeLessonDocument('{ "scenes": [')).toBe(false);
  });
});

it('does not say why a task’s cluster is stuck before the learner has tried', () => {
  const loaded = { lesson: { scenes: [{ task: {} }] }, scenes: [] };
  const isHidden = (phase: string): boolean =>
    createGuide({ loaded, at: 0, phase } as never)(runGuide).hidesStuckWarning;
  expect(['stands', 'plays'].map(isHidden)).toEqual([true, false]);
});
