/**
 * Checks the layout of the fullest scenes of the built-in lessons on a phone and a laptop, before and
 * after their questions are answered. `lessonPictures.test.ts` checks the picture of every scene.
 */
import type { Page } from 'playwright/test';
import { FORMER_STORY } from '../../src/lessons/formerStory';
import { loadLessonCatalog } from '../../src/lessons/lessonCatalog';
import { isPuzzle } from '../../src/lessons/taskActionKinds';
import type { LessonScene } from '../../src/lessons/types';
import { estimateTextWidth } from '../../src/drawing/fontMetrics';
import type { StageScene } from '../../src/drawing/types';
import type {
  LessonScreen,
  PlayedScene,
} from '../../src/ui/features/lesson/testing/playLessonScene';
import { playLessonScene } from '../../src/ui/features/lesson/testing/playLessonScene';
import type { Box } from '../support/geometry';
import { getOverflow } from '../support/geometry';
import type { MinTextAndTargetSizes } from '../support/layoutChecks';
import { DESKTOP_MIN_SIZES, findPageLayoutProblems, measureCluster } from '../support/layoutChecks';
import { LESSON_END_HEADING, LessonPage } from '../support/lessonPageObject';
import { openRun } from '../support/openRun';
import { expect, FULL, PAUSED, test } from '../support/playwrightFixtures';
import { LAPTOP, TOUCH_PHONE } from '../support/screens';

test.use(PAUSED);
// In one worker, the tests share the simulated scenes.
test.describe.configure({ mode: 'default' });

type BuiltInScene = PlayedScene & { readonly lessonId: string };

const allScenes: BuiltInScene[] = [];
test.beforeAll(async () => {
  // The link of the former story opens the new one.
  for (const { id, load } of (await loadLessonCatalog()).filter((one) => one.id !== FORMER_STORY))
    allScenes.push(
      ...(await load()).scenes.map((one, at, all) => ({
        ...playLessonScene(one, at, all),
        lessonId: id,
      })),
    );
});
test.afterAll(() => void allScenes.splice(0));

/** Messages may overlap node labels, because messages move. */
const MIN_SIZES: MinTextAndTargetSizes = { ...DESKTOP_MIN_SIZES, caption: 16, clearOfPills: false };
/** The approximate width of a line of the lesson panel, in font sizes. */
const LINE_WIDTH_EM = 24;

const measureText = (text = ''): number => estimateTextWidth(text, 1);

function countLines({ title, say, ask, task, rules = [] }: LessonScene): number {
  return [
    title,
    say,
    ...rules,
    ask?.text,
    task?.text,
    ...(ask?.options ?? []).map(({ text }) => text),
  ]
    .map((text) => Math.ceil(measureText(text) / LINE_WIDTH_EM))
    .reduce((sum, lines) => sum + lines);
}

/** Returns the scenes with the most text for each layout of the panel, the caption and the picture. */
function findFullestScenes(screen: LessonScreen): readonly BuiltInScene[] {
  const fullest = new Map<string, { readonly size: number; readonly played: BuiltInScene }>();
  // Comparisons, puzzles and beats have layouts of their own, and a text-only scene has no picture.
  for (const played of allScenes.filter(
    ({ beside, scene }) => !beside && !isPuzzle(scene) && !scene.show?.beat && !scene.textOnly,
  )) {
    const { scene, scenario, algorithm, moments } = played;
    const { layout, card, centerText } = algorithm.presentation;
    const kind = scene.task ? 'task' : scene.ask ? 'question' : scene.rules ? 'rules' : 'text';
    const parts = [scenario.workload, played.hasLogGrid, card, centerText].map(Boolean).join();
    const sizes = {
      [`panel ${kind} ${scene.ask?.options?.length} ${scenario.timing}`]: countLines(scene),
      [`caption ${kind}`]: Math.max(...moments.map((one) => measureText(one.getCaption(screen)))),
      [`picture ${layout} ${parts}`]: played.nodeCount,
      banner: measureText(algorithm.bug?.question),
      title: measureText(scene.title),
      part: measureText(scene.part),
    };
    for (const [name, size] of Object.entries(sizes))
      if (size > (fullest.get(name)?.size ?? 0)) fullest.set(name, { size, played });
  }
  const chosen = new Set([...fullest.values()].map(({ played }) => played));
  return allScenes.filter((played) => chosen.has(played));
}

/** Also proves that the pictures checked in Node are those of the page. Returns the cluster view's box. */
async function checkPage(page: Page, picture: StageScene, where: string): Promise<Box> {
  const { frame, nodes } = await measureCluster(page);
  expect.soft((await findPageLayoutProblems(page, MIN_SIZES)).faults, where).toEqual([]);
  expect
    .soft([frame.width, frame.height].map(Math.round), where)
    .toEqual([picture.width, picture.height]);
  expect.soft(nodes, where).toEqual(
    picture.nodes.map(({ id, x, y, radius }) => ({
      id,
      x: expect.closeTo(frame.x + x, 0),
      y: expect.closeTo(frame.y + y, 0),
      diameter: expect.closeTo(2 * radius, 0),
    })),
  );
  return frame;
}

for (const [screen, device] of [
  ['phone', TOUCH_PHONE],
  ['laptop', { viewport: LAPTOP }],
] as const) {
  test.describe(`on a ${screen}`, () => {
    test.use(device);

    test('the fullest scenes fit, and keep their picture in place', FULL, async ({ page }) => {
      test.slow();
      const fullest = findFullestScenes(screen);
      const lesson = new LessonPage(await openRun(page));
      const framesByBanner = new Map<boolean, Box>();
      for (const { scene, scenario, moments, lessonId } of fullest) {
        const { title } = scene;
        if (!`${page.url()}&`.includes(`#learn=${lessonId}&`))
          await lesson.conclave.openWithFullLoad(`#learn=${lessonId}`);
        await lesson.goToScene(title);
        const [start, end] = [moments[0]!.draw(screen), moments[1]?.draw(screen)];
        await lesson.expectScene(scene);
        const hasBanner = scenario.bug !== undefined;
        const frame = await checkPage(page, start, title);
        expect.soft(frame, title).toEqual(framesByBanner.get(hasBanner) ?? frame);
        framesByBanner.set(hasBanner, frame);
        if (screen === 'laptop')
          expect.soft((await getOverflow(lesson.body)).y, `${title}: text below the fold`).toBe(0);
        if (end !== undefined) {
          await lesson.finishScene(scene);
          expect.soft(await checkPage(page, end, `${title}, at its end`), title).toEqual(frame);
        }
      }
      await lesson.sceneList.click();
      await page.getByRole('menuitemradio').last().click();
      await lesson.leaveScene();
      await expect(lesson.title).toHaveText(LESSON_END_HEADING);
      await expect(lesson.nextActivities.first()).toBeVisible();
    });
  });
}
