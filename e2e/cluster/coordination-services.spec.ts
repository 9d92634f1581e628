/**
 * Tests services and workloads: preventing a double charge with fencing, and the difference between
 * etcd's own leader and the elected candidate.
 */
import type { Locator } from 'playwright/test';
import { FULL, expect, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';
import { getCoordinationServiceTestSettings } from '../support/serviceTestSettings';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

function getNodeLabel(conclave: ConclavePage, id: string): Locator {
  return conclave.stage.locator('[data-mark=label]').filter({ hasText: id });
}

test(
  'an invoice is charged twice without fencing, and once with fencing at the bank',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const { dialog } = conclave;
    await conclave.open();
    await conclave.button('Scenarios').click();
    await dialog.getByRole('searchbox').fill('double charge');
    await dialog.getByRole('button', { name: /^Double charge after a pause/ }).click();
    await expect(dialog).toHaveCount(0);
    for (const id of ['u1', 'b1', 'd1']) await expect(conclave.node(id)).toBeVisible();
    const workload = (): unknown => conclave.getLinkInUrl()?.document['workload'];
    await expect.poll(workload).toEqual({ kind: 'payments', customers: 1 });
    /** Seeks to the end and returns the bank's `doubleCharges` row in the Node panel. */
    const getFinalDoubleChargesRow = async (): Promise<Locator> => {
      // The first press of End seeks as far as the run has been simulated. The second press seeks to
      // the end of the run.
      await expect
        .poll(async () => {
          await page.keyboard.press('End');
          return conclave.caption.textContent();
        })
        .toContain('The scenario has ended');
      await conclave.node('b1').click();
      await conclave.openPanel('Node');
      return page.getByRole('tabpanel').getByRole('row', { name: /^doubleCharges/ });
    };
    await expect(await getFinalDoubleChargesRow()).toContainText('1');
    await expect(getNodeLabel(conclave, 'b1')).toContainText('charges');

    await conclave.button('Settings').click();
    const section = dialog.getByRole('region', { name: 'What the leader does' });
    await expect(section.getByRole('combobox', { name: 'Workload' })).toHaveValue('payments');
    await expect(section).toContainText('u1, b1, d1');
    const fence = section.getByRole('combobox', { name: 'Fencing tokens checked by' });
    await expect(fence).toHaveAccessibleDescription(/Which service checks fencing tokens/);
    await fence.selectOption({ label: 'the bank' });
    await section.getByRole('textbox', { name: 'Number of customers' }).fill('99');
    await expect(dialog.getByRole('status').last()).toHaveText(
      'Fix this first: Number of customers',
    );
    await section.getByRole('textbox', { name: 'Number of customers' }).fill('1');
    await dialog.getByRole('button', { name: 'Apply and restart' }).click();
    await expect(dialog).toHaveCount(0);
    const fenced = { kind: 'payments', customers: 1, fence: 'bank' };
    await expect.poll(workload).toEqual(fenced);
    await expect(await getFinalDoubleChargesRow()).toContainText('0');
    await page.keyboard.press('Escape');

    await conclave.button('Settings').click();
    await section.getByRole('combobox', { name: 'Workload' }).selectOption({ label: 'None' });
    await dialog.getByRole('button', { name: 'Apply and restart' }).click();
    await expect(conclave.nodes).toHaveCount(3);
    await expect.poll(workload).toBeUndefined();
    await page.keyboard.press('u');
    await expect.poll(workload).toEqual(fenced);
    await expect(conclave.nodes).toHaveCount(6);
  },
);

test(
  "the elected leader survives a crash of the service's leader, and is replaced when it crashes itself",
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const scenario = {
      v: 2,
      algorithm: 'etcd',
      nodes: 5,
      seed: '3',
      ...getCoordinationServiceTestSettings('etcd'),
    } as const;
    const steady = await findFirstMatchingMoment(
      scenario,
      ({ us, world }) => us > 4_000_000 && world.leaderships.length === 1,
    );
    await conclave.open(steady.fragment);
    const first = await conclave.leader();
    await page.keyboard.press('Control+k');
    await expect(conclave.dialog.getByRole('combobox')).toBeFocused();
    await page.keyboard.type('crash service leader');
    const line = conclave.dialog.getByRole('option', { selected: true });
    await expect(line).toHaveText(/^Crash the service’s leader \(s\d\)/);
    await page.keyboard.press('Enter');
    await expect
      .poll(() => conclave.getUserCommands())
      .toMatchObject([{ do: 'crash', node: 'store-leader' }]);
    const storeLeaders = conclave.stage.getByRole('button', { name: /^s\d: Raft leader/ });
    await expect(storeLeaders).toHaveCount(0);
    await conclave.expectLeader(first);
    // Playback does not pause when the service's servers elect their own leader, so let it play
    // past that election.
    await page.keyboard.press('Space');
    await expect(storeLeaders).toHaveCount(1);
    await conclave.pause();
    await conclave.expectLeader(first);

    await page.keyboard.press('c');
    await expect(conclave.node(first)).toHaveAccessibleName(`${first}: crashed`);
    await expect(storeLeaders).toHaveCount(1);
    await page.keyboard.press('n');
    await expect(conclave.leaders).toHaveCount(1);
    expect(await conclave.leader()).not.toBe(first);
  },
);
