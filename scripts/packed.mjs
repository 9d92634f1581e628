/**
 * `npm run test:packed`: what people take away works without the project. The package is packed, installed into an
 * empty folder and used in each of its three ways; the page as one file is opened as from a double click.
 */
import './lib/node-version.mjs';
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const { LOOPBACK, ROOT, freePort, node, run, tool } = await import('./lib/project.mjs');
const { LAUNCH_ARGS, ensureBrowser } = await import('./lib/browser.mjs');
const { chromium } = await import('playwright');

/** A crash of the leader, as a person who has just installed it might write it. */
const SCENARIO = {
  ...{ v: 2, algorithm: 'raft', nodes: 5, seed: '7', untilMs: 4000 },
  commands: [{ atMs: 1500, do: 'crash', node: 'leader' }],
};

/** Uses the engine by its types: the second half must be refused by the compiler. */
const PROGRAM = `import { run } from 'conclave';
import type { Scenario, Summary } from 'conclave';

const scenario: Scenario = ${JSON.stringify(SCENARIO)};
let events = 0;
const summary: Summary = await run(scenario, { onEvent: () => { events += 1; } });
console.log(JSON.stringify([summary.traceHash, summary.events === events]));
// @ts-expect-error a run has no such option
run(scenario, { speed: 2 }).catch(() => undefined);
`;

/**
 * @param {string} command
 * @param {string[]} args
 * @param {string} cwd
 * @returns {Promise<string>} what it says; rejects with that where it fails
 */
async function must(command, args, cwd) {
  const { code, output } = await run(command, args, { cwd });
  if (code !== 0) throw new Error(`${command} ${args.join(' ')} ended with ${code}\n${output}`);
  return output;
}

/** @param {string} folder an empty one, in which the package is installed then */
async function install(folder) {
  await must('npm', ['pack', '--silent', '--pack-destination', folder], ROOT);
  const packed = readdirSync(folder).filter((name) => name.endsWith('.tgz'));
  writeFileSync(join(folder, 'package.json'), '{ "private": true, "type": "module" }');
  // Offline: whatever it would need beside itself is missing then.
  await must('npm', ['install', '--offline', ...packed.map((name) => `./${name}`)], folder);
}

/** @param {string} folder */
async function useEngine(folder) {
  writeFileSync(join(folder, 'scenario.json'), JSON.stringify(SCENARIO));
  writeFileSync(join(folder, 'program.ts'), PROGRAM);
  const tsc = [tool('typescript-native/bin/tsc'), '--strict', '--target', 'es2022'];
  const compiled = await node([...tsc, '--module', 'nodenext', 'program.ts'], { cwd: folder });
  assert.equal(compiled.output, '');
  const told = JSON.parse(await must(process.execPath, ['program.js'], folder));
  const command = join(folder, 'node_modules/.bin/conclave');
  const summary = JSON.parse(await must(command, ['run', 'scenario.json'], folder));
  assert.deepEqual(told, [summary.traceHash, true]);
  const many = JSON.parse(await must(command, ['lab', 'scenario.json', '--runs', '60'], folder));
  assert.equal(many.perRun.length, 60);
}

/**
 * @param {string} folder
 * @param {string[]} options beside the port
 * @param {(url: string) => Promise<void>} look
 */
