/** Tests exports by downloading each file and opening it in a blank page. */
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import AxeBuilder from '@axe-core/playwright';
import type { Download, Page } from 'playwright/test';
import { runnerImport } from 'vite';
import type { ScenarioLibraryEntry } from '../../src/scenario/scenarioLibrary';
import { MAX_PLAYBACK_SPEED } from '../../src/scenario/limits';
import { ConclavePage } from '../support/conclavePageObject';
import { createShareLink } from '../support/runMomentShareLinks';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { expect, FULL, test } from '../support/playwrightFixtures';

async function openAt(page: Page, state: 'election' | 'crashed'): Promise<ConclavePage> {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState(state, 'raft', 5)).fragment);
  return conclave;
}

async function downloadVia(page: Page, button: string): Promise<Buffer> {
  const [download] = await Promise.all([
    page.waitForEvent('download', { timeout: 60_000 }),
    page.getByRole('dialog').getByRole('button', { name: button, exact: true }).click(),
  ]);
  return readDownload(download);
}

const readDownload = async (download: Download): Promise<Buffer> => readFile(await download.path());

const toDataUrl = (type: string, bytes: Buffer): string =>
  `data:${type};base64,${bytes.toString('base64')}`;

/** The step between sampled pixels when an image is analyzed. */
const PIXEL_STRIDE = 7;

/**
 * Opens an image in a blank page. Returns its size, its number of colors and the fraction of pixels
 * that differ from `other`.
 */
async function analyzeImage(page: Page, one: string, other = one) {
  const blank = await page.context().newPage();
  try {
    return await blank.evaluate(
      async ([first, second, each]) => {
        const [a, b] = await Promise.all(
          [first, second].map(async (src) => {
            const image = new Image();
            image.src = src;
            await image.decode();
            return image;
          }),
        );
        if (a === undefined || b === undefined) throw new Error('no pictures');
        const width = Math.min(a.naturalWidth, b.naturalWidth);
        const height = Math.min(a.naturalHeight, b.naturalHeight);
        const [left, right] = [a, b].map((image) => {
          const context = new OffscreenCanvas(width, height).getContext('2d');
          context?.drawImage(image, 0, 0);
          return context?.getImageData(0, 0, width, height).data ?? [];
        });
        const colors = new Set<number>();
        let [sampled, different] = [0, 0];
        for (let at = 0; at < width * height * 4; at += 4 * each) {
          const getChannelDifference = (part: number): number =>
            Math.abs((left?.[at + part] ?? 0) - (right?.[at + part] ?? 0));
          sampled++;
          if (getChannelDifference(0) + getChannelDifference(1) + getChannelDifference(2) > 60)
            different++;
          colors.add(
            (left?.[at] ?? 0) * 65_536 + (left?.[at + 1] ?? 0) * 256 + (left?.[at + 2] ?? 0),
          );
        }
        const { naturalWidth, naturalHeight } = a;
        return {
          width: naturalWidth,
          height: naturalHeight,
          inks: colors.size,
          unlike: different / sampled,
        };
      },
      [one, other, PIXEL_STRIDE] as const,
    );
  } finally {
    await blank.close();
  }
}

