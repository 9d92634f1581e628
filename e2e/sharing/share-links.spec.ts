/**
 * Tests that a share link reproduces a run exactly, and that the URL always contains the current
 * run.
 */
import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { algorithm as raft } from '../../src/algorithms/raft/index';
import { loadAlgorithm } from '../../src/algorithms/registry';
import { getCurrentVersions } from '../../src/scenario/simulatorVersions';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { createShareLink, findFirstMatchingMoment } from '../support/runMomentShareLinks';
import { findMomentInClusterState } from '../support/findMomentInClusterState';

const execFileAsync = promisify(execFile);

/** Runs the CLI and parses its JSON output. */
async function runCli(...args: readonly string[]): Promise<Readonly<Record<string, unknown>>> {
  const { stdout } = await execFileAsync(process.execPath, ['scripts/sim.mjs', ...args], {
    maxBuffer: 1 << 26,
  });
  return JSON.parse(stdout) as Readonly<Record<string, unknown>>;
}

test('a copied link opens at the same event with the same hash, and confirms it', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const conclave = new ConclavePage(page);
  await conclave.open();
  await page.keyboard.press('c');
  await conclave.expectNoLeader();
  await page.keyboard.press('n');
  await conclave.leader();
  const event = await conclave.event();
  await page.keyboard.press('.');
  await expect.poll(() => conclave.event()).toBe(event + 1);
  const nodeLabels = await conclave.getNodeLabels();
  const ms = await conclave.ms();
  await page.keyboard.press('s');
  await conclave.dialog.getByRole('button', { name: 'Copy link' }).click();
  await expect(conclave.dialog.getByRole('button', { name: 'Copied' })).toBeVisible();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  await page.keyboard.press('Escape');
  await expect(conclave.dialog).toHaveCount(0);
  const position = await conclave.waitForUrlPosition();

  const other = await context.newPage();
  const recipient = new ConclavePage(other);
  await other.goto(copied);
  await expect(recipient.nodes.first()).toBeVisible();
  await recipient.expectPlaying(false);
  await expect(recipient.notices).toContainText(/reproduced exactly, up to event \d+/);
  expect(await recipient.ms()).toBe(ms);
  expect(await recipient.getNodeLabels()).toEqual(nodeLabels);
  await expect.poll(() => recipient.getLinkInUrl()?.at).toEqual(position);
});

test('the Share dialog pauses the run at the linked time, and closing it resumes playback', async ({
  page,
  context,
}) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await conclave.expectPlaying(true);
  await page.keyboard.press('s');
  const position = await conclave.dialog.getByText(/^Event [\d,]+, /).innerText();
  await expect(conclave.dialog.getByText(/^Event [\d,]+, /)).toHaveText(position);
  const url = await conclave.dialog.getByRole('textbox', { name: 'Link' }).inputValue();
  await page.keyboard.press('Escape');
  await conclave.expectPlaying(true);

  const recipient = new ConclavePage(await context.newPage());
  await recipient.page.goto(url);
  await recipient.expectPlaying(false);
  const ms = Number(/, ([\d,.]+) ms$/.exec(position)?.[1]?.replaceAll(',', ''));
  await recipient.expectMs(ms * 1000);
});

test('a link whose run diverges shows a warning and stays usable', async ({ page }) => {
  const conclave = new ConclavePage(page);
  const { scenario, event } = await findMomentInClusterState('rest', 'raft', 5);
  await conclave.open(await createShareLink(scenario, { event, hash: '0'.repeat(32) }));
  await expect(conclave.notices).toContainText(
    /differs from the shared run .*although the version is the same/,
  );
  await page.keyboard.press('c');
  await expect(conclave.leaders).toHaveCount(0);
});

