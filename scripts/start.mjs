/** `npm start`: builds the page, serves it on this machine and opens it where there is a display. */
import './lib/node-version.mjs';

const { COMMAND_SOURCES, isStale, node, stop, tool } = await import('./lib/project.mjs');
const { showPage } = await import('./lib/page.mjs');

const LIBRARY = 'dist-cli/library.js';

async function build() {
  console.log('Building Conclave...');
  const built = await node([tool('vite/bin/vite.js'), 'build', '--logLevel', 'warn']);
  if (built.code !== 0) stop(`${built.output.trim()}\nFailed to build the web app.`);
  if (!process.argv.some((one) => one.startsWith('--class'))) return;
  const { bundle } = await import('./lib/bundle.mjs');
  if (isStale(LIBRARY, COMMAND_SOURCES)) await bundle('src/cli/installed.ts', LIBRARY);
}

await showPage(process.argv.slice(2), { call: 'npm start --', build });
