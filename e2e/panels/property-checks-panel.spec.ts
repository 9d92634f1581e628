/**
 * Tests the Checks panel: properties that hold, violations and their location, and the note about
 * two leaders.
 */
import type { Page } from 'playwright/test';
import { scenarios } from '../../src/algorithms/bully/scenarios';
import type { Scenario } from '../../src/scenario/types';
import { ConclavePage } from '../support/conclavePageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { findFirstMatchingStep } from '../support/shareLinkToMatchingStep';
import { expect, FULL, test } from '../support/playwrightFixtures';

async function openChecks(page: Page, fragment: string): Promise<ConclavePage> {
  const conclave = new ConclavePage(page);
  await conclave.open(fragment);
  await conclave.openPanel('Checks');
  return conclave;
}

function getSection(page: Page, title: string | RegExp) {
  return page.getByRole('tabpanel').locator('section', {
    has: page.getByRole('heading', { name: title, exact: true }),
  });
}

test(
  'lists every property as holding, with its assumptions, in a steady run',
  FULL,
  async ({ page }) => {
    await openChecks(page, (await findMomentInClusterState('rest', 'raft', 5)).fragment);
    const holds = getSection(page, 'Safety');
    await expect(holds).toContainText(
      'Election Safety: at most one leader is elected in each term.',
    );
    await expect(holds).toContainText(/Assumptions: No disk is/);
    await expect(getSection(page, 'Liveness')).toContainText('R11');
    await expect(getSection(page, 'Message complexity')).toContainText('R13');
    await expect(page.getByRole('tabpanel').getByText(/^E\d+$/), 'self-checks').toHaveCount(0);
    await expect(getSection(page, /violation/)).toHaveCount(0);
    await expect(page.getByRole('tabpanel')).toContainText('Checked after every event up to');
  },
);

test('mentions a stale leader even though no property is violated', async ({ page }) => {
  await openChecks(page, (await findMomentInClusterState('two-leaders', 'raft', 5)).fragment);
  const body = page.getByRole('tabpanel');
  await expect(body).toContainText(/n\d believes it is still the leader/);
  await expect(body).toContainText('The checks below show whether the algorithm allows this.');
  await expect(getSection(page, 'Safety')).toContainText(
    'Election Safety: at most one leader is elected in each term.',
  );
});

test('lists violations first, with the reason and a link to the event', async ({ page }) => {
  const preset = scenarios.find(({ id }) => id === 'two-leaders');
  const scenario = preset?.scenario as unknown as Scenario;
  const late = await findFirstMatchingStep(scenario, ({ event }) => event.us > 4_500_000);
  const conclave = await openChecks(page, late.fragment);
  const body = page.getByRole('tabpanel');
  const violations = getSection(page, /^Safety: \d+ expected violation/);
  await expect(violations).toBeVisible();
  await expect(violations).toContainText('neither is aware of the other');
  await expect(body.getByRole('heading').first()).toHaveText(/^Safety: \d+ expected violation/);
  await expect(violations).toContainText('the network was partitioned');
  const go = violations.getByRole('button', { name: /^Go to the violation at / }).first();
  const ms = Number(/([\d,.]+) ms/.exec((await go.textContent()) ?? '')?.[1]?.replaceAll(',', ''));
  await go.focus();
  await page.keyboard.press('Enter');
  await conclave.expectMs(ms * 1000);
});

test('a difference from the real system is announced and listed', FULL, async ({ page }) => {
  const scenario: Scenario = {
    v: 2,
    algorithm: 'consul',
    nodes: 2,
    params: { replicas: 3 },
    commands: [
      { atMs: 20_000, do: 'set', disk: { node: 'store-leader', stuck: true } },
      { atMs: 21_000, do: 'act', node: 'leader', action: 'release' },
    ],
    untilMs: 40_000,
  };
  const { fragment } = await findFirstMatchingStep(scenario, ({ event }) => event.us > 25_000_000);
  const conclave = new ConclavePage(page);
  await conclave.open(fragment);
  await expect(conclave.notices).toContainText(
    'a Raft leader with a stalled disk keeps its leadership',
  );
  await conclave.openPanel('Checks');
  await expect(page.getByRole('tabpanel')).toContainText(
    'a Raft leader with a stalled disk keeps its leadership',
  );
});
