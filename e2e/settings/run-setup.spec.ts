/** Tests choosing the algorithm, node count, seed and library scenarios. */
import { FULL, expect, test } from '../support/playwrightFixtures';
import { chooseAlgorithm } from '../support/algorithmPicker';
import { ConclavePage } from '../support/conclavePageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';

test('selecting Bully elects the highest-ranked node', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await chooseAlgorithm(page, 'Bully');
  // n5 is the leader in both Raft and Bully. To be sure that Bully has loaded, wait for node labels
  // without a Raft term.
  for (const id of ['n1', 'n5']) {
    await expect(conclave.node(id)).not.toHaveAccessibleName(/term/);
  }
  await expect(conclave.node('n5')).toHaveAccessibleName(/is the leader/, {
    timeout: 10_000,
  });
  await page.getByRole('heading', { level: 1 }).click();
  await page.keyboard.press('c');
  await expect(conclave.node('n5')).toHaveAccessibleName('n5: crashed');
  await page.keyboard.press('n');
  await conclave.expectLeader('n4');
  await expect.poll(() => conclave.getLinkInUrl()?.algorithm).toBe('bully');
});

test(
  'resizing the worst-case ring keeps its order and says what changed',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open();
    await conclave.button('Scenarios').click();
    await conclave.dialog.getByRole('searchbox').fill('Worst case: n(n + 1)');
    await conclave.dialog.getByRole('button', { name: 'Worst case: n(n + 1)' }).click();
    await expect.poll(() => conclave.getLinkInUrl()?.algorithm).toBe('ring');
    await page.getByRole('combobox', { name: 'Nodes' }).selectOption('8');
    await expect(conclave.notices).toContainText('You left the scenario “Worst case: n(n + 1)');
    await expect(conclave.notices).toContainText('FIFO channels');
    await expect
      .poll(() => conclave.getLinkInUrl()?.document)
      .toMatchObject({
        nodes: [8, 7, 6, 5, 4, 3, 2, 1].map((priority) => ({ id: `${priority}`, priority })),
        network: { fifo: true },
      });
    // A digit key selects the node with that number, not the node at that position.
    await page.getByRole('combobox', { name: 'Nodes' }).blur();
    await page.keyboard.press('3');
    await expect(conclave.node('3')).toHaveAttribute('aria-pressed', 'true');
  },
);

test('elects a leader with 1 to 25 nodes', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  const picker = page.getByRole('combobox', { name: 'Nodes' });
  await expect(picker.getByRole('option', { name: /^\d/ })).toHaveCount(25);
  for (const nodes of [1, 2, 3, 10, 15, 25]) {
    await picker.selectOption(String(nodes));
    await expect(conclave.nodes).toHaveCount(nodes);
    await page.keyboard.press('Home');
    await page.keyboard.press('n');
    await expect(conclave.leaders).toHaveCount(1);
    const boxes = await conclave.nodes.evaluateAll((all) =>
      all.map((node) => {
        const { left, right, top, bottom } = node.getBoundingClientRect();
        return left >= 0 && top >= 0 && right <= innerWidth && bottom <= innerHeight;
      }),
    );
    expect(boxes.every(Boolean), `all of ${nodes} nodes are in sight`).toBe(true);
  }
});

test(
  'Bully with 25 nodes elects a leader and replaces it after a crash',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open();
    await page.getByRole('combobox', { name: 'Nodes' }).selectOption('25');
    await expect(conclave.nodes).toHaveCount(25);
    await chooseAlgorithm(page, 'Bully');
    await conclave.expectLeader('n25');
    await page.getByRole('heading', { level: 1 }).click();
    await page.keyboard.press('c');
    await expect(conclave.node('n25')).toHaveAccessibleName('n25: crashed');
    await page.keyboard.press('n');
    await conclave.expectLeader('n24');
  },
);

test('the legend never shows raw i18n keys while switching algorithms', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  const legend = page.getByRole('list', { name: 'Legend', exact: true });
  await expect(legend).toBeVisible();
  const seen = await page.evaluateHandle(() => {
    const keys = new Set<string>();
    new MutationObserver(() => {
      for (const entry of document.querySelectorAll('.legend [data-entry] > span')) {
        if (/^[a-z]+\.\w+/.test(entry.textContent)) keys.add(entry.textContent);
      }
    }).observe(document.body, { subtree: true, childList: true, characterData: true });
    return keys;
  });
  for (const [name, mark] of [
    ['Bully', 'leader'],
    ['etcd', 'lease time left'],
    ['Raft', 'election timeout'],
  ] as const) {
    await chooseAlgorithm(page, name);
    await expect(legend).toContainText(mark);
  }
  expect(await seen.evaluate((keys) => [...keys])).toEqual([]);
});