test(
  'a link from another version reports whether the run was reproduced',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const { scenario, event, hash } = await findMomentInClusterState('rest', 'raft', 5);
    const older = { engine: 999, algorithm: 1 };
    await conclave.open(await createShareLink(scenario, { event, hash }, older));
    await expect(conclave.notices).toContainText(
      `This link was created by a different version of Conclave. The run was reproduced exactly, up to event ${event}.`,
    );
    await conclave.open(await createShareLink(scenario, { event, hash: '0'.repeat(32) }, older));
    await expect(conclave.notices).toContainText(
      `differs from the shared run at event ${event} because the link was created by a different version`,
    );
    // A run that does not match the hash in its link must still be usable.
    await page.keyboard.press('c');
    await expect(conclave.leaders).toHaveCount(0);
  },
);

test(
  'older links and files warn, and a saved file records the versions',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const scenario = { v: 2, algorithm: 'raft', nodes: 3 } as const;
    const openFile = async (document: object): Promise<void> => {
      await conclave.button('Share').click();
      const buffer = Buffer.from(JSON.stringify(document));
      const file = { name: 'scenario.json', mimeType: 'application/json', buffer };
      await conclave.dialog.locator('input[type=file]').setInputFiles(file);
    };
    const link = await createShareLink({ ...scenario, view: { select: 'n1' } }, undefined, {
      engine: 1,
      algorithm: 1,
    });
    await conclave.open(link);
    await expect(conclave.notices).toContainText(/raft algorithm \(version 1, .* been corrected/);

    await openFile({ ...scenario, nodes: 4, v: 1 });
    await expect(conclave.notices).toContainText('This scenario has format version 1');

    await conclave.button('Share').click();
    const download = page.waitForEvent('download');
    await conclave.dialog.getByRole('button', { name: 'Save as a file' }).click();
    const saved = JSON.parse(await readFile(await (await download).path(), 'utf8')) as object;
    expect(saved).toMatchObject({ v: 2, made: getCurrentVersions(raft) });
    await page.keyboard.press('Escape');
    await openFile({ ...saved, nodes: 5 });
    await expect(conclave.nodes).toHaveCount(5);
    await expect(conclave.notices).not.toContainText('may differ');

    await page.goto(`embed.html${link}`);
    await expect(page.getByText('saved by a different version of Conclave')).toBeInViewport();
  },
);

for (const algorithm of ['raft', 'bully', 'ring']) {
  test(`the browser and the CLI compute the same ${algorithm} run`, FULL, async ({ page }) => {
    const scenario = {
      v: 2,
      algorithm,
      nodes: 5,
      seed: '11',
      commands: [
        { atMs: 1000, do: 'crash', node: 'leader' },
        { atMs: 2500, do: 'restart', node: 'crashed' },
        { atMs: [3000, 3200], do: 'partition', groups: [['leader', 'any'], ['rest']] },
        { atMs: 5000, do: 'heal' },
      ],
      untilMs: 8000,
    } as const;
    const folder = await mkdtemp(join(tmpdir(), 'conclave-'));
    try {
      const file = join(folder, 'scenario.json');
      await writeFile(file, JSON.stringify(scenario));
      const { link } = await runCli('link', file);
      expect(link).toBe(await createShareLink(scenario));
      const { traceHash, events } = await runCli('run', String(link));
      expect(await runCli('run', file)).toMatchObject({ traceHash, events });
      const made = getCurrentVersions((await loadAlgorithm(algorithm))!);
      expect(await runCli('open', String(link))).toEqual({ ...scenario, made });

      const conclave = new ConclavePage(page);
      const at = { event: Number(events), hash: String(traceHash) };
      await conclave.open(await createShareLink(scenario, at));
      await expect(conclave.notices).toContainText(`reproduced exactly, up to event ${at.event}`);
      await expect.poll(() => conclave.getLinkInUrl()?.at).toEqual(at);
    } finally {
      await rm(folder, { recursive: true });
    }
  });
}

