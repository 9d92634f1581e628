/** Tests the Textbook collection and the answer in the Overview. */
import { ConclavePage } from './support/conclavePageObject';
import { expect, LONG, test } from './support/playwrightFixtures';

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
  const total = answer.getByRole('row', { name: /^Election messages/ }).getByRole('cell');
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
  'a Raft exercise opens with its logs, and the answer explains each vote',
  LONG,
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
    await expect(conclave.caption).not.toContainText('until it restarts');
  },
);
