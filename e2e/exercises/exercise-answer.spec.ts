/** Tests the Textbook collection and the answer in the Overview. */
import { ConclavePage } from '../support/conclavePageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { createShareLink } from '../support/runMomentShareLinks';

async function openFromLibrary(conclave: ConclavePage, query: string): Promise<void> {
  await conclave.open();
  await conclave.button('Scenarios').click();
  await conclave.dialog.getByRole('searchbox').fill(query);
  await conclave.dialog.getByRole('listitem').first().getByRole('button').click();
}

test('an exercise hides its answer until asked, and a convention can be switched', async ({
  page,
}) => {
  const conclave = new ConclavePage(page);
  const answer = page.getByRole('region', { name: 'Answer' });
  const total = answer.getByRole('row', { name: /^Messages (in total|so far)/ }).getByRole('cell');
  await openFromLibrary(conclave, 'van steen bully');
  await expect(answer).toContainText('Process 4 is the first to notice');
  await conclave.expectPlaying(false);
  await conclave.button('Next round').click();
  await expect(total).toHaveText('3');
  await expect(conclave.details).not.toContainText(/Winner|Worst case/);

  await conclave.button('Show the answer').click();
  await expect(answer).toContainText('Winner: 6');
  await expect(total).toHaveText('15');
  await expect(conclave.details).toContainText('n² − n − 1 = 55');
  await expect(page.locator('body')).not.toContainText(/\d,000 delays/);

  const toCrashed = answer.getByRole('combobox', { name: 'Messages to a crashed node' });
  await toCrashed.focus();
  await page.keyboard.press('ArrowDown');
  await expect(total).toHaveText('12');
  await expect(toCrashed).toBeFocused();
  await expect
    .poll(() => conclave.getLinkInUrl()?.document['counting'])
    .toEqual({ toCrashedNodes: false });
  expect(conclave.getLinkInUrl()?.document['about']).toContain('Source: Tanenbaum and van Steen');
  await conclave.button('Undo').click();
  await expect(total).toHaveText('15');
  await answer.getByRole('combobox', { name: 'COORDINATOR goes to' }).selectOption('all');
  await expect(total).toHaveText('16');
});

test(
  'Figure 8 keeps its initial logs when stepping back, and is answered in words',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const answer = page.getByRole('region', { name: 'Answer' });
    await openFromLibrary(conclave, 'figure 8 a majority is not enough');
    const lastRow = conclave.details.locator('.logs__grid tbody tr').last();
    await expect(lastRow).toContainText('13');
    await page.keyboard.press('.');
    for (let press = 0; press < 8; press++) await page.keyboard.press(',');
    await expect(lastRow).toContainText('13');
    await conclave.button('Show the answer').click();
    await expect(answer).toContainText('Entry 2 from term 2 was overwritten on S2, S3.');
    await expect(answer).toContainText('The leader bar shows S5 as elected at 3 delays');

    await conclave.button('Scenarios').click();
    await conclave.dialog.getByRole('searchbox').fill('homework');
    await conclave.dialog.getByRole('button', { name: /New exercise/ }).click();
    await expect(page.getByRole('dialog', { name: /exercise/i })).toBeVisible();
  },
);

test(
  'a Raft exercise opens with its logs, and the answer explains each vote',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const votes = conclave.details.locator('.votes');
    await openFromLibrary(conclave, 'figure 7 can server f win');
    await expect(conclave.details.locator('.logs__grid')).toContainText('7');
    await expect(conclave.details).not.toContainText('empty log');
    await expect(votes).toBeHidden();
    await conclave.button('Show the answer').click();
    await expect(conclave.details).toContainText('f gets no vote from another node');
    await expect(votes).toContainText('Its last term is higher (7 > 3)');
    await expect(conclave.details).toContainText('Can win an election: a, c, d');
    await expect(
      conclave.details.getByRole('radio', { name: 'Before the election' }),
    ).toBeChecked();
    await expect(conclave.caption).not.toContainText('until it restarts');
  },
);

test('an embedded exercise opens with its initial state', FULL, async ({ page }) => {
  const link = await createShareLink({
    v: 2,
    algorithm: 'raft',
    nodes: 3,
    timing: 'textbook',
    initial: { logs: { n1: [1, 4], n2: [1, 4], n3: [1] } },
  });
  await page.goto(`./embed.html${link}`);
  const description = page.getByRole('region', { name: 'Text description of the run' });
  await expect(description).toContainText('term 4');
  await expect(description).not.toContainText('term 0');
});
