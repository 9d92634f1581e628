/**
 * Runs Knip with the project's configuration on a small tree of files.
 *
 * @module-tag full
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { ROOT, resolveTool } from './lib/project.mjs';

const FILES = {
  'package.json': '{ "type": "module" }',
  'src/main.tsx': "import { live } from './shipped'; live();",
  'src/shipped.ts': 'export const live = () => 1; export const dead = 2;',
  'src/orphan.ts': 'export const value = 1;',
  'src/onlyTested.ts': 'export const run = () => 1;',
  'src/a.test.ts': "import { run } from './onlyTested'; run();",
};

const folder = mkdtempSync(join(tmpdir(), 'unused-code-'));
beforeAll(() => {
  mkdirSync(join(folder, 'src'));
  for (const [file, text] of Object.entries(FILES)) writeFileSync(join(folder, file), text);
});
afterAll(() => rmSync(folder, { recursive: true }));

it.each([
  ['an unused file and an unused export', [], ['dead', 'orphan']],
  [
    'a file that only a test imports',
    ['--production', '--include', 'files'],
    ['onlyTested', 'orphan'],
  ],
])('fails on %s', (_, flags, names) => {
  const { status, stdout } = spawnSync(
    process.execPath,
    [resolveTool('knip/bin/knip.js'), '-c', join(ROOT, 'config/knip.jsonc'), ...flags],
    { cwd: folder, encoding: 'utf8' },
  );
  expect(status).toBe(1);
  expect(new Set(stdout.match(/live|dead|orphan|onlyTested/g))).toEqual(new Set(names));
});
