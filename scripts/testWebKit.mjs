/**
 * Checks the built site in WebKit, the engine of Safari, against the CLI. An argument names another build's folder.
 * A missing WebKit is reported and skipped, except in CI.
 */
import './lib/checkNodeVersion.mjs';
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { deflateRawSync } from 'node:zlib';
import { bundle } from './lib/bundle.mjs';
import { LOOPBACK, ROOT, buildCliIfStale, buildIfStale } from './lib/project.mjs';
import { serve } from './lib/staticServer.mjs';
import { ensureWebKit, waitFor, withWebKitPage } from './lib/webKit.mjs';

/** @typedef {import('./lib/webKit.mjs').WebKitPage} Page */

const SCENARIO = {
  v: 2,
  algorithm: 'bully',
  nodes: 4,
  untilMs: 1500,
  commands: [{ atMs: 500, do: 'crash', node: 'n4' }],
};

/** Passes the first tests and fails a later one, so that a repeated verdict shows. */
const PROGRAM = readFileSync(join(ROOT, 'examples/programs/chang_roberts.py'), 'utf8').replace(
  'if candidate > self.id:',
  'if candidate > self.id and len(self.all) != 7:',
);

/**
 * @param {string} subcommand
 * @param {[string, string]} input the name and the text of its file
 * @param {string[]} options
 */
function runCli(subcommand, [name, text], ...options) {
  const cwd = join(ROOT, 'test-results/webkit');
  mkdirSync(cwd, { recursive: true });
  writeFileSync(join(cwd, name), text);
  const args = [cli, subcommand, name, ...options];
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  assert.ok(stdout, stderr);
  return JSON.parse(stdout);
}

/**
 * Waits for an element whose text matches, and returns the text.
 * @param {Page} page
 * @param {string} selector
 * @param {RegExp} pattern
 */
const find = (page, selector, pattern, clicks = false) =>
  waitFor(`${selector} with ${pattern}`, () =>
    page.evaluate(
      (css, source, isClicked) => {
        const found = [...document.querySelectorAll(css)].find(({ textContent }) =>
          new RegExp(source).test(textContent),
        );
        if (isClicked && found instanceof HTMLElement) found.click();
        return found?.textContent;
      },
      selector,
      pattern.source,
      clicks,
    ),
  ).catch(async (error) => {
    const text = await page.evaluate(() => document.body.innerText).catch(() => 'nothing');
    throw new Error(`${error.message}\nThe page shows: ${text.replaceAll(/\s+/g, ' ')}`);
  });

/** @type {(page: Page, selector: string, pattern: RegExp) => Promise<string>} */
const click = (page, selector, pattern) => find(page, selector, pattern, true);

/** @type {(page: Page, name: string) => Promise<void>} */
async function chooseCommand(page, name) {
  await find(page, 'a', /Simulate/);
  await page.evaluate(() =>
    document.body.dispatchEvent(
      new KeyboardEvent('keydown', { key: 'k', code: 'KeyK', ctrlKey: true, bubbles: true }),
    ),
  );
  await waitFor('the search field', () =>
    page.evaluate((text) => {
      const field = document.querySelector('input[role=combobox]');
      if (field === null) return false;
      // React ignores a value that is set through the element's own property.
      Reflect.set(HTMLInputElement.prototype, 'value', text, field);
      return field.dispatchEvent(new Event('input', { bubbles: true }));
    }, name),
  );
  await click(page, '[role=option]', new RegExp(`^${name}`));
}

/**
 * Returns a link to the end of the CLI's run, with its hash.
 * @param {object} setup
 */
function createLink(setup) {
  const { scenario, made, events, traceHash } = runCli('run', ['run.json', JSON.stringify(setup)]);
  const content = JSON.stringify({ scenario, made, at: { event: events, hash: traceHash } });
  return `#s=${deflateRawSync(content).toString('base64url')}`;
}

/** @type {(setup: object) => (page: Page) => Promise<void>} */
const createHashCheck = (setup) => async (page) => {
  await find(page, 'a', /Simulate/);
  // The notification closes by itself, so polling for it could miss it.
  await page.evaluate((fragment) => {
    new MutationObserver(() => {
      const found = /run (was reproduced exactly|differs)/.exec(document.body.textContent);
      if (found !== null) Reflect.set(window, 'verdict', found[1]);
    }).observe(document.body, { childList: true, subtree: true });
    window.location.hash = fragment;
  }, createLink(setup));
  if ('program' in setup) await click(page, 'button', /^Run program/);
  const verdict = await waitFor('the replay', () =>
    page.evaluate(() => Reflect.get(window, 'verdict')),
  );
  assert.equal(verdict, 'was reproduced exactly');
};

/** The golden runs that `compareEngines.mjs` repeats in the other engines. */
async function listPythonScenarios() {
  const file = join(ROOT, 'test-results/webkit/programScenarios.mjs');
  await bundle('src/tests/golden/programScenarios.ts', file);
  /** @type {typeof import('../src/tests/golden/programScenarios')} */
  const { GOLDEN_PROGRAM_SCENARIOS } = await import(pathToFileURL(file).href);
  const found = GOLDEN_PROGRAM_SCENARIOS.filter(({ name }) => name.startsWith('Python'));
  assert.notEqual(found.length, 0);
  return found.map((setup) => ({ v: 2, algorithm: 'custom', ...setup }));
}

