/**
 * Tests that playback pauses exactly at a breakpoint at any speed, and that the caption gives the
 * reason.
 */
import AxeBuilder from '@axe-core/playwright';
import type { Locator } from 'playwright/test';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { createShareLink, findFirstMatchingMoment } from '../support/runMomentShareLinks';
import type { Scenario } from '../../src/scenario/types';

const CRASH: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  seed: '3',
  commands: [{ atMs: 1200, do: 'crash', node: 'leader' }],
};

async function openBreakpointsDialog(conclave: ConclavePage): Promise<Locator> {
  await conclave.page.keyboard.press('b');
  const dialog = conclave.page.getByRole('dialog', { name: 'Breakpoints and loop' });
  await expect(dialog).toBeVisible();
  return dialog;
}

/** Opens the scenario paused after its first event. */
async function openAtStart(conclave: ConclavePage, scenario: Scenario): Promise<void> {
  const { hash } = await findFirstMatchingMoment(scenario, ({ events }) => events === 1);
  await conclave.open(await createShareLink(scenario, { event: 1, hash }));
  await conclave.expectPlaying(false);
}

test('pauses each time a leader is established, at the highest speed', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await openAtStart(conclave, CRASH);
  const dialog = await openBreakpointsDialog(conclave);
  await dialog.getByRole('checkbox', { name: 'a node becomes the leader' }).check();
  await dialog.getByRole('button', { name: 'Close' }).click();
  await expect(dialog).toHaveCount(0);
  for (let step = 0; step < 16; step++) await page.keyboard.press('+');
  await expect(conclave.speed).toHaveText('Speed: 100× faster');

  const first = await findFirstMatchingMoment(CRASH, ({ world }) => world.leaderships.length === 1);
  await page.keyboard.press('Space');
  await expect(conclave.caption).toContainText(
    'Paused at a breakpoint: a node becomes the leader.',
  );
  await conclave.expectPlaying(false);
  await conclave.expectMs(first.us);
  await expect.poll(() => conclave.getLinkInUrl()?.at?.event).toBe(first.event);

  const second = await findFirstMatchingMoment(
    CRASH,
    ({ us, world }) => us > 1_200_000 && world.leaderships.length === 1,
  );
  await page.keyboard.press('Space');
  await conclave.expectMs(second.us);
  await expect(conclave.caption).toContainText(
    'Paused at a breakpoint: a node becomes the leader.',
  );
  await page.keyboard.press('.');
  await expect(conclave.caption).not.toContainText('Paused at a breakpoint');
});

test(
  'pauses on a vote and on a message delivery, until the breakpoints are removed',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await openAtStart(conclave, CRASH);
    const dialog = await openBreakpointsDialog(conclave);
    const add = async (who: string, what: string): Promise<void> => {
      await dialog.getByRole('combobox', { name: 'Node' }).selectOption(who);
      await dialog.getByRole('combobox', { name: 'Condition' }).selectOption(what);
      await dialog.getByRole('button', { name: 'Add' }).click();
    };
    await add('n2', 'grants a vote or a promise');
    const votes = dialog.getByRole('checkbox', { name: 'n2 grants a vote or a promise' });
    await expect(votes).toBeChecked();
    const vote = await findFirstMatchingMoment(CRASH, ({ flights }) =>
      flights().some(
        ({ from, message }) => from === 'n2' && (message as { granted?: boolean }).granted === true,
      ),
    );
    await conclave.button('Play').click();
    await conclave.expectMs(vote.us);
    await expect(conclave.caption).toContainText(
      'Paused at a breakpoint: n2 grants a vote or a promise.',
    );

    await votes.uncheck();
    await add('any node', 'receives RequestVoteReply');
    await conclave.button('Play').click();
    await expect(conclave.caption).toContainText(
      'Paused at a breakpoint: RequestVoteReply is delivered.',
    );
    await expect.poll(() => conclave.ms()).toBeGreaterThan(vote.us / 1000);

    const removeButtons = dialog.getByRole('button', { name: /^Remove breakpoint:/ });
    await expect(removeButtons).toHaveCount(2);
    await removeButtons.first().click();
    await removeButtons.first().click();
    await expect(removeButtons).toHaveCount(0);
    const at = await conclave.ms();
    await conclave.button('Play').click();
    await expect.poll(() => conclave.ms()).toBeGreaterThan(at + 60);
    await conclave.expectPlaying(true);
  },
);

test(
  'pauses on a property violation, and offers no vote breakpoint for Bully',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await openAtStart(conclave, {
      v: 2,
      algorithm: 'bully',
      nodes: 5,
      seed: '3',
      commands: [{ atMs: 1500, do: 'partition', groups: [['n4', 'n5'], ['rest']] }],
    });
    const dialog = await openBreakpointsDialog(conclave);
    await expect(dialog.getByRole('option', { name: /grants/ })).toHaveCount(0);
    await expect(dialog.getByRole('option', { name: 'receives COORDINATOR' })).toHaveCount(1);
    await dialog.getByRole('checkbox', { name: 'a property is violated' }).check();
    const { violations } = await new AxeBuilder({ page }).include('[role=dialog]').analyze();
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(dialog).toHaveCount(0);
    for (let step = 0; step < 16; step++) await page.keyboard.press('+');
    await page.keyboard.press('Space');
    await expect(conclave.caption).toContainText(
      'Paused at a breakpoint: a property is violated.',
      {
        timeout: 20_000,
      },
    );
    await conclave.expectPlaying(false);
  },
);
