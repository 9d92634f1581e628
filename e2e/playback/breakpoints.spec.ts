/**
 * Tests that playback pauses exactly at a breakpoint at any speed, and that the caption gives the
 * reason.
 */
import type { Page } from 'playwright/test';
import type { Scenario } from '../../src/scenario/types';
import { findAxeViolations } from '../support/axeChecks';
import type { ConclavePage } from '../support/conclavePageObject';
import { pressRepeatedly } from '../support/gestures';
import { openRun, RAFT_FAILOVER } from '../support/openRun';
import { BreakpointsDialog, PlaybackControls } from '../support/playbackPageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';

/** Opens the scenario paused after an event, with the Breakpoints dialog. */
async function openPaused(
  page: Page,
  scenario: Scenario,
  event = 1,
): Promise<{ conclave: ConclavePage; breakpoints: BreakpointsDialog }> {
  const { fragment } = await findFirstMatchingMoment(scenario, ({ events }) => events === event);
  const conclave = await openRun(page, fragment);
  await conclave.expectPlaying(false);
  const breakpoints = new BreakpointsDialog(conclave);
  await breakpoints.open();
  return { conclave, breakpoints };
}

async function expectPausedBecause(conclave: ConclavePage, reason: string): Promise<void> {
  await expect(conclave.caption).toContainText(`Paused at a breakpoint: ${reason}.`);
  await conclave.expectPlaying(false);
}

test('pauses each time a leader is established, at the highest speed', FULL, async ({ page }) => {
  const { conclave, breakpoints } = await openPaused(page, RAFT_FAILOVER);
  await breakpoints.breakpoint('a node becomes the leader').check();
  await conclave.closeDialog();
  await pressRepeatedly(page, '+', 16);
  await new PlaybackControls(conclave).expectSpeed('100× faster');
  for (const afterUs of [0, 1_200_000]) {
    const elected = await findFirstMatchingMoment(
      RAFT_FAILOVER,
      ({ us, world }) => us > afterUs && world.leaderships.length === 1,
    );
    await page.keyboard.press('Space');
    await conclave.expectMs(elected.us);
    await expectPausedBecause(conclave, 'a node becomes the leader');
    await conclave.expectEventInUrl(elected.event);
  }
  await page.keyboard.press('.');
  await expect(conclave.caption).not.toContainText('Paused at a breakpoint');
});

test(
  'pauses on a vote and on a message delivery, until the breakpoints are removed',
  FULL,
  async ({ page }) => {
    const vote = await findFirstMatchingMoment(RAFT_FAILOVER, ({ flights }) =>
      flights().some(({ from, message }) => from === 'n2' && message['granted'] === true),
    );
    const { conclave, breakpoints } = await openPaused(page, RAFT_FAILOVER, vote.event - 3);
    await breakpoints.add('n2', 'grants a vote or a promise');
    const votes = breakpoints.breakpoint('n2 grants a vote or a promise');
    await expect(votes).toBeChecked();
    await conclave.play();
    await conclave.expectMs(vote.us);
    await expectPausedBecause(conclave, 'n2 grants a vote or a promise');

    await votes.uncheck();
    await breakpoints.add('any node', 'receives RequestVoteReply');
    await conclave.play();
    await expectPausedBecause(conclave, 'RequestVoteReply is delivered');
    await expect.poll(() => conclave.ms()).toBeGreaterThan(vote.us / 1000);

    await expect(breakpoints.removeButtons).toHaveCount(2);
    await breakpoints.removeButtons.first().click();
    await breakpoints.removeButtons.first().click();
    await expect(breakpoints.removeButtons).toHaveCount(0);
    const ms = await conclave.ms();
    await new PlaybackControls(conclave).chooseSpeed('Real time');
    await conclave.play();
    await expect.poll(() => conclave.ms()).toBeGreaterThan(ms + 60);
    await conclave.expectPlaying(true);
  },
);

test(
  'pauses on a property violation, and offers no vote breakpoint for Bully',
  FULL,
  async ({ page }) => {
    const { conclave, breakpoints } = await openPaused(page, {
      v: 2,
      algorithm: 'bully',
      nodes: 5,
      seed: '3',
      commands: [{ atMs: 1500, do: 'partition', groups: [['n4', 'n5'], ['rest']] }],
    });
    const conditions = await breakpoints.listConditions();
    expect(conditions.filter((one) => one.includes('grants'))).toEqual([]);
    expect(conditions.filter((one) => one.includes('receives COORDINATOR'))).toHaveLength(1);
    await breakpoints.breakpoint('a property is violated').check();
    expect(await findAxeViolations(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(breakpoints.dialog).toHaveCount(0);
    await pressRepeatedly(page, '+', 16);
    await page.keyboard.press('Space');
    await expectPausedBecause(conclave, 'a property is violated');
  },
);
