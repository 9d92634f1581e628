/**
 * Runs `conclave test` as a process, because its worker threads start from the built CLI.
 *
 * @module-tag full
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { ROOT, runNode } from './lib/project.mjs';

const TIMEOUT_MS = 120_000;
const folder = mkdtempSync(join(tmpdir(), 'conclave-test-'));
afterAll(() => rmSync(folder, { recursive: true }));

const SOLUTION = readFileSync(join(ROOT, 'examples/programs/bully.js'), 'utf8');
const example = JSON.parse(readFileSync(join(ROOT, 'examples/assignment.json'), 'utf8'));
const FILES = {
  'short.json': JSON.stringify({ ...example, tests: example.tests.slice(0, 1) }),
  'class/.mypy_cache/index.json': '{}',
  'class/=empty.js': '',
  'class/Ada_1_assignsubmission_file/src/main.js': Buffer.from(`\ufeff${SOLUTION}`, 'utf16le'),
  'class/Ada_1_assignsubmission_file/notes.js': '// No program.',
  'class/Bo_2_assignsubmission_file/bully.py': readFileSync(
    join(ROOT, 'examples/programs/bully.py'),
  ),
  'class/Bo_2_assignsubmission_file/notes.py': 'import conclave',
  'class/binary.js': Buffer.from([0x50, 0x4b, 3, 4, 0, 0, 0xff]),
  'class/hang.js': 'Array.prototype.indexOf.call({ length: 2 ** 50 }, 1);',
  'class/huge.js': 'x'.repeat(500_000),
  'class/wrong.js': example.starter.join('\n'),
};
for (const [name, contents] of Object.entries(FILES)) {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), contents);
}

const runTest = (...args: string[]) =>
  runNode([join(ROOT, 'scripts/sim.mjs'), 'test', '--assignment', 'short.json', ...args], {
    cwd: folder,
  });

async function grade(...args: string[]): Promise<string[]> {
  expect((await runTest('class', '--out', 'grades.csv', ...args)).code).toBe(0);
  return readFileSync(join(folder, 'grades.csv'), 'utf8').trim().split('\n').slice(1);
}

it(
  'writes one row for each submission, however bad it is',
  async () => {
    const rows = await grade('--jobs', '2');
    expect(rows).toEqual([
      expect.stringMatching(/^'=empty.js,.*is empty/),
      expect.stringMatching(/^Ada_1_assignsubmission_file,.*main.js,true,1,1,1,/),
      expect.stringMatching(/^Bo_2_assignsubmission_file,.*bully.py,true,1,1,1,/),
      expect.stringMatching(/^binary.js,.*not a text file/),
      expect.stringMatching(/^hang.js,.*was stopped/),
      expect.stringMatching(/^huge.js,.*too large/),
      expect.stringMatching(/^wrong.js,wrong.js,false,0,1,0,.*#s=/),
    ]);
    expect(await grade('--shard', '7/7')).toEqual(rows.slice(6));
  },
  TIMEOUT_MS,
);

it(
  'exits with 0 only if a program passes',
  async () => {
    expect((await runTest('class/Ada_1_assignsubmission_file/src/main.js')).code).toBe(0);
    const { code, output } = await runTest('class/wrong.js', '--format', 'text');
    expect(code).toBe(17);
    expect(output).toMatch(
      /FAIL {2}First election\n +Cause: .*Expected: .*Actual: .*Replay: +#s=/s,
    );
  },
  TIMEOUT_MS,
);
