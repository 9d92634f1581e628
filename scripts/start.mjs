/** `npm start`: builds the web app, serves it on localhost, and opens it in a browser if there is a display. */
import './lib/checkNodeVersion.mjs';

const { buildCliIfStale, runNode, exitWithError, resolveTool } = await import('./lib/project.mjs');
const { startApp } = await import('./lib/startApp.mjs');

async function build() {
  console.log('Building Conclave...');
  const built = await runNode([resolveTool('vite/bin/vite.js'), 'build', '--logLevel', 'warn']);
  if (built.code !== 0) exitWithError(`${built.output.trim()}\nFailed to build the web app.`);
  if (process.argv.some((arg) => arg.startsWith('--class'))) await buildCliIfStale();
}

await startApp(process.argv.slice(2), { commandName: 'npm start --', build });