/** @param {Page} page */
async function checkVerdicts(page) {
  /** @type {{ tests: { name: string, passed: boolean }[] }} */
  const { tests } = runCli('test', ['ring.py', PROGRAM], '--assignment', 'ring');
  assert.equal(new Set(tests.map(({ passed }) => passed)).size, 2);
  await find(page, '.code-toolbar', /The cluster is running this code/);
  await page.evaluate((source) => {
    const editor = document
      .querySelector('.editor__code')
      ?.shadowRoot?.querySelector('.cm-content');
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', source);
    editor?.dispatchEvent(new KeyboardEvent('keydown', { key: 'a', ctrlKey: true }));
    editor?.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
  }, PROGRAM);
  await find(page, '.code-toolbar', /Run to apply your changes/);
  // One worker then runs all tests, in order.
  await page.evaluate(() => Reflect.defineProperty(navigator, 'hardwareConcurrency', { value: 1 }));
  await click(page, 'button', /^Run tests/);
  await find(page, '.assignment [role=status]', /./);
  const shown = await page.evaluate(() =>
    [...document.querySelectorAll('.tests__name')].map(({ textContent }) => textContent),
  );
  assert.deepEqual(
    shown.toSorted(),
    tests.map(({ name, passed }) => `${passed ? 'Passed' : 'Failed'} ${name}`).toSorted(),
  );
}

/** @param {Page} page */
async function checkBatch(page) {
  await page.evaluate(() => {
    const seen = { jobs: 0, answers: 0, csv: '' };
    class CountingWorker extends Worker {
      /** @param {ConstructorParameters<typeof Worker>} args */
      constructor(...args) {
        super(...args);
        this.addEventListener('message', ({ data }) => (seen.answers += Number('answer' in data)));
      }
      /** @override @param {unknown} job */
      postMessage(job) {
        seen.jobs += 1;
        super.postMessage(job);
      }
    }
    Object.assign(window, { seen, Worker: CountingWorker });
    // WebDriver cannot read a download.
    HTMLAnchorElement.prototype.click = () => undefined;
    URL.createObjectURL = (blob) => {
      if (blob instanceof Blob) void blob.text().then((text) => (seen.csv = text));
      return '';
    };
  });
  await chooseCommand(page, 'Run many times');
  // The properties are a chunk that shares code with the rest of the worker.
  await click(page, 'label', /properties/);
  await click(page, 'button', /^Run$/);
  await click(page, 'button', /^Save as CSV/);
  await waitFor('the CSV file', () => page.evaluate(() => Reflect.get(window, 'seen').csv));
  /** @type {{ jobs: number, answers: number, csv: string }} */
  const { jobs, answers, csv } = await page.evaluate(() => Reflect.get(window, 'seen'));
  const [header = [], ...rows] = csv
    .trim()
    .split('\r\n')
    .map((line) => line.split(','));
  const seeds = new Set(rows.map((row) => row[header.indexOf('seed')]));
  assert.deepEqual(
    { runs: rows.length, seeds: seeds.size, answers },
    { runs: 1000, seeds: 1000, answers: jobs },
  );
}

/** @param {Page} page */
async function checkExport(page) {
  await chooseCommand(page, 'Export images');
  // A video format appears once the browser has said what it can encode.
  await find(page, '[role=combobox]', /MP4|WebM/);
}

if (!(await ensureWebKit())) {
  console.log(
    'WebKit was not tested. It needs Linux, with the packages webkit2gtk-driver and xvfb.',
  );
  process.exit(process.env['CI'] ? 1 : 0);
}
const cli = await buildCliIfStale();
const [folder] = process.argv.slice(2);
if (folder === undefined) await buildIfStale();
const link = createLink(SCENARIO);
const server = await serve(resolve(folder ?? join(ROOT, 'dist')), { host: LOOPBACK, port: 0 });
const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());

for (const [name, fragment, check] of /** @type {const} */ ([
  ['a link replays with the same hash', '#teach', createHashCheck(SCENARIO)],
  ...(await listPythonScenarios()).map(
    (setup) =>
      /** @type {const} */ ([`${setup.name} has the same hash`, '#teach', createHashCheck(setup)]),
  ),
  ['a failing program gets the same verdicts', '#assignment=ring', checkVerdicts],
  ['a batch runs each seed once', link, checkBatch],
  ['Export opens', link, checkExport],
])) {
  try {
    await withWebKitPage(`http://${LOOPBACK}:${port}/${fragment}`, check);
    console.log(`WebKit: ${name}`);
  } catch (error) {
    console.log(`FAILED in WebKit: ${name}\n${String(error)}`);
    process.exitCode = 1;
  }
}
server.close();
server.closeAllConnections();
