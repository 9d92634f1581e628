/** Tests exports by downloading each file and opening it in a blank page. */
import { MAX_PLAYBACK_SPEED } from '../../src/scenario/limits';
import type { Scenario } from '../../src/scenario/types';
import { findAxeViolations } from '../support/axeChecks';
import { BatchRunDialog } from '../support/batchRunPageObject';
import { CommandPalettePage } from '../support/commandPalettePageObject';
import { ComparisonPage } from '../support/comparisonPageObject';
import type { ConclavePage } from '../support/conclavePageObject';
import { dropFile } from '../support/dropFile';
import { EXPORT_KINDS, ExportPage } from '../support/exportPageObject';
import { downloadFile } from '../support/fileTransfer';
import { getBox, getOverflow } from '../support/geometry';
import { pressRepeatedly } from '../support/gestures';
import { MediaInspector } from '../support/inspectMedia';
import { clearFocus } from '../support/keyboardFocus';
import { LeaderBar } from '../support/leaderBarPageObject';
import { getBullyScenario, openRaftRun, openRun, RAFT_FAILOVER } from '../support/openRun';
import { closeNotices } from '../support/openRunInPlace';
import { expect, FULL, PAUSED, test } from '../support/playwrightFixtures';
import { ProgramEditorPage } from '../support/programEditorPageObject';
import { DESKTOP, LAPTOP, PHONE, resize } from '../support/screens';
import { chooseOption } from '../support/select';

test.use(PAUSED);

const CONTENTS = ['stage', 'strip', 'timeline', 'steps'] as const;
const PNG_SIZE = { width: 2560, height: 1440 };
const GIF_SIZE = { width: 960, height: 540 };
const SLIDE_SIZE = { width: 1280, height: 720 };

