/**
 * `npm run shots`: the matrix of screenshots and its contact sheets, into shots/. With `--readme` only
 * the images of the README and the tutorial, into docs/images. Other arguments go to Playwright.
 */
import './lib/node-version.mjs';

const { playwright } = await import('./lib/playwright.mjs');

const args = process.argv.slice(2);
const wanted = args.filter((arg) => arg !== '--readme');
const mode = args.includes('--readme') ? 'readme' : 'shots';

try {
  const { code } = await playwright(mode, wanted, { show: true });
  process.exitCode = code;
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
