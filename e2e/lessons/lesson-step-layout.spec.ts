/**
 * Checks the layout of every step of every built-in lesson on a phone and a laptop, before and
 * after its question is answered. Tasks are checked only at their start.
 */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import type { Page } from 'playwright/test';
import type { Lesson, LessonScene } from '../../src/lessons/types';
import { ConclavePage } from '../support/conclavePageObject';
import { dropFile } from '../support/dropFile';
import { expect, FULL, test } from '../support/playwrightFixtures';
import type { MinTextAndTargetSizes } from '../support/layoutChecks';
import { findPageLayoutProblems, DESKTOP_MIN_SIZES } from '../support/layoutChecks';

const COURSE = 'src/lessons/course/1-start-here.json';
const LESSON_FILES = [
  ...readdirSync('src/lessons/course').map((file) => `src/lessons/course/${file}`),
  ...readdirSync('src/algorithms').map((folder) => `src/algorithms/${folder}/lesson.json`),
].filter((file) => existsSync(file));

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const LAPTOP = { viewport: { width: 1366, height: 768 } };
/** A scene that shows how an algorithm scales has more than 15 nodes, which cannot all be 40 px. */
const getMinNodeDiameter = (nodes: number): number => (nodes > 15 ? 28 : 40);
/** Messages may overlap node labels, because messages move. */
const MIN_SIZES: MinTextAndTargetSizes = { ...DESKTOP_MIN_SIZES, caption: 16, clearOfPills: false };

const readLesson = (file: string): Lesson => JSON.parse(readFileSync(file, 'utf8')) as Lesson;

/** Returns the cluster view's box and each node's center and size once pending frames are painted. */
function measurePicture(page: Page) {
  return page.evaluate(async () => {
    for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
    const nodes = [...document.querySelectorAll<SVGGraphicsElement>('[data-node]')].map((node) => {
      const { a: scale, e: x, f: y } = node.getScreenCTM()!;
      const disc = node.querySelector<SVGCircleElement>('.node-disc')!.r.baseVal.value * 2 * scale;
      // A candidate is drawn as a smaller disc inside its vote ring.
      const ring = node.querySelector('.votes')!.getBoundingClientRect().width;
      return { id: node.dataset['node'], x, y, diameter: Math.max(disc, ring) };
    });
    const { x, y, width, height } = document
      .querySelector('svg[role=group]')!
      .getBoundingClientRect();
    return { frame: { x, y, width, height }, nodes };
  });
}

interface Picture {
  readonly frame: object;
  readonly ids: string;
  /** Node centers, in the order of `ids`. */
  readonly centers: readonly string[];
}

/**
 * The title of the one lesson step in which nodes change position, because ZooKeeper's candidates
 * are drawn in queue order.
 */
const SCENE_THAT_REORDERS_NODES = 'A queue of znodes';
const ignoreOrder = (picture: Picture): Picture => ({
  ...picture,
  centers: picture.centers.toSorted(),
});

async function checkPicture(page: Page, where: string): Promise<Picture> {
  const { frame, nodes } = await measurePicture(page);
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

/** Answers the lesson step's question, if it has one, and skips to the end of its playback. */
async function finishScene(page: Page, { ask }: LessonScene): Promise<void> {
  if (ask?.answer?.type === 'number') {
    await page.locator('.lesson input[inputmode=decimal]').fill('1');
    await page.keyboard.press('Enter');
  } else if (ask !== undefined) await page.keyboard.press('a');
  await expect
    .poll(async () => {
      // Focus the lesson panel itself, because End scrolls instead of seeking while the focus is
      // inside the lesson text.
      await page.locator('.lesson').focus();
      await page.keyboard.press('End');
      return page.locator('.lesson__on .button--strong').count();
    })
    .toBe(1);
}

async function checkLesson(page: Page, lesson: Lesson, mustFit: boolean): Promise<void> {
  await new ConclavePage(page).open();
  await dropFile(page, lesson);
  const body = page.locator('.lesson__body');
  const picturesByCluster = new Map<string, Picture>();
  for (const [index, scene] of lesson.scenes.entries()) {
    const where = `scene ${index + 1}, ${scene.title}`;
    await expect(page.locator('#lesson-title')).toHaveText(scene.title);
    await body.locator('#lesson-say, .lesson__ask').first().waitFor();
    // The bug banner takes space from the picture, so scenes with and without it differ.
    const hasBug = typeof scene.scenario !== 'string' && scene.scenario.bug !== undefined;
    // The banner loads on first use.
    if (hasBug) await page.getByRole('note').waitFor();
    const before = await checkPicture(page, where);
    const getKey = ({ ids }: Picture): string => `${ids} ${hasBug}`;
    expect
      .soft(before, `${where}: same cluster`)
      .toEqual(picturesByCluster.get(getKey(before)) ?? before);
    picturesByCluster.set(getKey(before), before);
    if (mustFit) {
      const hidden = await body.evaluate((text) => text.scrollHeight - text.clientHeight);
      expect.soft(hidden, `${where}: text below the fold`).toBe(0);
    }
    if (scene.task === undefined) {
      await finishScene(page, scene);
      const after = await checkPicture(page, `${where}, at its end`);
      if (scene.title === SCENE_THAT_REORDERS_NODES)
        expect.soft(ignoreOrder(after), where).toEqual(ignoreOrder(before));
      else expect.soft(after, where).toEqual(before);
      picturesByCluster.set(getKey(after), after);
    }
    await page.locator('.lesson__on .button').click();
  }
  await expect(page.locator('#lesson-title')).toHaveText('Lesson complete');
}

for (const [name, device] of Object.entries({ phone: PHONE, laptop: LAPTOP })) {
  test.describe(`on a ${name}`, () => {
    test.use(device);
    const mustFit = device === LAPTOP;

    test('the partition and fencing scenes keep a large, steady picture', async ({ page }) => {
      const course = readLesson(COURSE);
      // The lesson steps are loaded without the rest of the course, so their links to other steps
      // would be invalid.
      const scenes = JSON.parse(
        JSON.stringify(course.scenes.slice(11, 14)),
        (key, value: unknown) => (key === 'see' ? undefined : value),
      ) as LessonScene[];
      await checkLesson(page, { ...course, scenes }, mustFit);
    });

    for (const file of LESSON_FILES) {
      test(`every scene of ${file} keeps a large, steady picture`, FULL, async ({ page }) => {
        test.slow();
        await checkLesson(page, readLesson(file), mustFit);
      });
    }
  });
}
