/** Tests "Try to break it" and the panel that explains a violation. */
import type { Scenario } from '../../src/scenario/types';
import { ConclavePage } from '../support/conclavePageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { createShareLink } from '../support/runMomentShareLinks';

const RAFT: Scenario = { v: 2, algorithm: 'raft', nodes: 3, seed: '1' };

test(
  'finds the counterexample of a switch in one click, and explains it after a reload',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open(await createShareLink(RAFT));
    await conclave.chooseFromMenu('What if?');
    await conclave
      .button('Find a counterexample What if a follower can vote twice in one term?')
      .click();
    const heading = page.getByRole('heading', { name: /were both elected leader in term/ });
    await expect(heading).toBeVisible({ timeout: 20_000 });
    await expect(conclave.details).toContainText('With the correct rule: A server votes once');
    await page.getByText('Pseudocode of the changed rule (RV3)').click();
    await expect(page.getByRole('insertion')).toContainText('unless this server is a follower');
    await conclave.expectPlaying(false);
    const violationEvent = await conclave.event();

    const secondVote = conclave.details.getByRole('button', { name: /has already voted for/ });
    await secondVote.click();
    await expect.poll(() => conclave.event()).toBeLessThan(violationEvent);
    await conclave.waitForUrlPosition();
    await page.reload();
    await expect(heading).toBeVisible();
    await expect(secondVote).toHaveAttribute('aria-current', 'step');

    await conclave.button('Compare with the correct algorithm').last().click();
    const [buggy, correct] = [0, 1].map((index) => page.locator('.compare__head').nth(index));
    await expect(buggy!).toContainText(/R1 is violated.* were both elected/);
    await expect(correct!).toContainText('R1 holds');
    await page.getByRole('button', { name: /^Exit/ }).click();
    await expect(heading).toBeVisible();
  },
);

test(
  'names the broken assumption, numbers the steps in the timeline and undoes',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await page.setViewportSize({ width: 1366, height: 768 });
    await conclave.open(await createShareLink({ ...RAFT, algorithm: 'bully' }));
    await conclave.openPanel('Checks');
    await conclave.button('Try to break it').click();
    await page.getByRole('radio', { name: /^Two coordinators never coexist/ }).check();
    for (const box of await conclave.dialog.getByRole('checkbox').all()) await box.uncheck();
    await page.getByRole('checkbox', { name: 'Network partition' }).check();
    await conclave.button('Find a counterexample').click();
    await expect(conclave.details).toContainText('Expected violation', { timeout: 30_000 });
    await expect(page.locator('canvas[data-steps]')).toHaveAttribute('data-steps', /^[1-9]/);

    await conclave.button('Checks').click();
    await expect(page.locator('canvas[data-steps]')).toHaveAttribute('data-steps', '0');
    await conclave.button('How did this happen?').first().click();
    await expect(conclave.details.getByRole('listitem').first()).toBeVisible();
    await page.keyboard.press('Control+z');
    await expect(page.getByRole('tab', { name: 'Overview' })).toBeVisible();
  },
);

test(
  'says that finding nothing is not a proof, searches longer and cancels',
  FULL,
  async ({ page }) => {
    test.slow();
    const conclave = new ConclavePage(page);
    await conclave.open(
      await createShareLink({ ...RAFT, algorithm: 'ring', network: { fifo: true } }),
    );
    await conclave.chooseFromMenu('Try to break it');
    await page.getByRole('radio', { name: /G2$/ }).check();
    for (const box of await conclave.dialog.getByRole('checkbox').all()) await box.uncheck();
    await conclave.button('Find a counterexample').click();
    const status = conclave.dialog.getByRole('status').first();
    await expect(status).toContainText('No violation found in 3,000 runs.', { timeout: 40_000 });
    await expect(status).toContainText('Number of nodes tried: 3.');
    await expect(status).toContainText('No faults were allowed.');
    await expect(status).toContainText('This is not a proof.');

    await conclave.button('Search longer').click();
    await expect(conclave.dialog).toContainText('of 30,000 runs');
    await conclave.button('Cancel').click();
    await expect(status).toContainText(/Canceled after [\d,]+ runs/);
    await expect.poll(() => page.workers().length).toBe(0);
  },
);
