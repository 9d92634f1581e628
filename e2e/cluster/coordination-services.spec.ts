/**
 * Tests services and workloads: preventing a double charge with fencing, and the difference between
 * etcd's own leader and the elected candidate.
 */
import type { Locator } from 'playwright/test';
import { ClusterView } from '../support/clusterViewPageObject';
import { CommandPalettePage } from '../support/commandPalettePageObject';
import { Library } from '../support/libraryPageObject';
import { openRun } from '../support/openRun';
import { NodePanel } from '../support/panelPageObjects';
import { PlaybackControls } from '../support/playbackPageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';
import { getCoordinationServiceTestSettings } from '../support/serviceTestSettings';
import { SettingsDialog } from '../support/settingsPageObject';
import { chooseOption, expectChosenValue } from '../support/select';

test.use({ reducedMotion: 'reduce' });

test(
  'an invoice is charged twice without fencing, and once with fencing at the bank',
  FULL,
  async ({ page }) => {
    const conclave = await openRun(page);
    const getWorkload = (): unknown => conclave.getLinkInUrl()?.document['workload'];
    const showFinalDoubleCharges = async (): Promise<Locator> => {
      // The first press of End seeks only as far as the run has been simulated.
      await expect
        .poll(async () => {
          await page.keyboard.press('End');
          return conclave.caption.textContent();
        })
        .toContain('The scenario has ended');
      await conclave.node('b1').click();
      return (await new NodePanel(conclave).open()).variable('Duplicate charges');
    };
    await new Library(conclave).openScenario('Double charge after a pause', 'double charge');
    for (const id of ['u1', 'b1', 'd1']) await expect(conclave.node(id)).toBeVisible();
    await expect.poll(getWorkload).toEqual({ kind: 'payments', customers: 1 });
    await expect(await showFinalDoubleCharges()).toContainText('1');
    await expect(page.locator('.layer-card')).toContainText('Charged twice');

    const settings = await new SettingsDialog(conclave).open('Cluster');
    await expectChosenValue(settings.workload, 'payments');
    await expect(settings.workloadSection).toContainText('u1, b1, d1');
    const fence = settings.choice('Fencing tokens checked by');
    await expect(fence).toHaveAccessibleDescription(/Which service checks fencing tokens/);
    await chooseOption(fence, 'the bank');
    await settings.field('Number of customers').fill('99');
    await expect(settings.status).toHaveText('Fix this first: Number of customers');
    await settings.field('Number of customers').fill('1');
    await settings.applyAndRestart();
    const fenced = { kind: 'payments', customers: 1, fence: 'bank' };
    await expect.poll(getWorkload).toEqual(fenced);
    await expect(await showFinalDoubleCharges()).toContainText('0');
    await page.keyboard.press('Escape');

    await settings.open('Cluster');
    await chooseOption(settings.workload, 'None');
    await settings.applyAndRestart();
    await expect(conclave.nodes).toHaveCount(3);
    await expect.poll(getWorkload).toBeUndefined();
    await page.keyboard.press('u');
    await expect.poll(getWorkload).toEqual(fenced);
    await expect(conclave.nodes).toHaveCount(6);
  },
);

test(
  "the elected leader survives a crash of the service's leader, and is replaced when it crashes itself",
  FULL,
  async ({ page }) => {
    const steady = await findFirstMatchingMoment(
      {
        v: 2,
        algorithm: 'etcd',
        nodes: 5,
        seed: '3',
        ...getCoordinationServiceTestSettings('etcd'),
      },
      ({ us, world }) => us > 4_000_000 && world.leaderships.length === 1,
    );
    const conclave = await openRun(page, steady.fragment);
    const { serviceLeaders } = new ClusterView(conclave);
    const first = await conclave.leader();
    const palette = new CommandPalettePage(conclave);
    await palette.open();
    await palette.field.fill('crash service leader');
    await expect(palette.highlighted).toHaveText(/^Crash the service’s leader \(s\d\)/);
    await page.keyboard.press('Enter');
    await expect
      .poll(() => conclave.getUserCommands())
      .toMatchObject([{ do: 'crash', node: 'store-leader' }]);
    await expect(serviceLeaders).toHaveCount(0);
    await conclave.expectLeader(first);
    // Playback does not pause when the service's servers elect their own leader, so let it play
    // past that election.
    await new PlaybackControls(conclave).chooseSpeed('Real time');
    await conclave.play();
    await expect(serviceLeaders).toHaveCount(1);
    await conclave.pause();
    await conclave.expectLeader(first);

    await page.keyboard.press('c');
    await conclave.expectCrashed(first);
    await expect(serviceLeaders).toHaveCount(1);
    await page.keyboard.press('n');
    expect(await conclave.leader()).not.toBe(first);
  },
);