test('sets a custom seed, generates a new one and undoes both', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  const seed = await conclave.openSeedField();
  const first = await seed.inputValue();
  await seed.fill('my own seed');
  await seed.press('Enter');
  await expect.poll(() => conclave.getLinkInUrl()?.document['seed']).toBe('my own seed');
  await conclave.button('New seed').click();
  await expect(seed).not.toHaveValue('my own seed');
  await conclave.dialog.getByRole('button', { name: 'Close' }).click();
  await page.keyboard.press('u');
  await conclave.expectSeed('my own seed');
  await page.keyboard.press('u');
  await expect(await conclave.openSeedField()).toHaveValue(first);
});

test('library scenarios open, run and show their description', FULL, async ({ page }) => {
  test.setTimeout(600_000);
  const conclave = new ConclavePage(page);
  await conclave.open();
  const lessons = page.getByRole('heading', { name: 'Lessons' });
  const entries = conclave.dialog
    .getByRole('region')
    .filter({ hasNot: lessons })
    .getByRole('listitem')
    .getByRole('button');
  const openLibrary = async () => {
    await conclave.button('Scenarios').click();
    await expect(conclave.dialog.getByRole('listitem').first()).toBeVisible();
    return entries;
  };
  const count = await (await openLibrary()).count();
  expect(count).toBeGreaterThanOrEqual(8);
  // Sample every fifth scenario, because each takes two seconds. The Node tests run all of them.
  for (let index = 0; index < count; index += 5) {
    if ((await conclave.dialog.count()) === 0) await openLibrary();
    const entry = entries.nth(index);
    const text = await entry.innerText();
    expect(text.split('\n').filter(Boolean).length, text).toBeGreaterThanOrEqual(2);
    expect(text, 'no key is left untranslated').not.toMatch(/preset\./);
    const title = text.split('\n').find(Boolean) ?? '';
    await entry.click();
    await expect(conclave.dialog).toHaveCount(0);
    // The title and description appear once the run has opened.
    await expect(page.getByRole('heading', { level: 1 })).toContainText(title);
    // An exercise shows its question in the Overview instead of a notice.
    const question = conclave.details.getByRole('button', { name: 'Show the answer' });
    await expect(conclave.notices.getByText(/\w/).or(question).last()).toBeVisible();
    await conclave.pause();
    // Repeat the key press until the time advances, because the first events may all be at time
    // zero.
    await expect
      .poll(async () => {
        await page.keyboard.press('Shift+ArrowRight');
        return conclave.clock.textContent();
      })
      .toMatch(/[1-9][\d,.]* (ms|s|delay)/);
    await expect(page.getByRole('alert')).toHaveCount(0);
  }
});

test('the theme follows the system, can be chosen and is remembered', FULL, async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  const conclave = new ConclavePage(page);
  await conclave.open();
  const getBackground = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  const night = await getBackground();
  await conclave.chooseFromMenu('Light mode');
  const paper = await getBackground();
  expect(paper).not.toBe(night);
  await page.reload();
  await expect(conclave.nodes.first()).toBeVisible();
  expect(await getBackground()).toBe(paper);
  await expect(await conclave.revealMenuItem('Light mode')).toBeChecked();
});

test(
  'the details panel covers no node, and switching its tabs moves none',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open((await findMomentInClusterState('two-leaders', 'raft', 5)).fragment);
    const getPositions = () =>
      conclave.nodes.evaluateAll((all) =>
        all.map((node) => {
          const { x, y, width } = node.getBoundingClientRect();
          return [x, y, width].map(Math.round).join(' ');
        }),
      );
    await conclave.node('n1').click();
    await page.keyboard.press('Escape');
    const before = await getPositions();
    await conclave.openPanel('Why');
    await expect(page.getByRole('tabpanel')).not.toBeEmpty();
    expect(await getPositions()).toEqual(before);
    const panel = await conclave.details.boundingBox();
    for (const place of before) {
      const [x = 0, , width = 0] = place.split(' ').map(Number);
      expect(x + width).toBeLessThanOrEqual(panel?.x ?? 0);
    }
  },
);

test('the details panel describes the current event', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const election = await findMomentInClusterState('election', 'raft', 5);
  await conclave.open(election.fragment);
  await conclave.openPanel('Why');
  const body = page.getByRole('tabpanel');
  await expect(body).toContainText(`Event ${election.event} at`);
  expect(await conclave.event(), 'the clock agrees').toBe(election.event);
  await page.getByRole('tab', { name: 'Events' }).click();
  await expect(body.getByRole('option').locator('visible=true').first()).toBeVisible();
  await page.getByRole('combobox', { name: 'Type' }).selectOption('commands');
  await body.getByRole('option', { name: /Crash/ }).click();
  await conclave.expectMs(1_200_000);
  await expect(conclave.leaders).toHaveCount(0);
  await page.getByRole('tab', { name: 'Node' }).click();
  await expect(body.getByRole('row', { name: /currentTerm/ })).toBeVisible();
  await page.getByRole('tab', { name: 'Checks' }).click();
  await expect(body.getByRole('heading').first()).toHaveText('Safety');
});