test('exported images are self-contained and match the page, and text exports list the events', async ({
  page,
}) => {
  const conclave = await openAt(page, 'crashed');
  await conclave.pause();
  const box = await conclave.stage.boundingBox();
  if (box === null) throw new Error('no stage');
  const screenshot = toDataUrl('image/png', await page.screenshot({ clip: box }));
  await conclave.button('Share').click();
  await conclave.dialog.getByRole('button', { name: 'Export' }).click();
  await conclave.dialog.getByLabel('For slides (16:9, larger text)').uncheck();
  const svg = toDataUrl('image/svg+xml', await downloadVia(page, 'Save as SVG'));
  const comparison = await analyzeImage(page, svg, screenshot);
  expect(comparison.width).toBe(Math.round(box.width));
  expect(comparison.unlike).toBeLessThan(0.002);
  await conclave.dialog.getByLabel('Theme').selectOption('night');
  const night = toDataUrl('image/svg+xml', await downloadVia(page, 'Save as SVG'));
  expect((await analyzeImage(page, night, screenshot)).unlike).toBeGreaterThan(0.5);
  await conclave.dialog.getByLabel('For slides (16:9, larger text)').check();
  const png = await analyzeImage(
    page,
    toDataUrl('image/png', await downloadVia(page, 'Save as PNG')),
  );
  expect(png).toMatchObject({ width: 2560, height: 1440 });
  expect(png.inks).toBeGreaterThan(20);
  expect((await downloadVia(page, 'Sequence diagram')).toString()).toMatch(
    /^sequenceDiagram\n.* crashes/s,
  );
  expect((await downloadVia(page, 'ShiViz log')).toString()).toMatch(
    /^\(\?<event>.*\n\n.*\nn\d \{"n/s,
  );
  expect((await downloadVia(page, 'JSON Lines')).toString()).toMatch(/^\{"event":\d+,"atMs":/);
});

/** Loads a video in a blank page and returns its size and duration. */
async function readVideoMetadata(page: Page, type: string, bytes: Buffer) {
  const blank = await page.context().newPage();
  try {
    return await blank.evaluate(
      async (src) => {
        const video = document.createElement('video');
        video.muted = true;
        video.src = src;
        await new Promise((done, fail) => {
          video.oncanplaythrough = done;
          video.onerror = () => fail(new Error(video.error?.message));
        });
        return { width: video.videoWidth, height: video.videoHeight, seconds: video.duration };
      },
      toDataUrl(type, bytes),
    );
  } finally {
    await blank.close();
  }
}

test('exports the loop range as a GIF and a video', FULL, async ({ page }) => {
  const conclave = await openAt(page, 'election');
  // A higher speed keeps the animation short.
  for (let step = 0; step < 4; step++) await page.keyboard.press('+');
  await page.keyboard.press(']');
  for (let step = 0; step < 2; step++) await page.keyboard.press(',');
  await page.keyboard.press('[');
  await expect(page.locator('[data-loop]')).toHaveCount(2);
  await page.keyboard.press('Control+k');
  await conclave.dialog.getByRole('combobox').fill('slides');
  await page.keyboard.press('Enter');
  await expect(conclave.dialog.getByText(/^Current loop: /)).toBeVisible();
  await conclave.dialog.getByLabel('Format').selectOption('gif');
  const drawn = await downloadVia(page, 'Export animation');
  expect(await analyzeImage(page, toDataUrl('image/gif', drawn))).toMatchObject({
    width: 960,
    height: 540,
  });
  await conclave.dialog.getByLabel('Format').selectOption('webm');
  const video = await readVideoMetadata(
    page,
    'video/webm',
    await downloadVia(page, 'Export animation'),
  );
  expect(video).toMatchObject({ width: 1280, height: 720 });
  expect(video.seconds).toBeGreaterThan(1.5);
});

test(
  'exports comparisons and charts as images, and cancels an animation export',
  FULL,
  async ({ page }) => {
    test.slow();
    const conclave = await openAt(page, 'crashed');
    await conclave.chooseFromMenu('Compare');
    await conclave.dialog.getByRole('button', { name: /^Compare Raft with/ }).click();
    await expect(conclave.stage).toHaveCount(2);
    await conclave.button('Share').click();
    await conclave.dialog.getByRole('button', { name: 'Export' }).click();
    await page.setViewportSize({ width: 1366, height: 768 });
    await expect(conclave.button('Save as SVG')).toBeVisible();
    for (const button of await conclave.dialog.getByRole('button').all())
      await expect(button).toBeInViewport({ ratio: 1 });
    const both = (await downloadVia(page, 'Save as SVG')).toString();
    for (const name of ['Raft', 'Bully'])
      expect(both).toMatch(new RegExp(`<text[^>]*>${name}</text>`));
    const { violations } = await new AxeBuilder({ page }).include('.dialog').analyze();
    expect(violations.map(({ id }) => id)).toEqual([]);

    await conclave.button('Export animation').click();
    await expect(conclave.dialog.getByRole('progressbar')).toBeVisible();
    await conclave.button('Cancel').click();
    await expect(conclave.button('Export animation')).toBeVisible();
    await expect(conclave.notices.getByText(/^Saved /)).toHaveCount(0);
    await page.keyboard.press('Escape');

    await page.keyboard.press('Control+k');
    await conclave.dialog.getByRole('combobox').fill('many runs');
    await conclave.dialog.getByRole('option', { name: /^Run many times/ }).click();
    await conclave.dialog.getByLabel('Runs').selectOption('100');
    await conclave.dialog.getByRole('button', { name: 'Run', exact: true }).click();
    await expect(conclave.dialog.getByRole('slider')).toHaveCount(2, { timeout: 60_000 });
    const chart = await downloadVia(page, 'Save chart as SVG');
    expect(chart.toString()).toMatch(
      />Time without a leader<.*>Raft<.*>Bully<.*>Each dot represents one of/s,
    );
    const [, wide, high] = /viewBox="0 0 (\d+) (\d+)"/.exec(chart.toString()) ?? [];
    expect(Number(wide) * 9).toBe(Number(high) * 16);
    expect((await analyzeImage(page, toDataUrl('image/svg+xml', chart))).inks).toBeGreaterThan(20);
  },
);

test('the Export dialog opens from the phone menu and the context menu', FULL, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const conclave = await openAt(page, 'crashed');
  await conclave.chooseFromMenu('Export');
  await expect(conclave.dialog.getByRole('img', { name: 'Image preview' })).toBeVisible();
  const wide = await conclave.dialog.evaluate((sheet) => sheet.scrollWidth - sheet.clientWidth);
  expect(wide).toBeLessThanOrEqual(0);
  await page.keyboard.press('Escape');
  await page.setViewportSize({ width: 1280, height: 800 });
  const box = await conclave.stage.boundingBox();
  if (box === null) throw new Error('no stage');
  await page.mouse.click(box.x + 20, box.y + 20, { button: 'right' });
  await page.getByRole('menuitem', { name: 'Export image' }).click();
  await expect(conclave.dialog.getByRole('heading', { name: 'Export' })).toBeVisible();
});

test('a failed export shows an error in its dialog', FULL, async ({ page }) => {
  const conclave = await openAt(page, 'crashed');
  await conclave.button('Share').click();
  await conclave.dialog.getByRole('button', { name: 'Export' }).click();
  await expect(conclave.dialog.getByAltText('Image preview')).toHaveAttribute('src', /^blob:/);
  await page.evaluate(() => {
    let failures = 0;
    URL.createObjectURL = () => {
      throw new Error(`failure ${++failures}`);
    };
  });
  const buttons = [
    'Save as SVG',
    'Save as PNG',
    'Sequence diagram',
    'ShiViz log',
    'JSON Lines',
    'Export animation',
  ];
  const alert = conclave.dialog.getByRole('alert');
  for (const [index, name] of buttons.entries()) {
    await conclave.button(name).click();
    await expect(alert).toHaveText(`Export failed: failure ${index + 1}`);
    await expect(alert).toBeInViewport();
  }
});

/** Loads the scenario library through Vite, because the library uses `import.meta.glob`. */
async function loadLibrary(): Promise<readonly ScenarioLibraryEntry[]> {
  const path = fileURLToPath(new URL('../support/preloadedLibraryScenarios.ts', import.meta.url));
  const { module } = await runnerImport<{ entries: readonly ScenarioLibraryEntry[] }>(path);
  return module.entries;
}

/**
 * Only `npm run test:deep` tests exporting every scenario. That many tests would crowd out the
 * others in the sample that CI runs.
 */
const LIBRARY_ENTRIES = process.env['E2E_DEEP'] === 'matrix' ? await loadLibrary() : [];

for (const entry of LIBRARY_ENTRIES) {
  test(`${entry.id} exports as PNG, GIF and video`, { tag: '@full' }, async ({ page }) => {
    const loaded = entry.load();
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    const { untilMs = 10_000 } = loaded.value.scenario;
    // At this speed, the whole run takes about six frames of video.
    const view = { at: 0, pace: Math.min(MAX_PLAYBACK_SPEED, untilMs * 4) };
    const conclave = new ConclavePage(page);
    await conclave.open(await createShareLink({ ...loaded.value.scenario, untilMs, view }));
    await page.keyboard.press('[');
    await page.keyboard.press('End');
    await expect.poll(() => conclave.ms()).toBeGreaterThan(0);
    await page.keyboard.press(']');
    await conclave.button('Share').click();
    await conclave.dialog.getByRole('button', { name: 'Export' }).click();
    await expect(conclave.dialog.getByText(/^Current loop: /)).toBeVisible();

    for (const subject of ['stage', 'strip', 'timeline']) {
      await conclave.dialog.getByLabel('Content').selectOption(subject);
      const png = await analyzeImage(
        page,
        toDataUrl('image/png', await downloadVia(page, 'Save as PNG')),
      );
      expect(png).toMatchObject({ width: 2560, height: 1440 });
      expect(png.inks).toBeGreaterThan(20);
    }

    const format = conclave.dialog.getByLabel('Format');
    await format.selectOption('gif');
    const gif = await analyzeImage(
      page,
      toDataUrl('image/gif', await downloadVia(page, 'Export animation')),
    );
    expect(gif).toMatchObject({ width: 960, height: 540 });
    expect(gif.inks).toBeGreaterThan(5);

    await format.selectOption('webm');
    // Not every build of Chromium has an H.264 encoder.
    const hasMp4 = (await format.locator('option[value=mp4]').count()) > 0;
    if (!hasMp4) test.info().annotations.push({ type: 'not tested', description: 'MP4' });
    for (const kind of hasMp4 ? ['webm', 'mp4'] : ['webm']) {
      await format.selectOption(kind);
      const video = await readVideoMetadata(
        page,
        `video/${kind}`,
        await downloadVia(page, 'Export animation'),
      );
      expect(video).toMatchObject({ width: 1280, height: 720 });
    }
  });
}
