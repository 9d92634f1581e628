/** Writing, running and sharing a program, the consent that a shared program needs, and programs that misbehave. */
import type { Page } from 'playwright/test';
import { ENGINE_VERSION } from '../../src/engine/runSpec';
import { encodeShareLink } from '../../src/scenario/shareLink';
import { ConclavePage } from '../support/conclavePageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ProgramEditorPage } from '../support/programEditorPageObject';

const HANG = 'Array.prototype.indexOf.call({ length: 2 ** 50 }, 1);';

/** Returns a program whose third line is `onStart`'s body. */
const createProgram = (onStart: string, onPing = ''): string => `export default {
  init: () => ({ leader: null }), onStart(state, node) {
    ${onStart}
  },
  onMessage: { Ping(state, node) { ${onPing} } },
};`;

function createLink(program: string): string {
  const link = encodeShareLink({
    scenario: { v: 2, algorithm: 'custom', program, nodes: 3 },
    made: { engine: ENGINE_VERSION, algorithm: 1 },
  });
  if (!link.ok) throw new Error(link.problems[0]?.problem);
  return link.value;
}

function recordDownloads(page: Page): readonly string[] {
  const urls: string[] = [];
  page.on('request', (request) => {
    if (/assets\/(ProgramEditor|loadProgram|emscripten)/.test(request.url()))
      urls.push(request.url());
  });
  return urls;
}

test(
  'a program elects a leader, and its link replays after consent',
  FULL,
  async ({ page, context }) => {
    const [conclave, editor] = [new ConclavePage(page), new ProgramEditorPage(page)];
    await conclave.open();
    await editor.open();
    const source = createProgram(
      "state.leader = Math.max(...node.all); console.log('I am', node.id);",
    );
    await editor.run(source);
    await conclave.expectLeader('n5');
    await editor.panel.getByRole('button', { name: 'I am 5' }).click();
    await expect(editor.panel.locator('.cm-handler').nth(1)).toContainText('state.leader');
    const { event } = await conclave.waitForUrlPosition();

    const recipient = new ConclavePage(await context.newPage());
    const downloads = recordDownloads(recipient.page);
    await recipient.page.goto(page.url());
    await expect(recipient.dialog).toContainText('Math.max(...node.all)');
    expect(downloads).toEqual([]);
    await recipient.button('Run program').click();
    await expect(recipient.notices).toContainText(`reproduced exactly, up to event ${event}.`);
  },
);

test('the embed links to the full page, where a program can be declined', async ({ page }) => {
  const downloads = recordDownloads(page);
  await page.goto(`./embed.html${createLink('for (;;);')}`);
  const link = page.getByRole('link', { name: 'Open in Conclave' });
  await page.goto((await link.getAttribute('href')) ?? '');
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByText('contains a program, which was not run')).toBeVisible();
  expect(downloads).toEqual([]);
});

test('each bad program gives a clear error, and its text stays', FULL, async ({ page }) => {
  test.slow();
  const editor = new ProgramEditorPage(page);
  await new ConclavePage(page).open();
  await editor.open();
  const ping = "node.broadcast('Ping');";
  const cases: readonly (readonly [string, RegExp])[] = [
    [createProgram('for (;;);'), /^Line [23]\b.*endless loop/],
    [createProgram('const f = () => 1 + f(); f();'), /^Line 3\b.*call stack overflowed/],
    [createProgram('for (const a = []; ; ) a.push(new ArrayBuffer(1e6));'), /^Line [23]\b.*memory/],
    [createProgram(ping, ping), /^Line 5\b.*messages and timeouts within/],
    [createProgram('state.votes = new Set();'), /^Line 2\b.*state\.votes.*Set/],
    [createProgram("node.send(9, 'Ping');"), /^Line 3\b.*no node with the ID 9/],
    [createProgram("node.broadcast('Pong');"), /^Line 3\b.*Pong/],
    [createProgram('state.leader = ;'), /^Line 3\b.*SyntaxError/],
    [createProgram(HANG), /^Line 2, in onStart on n1: .*more than 5 seconds/],
  ];
  for (const [source, message] of cases) {
    await editor.run(source);
    await expect(editor.error).toHaveText(message, { timeout: 30_000 });
    await editor.expectSource(source);
  }
  await page.reload();
  await page.getByRole('heading', { level: 1 }).waitFor();
  await editor.open();
  await editor.expectSource(createProgram(HANG));
});

test.describe('with its own storage', FULL, () => {
  test.use({ isolatedContext: true });

  test('a draft survives an example, a link and another tab', async ({ page, context }) => {
    const [first, second] = [page, await context.newPage()].map(
      (tab) => new ProgramEditorPage(tab),
    );
    if (first === undefined || second === undefined) throw new Error('unreachable');
    for (const editor of [first, second]) {
      await new ConclavePage(editor.page).open();
      await editor.open();
      if (editor === first) await editor.replaceCode('// base');
    }
    await first.replaceCode('// first tab');
    await second.replaceCode('// second tab');
    await first.chooseFromFileMenu('Example: Bully');
    await page.goto(`./${createLink('// shared')}`);
    await page.getByRole('button', { name: 'Edit without running' }).click();
    await first.expectSource('// shared');
    await first.chooseFromFileMenu('my-algorithm.js');
    await first.expectSource('// first tab');
    await first.chooseFromFileMenu('my-algorithm-2.js');
    await first.expectSource('// second tab');
  });

  test('a draft survives a reload when storage is full, with a warning', async ({ page }) => {
    const editor = new ProgramEditorPage(page);
    await new ConclavePage(page).open();
    await page.evaluate(() => {
      for (let size = 1 << 22; size >= 1; size >>= 1) {
        try {
          localStorage.setItem(`${size}`, 'x'.repeat(size));
        } catch {
          // This size no longer fits, but a smaller one may.
        }
      }
    });
    const source = `// ${'long '.repeat(100)}end`;
    await editor.open();
    await editor.replaceCode(source);
    await expect(editor.error).toContainText('cannot save your draft');
    page.on('dialog', (dialog) => void dialog.accept());
    await page.reload();
    await editor.open();
    await editor.expectSource(source);
  });

  test('a program runs again after a reload, unless the page did not unload', async ({ page }) => {
    const [conclave, editor] = [new ConclavePage(page), new ProgramEditorPage(page)];
    await conclave.open();
    await editor.open();
    await editor.run(createProgram('state.leader = 2;'));
    await expect.poll(() => conclave.getLinkInUrl()?.algorithm).toBe('custom');
    await page.reload();
    await conclave.expectLeader('n2');
    // Like a page that hangs, this one never handles `pagehide`.
    await page.addInitScript(() =>
      addEventListener('pagehide', (event) => event.stopImmediatePropagation()),
    );
    await page.reload();
    await conclave.expectLeader('n2');
    await page.reload();
    await expect(conclave.button('Run program')).toBeVisible();
  });

  test('many runs report a hang that only a later seed reaches', async ({ page }) => {
    test.slow();
    const [conclave, editor] = [new ConclavePage(page), new ProgramEditorPage(page)];
    await conclave.open();
    await editor.open();
    await editor.run(createProgram(`state.leader = 2; if (node.random(1, 50) === 7) ${HANG}`));
    await conclave.expectLeader('n2');
    await conclave.chooseFromMenu('Run many times');
    await conclave.dialog.getByRole('button', { name: /^Run/ }).first().click();
    await expect(conclave.dialog).toContainText('more than 5 seconds', { timeout: 30_000 });
  });
});
