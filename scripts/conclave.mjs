#!/usr/bin/env node
/** The installed `conclave` executable. It serves the web app, or runs the CLI if a subcommand is given. */
import './lib/checkNodeVersion.mjs';
import { existsSync } from 'node:fs';

/**
 * Returns the URL of a built file. A package has it, but a clone may not.
 * @param {string} path
 * @param {string} command builds the file, and does what the user wanted
 */
function requireBuilt(path, command) {
  const url = new URL(`../${path}`, import.meta.url);
  if (existsSync(url)) return url.href;
  console.error(`Conclave has not been built in this folder. Run: ${command}`);
  process.exit(1);
}

const args = process.argv.slice(2);
const [first = ''] = args;
const typed = args.map((arg) => (/\s/.test(arg) ? JSON.stringify(arg) : arg)).join(' ');

if (first === '' || /^(-p|--(port|class|host))/.test(first)) {
  const command = first === '' ? 'npm start' : `npm start -- ${typed}`;
  requireBuilt('dist/index.html', command);
  if (args.some((arg) => arg.startsWith('--class'))) requireBuilt('dist-cli/library.js', command);
  const { startApp } = await import('./lib/startApp.mjs');
  await startApp(args, { commandName: 'conclave' });
} else {
  await import(requireBuilt('dist-cli/main.js', `npm run -s sim -- ${typed}`));
}
