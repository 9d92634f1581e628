/**
 * Checks the layout of every scene of every built-in lesson on a phone and a laptop, before and
 * after its question is answered. Tasks are checked only at their start.
 */
import { readFileSync, readdirSync } from 'node:fs';
import type { Page } from 'playwright/test';
import type { Lesson } from '../../src/lessons/types';
import { ConclavePage } from '../support/conclavePageObject';
import { dropFile } from '../support/dropFile';
import { getOverflow } from '../support/geometry';
import type { MinTextAndTargetSizes } from '../support/layoutChecks';
import { DESKTOP_MIN_SIZES, findPageLayoutProblems, measureCluster } from '../support/layoutChecks';
import { LESSON_END_HEADING, LessonPage } from '../support/lessonPageObject';
import { expect, FULL, PAUSED, test } from '../support/playwrightFixtures';
import { isPhoneScreen, LAPTOP, TOUCH_PHONE } from '../support/screens';

test.use(PAUSED);

const LESSON_FILES = [
  ...readdirSync('src/lessons/course').map((file) => `src/lessons/course/${file}`),
  ...readdirSync('src/algorithms', { recursive: true, encoding: 'utf8' })
    .filter((path) => /^[\w-]+[\\/]lesson[\w-]*\.json$/.test(path))
    .sort()
    .map((path) => `src/algorithms/${path}`),
];

/** Each test takes this many lessons in one page. */
const LESSONS_PER_TEST = 4;

/** A scene that shows how an algorithm scales has more than 15 nodes, which cannot all be 40 px. */
const getMinNodeDiameter = (nodes: number): number => (nodes > 15 ? 28 : 40);
/** Messages may overlap node labels, because messages move. */
const MIN_SIZES: MinTextAndTargetSizes = { ...DESKTOP_MIN_SIZES, caption: 16, clearOfPills: false };

const readLesson = (file: string): Lesson => JSON.parse(readFileSync(file, 'utf8')) as Lesson;

interface Picture {
  readonly frame: object;
  readonly ids: string;
  /** Node centers, in the order of `ids`. */
  readonly centers: readonly string[];
}

/** ZooKeeper's candidates are drawn in queue order, so they change places in this scene. */
const SCENE_THAT_REORDERS_NODES = 'A queue of znodes';
const ignoreOrder = (picture: Picture): Picture => ({
  ...picture,
  centers: picture.centers.toSorted(),
});

async function checkPicture(page: Page, where: string): Promise<Picture> {
  const { frame, nodes } = await measureCluster(page);
  expect(nodes.length, where).toBeGreaterThan(2);
  const problems = [...(await findPageLayoutProblems(page, MIN_SIZES)).faults];
  nodes.forEach(({ id, x, y, diameter }, index) => {
    if (diameter < getMinNodeDiameter(nodes.length))
      problems.push(`${id} is ${diameter} px across`);
    for (const other of nodes.slice(index + 1)) {
      if (Math.hypot(x - other.x, y - other.y) < diameter)
        problems.push(`${id} overlaps ${other.id}`);
    }
  });
  expect.soft(problems, where).toEqual([]);
  return {
    frame,
    ids: nodes.map(({ id }) => id).join(),
    centers: nodes.map(({ x, y }) => `${x} ${y}`),
  };
}

async function checkLesson(conclave: ConclavePage, document: Lesson): Promise<void> {
  const { page } = conclave;
  const lesson = new LessonPage(conclave);
  await dropFile(page, document);
  const picturesByCluster = new Map<string, Picture>();
  for (const [index, scene] of document.scenes.entries()) {
    const where = `${document.title}, scene ${index + 1}, ${scene.title}`;
    await lesson.expectScene(scene);
    // The bug banner and the log grid take space from the cluster, so scenes with and without them differ.
    const hasBug = typeof scene.scenario !== 'string' && scene.scenario.bug !== undefined;
    const before = await checkPicture(page, where);
    const logColumns = await page.locator('.log-index:visible').count();
    const getKey = ({ ids }: Picture): string => `${ids} ${hasBug} ${logColumns}`;
    expect
      .soft(before, `${where}: same cluster`)
      .toEqual(picturesByCluster.get(getKey(before)) ?? before);
    picturesByCluster.set(getKey(before), before);
    if (!isPhoneScreen(page.viewportSize()!))
      expect.soft((await getOverflow(lesson.body)).y, `${where}: text below the fold`).toBe(0);
    if (scene.task === undefined) {
      await lesson.finishScene(scene);
      const after = await checkPicture(page, `${where}, at its end`);
      if (scene.title === SCENE_THAT_REORDERS_NODES)
        expect.soft(ignoreOrder(after), where).toEqual(ignoreOrder(before));
      else expect.soft(after, where).toEqual(before);
      picturesByCluster.set(getKey(after), after);
    }
    await lesson.leaveScene();
  }
  await expect(lesson.title).toHaveText(LESSON_END_HEADING);
  await expect(lesson.nextActivities.first()).toBeVisible();
}

for (const [name, device] of Object.entries({ phone: TOUCH_PHONE, laptop: { viewport: LAPTOP } })) {
  test.describe(`on a ${name}`, () => {
    test.use(device);

    for (let first = 0; first < LESSON_FILES.length; first += LESSONS_PER_TEST) {
      const lessons = LESSON_FILES.slice(first, first + LESSONS_PER_TEST).map(readLesson);
      const titles = lessons.map(({ title }) => title).join('; ');
      test(`every scene keeps a large, steady picture: ${titles}`, FULL, async ({ page }) => {
        test.slow();
        const conclave = new ConclavePage(page);
        await conclave.open();
        for (const lesson of lessons)
          await test.step(lesson.title, () => checkLesson(conclave, lesson));
      });
    }
  });
}
