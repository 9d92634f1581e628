/**
 * The watchdog counts CPU time, and a test that it stops for any reason but a hang gets no grade. The threads run
 * inline code, so no build is needed.
 *
 * @module-tag full
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Assignment } from '../../assignments/types';
import { formatGradesCsv } from '../../grading/programs/gradedSubmissions';
import { formatTestReport } from '../output/formatTestReports';
import { runCli } from '../testing/runCli';
import { testUnderWatchdog } from './testUnderWatchdog';
import { runJobUnderWatchdog } from './watchdog';

/** A job that spends a second in one call of a program, and takes steps during it if it is asked to. */
const SLOW_CALL = `
const { parentPort, getEnvironmentData } = require('node:worker_threads');
const memory = getEnvironmentData('conclave:watchdog');
parentPort.on('message', ({ job }) => {
  memory.set([1, 1, 0, 2, ...Buffer.from('{}')]);
  if (job.takesSteps) setInterval(() => Atomics.add(memory, 2, 1), 10);
  setTimeout(() => parentPort.postMessage({ answer: 'done' }), 1000);
});`;

/** Other test files share this process, so its real CPU time says nothing. */
function setCpuShare(share: number): void {
  const spy = vi.spyOn(process, 'cpuUsage');
  spy.mockImplementation(() => ({ user: performance.now() * 1000 * share, system: 0 }));
  onTestFinished(() => spy.mockRestore());
}

const runSlowCall = (takesSteps: boolean, waitsForStepLimit: boolean) =>
  runJobUnderWatchdog(
    'any',
    { takesSteps },
    { eventLimitMs: 400, waitsForStepLimit, start: () => new Worker(SLOW_CALL, { eval: true }) },
  );

it('waits for a call on a busy machine', async () => {
  setCpuShare(0.01);
  expect(await runSlowCall(false, false)).toBe('done');
});

it('stops a call that hangs, but can leave one that takes steps to the step limit', async () => {
  setCpuShare(1);
  const timeout = { details: { kind: 'timeout' } };
  await expect(runSlowCall(false, true)).rejects.toMatchObject(timeout);
  await expect(runSlowCall(true, false)).rejects.toMatchObject(timeout);
  expect(await runSlowCall(true, true)).toBe('done');
});

it('allows more time for a job that makes many calls', async () => {
  setCpuShare(1);
  const run = (calls: number) => {
    const start = () =>
      new Worker(SLOW_CALL.replace('[1, 1, 0,', `[1, ${2 * calls}, 0,`), { eval: true });
    return runJobUnderWatchdog('any', {}, { progressLimitMs: 700, start });
  };
  await expect(run(1)).rejects.toThrow(/still running/);
  expect(await run(100_000)).toBe('done');
});

it('gives no grade if a test has to be stopped', async () => {
  setCpuShare(1);
  const folder = mkdtempSync(join(tmpdir(), 'conclave-watchdog-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const bundle = join(folder, 'passesOneTest.cjs');
  writeFileSync(
    bundle,
    `const { parentPort } = require('node:worker_threads');
    parentPort.on('message', () => parentPort.postMessage({ progress: { name: 'A', passed: true, runs: 1 } }));`,
  );
  const tests = ['A', 'B', 'C'].map((name) => ({ name, steps: [] }));
  const assignment = { title: 'Task', tests } as unknown as Assignment;
  const report = await testUnderWatchdog(
    { assignment, program: '' },
    { bundle, testLimitMs: 1000 },
  );
  expect(report).toMatchObject({
    passed: false,
    graded: false,
    tests: [{ passed: true }, { graded: false }, { graded: false }],
  });
  expect(
    formatGradesCsv(assignment, [{ ...report, submission: 'ada', file: 'ada.js' }])[1],
  ).toMatch(/^ada,ada.js,,,3,,,,B,.*seconds of CPU time/);
  expect(formatTestReport(report, 100).join('\n')).toMatch(
    /PASS {2}A\nSTOP {2}B\n.*STOP {2}C\n.*Not graded/s,
  );
});

it('exits with 15 if the thread of a test fails, also for a folder', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'conclave-watchdog-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'ada.js');
  writeFileSync(file, '');
  // Outside the bundle, the CLI cannot start a thread.
  const test = (...args: string[]) =>
    runCli(['test', ...args, '--assignment', 'ring'], { [file]: 1 });
  expect(await test(file)).toMatchObject({
    code: 15,
    stdout: expect.stringContaining('"graded": false') as unknown,
  });
  expect(await test(folder, '--format=gradescope')).toMatchObject({ code: 15, stdout: '' });
  expect(await test(folder)).toMatchObject({
    code: 15,
    stderr: expect.stringMatching(/ada.js: Not graded/) as unknown,
  });
});
