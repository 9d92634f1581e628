/**
 * Tests the Why panel: the applied rule, the values of its conditions, the event's cause and
 * stepping through rules.
 */
import type { Scenario } from '../../src/scenario/types';
import { openRaftRun, openRun, RAFT_FAILOVER } from '../support/openRun';
import { stopClock } from '../support/pageClock';
import { WhyPanel } from '../support/panelPageObjects';
import { PlaybackControls } from '../support/playbackPageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { findFirstMatchingStep, hasStepAppliedRule } from '../support/shareLinkToMatchingStep';

/** Two nodes time out simultaneously, so one of their vote requests is rejected. */
const SPLIT_VOTE: Scenario = {
  ...RAFT_FAILOVER,
  commands: [
    { atMs: 1200, do: 'timeout', node: 'n1' },
    { atMs: 1200, do: 'timeout', node: 'n2' },
  ],
};

test('explains a vote by its rule, its conditions and its causes', FULL, async ({ page }) => {
  const vote = await findFirstMatchingStep(
    RAFT_FAILOVER,
    (step) => step.event.us > 1_200_000 && hasStepAppliedRule(step, 'RV4'),
  );
  const conclave = await openRun(page, vote.fragment);
  const why = await new WhyPanel(conclave).open();

  await test.step('the applied rule and the conditions that were evaluated', async () => {
    await expect(why.stepper).toContainText(`Event ${vote.event} at`);
    expect(await conclave.event(), 'the clock agrees').toBe(vote.event);
    await expect(why.currentRule).toContainText('RV4');
    await expect(why.currentRule).toBeInViewport();
    await expect(why.conditions('RV4'), 'an else branch has no conditions').toHaveCount(0);
    await expect(why.conditions('RV2')).toHaveText(/^false: .* < .*: \(0, 0\) = \(0, 0\)$/);
    await expect(why.conditions('T1')).toHaveText('true: message.term > currentTerm: 2 > 1');
    await expect(why.conditions('RV1')).toHaveText('false: message.term < currentTerm: 2 = 2');
    await expect(why.conditions('RV3')).toHaveText('false: votedFor is another server: none');
    await expect(why.conditions('AE1'), 'this rule was not evaluated').toHaveCount(0);
    expect(await why.countFontSizes()).toBeLessThanOrEqual(3);
  });

  await test.step('step through rules and across events by keyboard', async () => {
    await expect(why.stepper).toContainText('Rule RV4 (2 of 2)');
    await why.previousRule.press('Enter');
    await expect(why.stepper).toContainText('Rule T1 (1 of 2)');
    await expect(why.currentRule).toContainText('T1');
    await expect(why.stepper).toContainText(`Event ${vote.event} at`);
    await page.keyboard.press('Enter');
    await expect(why.stepper).toContainText('Rule E2 (2 of 2)');
    await expect(why.stepper).toContainText(`Event ${vote.event - 1} at`);
    await why.nextRule.focus();
    for (const rule of ['T1 (1 of 2)', 'RV4 (2 of 2)']) {
      await page.keyboard.press('Enter');
      await expect(why.stepper).toContainText(`Rule ${rule}`);
    }
    await expect(why.stepper).toContainText(`Event ${vote.event} at`);
    await conclave.expectEventInUrl(vote.event);
  });

  await test.step('go from a message to its send, and from a timer to where it was set', async () => {
    await expect(why.body).toContainText(
      `Triggered by RequestVote from ${vote.step.from}, sent at`,
    );
    await why.cause.click();
    await expect(why.currentRule).toContainText('E1');
    await expect(why.body).toContainText('Triggered by a timer (election timer), set at');
    await why.cause.click();
    // The node's election timer was set when the node last heard from its leader.
    await expect(why.currentRule).toContainText('AE3');
  });
});

test('explains a rejected vote, and has no rule before the first event', FULL, async ({ page }) => {
  const rejection = await findFirstMatchingStep(
    SPLIT_VOTE,
    (step) => hasStepAppliedRule(step, 'RV3') && step.node !== 'n1',
  );
  const conclave = await openRun(page, rejection.fragment);
  const why = await new WhyPanel(conclave).open();
  await expect(why.currentRule).toContainText('RV3');
  await expect(why.conditions('RV3')).toContainText(/true: votedFor is another server: n\d/);
  await expect(why.conditions('RV2'), 'the later rules were not evaluated').toHaveCount(0);

  const { previousEvent } = new PlaybackControls(conclave);
  await conclave.leaderBar.press('Home');
  await conclave.expectMs(0);
  for (let event = await conclave.event(); event > 0; event--) await previousEvent.click();
  await expect(previousEvent).toBeDisabled();
  await expect(why.body).toContainText('Nothing has happened yet.');
  await expect(why.currentRule).toHaveCount(0);
});

test.describe('at normal speed', () => {
  test.use({ speedFactor: 1, isolatedContext: true });

  test('updates at most four times per second during playback', FULL, async ({ page }) => {
    await page.clock.install();
    const conclave = await openRaftRun(page, 'rest');
    const why = await new WhyPanel(conclave).open();
    await stopClock(page);
    // At this speed, almost every frame has a new event.
    await new PlaybackControls(conclave).chooseSpeed('Real time');
    await conclave.play();
    const updates = await why.countUpdates();
    await page.clock.runFor(2000);
    const { count } = await updates.jsonValue();
    expect(count).toBeGreaterThan(0);
    expect(count).toBeLessThanOrEqual(9);
  });
});
