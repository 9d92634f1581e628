/** Tests the Settings dialog: applying changes live or with a restart, validation and undo. */
import type { Page } from 'playwright/test';
import { algorithmRegistry } from '../../src/algorithms/registry';
import { chooseAlgorithm } from '../support/algorithmPicker';
import type { ConclavePage } from '../support/conclavePageObject';
import { expectUrlReplaysRun } from '../support/expectUrlReplaysRun';
import { openRaftRun, openRun } from '../support/openRun';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { SETTINGS_TABS, SettingsDialog } from '../support/settingsPageObject';
import { chooseOption } from '../support/select';

const HEARTBEAT = 'Heartbeat interval';
const TIMEOUT = 'Election timeout';

// Reduced motion disables autoplay, so a restarted run stays paused at its first leader.
test.use({ reducedMotion: 'reduce' });

async function openSettings(
  page: Page,
): Promise<{ conclave: ConclavePage; settings: SettingsDialog }> {
  const conclave = await openRaftRun(page, 'rest');
  return { conclave, settings: await new SettingsDialog(conclave).open() };
}

test(
  'keeps typed values when the seed changes, and follows an undone change of algorithm',
  FULL,
  async ({ page }) => {
    const { conclave, settings } = await openSettings(page);
    await settings.field(HEARTBEAT).fill('40');
    await settings.openTab('Cluster');
    await settings.field('Seed').fill('77');
    await page.keyboard.press('Enter');
    await conclave.expectSeed('77');
    await settings.openTab('Algorithm');
    await expect(settings.field(HEARTBEAT)).toHaveValue('40');
    await settings.applyAndRestart();
    await settings.open();
    await chooseAlgorithm(page, 'Bully');
    await expect(settings.rangeField(TIMEOUT, 'minimum')).toHaveCount(0);
    await conclave.undo.click();
    await expect(settings.field(HEARTBEAT)).toHaveValue('40');
  },
);

test('explains a parameter, rejects invalid values and applies valid ones at the playhead', async ({
  page,
}) => {
  const { conclave, settings } = await openSettings(page);
  const heartbeat = settings.field(HEARTBEAT);

  await test.step('the default, the source and the key', async () => {
    await expect(heartbeat).toHaveValue('50');
    await expect(heartbeat).toHaveAccessibleDescription(
      /Default: 50 ms.*Source: Raft section 5\.2/s,
    );
    await expect(settings.key('heartbeatMs')).toBeHidden();
    await settings.showHelp(HEARTBEAT);
    await expect(settings.key('heartbeatMs')).toBeVisible();
  });

  await test.step('an invalid value shows an error at its field, and can be reset', async () => {
    await heartbeat.fill('soon');
    await expect(heartbeat).toHaveAttribute('aria-invalid', 'true');
    await expect(heartbeat).toHaveAccessibleDescription(
      /Expected a number of milliseconds, but found "soon"/,
    );
    await heartbeat.fill('1,500 s');
    await expect(heartbeat).toHaveAccessibleDescription(/“1,500 s” could mean 1\.500 or 1500\./);
    await expect(settings.restart).toHaveAttribute(
      'aria-description',
      `Fix this first: ${HEARTBEAT}`,
    );
    await settings.rangeField(TIMEOUT, 'minimum').fill('500');
    await expect(settings.dialog).toContainText('The range [500, 300] is empty.');
    await settings.reset(HEARTBEAT, '50 ms');
    await expect(heartbeat).toHaveValue('50');
    await settings.resetAll.click();
    await expect(settings.status).toHaveText('No changes yet.');
  });

  await test.step('a live parameter applies at the playhead, and can be undone', async () => {
    const ms = await conclave.ms();
    await heartbeat.fill('80');
    await settings.rangeField(TIMEOUT, 'maximum').fill('400');
    await settings.apply.click();
    await expect(settings.dialog).toHaveCount(0);
    const params = { heartbeatMs: 80, electionTimeoutMs: [150, 400] };
    await expect.poll(() => conclave.getUserCommands()).toMatchObject([{ do: 'set', params }]);
    expect(await conclave.ms()).toBe(ms);
    await settings.open();
    await expect(heartbeat).toHaveValue('80');
    await page.keyboard.press('Escape');
    await page.keyboard.press('u');
    await expect.poll(() => conclave.getUserCommands()).toMatchObject([]);
  });
});

