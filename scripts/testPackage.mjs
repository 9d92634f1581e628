/**
 * The stage `package`: checks that the released artifacts work without the repository. It installs the npm package
 * in an empty folder and uses its library, CLI and web app, and opens the single-file build from disk.
 */
import './lib/checkNodeVersion.mjs';
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const { LOOPBACK, ROOT, findFreePort, runNode, runCommand, resolveTool } =
  await import('./lib/project.mjs');
const { LAUNCH_ARGS, ensureBrowser } = await import('./lib/findBrowser.mjs');
const { checkAutograder } = await import('./lib/checkAutograder.mjs');
const { chromium } = await import('playwright');

const TEXT_FONT = '@fontsource-variable/atkinson-hyperlegible-next';
const PAGE_PACKAGES = ['react', TEXT_FONT, '@fontsource-variable/atkinson-hyperlegible-mono'];

const SCENARIO = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  seed: '7',
  untilMs: 4000,
  commands: [{ atMs: 1500, do: 'crash', node: 'leader' }],
};

/** A program that uses the library's types. The compiler must reject its last call. */
const PROGRAM = `import { run } from 'conclave';
import type { Scenario, Summary } from 'conclave';

const scenario: Scenario = ${JSON.stringify(SCENARIO)};
let events = 0;
const summary: Summary = await run(scenario, { onEvent: () => { events += 1; } });
console.log(JSON.stringify([summary.traceHash, summary.events === events]));
// @ts-expect-error run() has no such option
run(scenario, { speed: 2 }).catch(() => undefined);
`;

/**
 * @param {string} command
 * @param {string[]} args
 * @param {string} cwd
 * @returns {Promise<string>} the output; rejects if the command fails
 */
async function runOrThrow(command, args, cwd) {
  const { code, output } = await runCommand(command, args, { cwd });
  if (code !== 0)
    throw new Error(`${command} ${args.join(' ')} exited with code ${code}\n${output}`);
  return output;
}

/** @param {string} folder an empty folder to install the package in */
async function installPackage(folder) {
  await runOrThrow('npm', ['pack', '--silent', '--pack-destination', folder], ROOT);
  const packed = readdirSync(folder).filter((name) => name.endsWith('.tgz'));
  writeFileSync(join(folder, 'package.json'), '{ "private": true, "type": "module" }');
  // Offline, so that the installation fails if the package has a runtime dependency.
  await runOrThrow('npm', ['install', '--offline', ...packed.map((name) => `./${name}`)], folder);
}

/** @param {string} folder */
async function checkLibraryAndCli(folder) {
  writeFileSync(join(folder, 'scenario.json'), JSON.stringify(SCENARIO));
  writeFileSync(join(folder, 'program.ts'), PROGRAM);
  const tsc = [resolveTool('typescript/bin/tsc'), '--strict', '--target', 'es2022'];
  const compiled = await runNode([...tsc, '--module', 'nodenext', 'program.ts'], { cwd: folder });
  assert.equal(compiled.output, '');
  const printed = JSON.parse(await runOrThrow(process.execPath, ['program.js'], folder));
  const command = join(folder, 'node_modules/.bin/conclave');
  const summary = JSON.parse(await runOrThrow(command, ['run', 'scenario.json'], folder));
  assert.deepEqual(printed, [summary.traceHash, true]);
  const labReport = JSON.parse(
    await runOrThrow(command, ['lab', 'scenario.json', '--runs', '60'], folder),
  );
  assert.equal(labReport.perRun.length, 60);
  await checkPrograms(command, folder);
  await checkAutograder(command, join(folder, 'autograder'));
}

/**
 * @param {string} command the installed CLI
 * @param {string} folder
 */