test(
  'exported images are self-contained and match the page, and text exports list the events',
  FULL,
  async ({ page, context }) => {
    const conclave = await openRaftRun(page, 'crashed');
    const [dialog, inspector] = [new ExportPage(conclave), await MediaInspector.open(context)];
    await closeNotices(conclave);
    const box = await getBox(conclave.stage);
    const screenshot = { name: 'page.png', bytes: await page.screenshot({ clip: box }) };
    await dialog.openFromShareDialog();
    await dialog.forSlides.uncheck();
    const light = await inspector.inspectImage(await dialog.save('svg'), screenshot);
    expect(light.width).toBe(Math.round(box.width));
    expect(light.difference).toBeLessThan(0.002);
    await dialog.chooseDarkTheme();
    const dark = await inspector.inspectImage(await dialog.save('svg'), screenshot);
    expect(dark.difference).toBeGreaterThan(0.5);
    await dialog.forSlides.check();
    for (const content of CONTENTS) {
      await dialog.chooseContent(content);
      const png = await inspector.inspectImage(await dialog.save('png'));
      expect(png, content).toMatchObject(PNG_SIZE);
      expect(png.colors, content).toBeGreaterThan(20);
    }
    expect((await dialog.save('mermaid')).text).toMatch(/^sequenceDiagram\n.* crashes/s);
    expect((await dialog.save('shiviz')).text).toMatch(/^\(\?<event>.*\n\n.*\nn\d \{"n/s);
    expect((await dialog.save('jsonLines')).text).toMatch(/^\{"event":\d+,"atMs":/);
  },
);

/** Loops two events at a high speed, which keeps an exported animation short. */
async function loopLastEvents(conclave: ConclavePage): Promise<void> {
  await pressRepeatedly(conclave.page, '+', 4);
  for (const key of [']', ',', ',', '[']) await conclave.page.keyboard.press(key);
  await expect(new LeaderBar(conclave).loopHandles).toHaveCount(2);
}

test(
  'exports the steps of the election or the loop, and names their limit',
  FULL,
  async ({ page }) => {
    const conclave = await openRaftRun(page, 'election');
    const dialog = new ExportPage(conclave);
    const saveSteps = async (): Promise<string> => {
      await dialog.openFromShareDialog();
      await dialog.chooseContent('steps');
      return (await dialog.save('svg')).text;
    };
    expect(await saveSteps()).toMatch(/ crashes<.*>RequestVote</s);
    await expect(dialog.stepsNote).not.toContainText('left out');
    await conclave.closeDialog();

    await page.getByRole('tab', { name: 'Steps' }).click();
    await conclave.button('Filter').click();
    await page.getByLabel('Show every event').check();
    await clearFocus(page);
    for (const key of [']', 'Home', '[']) await page.keyboard.press(key);
    const limit = 'Earlier steps are left out, because a slide holds at most 20.';
    expect(await saveSteps()).toContain(limit);
    await expect(dialog.stepsNote).toContainText(limit);
  },
);

test('exports the loop range as a GIF and a video', FULL, async ({ page, context }) => {
  const conclave = await openRaftRun(page, 'election');
  const [dialog, inspector] = [new ExportPage(conclave), await MediaInspector.open(context)];
  await loopLastEvents(conclave);
  await new CommandPalettePage(conclave).run('slides', /^Export/);
  await expect(dialog.loopNote).toBeVisible();
  expect(await inspector.inspectImage(await dialog.saveAnimation('gif'))).toMatchObject(GIF_SIZE);
  const formats = await dialog.listVideoFormats();
  if (!formats.includes('mp4'))
    test.info().annotations.push({ type: 'not tested', description: 'MP4' });
  for (const format of formats) {
    const video = await inspector.inspectVideo(await dialog.saveAnimation(format));
    expect(video, format).toMatchObject(SLIDE_SIZE);
    expect(video.seconds, format).toBeGreaterThan(1.5);
  }
});

test(
  'exports comparisons and charts as images, and cancels an animation export',
  FULL,
  async ({ page, context }) => {
    await page.setViewportSize(LAPTOP);
    const conclave = await openRaftRun(page, 'crashed');
    const [dialog, inspector] = [new ExportPage(conclave), await MediaInspector.open(context)];
    await new ComparisonPage(conclave).start(null);
    await dialog.openFromShareDialog();
    for (const button of await dialog.allButtons.all())
      await expect(button).toBeInViewport({ ratio: 1 });
    const both = (await dialog.save('svg')).text;
    for (const name of ['Raft', 'Bully'])
      expect(both).toMatch(new RegExp(`<text[^>]*>${name}</text>`));
    expect((await inspector.inspectImage(await dialog.save('png'))).colors).toBeGreaterThan(20);
    expect(await findAxeViolations(page)).toEqual([]);

    await dialog.button('animation').click();
    await expect(dialog.progress).toBeVisible();
    expect(await dialog.cancelAndGetFocusedRole()).toBe('dialog');
    await expect(dialog.button('animation')).toBeVisible();
    await expect(conclave.notices).not.toContainText('Saved ');
    await page.keyboard.press('Escape');
    await expect(conclave.dialog).toHaveCount(0);

    const batch = new BatchRunDialog(conclave);
    await batch.open();
    await chooseOption(batch.runs, '100');
    await batch.run.click();
    await expect(batch.dots).toHaveCount(2);
    const chart = await downloadFile(batch.saveSvg);
    expect(chart.text).toMatch(
      />No working leader<.*>Raft<.*>Bully<.*>Each dot represents one of/s,
    );
    const [, width, height] = /viewBox="0 0 (\d+) (\d+)"/.exec(chart.text) ?? [];
    expect(Number(width) / Number(height)).toBe(16 / 9);
    expect((await inspector.inspectImage(chart)).colors).toBeGreaterThan(20);
  },
);

test(
  'the dialog opens from the phone menu and the context menu, and shows failures',
  FULL,
  async ({ page }) => {
    await page.setViewportSize(PHONE);
    const conclave = await openRaftRun(page, 'election');
    const dialog = new ExportPage(conclave);
    await loopLastEvents(conclave);
    await dialog.openFromMenu();
    await expect(dialog.preview).toBeVisible();
    expect((await getOverflow(conclave.dialog)).x).toBe(0);
    await conclave.closeDialog();
    await resize(page, DESKTOP);
    await dialog.openFromContextMenu();
    await expect(dialog.heading).toBeVisible();

    await expect(dialog.preview).toHaveAttribute('src', /^blob:/);
    await page.evaluate(() => {
      let failures = 0;
      URL.createObjectURL = () => {
        throw new Error(`failure ${++failures}`);
      };
    });
    for (const [index, kind] of EXPORT_KINDS.entries()) {
      await dialog.button(kind).click();
      await expect(dialog.error).toHaveText(`Export failed: failure ${index + 1}`);
      await expect(dialog.error).toBeInViewport();
    }
  },
);

const PROGRAM = `export default {
  init: () => ({ leader: null }),
  onStart(state, node) { for (const peer of node.peers) node.send(peer, 'Hello', {}); },
  onMessage: { Hello(state, node) { state.leader = Math.max(...node.all); } },
};`;

/**
 * One run for each kind of picture. `exportEveryScenario.test.ts` draws every library scenario, without
 * a browser.
 */
const PICTURES: Readonly<Record<string, Scenario>> = {
  'a mesh with a partition': {
    ...RAFT_FAILOVER,
    commands: [{ atMs: 1000, do: 'partition', groups: [['leader'], ['rest']] }],
  },
  'a large cluster': { ...RAFT_FAILOVER, nodes: 25, untilMs: 1500 },
  'a ring': { v: 2, algorithm: 'ring', nodes: 5, untilMs: 200 },
  'a graph': {
    v: 2,
    algorithm: 'echo',
    nodes: 4,
    topology: {
      edges: [
        ['n1', 'n2'],
        ['n2', 'n3'],
        ['n3', 'n1'],
        ['n3', 'n4'],
      ],
    },
    untilMs: 200,
  },
  'a service': { v: 2, algorithm: 'etcd', nodes: 3, params: { replicas: 3 }, untilMs: 5000 },
  'a workload': { ...RAFT_FAILOVER, nodes: 3, workload: { kind: 'payments' } },
  'a What if? switch': { ...RAFT_FAILOVER, bug: 'duplicate-vote-counted' },
  'an exercise': { ...getBullyScenario('tanenbaum'), untilMs: 10 },
  'a program': { v: 2, algorithm: 'custom', program: PROGRAM, nodes: 3, untilMs: 200 },
};

/** Opens the run with all of it in the loop, at a speed at which it takes about four frames. */
async function openAsLoop(conclave: ConclavePage, name: string, scenario: Scenario): Promise<void> {
  const { page } = conclave;
  const { untilMs = 3000 } = scenario;
  const view = { at: 0, pace: Math.min(MAX_PLAYBACK_SPEED, untilMs * 4) };
  await dropFile(page, { ...scenario, name, untilMs, view });
  if (scenario.program !== undefined) {
    const editor = new ProgramEditorPage(page);
    await editor.consent.run.click();
    await expect(editor.code).toBeVisible();
    await expect(conclave.nodes).toHaveCount(3);
  }
  await expect.poll(() => conclave.getLinkInUrl()?.document['name']).toBe(name);
  await clearFocus(page);
  await page.keyboard.press('[');
  await page.keyboard.press('End');
  await expect.poll(() => new LeaderBar(conclave).getPlayheadMs()).toBeGreaterThan(0);
  await page.keyboard.press(']');
}

// PNG and video only encode the pixels of the same SVG and the same frames, whatever these show.
test(
  'exports every kind of picture as an image and an animation',
  FULL,
  async ({ page, context }) => {
    test.slow();
    const conclave = await openRun(page);
    const [dialog, inspector] = [new ExportPage(conclave), await MediaInspector.open(context)];
    for (const [name, scenario] of Object.entries(PICTURES)) {
      await test.step(name, async () => {
        await openAsLoop(conclave, name, scenario);
        await dialog.openFromShareDialog();
        await expect(dialog.loopNote).toBeVisible();
        for (const content of CONTENTS) {
          await dialog.chooseContent(content);
          const image = await inspector.inspectImage(await dialog.save('svg'));
          expect(image, content).toMatchObject(SLIDE_SIZE);
          expect(image.colors, content).toBeGreaterThan(20);
        }
        const gif = await inspector.inspectImage(await dialog.saveAnimation('gif'));
        expect(gif).toMatchObject(GIF_SIZE);
        expect(gif.colors).toBeGreaterThan(5);
      });
    }
  },
);