test('the URL contains the run, and a reload restores it', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await page.keyboard.press('c');
  await conclave.expectNoLeader();
  await page.keyboard.press('n');
  await conclave.leader();
  const position = await conclave.waitForUrlPosition();
  const nodeLabels = await conclave.getNodeLabels();
  expect(conclave.getCommands()).toMatchObject([{ do: 'crash', origin: 'hand' }]);
  await page.reload();
  await expect(conclave.nodes.first()).toBeVisible();
  await conclave.expectPlaying(false);
  await expect.poll(() => conclave.getNodeLabels()).toEqual(nodeLabels);
  await expect.poll(() => conclave.getLinkInUrl()?.at).toEqual(position);
});

test('a reload during playback restores the position, paused', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await page.keyboard.press('c');
  await conclave.expectNoLeader();
  await page.keyboard.press('n');
  await conclave.leader();
  await page.keyboard.press(' ');
  await conclave.expectPlaying(true);
  const before = await conclave.ms();
  await expect.poll(() => conclave.ms()).toBeGreaterThan(before);
  await page.reload();
  await expect(conclave.nodes.first()).toBeVisible();
  await conclave.expectPlaying(false);
  // A share link stores an event rather than a time, so the reopened run can be up to one heartbeat
  // interval earlier.
  expect(await conclave.ms()).toBeGreaterThan(before - 60);
});

test('changing the scenario adds a history entry, and Back restores the previous run', async ({
  page,
}) => {
  const conclave = new ConclavePage(page);
  const rest = await findMomentInClusterState('rest', 'raft', 5);
  await conclave.open(rest.fragment);
  const before = await conclave.getNodeLabels();
  await page.getByRole('combobox', { name: 'Nodes' }).selectOption({ label: '7 nodes' });
  await expect(conclave.nodes).toHaveCount(7);
  await expect.poll(() => conclave.getLinkInUrl()?.document['nodes']).toBe(7);
  await page.goBack();
  await expect(conclave.nodes).toHaveCount(5);
  await expect.poll(() => conclave.getNodeLabels()).toEqual(before);
  await page.goForward();
  await expect(conclave.nodes).toHaveCount(7);
});

test('a link opens from the URL, a file or pasted text, despite trailing characters', async ({
  page,
}) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  const { fragment, us } = await findMomentInClusterState('election', 'raft', 9);
  await page.evaluate((hash) => {
    window.location.hash = hash;
  }, `${fragment}).&amp;utm_source=mail`);
  await expect(conclave.nodes).toHaveCount(9);
  await conclave.expectMs(us);

  const crashed = await findMomentInClusterState('crashed', 'raft', 5);
  const buffer = Buffer.from(`Hello Ada,\n> look: <http://127.0.0.1/${crashed.fragment}>.\n`);
  await page.keyboard.press('s');
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'mail.txt', mimeType: 'text/plain', buffer });
  await expect(conclave.nodes).toHaveCount(5);

  await conclave.notices.evaluate(
    (notices, text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text', text);
      notices.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
    },
    `Look: http://127.0.0.1/${fragment.replace('#', '%23')}.`,
  );
  await expect(conclave.nodes).toHaveCount(9);
});

test('a run saved as a file opens again from the file', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('crashed', 'raft', 5)).fragment);
  await page.keyboard.press('s');
  const download = page.waitForEvent('download');
  await conclave.dialog.getByRole('button', { name: 'Save as a file' }).click();
  const saved = await (await download).path();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Shift+R');
  await page.keyboard.press('s');
  const chooser = page.waitForEvent('filechooser');
  await conclave.dialog.getByRole('button', { name: 'Open a file' }).click();
  await (await chooser).setFiles(saved);
  await expect.poll(() => conclave.getLinkInUrl()?.document['seed']).toBe('3');
  expect(conclave.getCommands()).toMatchObject([{ do: 'crash', node: 'leader' }]);
});

