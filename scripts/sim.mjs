/**
 * `npm run -s sim -- <verb>`: the headless command. Builds itself when a source is newer, says so on
 * stderr, and passes on arguments, streams and exit code. Files are named from where somebody stands.
 */
import './lib/node-version.mjs';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

const { COMMAND_SOURCES, ROOT, isStale, node } = await import('./lib/project.mjs');

const OUTPUT = 'dist-cli/main.js';

if (isStale(OUTPUT, COMMAND_SOURCES)) {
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

// npm goes to the folder of the project, and says where it was called.
const { npm_lifecycle_event: script, INIT_CWD: called = ROOT } = process.env;
const cwd = script === 'sim' ? (existsSync(called) ? called : ROOT) : process.cwd();
const { code } = await node([join(ROOT, OUTPUT), ...process.argv.slice(2)], { show: true, cwd });
process.exitCode = code;
