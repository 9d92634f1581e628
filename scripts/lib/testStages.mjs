/** Runs the stages of a test script, and prints the result and duration of each. A failure does not stop later stages. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, runOnBusyMachine } from './project.mjs';

/**
 * @typedef {'quick' | 'full' | 'all'} TestSet the tests without the tag `full`, those with it, or both
 * @typedef {{ passed: number, failed: number, skipped: number }} Counts
 * @typedef {{ code: number, output: string, counts?: Counts, warnings?: string[] }} Outcome `warnings`: printed even
 *   if the stage passed
 * @typedef {{ name: string, run: () => Promise<Outcome>, showsOutput?: boolean }} Stage `showsOutput`: print
 *   the output even if the stage passed
 */

/**
 * @param {string} name
 * @param {string[]} command a JavaScript file and its arguments
 * @returns {Stage}
 */
export function createNodeStage(name, ...command) {
  return { name, run: () => runOnBusyMachine(command) };
}

/**
 * @param {Stage} options
 * @returns {Promise<Counts>} the stage's tests, plus one for the stage itself unless a failed test explains its failure
 */
async function runStage({ name, run, showsOutput = false }) {
  const startMs = performance.now();
  /** @type {Outcome} */
  const {
    code,
    output,
    counts,
    warnings = [],
  } = await run().catch((error) => ({
    code: 1,
    output: String(error instanceof Error ? error.message : error),
  }));
  const seconds = ((performance.now() - startMs) / 1000).toFixed(1);
  if (code !== 0 || showsOutput) console.log(`\n${output.trim()}\n`);
  for (const warning of warnings) console.log(`\n${warning}\n`);
  const { passed = 0, failed = 0, skipped = 0 } = counts ?? {};
  const details = counts
    ? `  ${passed} passed, ${failed} failed${skipped ? `, ${skipped} skipped` : ''}`
    : '';
  console.log(
    `${code === 0 ? 'ok    ' : 'FAILED'}  ${name.padEnd(18)} ${seconds.padStart(6)} s${details}`,
  );
  return code === 0
    ? { passed: passed + 1, failed, skipped }
    : { passed, failed: Math.max(failed, 1), skipped };
}

/**
 * @param {readonly (readonly Stage[])[]} lanes run in parallel; the stages within a lane run in sequence
 * @returns {Promise<Counts>} the totals of all stages
 */
export async function runStages(lanes) {
  mkdirSync(join(ROOT, 'test-results'), { recursive: true });
  const total = { passed: 0, failed: 0, skipped: 0 };
  const runLane = async (/** @type {readonly Stage[]} */ lane) => {
    for (const next of lane) {
      const { passed, failed, skipped } = await runStage(next);
      total.passed += passed;
      total.failed += failed;
      total.skipped += skipped;
    }
  };
  await Promise.all(lanes.map(runLane));
  return total;
}
