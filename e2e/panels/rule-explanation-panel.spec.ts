/**
 * Tests the Why panel: the applied rule, the values of its conditions, the event's cause and
 * stepping through rules.
 */
import type { Page } from 'playwright/test';
import type { Scenario } from '../../src/scenario/types';
import { ConclavePage } from '../support/conclavePageObject';
import { hasStepAppliedRule, findFirstMatchingStep } from '../support/shareLinkToMatchingStep';
import { expect, FULL, test } from '../support/playwrightFixtures';

const CRASH: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  seed: '3',
  commands: [{ atMs: 1200, do: 'crash', node: 'leader' }],
};
/** Two nodes time out simultaneously, so one of their vote requests is rejected. */
const SPLIT: Scenario = {
  ...CRASH,
  commands: [
    { atMs: 1200, do: 'timeout', node: 'n1' },
    { atMs: 1200, do: 'timeout', node: 'n2' },
  ],
};

async function openWhy(page: Page, fragment: string): Promise<ConclavePage> {
  const conclave = new ConclavePage(page);
  await conclave.open(fragment);
  await conclave.openPanel('Why');
  await expect(page.getByRole('tabpanel', { name: 'Why' })).toBeVisible();
  return conclave;
}

function getCurrentRule(page: Page) {
  return page.getByRole('tabpanel').locator('[aria-current=step]');
}

function getConditions(page: Page, rule: string) {
  return page.getByRole('list', { name: `Conditions for ${rule}` });
}

test('highlights the rule that granted a vote, and shows which other conditions were false', async ({
  page,
}) => {
  const vote = await findFirstMatchingStep(
    CRASH,
    (step) => step.event.us > 1_200_000 && hasStepAppliedRule(step, 'RV4'),
  );
  await openWhy(page, vote.fragment);
  await expect(getCurrentRule(page)).toContainText('RV4');
  await expect(getCurrentRule(page)).toBeInViewport();
  // Rule RV4 is the "else" branch, so it has no conditions of its own.
  await expect(getConditions(page, 'RV4')).toHaveCount(0);
  await expect(getConditions(page, 'RV2')).toHaveText(/^false: .* < .*: \(0, 0\) = \(0, 0\)$/);
  await expect(getConditions(page, 'T1')).toHaveText('true: message.term > currentTerm: 2 > 1');
  await expect(getConditions(page, 'RV1')).toHaveText('false: message.term < currentTerm: 2 = 2');
  await expect(getConditions(page, 'RV3')).toHaveText('false: votedFor is another server: none');
  // Rules that were never evaluated show no conditions.
  await expect(getConditions(page, 'AE1')).toHaveCount(0);
  expect(await countFontSizes(page)).toBeLessThanOrEqual(3);
});

test('a rejected vote shows which node already has the vote', FULL, async ({ page }) => {
  const rejection = await findFirstMatchingStep(
    SPLIT,
    (step) => hasStepAppliedRule(step, 'RV3') && step.node !== 'n1',
  );
  await openWhy(page, rejection.fragment);
  await expect(getCurrentRule(page)).toContainText('RV3');
  await expect(getConditions(page, 'RV3')).toContainText(/true: votedFor is another server: n\d/);
  // The remaining rules were never evaluated.
  await expect(getConditions(page, 'RV2')).toHaveCount(0);
  await expect(page.getByRole('tabpanel')).toContainText(/voted|vote/);
});

test('steps through rules and across events by keyboard', async ({ page }) => {
  const vote = await findFirstMatchingStep(
    CRASH,
    (step) => step.event.us > 1_200_000 && hasStepAppliedRule(step, 'RV4'),
  );
  const conclave = await openWhy(page, vote.fragment);
  const steps = page.getByRole('group', { name: 'Step through the rules' });
  await expect(steps).toContainText('Rule RV4 (2 of 2)');
  await steps.getByRole('button', { name: 'Previous rule' }).focus();
  await page.keyboard.press('Enter');
  await expect(steps).toContainText('Rule T1 (1 of 2)');
  await expect(getCurrentRule(page)).toContainText('T1');
  await expect(steps).toContainText(`Event ${vote.number + 1} at`);

  await page.keyboard.press('Enter');
  await expect(steps).toContainText('Rule E2 (2 of 2)');
  await expect(steps).toContainText(`Event ${vote.number} at`);
  await steps.getByRole('button', { name: 'Next rule' }).focus();
  for (const rule of ['T1 (1 of 2)', 'RV4 (2 of 2)']) {
    await page.keyboard.press('Enter');
    await expect(steps).toContainText(`Rule ${rule}`);
  }
  await expect(steps).toContainText(`Event ${vote.number + 1} at`);
  await expect.poll(() => conclave.getLinkInUrl()?.at?.event).toBe(vote.number + 1);
});

test(
  'links from a message to its send, and from a timer to where it was set',
  FULL,
  async ({ page }) => {
    const vote = await findFirstMatchingStep(
      CRASH,
      (step) => step.event.us > 1_200_000 && hasStepAppliedRule(step, 'RV4'),
    );
    await openWhy(page, vote.fragment);
    const body = page.getByRole('tabpanel');
    await expect(body).toContainText(`Triggered by RequestVote from ${vote.step.from}, sent at`);
    await body.getByRole('button', { name: /^sent at / }).click();
    await expect(getCurrentRule(page)).toContainText('E1');
    await expect(body).toContainText('Triggered by a timer (election timer), set at');
    await body.getByRole('button', { name: /^set at / }).click();
    // The node's election timer was set when the node last heard from its leader.
    await expect(getCurrentRule(page)).toContainText('AE3');
  },
);

test('updates at most four times per second during playback', FULL, async ({ page }) => {
  const conclave = await openWhy(page, '');
  const play = conclave.button('Play');
  if (await play.isVisible()) await play.click();
  const changes = await page.evaluate(async () => {
    const step = document.querySelector('[role=tabpanel] [role=group]');
    let count = 0;
    const watch = new MutationObserver(() => count++);
    watch.observe(step as Element, { subtree: true, characterData: true, childList: true });
    await new Promise((done) => window.setTimeout(done, 2000));
    watch.disconnect();
    return count;
  });
  expect(changes).toBeLessThanOrEqual(9);
});

test('says that nothing has happened before the first event', FULL, async ({ page }) => {
  const conclave = await openWhy(page, '');
  await conclave.pause();
  const back = conclave.button('Previous event');
  while ((await back.getAttribute('aria-disabled')) !== 'true') {
    await conclave.leaderBar.focus();
    await page.keyboard.press('Home');
    for (let event = 0; event < 5; event++) await back.click();
  }
  await expect(page.getByRole('tabpanel')).toContainText('Nothing has happened yet.');
  await expect(getCurrentRule(page)).toHaveCount(0);
});

/** Counts the distinct font sizes in the panel. */
async function countFontSizes(page: Page): Promise<number> {
  return page.getByRole('tabpanel').evaluate((body) => {
    const sizes = new Set<string>();
    for (const element of body.querySelectorAll('*')) {
      const hasText = [...element.childNodes].some(
        (node) => node.nodeType === Node.TEXT_NODE && node.textContent?.trim() !== '',
      );
      if (hasText) sizes.add(getComputedStyle(element).fontSize);
    }
    return sizes.size;
  });
}
