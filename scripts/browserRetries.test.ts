/** @module-tag full */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { describeRetries, readTestReport } from './lib/playwright.mjs';
import { resolveTool, runNode } from './lib/project.mjs';

it('reports every attempt of each browser test that was retried', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'retries-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(
    join(folder, 'a.spec.cjs'),
    `const { test } = require(${JSON.stringify(resolveTool('playwright/test.js'))});
    test('steady', () => {});
    test('flaky', () => { if (test.info().retry === 0) throw new Error('early'); });
    test('broken', () => { throw new Error('retry ' + test.info().retry); });`,
  );
  const report = join(folder, 'report.json');
  await runNode([resolveTool('playwright/cli.js'), 'test', '--retries=1', '--reporter=json'], {
    cwd: folder,
    env: { PLAYWRIGHT_JSON_OUTPUT_FILE: report },
  });
  expect(describeRetries(readTestReport(report) ?? [])).toEqual([
    'FLAKY, passed only on retry: a.spec.cjs:3 flaky\nAttempt 1: Error: early\nAttempt 2: passed',
    'RETRIED, and failed again: a.spec.cjs:4 broken\nAttempt 1: Error: retry 0\nAttempt 2: Error: retry 1',
  ]);
});
