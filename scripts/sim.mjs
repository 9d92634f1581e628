/**
 * `npm run -s sim -- <subcommand>`: runs the CLI, and rebuilds it first if it is out of date. File paths are relative
 * to the directory in which the user ran the command.
 */
import './lib/checkNodeVersion.mjs';
import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

const { ROOT, buildCliIfStale, buildIfStale } = await import('./lib/project.mjs');

const cli = await buildCliIfStale().catch((error) => {
  console.error(error.message);
  process.exit(10);
});

// A SCORM package is made from the built site.
if (process.argv[2] === 'scorm') await buildIfStale();

// npm changes to the project root, and stores the original directory in INIT_CWD.
const { npm_lifecycle_event: script, INIT_CWD: initialCwd = ROOT } = process.env;
if (script === 'sim') process.chdir(existsSync(initialCwd) ? initialCwd : ROOT);
await import(pathToFileURL(cli).href);