async function checkPrograms(command, folder) {
  /** @param {string} onStart */
  const write = (onStart) =>
    writeFileSync(
      join(folder, 'election.ts'),
      `import type { Node, Program, State } from 'conclave';
export default {
  init: (): State => ({ leader: null }),
  onStart(state, node: Node) { ${onStart} },
  onMessage: {},
} satisfies Program;`,
    );
  write('state.leader = Math.max(...node.all);');
  const tsc = [resolveTool('typescript/bin/tsc'), '--strict', '--noEmit', '--module', 'nodenext'];
  assert.equal((await runNode([...tsc, 'election.ts'], { cwd: folder })).output, '');
  const summary = JSON.parse(
    await runOrThrow(command, ['run', 'election.ts', '--nodes', '3'], folder),
  );
  assert.equal(summary.reigns[0].leader, 'n3');
  // This call never checks the step limit, so only the watchdog can stop it.
  write('Array.prototype.indexOf.call({ length: 2 ** 50 }, 1);');
  const { code, output } = await runCommand(command, ['run', 'election.ts'], { cwd: folder });
  assert.equal(code, 16);
  assert.match(output, /Line 4, in onStart on n1: The program was stopped/);
  // The library starts its worker thread from the CLI's bundle.
  const script = `import { run, testProgram } from 'conclave';
const { tests } = await testProgram('export default { init: () => ({ leader: null }), onStart() {}, onMessage: {} }', 'ring');
const program = 'from conclave import Node\\nclass A(Node):\\n def on_start(self, saved): self.leader = 2';
const { reigns } = await run({ v: 2, algorithm: 'custom', program, nodes: 3, untilMs: 10 });
console.log(tests[0].actual, 'Python elects', reigns[0].leader);`;
  const tested = await runNode(['--input-type=module', '-e', script], { cwd: folder });
  assert.match(tested.output, /n1 has no leader.*Python elects n2/s);
}

/**
 * @param {string} folder
 * @param {string[]} options in addition to --port
 * @param {(url: string) => Promise<void>} check
 */
async function withServer(folder, options, check) {
  const port = await findFreePort();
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
    const first = await new Promise((resolve, reject) => {
      child.stdout.once('data', (chunk) => resolve(String(chunk)));
      child.once('exit', (code) => reject(new Error(`conclave exited with code ${code}`)));
    });
    assert.match(first, new RegExp(`^Conclave is running at ${url} `));
    await check(url);
  } finally {
    child.kill();
  }
}

/**
 * Opens a lesson. In a new tab, crashes the leader, changes the algorithm and runs 100 simulations in workers.
 * @param {import('playwright').Browser} browser
 * @param {string} url
 */
async function checkWebApp(browser, url) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  /** @type {string[]} */
  const errors = [];
  context.on('weberror', (problem) => errors.push(String(problem.error())));
  context.on('console', (message) => {
    if (message.type() === 'error') errors.push(message.text());
  });
  // An election plays for about 20 s at automatic speed, so the page's clock runs faster.
  await context.addInitScript(() => {
    const requestFrame = window.requestAnimationFrame.bind(window);
    window.requestAnimationFrame = (callback) => requestFrame((ms) => callback(6 * ms));
  });
  await openLesson(await context.newPage(), url);
  await changeRun(await context.newPage(), url);
  assert.deepEqual(errors, []);
  await context.close();
}

/**
 * @param {import('playwright').Page} page
 * @param {string} url
 */
async function openLesson(page, url) {
  await page.goto(url);
  await page.getByRole('link', { name: 'Learn', exact: true }).click();
  await page.getByRole('link', { name: /^Lesson: Start here/ }).click();
  const lesson = page.getByRole('complementary', { name: 'Lesson' });
  await lesson.getByRole('button', { name: 'Next', exact: true }).click();
  await lesson.getByText(/2 of \d/).waitFor();
  await page.close();
}

/**
 * @param {import('playwright').Page} page
 * @param {string} url
 */
async function changeRun(page, url) {
  await page.goto(url);
  const leader = page.getByRole('button', { name: /is the leader/ });
  const timeout = 90_000;
  await leader.waitFor({ timeout });
  await page.keyboard.press('c');
  await page.getByRole('button', { name: /^n\d: crashed/ }).waitFor();
  await page.getByRole('button', { name: /^Algorithm/ }).click();
  await page.getByRole('menuitemradio', { name: 'Bully' }).click();
  await leader.waitFor({ timeout });
  await page.keyboard.press('ControlOrMeta+k');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('combobox').fill('many runs');
  await dialog.getByRole('option', { name: /^Run many times/ }).click();
  await dialog.getByRole('combobox', { name: 'Runs' }).click();
  await page.getByRole('option', { name: '100', exact: true }).click();
  await dialog.getByRole('button', { name: 'Run', exact: true }).click();
  await dialog.getByRole('slider', { name: /, in each run/ }).waitFor();
}

/**
 * A starter runs in a worker and then in the page, so both need both interpreters.
 * @param {import('playwright').Page} page
 * @param {string} url
 */
async function runStarters(page, url) {
  const isRunning = page.getByText('The cluster is running this code.');
  await page.goto(`${url}#assignment=ring`);
  await isRunning.waitFor();
  await page.getByText('class Ring(Node):').waitFor();
  await page.getByRole('button', { name: 'JavaScript', exact: true }).click();
  await page.getByText('export default').first().waitFor();
  await isRunning.waitFor();
  await page.close();
}

