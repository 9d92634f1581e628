/**
 * Finds or installs the browsers for the tests. Chromium is looked up in E2E_CHROMIUM, then in Playwright's cache,
 * then on the system, where the headless shell is preferred because it is a third faster. Firefox, which only the
 * engine comparison needs, is looked up in E2E_FIREFOX and then on the system.
 */
import { existsSync } from 'node:fs';
import { chromium } from 'playwright';
import { aptInstall, isDebian, isRoot, getLastLine } from './debian.mjs';
import { runNode, resolveTool } from './project.mjs';

const SYSTEM_CHROMIUM = [
  '/usr/bin/chromium-headless-shell',
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome',
  '/usr/bin/google-chrome-stable',
  '/snap/bin/chromium',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
  'C:\\Program Files (x86)\\Google\\Chrome\\Application\\chrome.exe',
  'C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe',
];

const SYSTEM_FIREFOX = [
  '/usr/bin/firefox-esr',
  '/usr/bin/firefox',
  '/snap/bin/firefox',
  '/Applications/Firefox.app/Contents/MacOS/firefox',
  'C:\\Program Files\\Mozilla Firefox\\firefox.exe',
];

/** Disables the browser's background services and their network traffic. */
export const LAUNCH_ARGS = [
  ...(isRoot ? ['--no-sandbox'] : []),
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

export const CHROMIUM_MISSING_MESSAGE =
  'No Chromium found for the browser tests: run `npx playwright install --with-deps chromium` (on Debian, `sudo apt-get install chromium`), or set E2E_CHROMIUM to the path of a Chrome or Chromium.';

/** @returns {string | null} the path of Chromium, or null if it is not installed */
export function findBrowser() {
  const configured = process.env['E2E_CHROMIUM'];
  if (configured) return existsSync(configured) ? configured : null;
  return (
    [chromium.executablePath(), ...SYSTEM_CHROMIUM].find((path) => path && existsSync(path)) ?? null
  );
}

/**
 * Returns the path of Chromium, and installs it first if necessary. Tests replace the machine through the options.
 * @returns {Promise<string>} rejects with instructions if the browser cannot be installed
 */
export async function ensureBrowser({
  find = findBrowser,
  run = runNode,
  canUseApt = isRoot && isDebian(),
} = {}) {
  const found = find();
  if (found) return found;
  const configured = process.env['E2E_CHROMIUM'];
  if (configured) throw new Error(`E2E_CHROMIUM is set to ${configured}, which does not exist.`);
  await (canUseApt ? installFromDebian() : installFromPlaywright(run));
  const installed = find();
  if (!installed) throw new Error(CHROMIUM_MISSING_MESSAGE);
  return installed;
}

/** @returns {string | null} the path of Firefox, or null if it is not installed */
export function findFirefox() {
  const configured = process.env['E2E_FIREFOX'];
  if (configured) return existsSync(configured) ? configured : null;
  return SYSTEM_FIREFOX.find((path) => existsSync(path)) ?? null;
}

/**
 * Returns the path of Firefox. If it is missing, installs it when running as root on Debian.
 * @returns {Promise<{ path: string } | { path: null, reason: string }>}
 */
export async function ensureFirefox() {
  const found = findFirefox();
  if (found) return { path: found };
  const configured = process.env['E2E_FIREFOX'];
  if (configured)
    return { path: null, reason: `E2E_FIREFOX is set to ${configured}, which does not exist.` };
  const howTo = 'No Firefox found: install one, or set E2E_FIREFOX to its path.';
  if (!isDebian()) return { path: null, reason: howTo };
  if (!isRoot) {
    return { path: null, reason: 'No Firefox found: run `sudo apt-get install -y firefox-esr`.' };
  }
  const { code, output } = await aptInstall('firefox-esr', 'No browser found');
  const path = findFirefox();
  if (code === 0 && path) return { path };
  return { path: null, reason: `apt-get could not install firefox-esr (${getLastLine(output)}).` };
}

async function installFromDebian() {
  if ((await aptInstall('chromium-headless-shell', 'No browser found')).code === 0) return;
  // Older Debian releases have no headless shell package.
  const { code, output } = await aptInstall('chromium', 'No browser found');
  if (code !== 0) {
    throw new Error(
      `${getLastLine(output)}\napt-get could not install chromium. ${CHROMIUM_MISSING_MESSAGE}`,
    );
  }
}

/** @param {typeof runNode} run */
async function installFromPlaywright(run) {
  console.error('No browser found: running `npx playwright install chromium`.');
  const { code, output } = await run([
    resolveTool('playwright/cli.js'),
    'install',
    '--no-shell',
    'chromium',
  ]);
  if (code !== 0) throw new Error(`${output.trim()}\n${CHROMIUM_MISSING_MESSAGE}`);
}
