/** Tests a graph on the page: typed as an edge list, drawn with its spanning tree, and changed in Settings. */
import { chooseAlgorithm, getAlgorithmPicker } from '../support/algorithmPicker';
import { ClusterView } from '../support/clusterViewPageObject';
import { ExerciseAnswer, ExerciseForm } from '../support/exercisePageObjects';
import { GraphExercise } from '../support/graphExercisePageObject';
import { openRun } from '../support/openRun';
import { NodePanel } from '../support/panelPageObjects';
import { expect, FULL, PAUSED, test } from '../support/playwrightFixtures';
import { SettingsDialog } from '../support/settingsPageObject';
import { chooseOption } from '../support/select';

test.use(PAUSED);

test('an edge list becomes a graph that can be inspected and changed', FULL, async ({ page }) => {
  const conclave = await openRun(page);
  const exercise = new GraphExercise(conclave);
  const [form, answer] = [new ExerciseForm(conclave), new ExerciseAnswer(conclave)];
  const view = new ClusterView(conclave);
  await form.open();
  await form.choose('Echo');
  await exercise.edges.fill('3-7, 7-12, 20-5');
  await form.showAnswer.click();
  await expect(exercise.edges).toHaveAccessibleDescription(/not connected/);
  await exercise.edges.fill('3-7, 7-12, 20-5, 5-7');
  await expect(conclave.dialog).toContainText('Nodes: 5, edges: 4, diameter: 3');
  await form.showAnswer.click();

  await expect(answer.winner('3')).toBeVisible();
  await expect(conclave.details).toContainText('n = 5, m = 4, D = 3');
  await expect.poll(() => view.getEdges()).toHaveLength(4);
  await expect.poll(() => view.countSpanningTreeEdges()).toBe(4);
  const before = await view.getEdges();
  await view.dragNode('7', 30, 40);
  await expect.poll(() => view.getEdges(), 'edges follow a node').not.toEqual(before);
  await expect(conclave.nodeStates).toContainText('follows 3. Neighbors: 3, 5, 12. Parent');
  const panel = await new NodePanel(conclave).open();
  await chooseOption(panel.node, '7');
  await expect(panel.body).toContainText(
    'Neighbors: 3, 5, 12. Parent in the spanning tree: 3. Children: 5, 12.',
  );

  const settings = await new SettingsDialog(conclave).open();
  await chooseOption(settings.graph, 'Ring');
  await settings.applyAndRestart();
  await expect.poll(() => view.getEdges()).toHaveLength(5);
});

test(
  'an exercise states its initiators, and can be reused with another algorithm',
  FULL,
  async ({ page }) => {
    const conclave = await openRun(page);
    const exercise = new GraphExercise(conclave);
    const [form, answer] = [new ExerciseForm(conclave), new ExerciseAnswer(conclave)];
    // The form keeps an edited draft for Raft, which has no edge list.
    await form.open();
    await form.choose('Realistic');
    await page.keyboard.press('Escape');
    await chooseAlgorithm(page, 'Echo');
    await expect(getAlgorithmPicker(page)).toContainText('Echo');
    await (await new SettingsDialog(conclave).open()).enterEdgeList.click();
    await exercise.edges.fill('1-2, 1-3, 2-3, 2-4, 3-5, 4-5, 5-6');
    await expect(form.starters).toHaveAttribute('placeholder', /Default: 1/);
    await expect(form.starters).toBeEmpty();
    await expect(exercise.chosenStarters).toHaveCount(0);
    for (const name of ['4', '1']) await form.tapStarter(name);
    await expect(conclave.dialog).toContainText('in the order 1, 2, 3, 4, 5, 6');
    await form.showAnswer.click();
    await expect(answer.region).toContainText('Initiators: 1, 4');
    await expect(answer.region).toContainText('in the order in which they were sent');

    await chooseAlgorithm(page, 'FloodMax');
    await expect(conclave.notices).toContainText('not textbook timing');
    await exercise.reuse.click();
    await form.showAnswer.click();
    await expect(answer.count('Messages in total', 42)).toBeVisible();
    await exercise.plotAgainstN.click();
    await expect(exercise.plot).toContainText('Exact count: 2mD');
  },
);