async function servePage(folder, options, look) {
  const port = await freePort();
  const child = spawn(
    join(folder, 'node_modules/.bin/conclave'),
    ['--port', `${port}`, ...options],
    {
      cwd: folder,
      env: { ...process.env, CI: '1' },
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  try {
    const url = `http://${LOOPBACK}:${port}/`;
    const first = await new Promise((done, fail) => {
      child.stdout.once('data', (chunk) => done(String(chunk)));
      child.once('exit', (code) => fail(new Error(`conclave ended with ${code}`)));
    });
    assert.match(first, new RegExp(`^Conclave is running at ${url} `));
    await look(url);
  } finally {
    child.kill();
  }
}

/**
 * Opens a lesson; on another page crashes a leader, changes the algorithm, and has workers make a hundred runs.
 * @param {import('playwright').Browser} browser
 * @param {string} url
 */
async function usePage(browser, url) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  /** @type {string[]} */
  const troubles = [];
  context.on('weberror', (problem) => troubles.push(String(problem.error())));
  context.on('console', (message) => {
    if (message.type() === 'error') troubles.push(message.text());
  });
  await openLesson(await context.newPage(), url);
  await changeRun(await context.newPage(), url);
  assert.deepEqual(troubles, []);
  await context.close();
}

/**
 * @param {import('playwright').Page} page
 * @param {string} url
 */
async function openLesson(page, url) {
  await page.goto(url);
  await page.getByRole('button', { name: 'Start here' }).click();
  const lesson = page.getByRole('complementary', { name: 'Lesson' });
  await lesson.getByRole('button', { name: 'Skip' }).click();
  await lesson.getByText(/2 of \d/).waitFor();
}

/**
 * @param {import('playwright').Page} page
 * @param {string} url
 */
async function changeRun(page, url) {
  await page.goto(url);
  const leader = page.getByRole('button', { name: /is the leader/ });
  await leader.waitFor();
  await page.keyboard.press('c');
  await page.getByRole('button', { name: /^n\d: crashed/ }).waitFor();
  await page.getByRole('combobox', { name: 'Algorithm' }).selectOption('bully');
  await leader.waitFor();
  await page.keyboard.press('Control+k');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('combobox').fill('many runs');
  await dialog.getByRole('option', { name: /^Run many times/ }).click();
  await dialog.getByLabel('Runs').selectOption('100');
  await dialog.getByRole('button', { name: 'Run', exact: true }).click();
  await dialog.getByRole('slider', { name: /one dot per run/ }).waitFor();
}

/**
 * @param {string} file
 * @param {string[]} packages those it must name besides the ones that every bundle contains
 */
function checkLicenses(file, packages) {
  const text = readFileSync(file, 'utf8');
  for (const name of ['zod', '@fontsource-variable/atkinson-hyperlegible-next', ...packages]) {
    assert.ok(text.includes(`\n## ${name} - `), `${file} has no license notice for ${name}`);
  }
  for (const wording of [
    'Permission is hereby granted',
    'SIL OPEN FONT LICENSE',
    'Johannes Baagøe',
  ]) {
    assert.ok(text.includes(wording), `${file} lacks the license text "${wording}"`);
  }
}

const folder = mkdtempSync(join(tmpdir(), 'conclave-packed-'));
const browser = await chromium.launch({ executablePath: await ensureBrowser(), args: LAUNCH_ARGS });
try {
  await install(folder);
  const installed = join(folder, 'node_modules/conclave');
  const pagePackages = ['react', '@fontsource-variable/atkinson-hyperlegible-mono'];
  checkLicenses(join(installed, 'dist/THIRD-PARTY-LICENSES.txt'), pagePackages);
  checkLicenses(join(installed, 'dist/embed.html'), pagePackages);
  checkLicenses(join(installed, 'dist-cli/main.js.LICENSE.txt'), ['commander']);
  checkLicenses(join(installed, 'dist-cli/library.js.LICENSE.txt'), []);
  await useEngine(folder);
  await servePage(folder, [], (url) => usePage(browser, url));
  // A class on this very machine: nobody else is let in.
  await servePage(folder, ['--class', 'raft/split-vote', '--host', LOOPBACK], async (url) => {
    const { headers } = await fetch(url, { redirect: 'manual' });
    assert.match(headers.get('location') ?? '', /^\/index\.html#s=./);
  });
  console.log('The package: command, engine and page work in an empty folder.');
  mkdirSync(join(folder, 'file'));
  const file = ['build', '--mode', 'file', '--outDir', join(folder, 'file')];
  await must(process.execPath, [tool('vite/bin/vite.js'), ...file], ROOT);
  assert.deepEqual(readdirSync(join(folder, 'file')), ['conclave.html']);
  checkLicenses(join(folder, 'file/conclave.html'), pagePackages);
  await usePage(browser, pathToFileURL(join(folder, 'file/conclave.html')).href);
  console.log('The page as one file works from a disk.');
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}
