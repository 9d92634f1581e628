/** Tests that progress only grows, whichever way it moves between tabs and browsers, and from version 0.6. */
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { backupTexts } from '../../../i18n/en/backup';
import { initTranslations, registerUiTranslations } from '../../../i18n/initTranslations';
import { loadBuiltInLesson } from '../../../lessons';
import { FORMER_STORY } from '../../../lessons/formerStory';
import { loadLessonCatalog } from '../../../lessons/lessonCatalog';
import { isPuzzle } from '../../../lessons/taskActionKinds';
import { chooseRuns } from '../../../lib/testing/testDepth';
import { narrationTexts } from '../../../narration/narrationTexts';
import type { OpenedLesson } from '../../features/lesson/control/saveProgress';
import {
  isSceneSolved,
  saveProgress,
  saveResult,
} from '../../features/lesson/control/saveProgress';
import { followStoredStores } from '../../lib/storedStore';
import { FakeStorage, installFakeBrowser } from '../../lib/testing/fakeBrowser';
import { latestTestStore } from '../../state/review/latestTest';
import {
  countNewProgress,
  decodeProgressLink,
  encodeProgressLink,
  mergeProgress,
} from '../../state/review/progressLink';
import { readResults } from '../../state/review/questionResults';
import { hasAchievementsAtRisk, isCompleted } from '../../state/catalog/achievements';
import { lessonProgressStore } from '../../state/stores/lessonProgress';
import type { Items } from '../backup/backupFile';
import { planRestore } from '../backup/planRestore';
import { readLocalItems, writeItems } from '../backup/storedItems';

initTranslations({}, narrationTexts);
registerUiTranslations(backupTexts);
installFakeBrowser();

const PUZZLES = 'course/be-the-network';
const STORY = 'course/story';

/** Taken from the catalog and not from the syllabus, so a lesson that progress does not know of fails. */
const lessons = await Promise.all(
  (await loadLessonCatalog())
    .filter(({ id }) => id !== FORMER_STORY)
    .map(async ({ id, scenes }) => ({
      opened: { id, loaded: await loadBuiltInLesson(id), instance: null, tried: {}, responses: {} },
      id,
      of: scenes.length,
      levels: scenes.flatMap((scene, at) => (scene.task && isPuzzle(scene) ? at : [])),
      questions: scenes.flatMap(({ ask }, at) => (ask ? at : [])),
    })),
);
type BuiltIn = (typeof lessons)[number];

const findLesson = (id: string): BuiltIn => lessons.find((one) => one.id === id)!;
const findPlace = (id: string) => lessonProgressStore.read().places.find((one) => one.id === id);

function enter(localStorage: FakeStorage): FakeStorage {
  const storages = { localStorage, sessionStorage: new FakeStorage() };
  vi.stubGlobal('window', Object.assign(new EventTarget(), storages));
  followStoredStores();
  return localStorage;
}

function openBrowser(items: Iterable<readonly [string, string]> = []): FakeStorage {
  const storage = new FakeStorage();
  for (const [key, text] of items) storage.setItem(`conclave.${key}`, text);
  return enter(storage);
}

/** Lists what the user sees as achieved, in a lesson that has just started over. */
const listAchieved = (): ReadonlySet<string> =>
  new Set(
    lessons.flatMap(({ id, opened, levels }) => [
      ...(isCompleted({ kind: 'lesson', id }) ? [id] : []),
      ...levels.filter((at) => isSceneSolved(opened, at)).map((at) => `${id} ${at}`),
    ]),
  );

const restore = (backup: Items): Promise<void> =>
  writeItems(planRestore(readLocalItems(), backup).writes);

/** Each takes the progress of this browser, and returns what adds it to the browser that is open later. */
const CARRIERS = {
  link: () => {
    const link = encodeProgressLink();
    return async () => mergeProgress(decodeProgressLink(link)!);
  },
  backup: () => {
    const backup = readLocalItems();
    return () => restore(backup);
  },
} as const;

it.each(['link', 'backup'] as const)('a %s carries every lesson and level', async (carrier) => {
  openBrowser();
  for (const { opened, levels, of } of lessons) {
    saveProgress({ ...opened, tried: Object.fromEntries(levels.map((at) => [at, true])) }, of);
    saveProgress(opened, 0);
  }
  const add = CARRIERS[carrier]();
  openBrowser();
  await add();
  const all = lessons.flatMap(({ id, levels }) => [id, ...levels.map((at) => `${id} ${at}`)]);
  expect(all).toEqual(expect.arrayContaining([STORY, `${PUZZLES} 8`]));
  expect(listAchieved()).toEqual(new Set(all));
});

