/** Tests that a share link reproduces a run exactly, and that the URL always contains the current run. */
import { setTimeout as delay } from 'node:timers/promises';
import { decodeShareLink } from '../../src/scenario/links/shareLink';
import type { SavedViewSettings, Scenario } from '../../src/scenario/types';
import { MIN_URL_WRITE_INTERVAL_MS } from '../../src/ui/state/player/urlSync';
import { ConclavePage } from '../support/conclavePageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { getBox } from '../support/geometry';
import { openRaftRun, openRun } from '../support/openRun';
import { closeNotices, openMoment, setUrlFragment } from '../support/openRunInPlace';
import { PlaybackControls } from '../support/playbackPageObject';
import { expect, FULL, PAUSED, test } from '../support/playwrightFixtures';
import {
  createShareLink,
  findFirstMatchingMoment,
  findHighestScoringMoment,
} from '../support/runMomentShareLinks';
import { RunSetup } from '../support/settingsPageObject';
import { SharePage } from '../support/sharePageObject';
import { StepsPage } from '../support/stepsPageObject';

test('a copied link and a reload open at the same event with the same hash', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const conclave = await openRun(page);
  const share = new SharePage(conclave);
  await page.keyboard.press('c');
  await conclave.expectNoLeader();
  await page.keyboard.press('n');
  await conclave.leader();
  const event = await conclave.event();
  await page.keyboard.press('.');
  await expect.poll(() => conclave.event()).toBe(event + 1);
  const [nodeLabels, ms] = [await conclave.getNodeLabels(), await conclave.ms()];
  await share.open();
  const copied = await share.copyLink();
  await conclave.closeDialog();
  const position = await conclave.waitForUrlPosition();
  expect(conclave.getCommands()).toMatchObject([{ do: 'crash', origin: 'hand' }]);
  const expectSameMoment = async (one: ConclavePage): Promise<void> => {
    await one.expectPlaying(false);
    await expect.poll(() => one.getNodeLabels()).toEqual(nodeLabels);
    await expect.poll(() => one.ms()).toBe(ms);
    await expect.poll(() => one.getLinkInUrl()?.at).toEqual(position);
  };

  await test.step('the copied link', async () => {
    const recipient = new ConclavePage(await context.newPage());
    await recipient.page.goto(copied);
    await expect(recipient.notices).toContainText(
      `reproduced exactly, up to event ${position.event}.`,
    );
    await expectSameMoment(recipient);
    await recipient.page.close();
  });

  await test.step('a reload', async () => {
    await page.reload();
    await expectSameMoment(conclave);
  });

  await test.step('a reload during playback restores the position, paused', async () => {
    await conclave.play();
    await conclave.expectPlaying(true);
    // Go far enough that the position from before playback cannot pass.
    await expect.poll(() => conclave.ms()).toBeGreaterThan(ms + 60);
    const before = await conclave.ms();
    await page.reload();
    await conclave.expectPlaying(false);
    await expect.poll(() => conclave.ms()).toBeGreaterThanOrEqual(before);
  });
});

test(
  'the Share dialog pauses the run at the linked time, and closing it resumes playback',
  FULL,
  async ({ page, context }) => {
    const conclave = await openRun(page);
    const share = new SharePage(conclave);
    await conclave.expectPlaying(true);
    await share.open();
    const position = await share.position.innerText();
    await expect(share.link).toHaveValue(/#s=/);
    const url = await share.link.inputValue();
    await expect(share.position).toHaveText(position);
    await page.keyboard.press('Escape');
    await conclave.expectPlaying(true);

    // In this tab, the same URL would count as a reload, which resumes where the tab was.
    const recipient = await openRun(await context.newPage(), new URL(url).hash);
    await recipient.expectPlaying(false);
    await recipient.expectMs(
      Number(/at ([\d,.]+) ms$/.exec(position)?.[1]?.replaceAll(',', '')) * 1000,
    );
  },
);

test(
  'a link reports whether its run was reproduced, and stays usable if not',
  FULL,
  async ({ page }) => {
    const { scenario, event, hash } = await findMomentInClusterState('rest', 'raft', 5);
    const [wrong, older] = [
      { event, hash: '0'.repeat(32) },
      { engine: 999, algorithm: 1 },
    ];
    const conclave = await openRun(page, await createShareLink(scenario, wrong));
    const expectUsable = async (): Promise<void> => {
      await page.keyboard.press('c');
      await conclave.expectNoLeader();
    };
    await expect(conclave.notices).toContainText(
      /differs from the shared run .*although the version is the same/,
    );
    await expectUsable();

    await setUrlFragment(page, await createShareLink(scenario, { event, hash }, older));
    await expect(conclave.notices).toContainText(
      `This link was created by a different version of Conclave. The run was reproduced exactly, up to event ${event}.`,
    );
    await setUrlFragment(page, await createShareLink(scenario, wrong, older));
    await expect(conclave.notices).toContainText(
      `differs from the shared run at event ${event} because the link was created by a different version`,
    );
    await expectUsable();
  },
);

test('the browser computes the same runs and node states as Node', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  for (const algorithm of ['raft', 'bully', 'ring']) {
    const scenario: Scenario = {
      v: 2,
      algorithm,
      nodes: 5,
      seed: '11',
      commands: [
        { atMs: 1000, do: 'crash', node: 'leader' },
        { atMs: 2500, do: 'restart', node: 'crashed' },
        { atMs: [3000, 3200], do: 'partition', groups: [['leader', 'any'], ['rest']] },
        { atMs: 5000, do: 'heal' },
      ],
      untilMs: 8000,
    };
    const { fragment, event, hash } = (await findHighestScoringMoment(
      scenario,
      ({ events }) => events,
      Infinity,
      8_000_000,
    ))!;
    if (algorithm === 'raft') await conclave.open(fragment);
    else await setUrlFragment(page, fragment);
    await expect(conclave.notices).toContainText(`reproduced exactly, up to event ${event}.`);
    await expect.poll(() => conclave.getLinkInUrl()?.at).toEqual({ event, hash });
    await closeNotices(conclave);
  }

  for (const state of ['election', 'two-leaders'] as const) {
    const moment = await findMomentInClusterState(state, 'bully', 5);
    await openMoment(conclave, moment);
    const labels = new Map<string, RegExp>();
    await findFirstMatchingMoment(moment.scenario, ({ events, world }) => {
      if (events !== moment.event) return false;
      for (const id of world.candidates) {
        const { up, belief } = world.node(id);
        if (!up) labels.set(id, /: crashed$/);
        else if (belief.leader === null) labels.set(id, /no known leader/);
        else if (belief.leader === id) labels.set(id, /is the leader|claims leadership/);
        else labels.set(id, new RegExp(`follows ${belief.leader}`));
      }
      return true;
    });
    for (const [id, label] of labels) await expect(conclave.node(id)).toHaveAccessibleName(label);
  }
});

