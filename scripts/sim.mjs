/**
 * `npm run -s sim -- <subcommand>`: runs the CLI, and rebuilds it first if it is out of date. File paths are relative
 * to the directory in which the user ran the command.
 */
import './lib/checkNodeVersion.mjs';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

const { CLI_SOURCES, ROOT, buildIfStale, isStale, runNode } = await import('./lib/project.mjs');

const OUTPUT = 'dist-cli/main.js';

if (isStale(OUTPUT, CLI_SOURCES)) {
  console.error('Building the CLI because dist-cli/ is missing or out of date...');
  // The bundle is kept and may be packed. Built under a test runner's NODE_ENV, it would crash in production.
  process.env['NODE_ENV'] = 'production';
  try {
    const { bundle } = await import('./lib/bundle.mjs');
    await bundle('src/cli/main.ts', OUTPUT);
  } catch (error) {
    console.error(`Failed to build the CLI: ${error instanceof Error ? error.message : error}`);
    process.exit(10);
  }
}

// A SCORM package is made from the built site.
if (process.argv[2] === 'scorm') await buildIfStale();

// npm changes to the project root, and stores the original directory in INIT_CWD.
const { npm_lifecycle_event: script, INIT_CWD: initialCwd = ROOT } = process.env;
const cwd = script === 'sim' ? (existsSync(initialCwd) ? initialCwd : ROOT) : process.cwd();
const { code } = await runNode([join(ROOT, OUTPUT), ...process.argv.slice(2)], {
  inheritStdio: true,
  cwd,
});
process.exitCode = code;