/**
 * @param {string} file
 * @param {string[]} packages expected in addition to those that every bundle contains
 */
function checkLicenses(file, packages) {
  const text = readFileSync(file, 'utf8');
  for (const name of ['zod', 'seedrandom', ...packages]) {
    assert.ok(text.includes(`\n## ${name} - `), `${file} has no license notice for ${name}`);
  }
  const fontLicense = packages.includes(TEXT_FONT) ? ['SIL OPEN FONT LICENSE'] : [];
  for (const wording of ['Permission is hereby granted', 'Johannes Baagøe', ...fontLicense]) {
    assert.ok(text.includes(wording), `${file} lacks the license text "${wording}"`);
  }
}

/**
 * @param {import('playwright').Browser} browser
 * @param {string} folder
 */
async function checkPackage(browser, folder) {
  await installPackage(folder);
  const installed = join(folder, 'node_modules/conclave');
  checkLicenses(join(installed, 'dist/THIRD-PARTY-LICENSES.txt'), [
    ...PAGE_PACKAGES,
    '@fontsource-variable/figtree',
    'pyodide',
  ]);
  checkLicenses(join(installed, 'dist/embed.html'), PAGE_PACKAGES);
  checkLicenses(join(installed, 'dist-cli/THIRD-PARTY-LICENSES.txt'), [
    'commander',
    TEXT_FONT,
    'pyodide',
  ]);
  for (const built of ['dist/assets', 'dist-cli']) {
    const large = readdirSync(join(installed, built)).filter(
      (name) => statSync(join(installed, built, name)).size > 4e6,
    );
    assert.equal(large.length, 1, `${built} must have one copy of Python`);
  }
  await checkLibraryAndCli(folder);
  await withServer(folder, [], (url) => checkWebApp(browser, url));
  // Classroom mode, bound to loopback so that the test exposes nothing to the network.
  await withServer(folder, ['--class', 'raft/split-vote', '--host', LOOPBACK], async (url) => {
    const { headers } = await fetch(url, { redirect: 'manual' });
    assert.match(headers.get('location') ?? '', /^\/index\.html#s=./);
  });
  console.log('The installed package works: CLI, library and web app.');
}

/**
 * @param {import('playwright').Browser} browser
 * @param {string} folder
 */
async function checkSingleFile(browser, folder) {
  mkdirSync(join(folder, 'file'));
  const file = ['build', '--mode', 'file', '--outDir', join(folder, 'file')];
  await runOrThrow(process.execPath, [resolveTool('vite/bin/vite.js'), ...file], ROOT);
  assert.deepEqual(readdirSync(join(folder, 'file')), ['conclave.html']);
  checkLicenses(join(folder, 'file/conclave.html'), [...PAGE_PACKAGES, 'pyodide']);
  const gzipFiles = readFileSync(join(folder, 'file/conclave.html'), 'utf8').match(/base64,H4sI/g);
  assert.equal(gzipFiles?.length, 1, 'The single file must have one copy of Python');
  const fileUrl = pathToFileURL(join(folder, 'file/conclave.html')).href;
  await checkWebApp(browser, fileUrl);
  await runStarters(await browser.newPage(), fileUrl);
  await checkSavedPage(
    await browser.newPage({ reducedMotion: 'reduce' }),
    fileUrl,
    join(folder, 'saved.html'),
  );
  console.log('The single-file build works from disk.');
}

/**
 * The single file saves a copy of itself that opens with the run.
 * @param {import('playwright').Page} page
 * @param {string} url
 * @param {string} path
 */
async function checkSavedPage(page, url, path) {
  await page.goto(url);
  await page.getByRole('button', { name: /is the leader/ }).waitFor();
  await page.keyboard.press('c');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByText('Links point to a file').waitFor();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as a page' }).click();
  await (await download).saveAs(path);
  checkLicenses(path, PAGE_PACKAGES);
  await page.goto(pathToFileURL(path).href);
  await page.getByRole('button', { name: /^n\d: crashed/ }).waitFor();
  await page.close();
}

const folder = mkdtempSync(join(tmpdir(), 'conclave-packed-'));
const browser = await chromium.launch({ executablePath: await ensureBrowser(), args: LAUNCH_ARGS });
try {
  // Both must end before the folder is removed.
  const results = await Promise.allSettled([
    checkPackage(browser, folder),
    checkSingleFile(browser, folder),
  ]);
  for (const result of results) {
    if (result.status === 'fulfilled') continue;
    console.error(result.reason);
    process.exitCode = 1;
  }
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}