describe('any sequence on two browsers', () => {
  const anyLesson = fc.oneof(
    fc.constantFrom(...lessons),
    // So that the steps of one sequence often meet in a lesson.
    fc.constantFrom(
      ...lessons.filter(({ id, levels }) => levels.length > 0 || [STORY, 'bully'].includes(id)),
    ),
  );
  const anyStep = fc.record({
    action: fc.constantFrom(
      'solve',
      'answer',
      'go',
      'finish',
      'reopen',
      'startOver',
      'link',
      'backup',
      'old copy',
    ),
    browser: fc.nat(1),
    tab: fc.nat(1),
    lesson: anyLesson.map(({ id }) => id),
    pick: fc.nat(99),
  });
  type Step = typeof anyStep extends fc.Arbitrary<infer T> ? T : never;

  interface Browser {
    readonly storage: FakeStorage;
    /** What the user has done here, or has brought here. */
    readonly expected: Set<string>;
  }

  /** Version 0.6 kept solved levels only in the place. */
  function openReleasedBrowser(solved: readonly number[]): Browser {
    const tried = Object.fromEntries(solved.map((at) => [at, true]));
    const places = solved.length > 0 ? [{ id: PUZZLES, at: solved[0]!, of: 10, tried }] : [];
    const storage = openBrowser([['lessons', JSON.stringify(places)]]);
    return { storage, expected: new Set(solved.map((at) => `${PUZZLES} ${at}`)) };
  }

  async function play(browsers: readonly Browser[], steps: readonly Step[]): Promise<void> {
    /** A tab keeps the answers that it opened with, whatever has been stored since. */
    const tabs = new Map<string, OpenedLesson['tried']>();
    const takeCopy = ({ storage, expected }: Browser, carrier: keyof typeof CARRIERS) => {
      enter(storage);
      return { add: CARRIERS[carrier](), carried: [...expected] };
    };
    const copies = browsers.map((one) => takeCopy(one, 'backup'));
    for (const { action, browser, tab, lesson: id, pick } of steps) {
      const { storage, expected } = browsers[browser]!;
      const { opened, of, levels, questions } = findLesson(id);
      const tabKey = `${browser} ${tab} ${id}`;
      enter(storage);
      const tried = tabs.get(tabKey) ?? findPlace(id)?.tried ?? {};
      const save = (at: number, answers = tried): void => {
        tabs.set(tabKey, answers);
        saveProgress({ ...opened, tried: answers }, at);
      };
      const [level, question] = [levels[pick % levels.length], questions[pick % questions.length]];
      if (action === 'link' || action === 'backup' || action === 'old copy') {
        if (action !== 'old copy') copies.push(takeCopy(browsers[1 - browser]!, action));
        const { add, carried } = copies.at(action === 'old copy' ? pick % copies.length : -1)!;
        enter(storage);
        await add();
        for (const one of carried) expected.add(one);
      } else if (action === 'solve' && level !== undefined) {
        save(level, { ...tried, [level]: true });
        expected.add(`${id} ${level}`);
      } else if (action === 'answer' && question !== undefined && !(question in tried)) {
        const answers = { ...tried, [question]: pick < 50 };
        save(question, answers);
        saveResult({ ...opened, tried: answers }, question);
      } else if (action === 'finish') {
        save(of);
        expected.add(id);
      } else if (action === 'reopen' || action === 'startOver') {
        const place = findPlace(id);
        if (action === 'reopen' && place && place.at < of) save(place.at, place.tried ?? {});
        else save(0, {});
        if (action === 'startOver') expect(findPlace(id)?.at).toBe(0);
      } else save(pick % of);
      expect(listAchieved()).toEqual(expected);
    }
  }

  it(
    'loses no solved level or completed lesson, and merges the same in either order',
    { tags: ['full'] },
    async () => {
      const anyLevels = fc.subarray(findLesson(PUZZLES).levels);
      const property = fc.asyncProperty(
        fc.tuple(anyLevels, anyLevels),
        fc.array(anyStep, { maxLength: 30, size: 'max' }),
        async (released, steps) => {
          const browsers = released.map(openReleasedBrowser);
          await play(browsers, steps);
          const ends = [];
          for (const carry of Object.values(CARRIERS))
            for (const [own, other] of [browsers, browsers.toReversed()]) {
              enter(other!.storage);
              const add = carry();
              enter(Object.assign(new FakeStorage(), own!.storage));
              await add();
              const places = lessons.map(({ id }) => findPlace(id)?.at ?? 0);
              ends.push({ achieved: listAchieved(), results: readResults(), places });
            }
          expect(ends[0]!.achieved).toEqual(
            new Set(browsers.flatMap(({ expected }) => [...expected])),
          );
          for (const end of ends) expect(end).toEqual(ends[0]);
        },
      );
      await fc.assert(property, chooseRuns(128, 40));
    },
  );
});

