/** Tests the Node panel: variables and their changes, timers, the inbox and what happens next. */
import type { Locator, Page } from 'playwright/test';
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

async function openNode(page: Page, fragment: string): Promise<ConclavePage> {
  const conclave = new ConclavePage(page);
  await conclave.open(fragment);
  await conclave.openPanel('Node');
  return conclave;
}

function getVariableRow(page: Page, name: string): Locator {
  return page
    .getByRole('table', { name: 'Variables' })
    .getByRole('row')
    .filter({ has: page.getByRole('button', { name, exact: true }) });
}

test('shows and announces the old and new values that an event changed', async ({ page }) => {
  const candidacy = await findFirstMatchingStep(
    CRASH,
    (step) => step.event.us > 1_200_000 && hasStepAppliedRule(step, 'E1'),
  );
  const node = candidacy.step.node ?? '';
  await openNode(page, candidacy.fragment);
  // With no selection and no leader, the panel shows the node that handled the event.
  await expect(page.getByRole('combobox', { name: 'Node', exact: true })).toHaveValue(node);
  const body = page.getByRole('tabpanel', { name: 'Node' });
  await expect(body).toContainText(
    'Changed in this event: currentTerm, votedFor, role, leaderHint, votes.',
  );
  await expect(getVariableRow(page, 'currentTerm')).toContainText('was 1');
  await expect(getVariableRow(page, 'currentTerm')).toContainText('is now 2');
  await expect(getVariableRow(page, 'commitIndex')).not.toContainText('was');
  await expect(page.getByRole('status').filter({ hasText: 'changed:' })).toContainText(
    `${node} changed: currentTerm from 1 to 2; votedFor from n3 to ${node}; role from follower to candidate`,
  );
  await expect(
    body.getByRole('rowheader', { name: 'Persistent state (survives a crash)' }),
  ).toBeVisible();

  // If the selected node did not handle the current event, the panel links to the last event that
  // it did handle.
  await page
    .getByRole('combobox', { name: 'Node', exact: true })
    .selectOption(node === 'n1' ? 'n2' : 'n1');
  await expect(body).toContainText(/last event did not change|Changed in the node’s last event/);
  await body.getByRole('button', { name: /^Event \d+ at / }).click();
  await expect(body).toContainText(/This event did not change|Changed in this event/);
});

test("a variable's description toggles by keyboard", FULL, async ({ page }) => {
  const candidacy = await findFirstMatchingStep(CRASH, (step) => hasStepAppliedRule(step, 'E1'));
  await openNode(page, candidacy.fragment);
  const name = getVariableRow(page, 'votedFor').getByRole('button');
  await name.focus();
  await page.keyboard.press('Enter');
  await expect(name).toHaveAttribute('aria-expanded', 'true');
  await expect(page.getByText('The candidate this node voted for')).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(page.getByText('The candidate this node voted for')).toHaveCount(0);
});

test("correctly predicts the node's next step", async ({ page }) => {
  const candidacy = await findFirstMatchingStep(
    CRASH,
    (step) => step.event.us > 1_200_000 && hasStepAppliedRule(step, 'E1'),
  );
  const node = candidacy.step.node ?? '';
  const conclave = await openNode(page, candidacy.fragment);
  await page.getByRole('combobox', { name: 'Node', exact: true }).selectOption(node);
  await conclave.button('Previous event').click();
  const next = page.getByRole('tabpanel').locator('section', {
    has: page.getByRole('heading', { name: 'What happens next' }),
  });
  await expect(next).toContainText(
    /The next timer \(election time(r|out)\) fires in [\d.]+ ms, unless/,
  );
  // The panel's prediction of the node's next step also names the protocol rule that will apply.
  await expect(next).toContainText('E1');
  await expect(next).toContainText('become candidate');
  await conclave.button('Next event').click();
  await expect(getVariableRow(page, 'role')).toContainText('candidate');
});

test(
  "shows timers on the node's local clock, and lists queued messages",
  FULL,
  async ({ page }) => {
    const slow: Scenario = {
      ...CRASH,
      commands: [
        { atMs: 600, do: 'clock', node: 'n1', ppm: 100_000 },
        { atMs: 1000, do: 'pause', node: 'n2', forMs: 1000 },
      ],
    };
    const later = await findFirstMatchingStep(slow, ({ event }) => event.us > 1_400_000);
    await openNode(page, later.fragment);
    const body = page.getByRole('tabpanel');
    await page.getByRole('combobox', { name: 'Node', exact: true }).selectOption('n1');
    await expect(body.getByRole('heading', { name: 'Timers (local clock)' })).toBeVisible();
    await expect(body).toContainText('runs 10% fast');
    await expect(body).toContainText(/[\d.]+ ms of [\d.]+ ms left/);
    await page.getByRole('combobox', { name: 'Node', exact: true }).selectOption('n2');
    await expect(body).toContainText(
      'The node is paused. Incoming messages are queued until it resumes.',
    );
    await expect(body).toContainText(/\d+ (item is|items are) queued:/);
    await expect(body.getByRole('listitem').first()).toHaveText(
      /^(AppendEntries|RequestVote)\S* from n\d$/,
    );
  },
);

test('a crashed node shows its persistent state', FULL, async ({ page }) => {
  const down = await findFirstMatchingStep(CRASH, ({ event }) => event.us > 1_300_000);
  await openNode(page, down.fragment);
  await page.getByRole('combobox', { name: 'Node', exact: true }).selectOption('n3');
  const body = page.getByRole('tabpanel');
  await expect(body).toContainText('This node is down. Only its persistent state remains.');
  await expect(getVariableRow(page, 'currentTerm')).toContainText('1');
  await expect(body).toContainText('The node does nothing until it is restarted.');
});