test(
  'changing the scenario adds a history entry, and Back restores the previous run',
  FULL,
  async ({ page }) => {
    const conclave = await openRaftRun(page, 'rest');
    const before = await conclave.getNodeLabels();
    await new RunSetup(conclave).chooseNodeCount(7);
    await expect(conclave.nodes).toHaveCount(7);
    await expect.poll(() => conclave.getLinkInUrl()?.document['nodes']).toBe(7);
    await page.goBack();
    await expect(conclave.nodes).toHaveCount(5);
    await expect.poll(() => conclave.getNodeLabels()).toEqual(before);
    await page.goForward();
    await expect(conclave.nodes).toHaveCount(7);
  },
);

test('a link restores the view settings and passes them on', FULL, async ({ page }) => {
  const seats = { n2: [0.2, 0.7] } as const;
  const view: SavedViewSettings = {
    pace: 200,
    messages: 'all',
    select: 'n3',
    windowMs: [100, 400],
    seats,
  };
  const conclave = await openRun(
    page,
    await createShareLink({
      v: 2,
      algorithm: 'raft',
      nodes: 5,
      seed: '7',
      view: { ...view, at: 120 },
    }),
  );
  await conclave.expectPlaying(false);
  await expect(conclave.events).toHaveText('event 120');
  await new PlaybackControls(conclave).expectSpeed('5× slower');
  const allMessages = await conclave.revealMenuItem('Label every message');
  await expect(allMessages).toBeChecked();
  await allMessages.click();
  await conclave.expectSelected('n3');
  await expect(new StepsPage(conclave).list).toBeVisible();
  const stage = await getBox(conclave.stage);
  expect(((await conclave.getNodeCenter('n2')).x - stage.x) / stage.width).toBeLessThan(0.3);

  await page.keyboard.press('.');
  const getView = (): unknown => conclave.getLinkInUrl()?.document['view'];
  await expect.poll(getView).toEqual(view);
  await conclave.expectEventInUrl(121);
  await conclave.closePanel();
  await conclave.chooseFromMenu('De-emphasize heartbeats');
  await page.keyboard.press('.');
  await expect.poll(getView).toEqual({ pace: 200, select: 'n3', seats });
});

test('speaker notes stay in the URL and the file, and out of the link', FULL, async ({ page }) => {
  const notes = 'Ask first.';
  const link = await createShareLink({ v: 2, algorithm: 'bully', nodes: 3, notes });
  const conclave = await openRun(page, link);
  const share = new SharePage(conclave);
  await share.open();
  await expect(conclave.dialog).toContainText('leaves out your speaker notes');
  const shared = decodeShareLink(new URL(await share.link.inputValue()).hash);
  expect(shared).toMatchObject({ value: { document: { algorithm: 'bully' } } });
  expect(shared).not.toHaveProperty('value.document.notes');
  expect((await share.saveFile()).text).toContain(notes);
  expect(conclave.getLinkInUrl()?.document['notes']).toBe(notes);
});

test.describe('with a slow server', () => {
  test.use({ ...PAUSED, speedFactor: 1 });

  test('a reload keeps an edit that reaches the URL while it waits', FULL, async ({ page }) => {
    const conclave = await openRaftRun(page, 'rest');
    await conclave.waitForUrlPosition();
    await page.route('./', async (route) => {
      await delay(1.5 * MIN_URL_WRITE_INTERVAL_MS);
      await route.continue();
    });
    // The second edit has to wait for its turn to be written.
    await page.keyboard.type('cnc');
    await page.reload();
    await expect
      .poll(() => conclave.getCommands().map((one) => one['do']))
      .toEqual(['crash', 'crash']);
  });
});
