/** `npm run e2e`: runs the browser tests on the production build. Arguments are passed to Playwright. */
import './lib/checkNodeVersion.mjs';

const { runPlaywrightScript } = await import('./lib/playwright.mjs');
await runPlaywrightScript('tests');