test(
  'a fixed parameter restarts the run, and undo or Back restores the old run',
  FULL,
  async ({ page }) => {
    const { conclave, settings } = await openSettings(page);
    const getParams = (): unknown => conclave.getLinkInUrl()?.document['params'];
    await expect(settings.restart).toBeDisabled();
    const noop = settings.flag('New leader appends a no-op entry');
    await expect(noop).toBeHidden();
    await settings.advanced.click();
    await noop.check();
    await expect(settings.apply).toHaveCount(0);
    // Enter in a field triggers the primary button.
    await settings.field(HEARTBEAT).press('Enter');
    await expect(settings.dialog).toHaveCount(0);
    await expect.poll(getParams).toEqual({ noop: true });
    await settings.open();
    await expect(noop, 'a changed parameter expands the advanced section').toBeChecked();
    await page.keyboard.press('Escape');
    await page.keyboard.press('u');
    await expect.poll(getParams).toBeUndefined();
    await page.keyboard.press('Shift+u');
    await expect.poll(getParams).toEqual({ noop: true });
    await page.goBack();
    await expect.poll(getParams).toBeUndefined();
  },
);

test('changes the disk, clock and crashed inbox settings', FULL, async ({ page }) => {
  const { conclave, settings } = await openSettings(page);
  await settings.openTab('Environment');
  await chooseOption(settings.crashedInbox, 'is queued until the node restarts');
  await chooseOption(settings.initialTimers, 'random');
  await settings.minDiskWrite.fill('1');
  await settings.maxDiskWrite.fill('3');
  await settings.clockDrift('n2').fill('10');
  await settings.applyAndRestart();
  await expect
    .poll(() => conclave.getLinkInUrl()?.document)
    .toMatchObject({
      network: { crashedInbox: 'kept' },
      disk: { writeMs: [1, 3] },
      clocks: { n2: { ppm: 100_000 } },
      initial: { timers: 'random' },
    });
  await expect(conclave.node('n2')).toHaveAccessibleName(/fast clock/);
  await conclave.expectPlaying(false);
  await expectUrlReplaysRun(conclave, []);
});

// `settingsOfEveryVariant.test.tsx` checks the form of every variant.
test('every algorithm can be chosen, and so can a variant', FULL, async ({ page }) => {
  test.slow();
  const conclave = await openRun(page);
  for (const { id, name } of algorithmRegistry) {
    await chooseAlgorithm(page, name);
    await expect.poll(() => conclave.getLinkInUrl()?.algorithm).toBe(id);
    if (id !== 'bully') continue;
    const settings = await new SettingsDialog(conclave).open();
    const [, variant = ''] = await settings.listVariants();
    await chooseOption(settings.variant, variant);
    await settings.applyAndRestart();
    await expect.poll(() => conclave.getLinkInUrl()?.document['params']).toEqual({ variant });
  }
});

test('the form is usable on a phone and in forced colors', FULL, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 640 });
  const { settings } = await openSettings(page);
  for (const width of [390, 320]) {
    await page.setViewportSize({ width, height: 640 });
    for (const tab of SETTINGS_TABS.toReversed()) {
      await settings.openTab(tab);
      if (tab === 'Algorithm') {
        await settings.advanced.click();
        await settings.showHelp(HEARTBEAT);
      }
      expect(await settings.findClippedOrSmallElements(), `${tab}, ${width} px`).toEqual([]);
      await expect(settings.restart).toBeInViewport();
    }
  }

  await page.emulateMedia({ forcedColors: 'active' });
  const heartbeat = settings.field(HEARTBEAT);
  await expect(heartbeat).toHaveCSS('outline-style', 'none');
  await heartbeat.fill('soon');
  await settings.rangeField(TIMEOUT, 'minimum').focus();
  await expect(heartbeat, 'an invalid field has an outline').toHaveCSS('outline-style', 'solid');
  await expect(heartbeat).toHaveCSS('border-style', 'solid');
});
