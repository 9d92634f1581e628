/**
 * The engine comparison fails, and names the scenario, if a hash differs from the recorded one.
 *
 * @module-tag full
 */
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';

interface ScriptResult {
  readonly code: number;
  readonly out: string;
}

/** The part of the hash file that this test reads. */
interface HashFile {
  readonly runs: { readonly [name: string]: { readonly hashes: readonly string[] } };
}

function compareInNode(hashFile: string): Promise<ScriptResult> {
  const env = { ...process.env, GOLDEN_HASHES: hashFile };
  return new Promise((resolve) => {
    execFile(
      process.execPath,
      ['scripts/compareEngines.mjs', 'node'],
      { env },
      (error, stdout, stderr) =>
        resolve({ code: error === null ? 0 : Number(error.code), out: stdout + stderr }),
    );
  });
}

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'conclave-engines-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

it('exits with code 13 and names the scenario and the checkpoint that differ', async () => {
  const text = readFileSync('src/tests/golden/golden-hashes.json', 'utf8');
  const recorded = (JSON.parse(text) as HashFile).runs;
  const name = 'raft: slow disks';
  const hash = recorded[name]?.hashes[2] ?? '';
  expect(hash).toMatch(/^[0-9a-f]{32}$/);
  const file = join(folder, 'hashes.json');
  writeFileSync(file, text.replace(hash, '0'.repeat(32)));
  const { code, out } = await compareInNode(file);
  expect(code, out).toBe(13);
  const total = 4 * Object.keys(recorded).length;
  expect(out).toMatch(new RegExp(`Node \\d\\S* +${total - 1} of ${total} hashes match`));
  expect(out).toMatch(new RegExp(`Node worker thread +${total - 1} of ${total} hashes match`));
  expect(out).toMatch(
    /raft: slow disks differs at 75 % of its events, between event \d+ and event \d+/,
  );
  expect(out).toMatch(/Engines that differ: 2/);
});
