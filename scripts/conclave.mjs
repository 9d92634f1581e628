#!/usr/bin/env node
/** The installed `conclave` executable. It serves the web app, or runs the CLI if a subcommand is given. */
import './lib/checkNodeVersion.mjs';

const [first = ''] = process.argv.slice(2);

if (first === '' || /^(-p|--(port|class|host))/.test(first)) {
  const { startApp } = await import('./lib/startApp.mjs');
  await startApp(process.argv.slice(2), { commandName: 'conclave' });
} else {
  // Imported by URL so that the type checker does not require the build output.
  await import(new URL('../dist-cli/main.js', import.meta.url).href);
}