test('node states in the browser match the simulation in Node', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  for (const state of ['election', 'two-leaders'] as const) {
    const { fragment, us, event, scenario } = await findMomentInClusterState(state, 'bully', 5);
    await conclave.openWithFullLoad(fragment);
    await conclave.expectMs(us);
    await expect(conclave.notices).toContainText(`reproduced exactly, up to event ${event}.`);
    const world: Record<string, string | null> = {};
    await findFirstMatchingMoment(scenario, (instant) => {
      if (instant.events !== event) return false;
      for (const id of instant.world.candidates) {
        const { up, belief } = instant.world.node(id);
        world[id] = up ? belief.leader : 'crashed';
      }
      return true;
    });
    for (const [id, leader] of Object.entries(world)) {
      const expectedLabel =
        leader === 'crashed'
          ? /: crashed$/
          : leader === null
            ? /no known leader/
            : leader === id
              ? /is the leader|claims leadership/
              : new RegExp(`follows ${leader}`);
      await expect(conclave.node(id)).toHaveAccessibleName(expectedLabel);
    }
  }
});

test('a run too large for a share link survives a reload and Back', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const { fragment } = await findMomentInClusterState('rest', 'raft', 9);
  await conclave.open(fragment);
  const commands = Array.from({ length: 3000 }, (_, at) => ({
    atMs: 5000 + ((at * 7919) % 9973) + at / 1000,
    do: 'heal',
  }));
  const file = { v: 2, algorithm: 'raft', nodes: 7, commands, Name: 'Long', tint: 'red' };
  const buffer = Buffer.from(JSON.stringify(file));
  await page.keyboard.press('s');
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'long.json', mimeType: 'application/json', buffer });
  await expect(conclave.nodes).toHaveCount(7);
  await expect(conclave.notices).toContainText('Name: The key "Name" was interpreted as "name".');
  await expect(conclave.notices).toContainText('tint: Unknown key "tint".');
  await expect.poll(() => new URL(page.url()).hash).toMatch(/^#kept=/);
  await expect(conclave.notices).toContainText('too large for a share link');

  await page.keyboard.press('c');
  await conclave.expectNoLeader();
  await page.reload();
  await expect(conclave.nodes).toHaveCount(7);
  await conclave.expectNoLeader();
  expect(new URL(page.url()).hash).toMatch(/^#kept=/);
  await page.goBack();
  await expect(conclave.nodes).toHaveCount(9);
  await page.goForward();
  await expect(conclave.nodes).toHaveCount(7);
});

test(
  'reads UTF-16, code fences and lenient JSON, and explains an invalid encoding',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open((await findMomentInClusterState('rest', 'raft', 9)).fragment);
    const uploadFile = async (buffer: Buffer): Promise<void> => {
      await page.keyboard.press('s');
      await page
        .locator('input[type=file]')
        .setInputFiles({ name: 'a.json', mimeType: 'application/json', buffer });
    };
    const text = (name: string, nodes: number): string =>
      `\`\`\`json\n{ "v": 2, "algorithm": "Raft", "nodes": ${nodes}, "name": "${name}", } // so\n\`\`\``;
    await uploadFile(Buffer.from(`\ufeff${text('É', 7)}`, 'utf16le'));
    await expect(conclave.nodes).toHaveCount(7);
    await expect.poll(() => conclave.getLinkInUrl()?.document['name']).toBe('É');
    await uploadFile(Buffer.from(text('É', 3), 'latin1'));
    await expect(page.getByRole('alert')).toContainText(/not valid UTF-8 \(byte 0xC9\)\..*line 2/s);
    await page.getByRole('button', { name: 'Keep my work' }).click();
    await expect(conclave.nodes).toHaveCount(7);

    const scene = { title: 'One', scenario: { v: 2, algorithm: 'raft', nodes: 5 }, sya: 'x' };
    await uploadFile(
      Buffer.from(`${JSON.stringify({ v: 1, title: 'A lesson', scenes: [scene] })} // end`),
    );
    await expect(conclave.nodes).toHaveCount(5);
    await expect(conclave.notices).toContainText('scenes[0].sya: Unknown key "sya".');
  },
);
