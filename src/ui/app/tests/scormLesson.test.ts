/** Scores a lesson in a SCORM package, also after the lecturer has replaced the package. */
import { expect, it } from 'vitest';
import { scormTexts } from '../../../i18n/en/teach/scorm';
import { initTranslations } from '../../../i18n/initTranslations';
import { loadBuiltInLesson } from '../../../lessons';
import { goToLessonScene, restartLesson } from '../../features/lesson/control/lessonController';
import { answerQuestion } from '../../features/lesson/control/sceneAnswers';
import type { PlayerContext } from '../scorm-player/activityPlayer';
import { createPlayer } from '../scorm-player/lessonPlayer';
import { toPercent } from '../scorm-player/lmsRecord';
import { installFakeSite, openTab, settle } from '../testing/appInFakeBrowser';

installFakeSite({});
initTranslations(scormTexts, {});

const { lesson: bully } = await loadBuiltInLesson('bully');

const options = [true, false].map((right) => ({ text: String(right), right }));
const createLesson = (...titles: string[]): object => ({
  v: 1,
  title: 'Own',
  scenes: titles.map((title) => ({
    title,
    scenario: { v: 2, algorithm: 'bully', nodes: 3, untilMs: 5 },
    ask: { text: 'Which?', options },
  })),
});

async function visit(lesson: object, saved?: unknown, change: Partial<PlayerContext> = {}) {
  const app = (await openTab('')).app.router.apps.learn;
  const player = await createPlayer({
    app,
    kind: 'lesson',
    allowsResubmission: true,
    text: JSON.stringify(lesson),
    student: { id: '7', name: 'Ada' },
    saved,
    submittedScore: null,
    onChange: () => {},
    ...change,
  });
  await Promise.all([player.open(), settle()]);
  const assess = () => player.assess(new AbortController().signal, () => {});
  return {
    assess,
    readScore: async () => toPercent((await assess()).share),
    save: (): unknown => JSON.parse(JSON.stringify(player.getWork())),
    restart: () => restartLesson(app),
    answer: async (at: number, isRight: boolean): Promise<void> => {
      goToLessonScene(app, at);
      await settle();
      const response = { type: 'choice', value: isRight ? 0 : 1 } as const;
      await Promise.all([answerQuestion(app, response), settle()]);
    },
  };
}

/** Bully had three questions and a task in 0.3. Its two new questions come before the task. */
const STARTED = { key: '7', earlierResults: [], responses: {}, solved: [] };
const FINISHED = {
  ...STARTED,
  at: 4,
  furthest: 4,
  tried: { 0: true, 1: true, 2: true },
  solved: [3],
};

it('keeps the answers that an LMS saved in 0.3 with their scenes, and moves them only once', async () => {
  const responses = { 0: { type: 'choice', value: 0 } };
  const saved = { ...FINISHED, at: 1, tried: { 0: true }, responses };
  const work = (await visit(bully, saved)).save();
  const [first, second, task] = [
    'Electing a coordinator',
    'Restart of the highest node',
    'Make n3 the leader',
  ].map((title) => bully.scenes.findIndex((one) => one.title === title));
  expect(work).toMatchObject({ at: second, tried: { [first!]: true }, solved: [task] });
  expect(work).toHaveProperty('responses', {});
  expect((await visit(bully, work)).save()).toEqual(work);
});

it('keeps the 4 of 4 points that Bully had in 0.3, and says so', async () => {
  const first = await visit(bully, FINISHED);
  for (const { assess } of [first, await visit(bully, first.save())])
    expect(await assess()).toMatchObject({
      share: 1,
      summary: expect.stringMatching(/4 of 6.*open: 2.*keep your earlier score of 100%/),
    });
});

it('keeps the score and the answers of the former story in a package of the new one', async () => {
  const { lesson: former } = await loadBuiltInLesson('course/ten-minutes');
  const { lesson: story } = await loadBuiltInLesson('course/story');
  const tried = { 1: true, 4: true, 9: true };
  const saved = (
    await visit(former, { ...STARTED, of: 12, at: 9, furthest: 9, tried, solved: [3] })
  ).save();
  expect(saved).toMatchObject({ at: 9, score: 100 });
  const replaced = await visit(story, saved);
  expect(replaced.save()).toMatchObject({
    at: 27,
    tried: { 3: true, 6: true, 27: true },
    solved: [5],
  });
  expect(await replaced.readScore()).toBe(100);
});

it('keeps what a partly finished lesson of 0.3 was worth', async () => {
  const saved = { ...STARTED, at: 2, furthest: 2, tried: { 0: true, 1: false } };
  expect(await (await visit(bully, saved)).readScore()).toBe(25);
});

it('keeps the submitted score of work that 0.4 has already moved', async () => {
  const tried = { 8: true, 11: true, 13: true };
  const saved = { ...STARTED, of: 16, at: 16, furthest: 16, tried, solved: [15] };
  expect(await (await visit(bully, saved)).readScore()).toBe(66.67);
  expect(await (await visit(bully, saved, { submittedScore: 100 })).readScore()).toBe(100);
  const { summary } = await (await visit(bully, saved, { submittedScore: 66.67 })).assess();
  expect(summary).not.toContain('earlier score');
});

it('keeps the score of a lecturer’s lesson of 0.4 that has gained a scene at its end', async () => {
  const saved = { ...STARTED, of: 2, at: 2, furthest: 2, tried: { 0: true, 1: true } };
  expect(await (await visit(createLesson('A', 'B', 'C'), saved)).readScore()).toBe(100);
});

it.each([true, false])(
  'lets new questions raise a score, but not lower it (resubmission: %s)',
  async (allowsResubmission) => {
    const open = (titles: string, saved?: unknown) =>
      visit(createLesson(...titles.split('')), saved, { allowsResubmission });
    const first = await open('AB');
    await first.answer(0, true);
    await first.answer(1, false);
    const second = await open('ABCDE', first.save());
    await second.answer(2, true);
    expect(await second.readScore(), '2 of 5').toBe(50);
    const third = await open('ABCDEF', second.save());
    await third.answer(3, false);
    expect(await third.readScore(), '2 of 6').toBe(50);
    await third.answer(4, true);
    await third.answer(5, true);
    expect(await third.readScore(), '4 of 6').toBe(66.67);
  },
);

it('keeps the score when a scene gains a question', async () => {
  const { scenes } = createLesson('A', 'B') as { scenes: object[] };
  const before = { ...createLesson(), scenes: [scenes[0], { ...scenes[1], ask: undefined }] };
  const first = await visit(before);
  await first.answer(0, true);
  expect(await (await visit(createLesson('A', 'B'), first.save())).readScore()).toBe(100);
});

it('lets a new attempt in the same package lower the score', async () => {
  const first = await visit(createLesson('A', 'B'));
  await first.answer(0, true);
  await first.answer(1, true);
  const second = await visit(createLesson('A', 'B'), first.save(), { submittedScore: 100 });
  second.restart();
  await second.answer(0, true);
  expect(await second.assess()).toEqual({
    share: 0.5,
    summary: expect.stringMatching(/open: 1\.$/),
  });
});
