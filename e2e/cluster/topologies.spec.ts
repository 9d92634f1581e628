/** Tests a graph on the page: typed as an edge list, drawn with its spanning tree, and changed in Settings. */
import { ConclavePage } from '../support/conclavePageObject';
import { chooseAlgorithm, getAlgorithmPicker } from '../support/algorithmPicker';
import { expect, FULL, test } from '../support/playwrightFixtures';

test('an edge list becomes a graph that can be inspected and changed', async ({ page }) => {
  const conclave = new ConclavePage(page);
  const readPath = async (name: string): Promise<string> =>
    (await page.locator(`:is(.layer-ground, .layer-ties) .${name}`).getAttribute('d')) ?? '';
  const countEdges = async (): Promise<number> =>
    (await readPath('stage-link--edge')).split('M').length - 1;
  await conclave.open();
  await chooseAlgorithm(page, 'New exercise…');
  await page.getByRole('radio', { name: 'Echo' }).click();
  const edges = page.getByRole('textbox', { name: 'Edges' });
  await edges.fill('3-7, 7-12, 20-5');
  await conclave.button('Show the answer').click();
  await expect(edges).toHaveAccessibleDescription(/not connected/);
  await edges.fill('3-7, 7-12, 20-5, 5-7');
  await expect(page.getByText('Nodes: 5, edges: 4, diameter: 3')).toBeVisible();
  await conclave.button('Show the answer').click();

  await expect(page.getByRole('heading', { name: 'Winner: 3' })).toBeVisible();
  await expect(page.getByText('n = 5, m = 4, D = 3')).toBeVisible();
  await expect.poll(countEdges).toBe(4);
  await expect.poll(async () => (await readPath('tree-edge')).split('Z').length - 1).toBe(4);
  const before = await readPath('stage-link--edge');
  const { x, y } = await conclave.getNodeCenter('7');
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + 30, y + 40, { steps: 3 });
  await page.mouse.up();
  await expect.poll(() => readPath('stage-link--edge'), 'edges follow a node').not.toBe(before);
  await conclave.openPanel('Node');
  await conclave.details.getByRole('combobox').first().selectOption('7');
  await expect(conclave.details).toContainText(
    'Neighbors: 3, 5, 12. Parent in the spanning tree: 3. Children: 5, 12.',
  );

  await conclave.button('Settings').click();
  await page.getByRole('combobox', { name: 'Graph' }).selectOption('Ring');
  await conclave.button('Apply and restart').click();
  await expect.poll(countEdges).toBe(5);
});

test(
  'an exercise states its initiators, and can be reused with another algorithm',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const answer = page.getByRole('region', { name: 'Answer', exact: true });
    const starters = page.getByRole('toolbar', { name: 'Choose: Starts the election' });
    await conclave.open();
    // The form keeps an edited draft for Raft, which has no edge list.
    await chooseAlgorithm(page, 'New exercise…');
    await page.getByRole('radio', { name: 'Realistic' }).click();
    await page.keyboard.press('Escape');
    await chooseAlgorithm(page, 'Echo with extinction');
    await expect(getAlgorithmPicker(page)).toContainText('Echo');
    await conclave.button('Settings').click();
    await conclave.button('Enter an edge list in New exercise…').click();
    await page.getByRole('textbox', { name: 'Edges' }).fill('1-2, 1-3, 2-3, 2-4, 3-5, 4-5, 5-6');
    await expect(page.getByPlaceholder('Default: 1')).toBeEmpty();
    await expect(starters.getByRole('button', { pressed: true })).toHaveCount(0);
    for (const name of ['4', '1']) await starters.getByRole('button', { name }).click();
    await expect(conclave.dialog).toContainText('in the order 1, 2, 3, 4, 5, 6');
    await conclave.button('Show the answer').click();
    await expect(answer).toContainText('Initiators: 1, 4');
    await expect(answer).toContainText('in the order in which they were sent');

    await chooseAlgorithm(page, 'FloodMax');
    await expect(conclave.notices).toContainText('not textbook timing');
    await conclave.button('Reuse the exercise').click();
    await conclave.button('Show the answer').click();
    await expect(answer.getByRole('row', { name: 'Messages in total 42' })).toBeVisible();
    await conclave.button('Plot against n').click();
    await expect(conclave.dialog.getByRole('img')).toContainText('Exact count: 2mD');
  },
);