describe('what a build of version 0.6 made', () => {
  const items = new Map([
    ['completed.lesson.course/ten-minutes', 'true'],
    ['completed.lesson.bully', 'true'],
    ['latestActivity', '#learn=bully'],
    [
      'lessons',
      '[{"id":"course/be-the-network","at":4,"of":10,"tried":{"3":true},"responses":{}},{"id":"course/ten-minutes","at":12,"of":12,"tried":{},"responses":{}},{"id":"bully","at":16,"of":16,"tried":{},"responses":{}}]',
    ],
  ]);
  const link =
    '#learn&progress=FYwxDsIwEAT_svVFgKDBX0EpQljkCIOj85kUlv-eS7k7o2n4I1wEylKTFYTHKJjzd000vnwix1jv8HdN08zDaFicuFW18PTkYJHDj7Zl_UAwGcJNkN8ePgtMlyPUcEUwrex97Ds.1j33f1p';
  const { opened } = findLesson(PUZZLES);

  it('keeps its stored levels when the puzzles start over', () => {
    openBrowser(items);
    saveProgress(opened, 0);
    expect(listAchieved()).toEqual(new Set([STORY, 'bully', `${PUZZLES} 3`]));
  });

  it.each([
    [1, 4],
    [7, 7],
  ])('restores into a browser at level index %i, and keeps the later place', async (at, later) => {
    openBrowser();
    saveProgress({ ...opened, tried: { [at]: true } }, at);
    await restore(items);
    expect(findPlace(PUZZLES)?.at).toBe(later);
    expect(planRestore(readLocalItems(), items)).toMatchObject({
      writes: new Map(),
      conflicts: [],
    });
    saveProgress(opened, 0);
    expect(listAchieved()).toEqual(new Set([STORY, 'bully', `${PUZZLES} 3`, `${PUZZLES} ${at}`]));
  });

  it('gives the levels of its link to a browser that is further on', () => {
    openBrowser();
    saveProgress(opened, 6);
    const offered = decodeProgressLink(link)!;
    expect(countNewProgress(offered)).toMatchObject({ completed: 1, levels: 1, places: 0 });
    mergeProgress(offered);
    expect(findPlace(PUZZLES)?.at).toBe(6);
    expect(listAchieved()).toEqual(new Set(['bully', `${PUZZLES} 3`]));
  });
});

it('holds a level that full storage refuses, and stores it with the next scene', () => {
  const { opened } = findLesson(PUZZLES);
  const storage = openBrowser();
  storage.capacity = 0;
  saveProgress({ ...opened, tried: { 2: true } }, 2);
  saveProgress(opened, 0);
  expect(hasAchievementsAtRisk()).toBe(true);
  storage.capacity = Infinity;
  saveProgress(opened, 1);
  enter(storage);
  expect(listAchieved()).toEqual(new Set([`${PUZZLES} 2`]));
});

it('does not mix the answers to two variants of a lesson', async () => {
  const own = { id: 'file Week 2', at: 1, of: 4, tried: { 0: true }, key: 'a' };
  const offered = { ...own, at: 3, tried: { 2: false }, key: 'b' };
  openBrowser([['lessons', JSON.stringify([own])]]);
  await restore(new Map([['lessons', JSON.stringify([offered])]]));
  expect(findPlace(own.id)).toEqual(offered);
});

it('restores the answers to the same test, and asks which of two different tests stays', async () => {
  const keys = ['practice bully OK messages', 'practice raft Votes'];
  const answerOne = (seed: string, at: number) => ({
    plan: { stage: 'test', seed, keys },
    at,
    tried: { [at]: true },
    responses: { [at]: { type: 'number', value: 4 } },
  });
  const toItems = (test: object): Items => new Map([['test', JSON.stringify(test)]]);
  openBrowser(toItems(answerOne('1', 0)));
  await restore(toItems(answerOne('1', 1)));
  expect(latestTestStore.read()).toMatchObject({ at: 1, tried: { 0: true, 1: true } });
  expect(planRestore(readLocalItems(), toItems(answerOne('2', 0))).conflicts).toMatchObject([
    { own: 'unfinished, 2 of 2 answered', offered: 'unfinished, 1 of 2 answered' },
  ]);
});
