/** Solving an assignment in the editor. */
import { ConclavePage } from '../support/conclavePageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ProgramEditorPage } from '../support/programEditorPageObject';

/** Chang-Roberts, in which a node runs `onForward` when it forwards a higher ID. */
const createRing = (onForward: string): string => `export default {
  topology: 'ring',
  init: () => ({ leader: null }),
  onStart(state, node) { node.send(node.next, 'ELECTION', { id: node.id }); },
  onMessage: {
    ELECTION(state, node, { id }) {
      if (id > node.id) { node.send(node.next, 'ELECTION', { id }); ${onForward} }
      if (id === node.id) node.send(node.next, 'ELECTED', { id });
    },
    ELECTED(state, node, { id }) {
      state.leader = id;
      if (id !== node.id) node.send(node.next, 'ELECTED', { id });
    },
  },
};`;

test('a failed test opens its run, and passes after a fix', FULL, async ({ page }) => {
  const editor = new ProgramEditorPage(page);
  const write = async (source: string): Promise<void> => {
    await editor.code.press('ControlOrMeta+a');
    await page.keyboard.insertText(source);
  };
  const runTests = editor.panel.getByRole('button', { name: 'Run tests' });
  const summary = editor.panel.getByRole('button', { name: 'Ring election:' });
  await page.goto('./#assignment=ring');
  await expect(editor.panel).toContainText('Every node learns the result');
  await expect(editor.panel).toContainText('The cluster is running this code.');

  await write(createRing('state.leader = id;'));
  await runTests.click();
  await expect(summary).toContainText(/\d failed/, { timeout: 30_000 });
  const failed = editor.panel.getByRole('listitem').filter({ hasText: 'Failed Three nodes' });
  await expect(failed).toContainText('before it could have heard from');
  await failed.getByRole('button', { name: 'Show the run' }).click();
  await expect(editor.panel.locator('.cm-handler').first()).toContainText('ELECTION(state');
  await expect(failed).toContainText('How did this happen?');

  await write(createRing('state.missing.field;'));
  await runTests.click();
  await expect(summary).toContainText(/\d failed$/, { timeout: 30_000 });
  await failed.getByRole('button', { name: 'Show the run' }).click();
  await expect(editor.error).toContainText('Line 7');

  await write(createRing(''));
  await expect(summary).toContainText('outdated');
  await editor.code.press('ControlOrMeta+Shift+Enter');
  await expect(summary).toContainText(/all \d+ tests passed$/, { timeout: 30_000 });
  await expect(editor.error).toBeHidden();
  await new ConclavePage(page).expectLeader('24');
});

/** Unlike the example, it keeps a list of the neighbors that it waits for, and floods the result. */
const ECHO = `function hear(state, node, from) {
  state.waiting = state.waiting.filter((id) => id !== from);
  if (state.waiting.length > 0) return;
  if (state.parent === null) learn(state, node, node.id);
  else node.send(state.parent, 'WAVE', state.wave);
}
function learn(state, node, leader) {
  if (state.leader === null) node.broadcast('LEADER', leader);
  state.leader = leader;
}
function join(state, node, wave, parent) {
  Object.assign(state, { wave, parent, waiting: node.neighbors });
  for (const id of node.neighbors) if (id !== parent) node.send(id, 'WAVE', wave);
}
export default {
  init: () => ({ leader: null, wave: 0, parent: null }),
  onStart(state, node) { if (node.isInitiator) join(state, node, node.id, null); },
  onMessage: {
    WAVE(state, node, wave, from) {
      if (wave > state.wave) join(state, node, wave, from);
      if (wave === state.wave) hear(state, node, from);
    },
    LEADER: learn,
  },
};`;

test('the echo election runs on a graph, and passes its tests', FULL, async ({ page }) => {
  test.slow();
  const editor = new ProgramEditorPage(page);
  await page.goto('./#assignment=echo-election');
  await expect(editor.panel).toContainText('The cluster is running this code.', {
    timeout: 30_000,
  });
  await editor.replaceCode(ECHO);
  await editor.code.press('ControlOrMeta+Shift+Enter');
  await expect(editor.panel.getByRole('button', { name: 'Echo election:' })).toContainText(
    /all \d+ tests passed$/,
    { timeout: 60_000 },
  );
  await new ConclavePage(page).expectLeader('17');
});

test('a share link has the latest code and its assignment', FULL, async ({ page, context }) => {
  const [conclave, editor] = [new ConclavePage(page), new ProgramEditorPage(page)];
  await page.goto('./#assignment=ring');
  await expect(editor.panel).toContainText('The cluster is running this code.');
  const source = createRing('/* latest */');
  await editor.replaceCode(source);
  await conclave.button('Share').click();
  const link = conclave.dialog.locator('.share__link input').first();
  const outdated = await link.inputValue();
  await conclave.button('Run my code and update the link').click();
  await expect(conclave.dialog).not.toContainText('does not contain the code');
  await expect(link).not.toHaveValue(outdated);
  const url = await link.inputValue();

  await page.evaluate(() => localStorage.clear());
  const recipient = new ProgramEditorPage(await context.newPage());
  await recipient.page.goto(url);
  await recipient.page.getByRole('button', { name: 'Run program' }).click();
  await expect(recipient.panel).toContainText('Ring election: not tested yet');
  await recipient.panel.getByRole('tab', { name: 'Assignment' }).click();
  await recipient.panel.getByRole('combobox', { name: 'Assignment' }).selectOption('bully');
  await expect(recipient.panel).toContainText('The editor kept shared-program.js');
  await expect(recipient.code).toContainText('/* latest */');
});
