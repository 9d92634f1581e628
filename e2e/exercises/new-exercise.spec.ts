/** Tests the "New exercise" form: textbook questions from the first screen, errors, and the log grid. */
import type { Locator, Page } from 'playwright/test';
import { ConclavePage } from '../support/conclavePageObject';
import { chooseAlgorithm, getAlgorithmPicker } from '../support/algorithmPicker';
import { countUserActions } from '../support/countUserActions';
import { expect, FULL, test } from '../support/playwrightFixtures';

const MAX_ACTIONS = 8;
const CS425_IDS = '3, 32, 5, 80, 6, 12';
const EXERCISES = [
  {
    name: 'Tanenbaum’s Bully',
    algorithm: 'Bully',
    ids: '0 to 7',
    starter: '4',
    winner: '6',
    counts: { ELECTION: 6, OK: 3, COORDINATOR: 6 },
  },
  {
    name: 'Coulouris’s ring',
    algorithm: 'Ring',
    ids: '3, 17, 24, 1, 28, 15, 9, 4',
    starter: '17',
    winner: '28',
    counts: { ELECTION: 11, ELECTED: 8 },
  },
  {
    name: 'the CS425 ring',
    algorithm: 'Ring',
    ids: CS425_IDS,
    starter: '6',
    winner: '80',
    counts: { ELECTION: 11, ELECTED: 6 },
  },
  {
    name: 'the CS425 Bully',
    algorithm: 'Bully',
    ids: CS425_IDS,
    starter: '6',
    winner: '32',
    counts: { ELECTION: 6, OK: 3, COORDINATOR: 4 },
  },
];
const DEVICES = [
  { device: 'laptop', menu: 'Tools', options: { viewport: { width: 1366, height: 768 } } },
  {
    device: 'phone',
    menu: 'More options',
    options: { viewport: { width: 390, height: 844 }, hasTouch: true },
  },
];

const getField = (page: Page, name: string): Locator =>
  page.getByRole('dialog').getByRole('textbox', { name, exact: true });

/** Clicks a field and types, as a user does. Typing must replace the field's default. */
async function typeInto(field: Locator, text: string): Promise<void> {
  await field.click();
  await field.page().keyboard.type(text);
}

async function openForm(page: Page): Promise<void> {
  await chooseAlgorithm(page, 'New exercise…');
  await expect(getField(page, 'Node IDs')).toBeVisible();
}

for (const { device, menu, options } of DEVICES) {
  test.describe(device, () => {
    test.use(options);
    for (const [row, { name, algorithm, ids, starter, winner, counts }] of EXERCISES.entries()) {
      const tag = row === 0 && device === 'phone' ? {} : FULL;
      test(`${name} takes at most ${MAX_ACTIONS} actions`, tag, async ({ page }) => {
        const conclave = new ConclavePage(page);
        const getActionCount = await countUserActions(page);
        await conclave.open();
        await conclave.button(menu).click();
        await conclave.menuItem('New exercise').click();
        await page.getByRole('radio', { name: algorithm }).click();
        await typeInto(getField(page, 'Node IDs'), ids);
        await page
          .getByRole('toolbar', { name: 'Choose: Starts the election' })
          .getByRole('button', { name: starter, exact: true })
          .click();
        await conclave.button('Show the answer').click();
        const answer = page.getByRole('region', { name: 'Answer', exact: true });
        const total = Object.values(counts).reduce((sum, count) => sum + count);
        const lines = [
          answer.getByRole('heading', { name: `Winner: ${winner}`, exact: true }),
          ...Object.entries({ 'Messages in total': total, ...counts }).map(([type, count]) =>
            answer.getByRole('row', { name: `${type} ${count}`, exact: true }),
          ),
        ];
        for (const line of lines) await expect(line).toBeInViewport({ ratio: 1 });
        expect(await getActionCount()).toBeLessThanOrEqual(MAX_ACTIONS);
      });
    }
  });
}

test('an error is linked to its field, and nothing typed is lost', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await openForm(page);
  await page.getByRole('radio', { name: 'Ring' }).click();
  await typeInto(getField(page, 'Node IDs'), 'P1-P3');
  await expect(conclave.dialog).toContainText('3 nodes, clockwise: P1 → P2 → P3 → P1');
  const starters = getField(page, 'Starts the election');
  await typeInto(starters, '9');
  await conclave.button('Step through').click();
  await expect(starters).toBeFocused();
  await expect(starters).toHaveAccessibleDescription(/no node "9".*P1, P2, P3/);
  await page.keyboard.press('Escape');
  await openForm(page);
  await expect(getField(page, 'Node IDs')).toHaveValue('P1-P3');
  await typeInto(starters, '2');
  await conclave.button('Step through').click();
  await expect(conclave.clock).toContainText(/(?<![.\d])0 delays/);
  await conclave.expectPlaying(false);
  await expect.poll(() => conclave.getLinkInUrl()?.document['timing']).toBe('textbook');
  const link = new URL(page.url()).hash;
  await page.keyboard.press('Control+z');
  await expect(conclave.node('n5')).toBeVisible();
  await expect.poll(() => conclave.getLinkInUrl()?.document['algorithm']).toBe('raft');

  await conclave.openWithFullLoad(link);
  await conclave.button('Edit').click();
  await expect(getField(page, 'Node IDs')).toHaveValue('P1, P2, P3');
  await expect(starters).toHaveValue('P2');
});

test('logs can be pasted, typed and edited with the arrow keys', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await openForm(page);
  await getField(page, 'S1, index 1').evaluate((cell) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', '(a) 1 1 2\n(b) 1 1\n(c) 1');
    cell.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  });
  await typeInto(getField(page, 'c, index 2'), '1 2 3');
  await expect(getField(page, 'c, index 4')).toHaveValue('3');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.type('3');
  await conclave.button('Show the answer').click();
  await expect(getField(page, 'b, index 1')).toHaveAccessibleDescription(/Index 3 is empty/);
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.type('2');
  await typeInto(getField(page, 'Starts the election'), 'b');
  await page.keyboard.press('Enter');
  await conclave.expectLeader('b');
  await expect
    .poll(() => conclave.getLinkInUrl()?.document['initial'])
    .toEqual({ logs: { a: [1, 1, 2], b: [1, 1, 2, 3], c: [1, 1, 2, 3] } });
});

test(
  'every algorithm elects a leader with the defaults, under both timings',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open();
    for (const timing of ['Textbook', 'Realistic']) {
      for (const algorithm of ['Raft', 'Bully', 'Ring', 'Paxos', 'ZooKeeper FLE']) {
        await openForm(page);
        await page.getByRole('radio', { name: algorithm }).click();
        await page.getByRole('radio', { name: timing }).click();
        await conclave.button('Show the answer').click();
        await expect(getAlgorithmPicker(page)).toContainText(algorithm);
        await expect(conclave.dialog).toHaveCount(0);
        await expect(conclave.leaders, `${algorithm}, ${timing}`).toHaveCount(1);
      }
    }
  },
);
