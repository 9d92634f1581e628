/** The stages of a check: each runs even if one before it failed, and says how it ended and how long it took. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, node } from './project.mjs';

/**
 * @typedef {{ passed: number, failed: number, skipped: number }} Counts
 * @typedef {{ code: number, output: string, counts?: Counts, warnings?: string[] }} Outcome `warnings`: printed even
 *   if the stage passed
 * @typedef {{ name: string, run: () => Promise<Outcome>, tells?: boolean }} Stage `tells`: its output is
 *   shown where it passed too
 */

/**
 * @param {string} name
 * @param {string[]} command a JavaScript file and its arguments
 * @returns {Stage}
 */
export function stage(name, ...command) {
  return { name, run: () => node(command) };
}

/**
 * @param {Stage} stage
 * @returns {Promise<Counts>} its tests, and itself as one of them
 */
async function perform({ name, run, tells = false }) {
  const from = performance.now();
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
  const seconds = ((performance.now() - from) / 1000).toFixed(1);
  if (code !== 0 || tells) console.log(`\n${output.trim()}\n`);
  for (const warning of warnings) console.log(`\n${warning}\n`);
  const { passed = 0, failed = 0, skipped = 0 } = counts ?? {};
  const details = counts
    ? `  ${passed} passed, ${failed} failed${skipped ? `, ${skipped} skipped` : ''}`
    : '';
  console.log(
    `${code === 0 ? 'ok    ' : 'FAILED'}  ${name.padEnd(15)} ${seconds.padStart(6)} s${details}`,
  );
  return code === 0
    ? { passed: passed + 1, failed, skipped }
    : { passed, failed: failed + 1, skipped };
}

/**
 * @param {readonly (readonly Stage[])[]} lanes side by side; the stages of a lane one after the other
 * @returns {Promise<Counts>} of all of them
 */
export async function performAll(lanes) {
  mkdirSync(join(ROOT, 'test-results'), { recursive: true });
  const total = { passed: 0, failed: 0, skipped: 0 };
  const inTurn = async (/** @type {readonly Stage[]} */ lane) => {
    for (const next of lane) {
      const { passed, failed, skipped } = await perform(next);
      total.passed += passed;
      total.failed += failed;
      total.skipped += skipped;
    }
  };
  await Promise.all(lanes.map(inTurn));
  return total;
}
