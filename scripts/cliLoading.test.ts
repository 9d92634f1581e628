/**
 * The built CLI loads only the code that a subcommand needs.
 *
 * @module-tag full
 */
import { mkdtempSync, readFileSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { buildCliIfStale, runNode } from './lib/project.mjs';

/** A coverage report lists every script that the process has loaded. */
async function measureLoadedKilobytes(args: readonly string[]): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'conclave-loading-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const env = { NODE_V8_COVERAGE: folder };
  const { code, output } = await runNode([await buildCliIfStale(), ...args], { env });
  expect(code, output).toBe(0);
  const [report = ''] = readdirSync(folder);
  const { result } = JSON.parse(readFileSync(join(folder, report), 'utf8')) as {
    readonly result: readonly { readonly url: string }[];
  };
  return result
    .filter(({ url }) => url.startsWith('file:'))
    .reduce((sum, { url }) => sum + statSync(new URL(url)).size / 1000, 0);
}

it.each([
  ['--help', 350],
  ['run raft/split-vote', 2200],
])('%s loads less than %d kB', async (command, limit) => {
  const kilobytes = await measureLoadedKilobytes(command.split(' '));
  expect(kilobytes).toBeGreaterThan(0);
  expect(kilobytes).toBeLessThan(limit);
});
