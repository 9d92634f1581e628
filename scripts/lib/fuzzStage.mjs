/** Fuzzing (`sim check`) as a stage of the test scripts. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { TIMEOUT_EXIT_CODE, ROOT, runNode } from './project.mjs';

/** The workload kinds, extracted from the registry's source because scripts cannot import TypeScript. */
export const WORKLOADS = [
  ...readFileSync(join(ROOT, 'src/workloads/registry.ts'), 'utf8').matchAll(/\{ kind: '([^']+)'/g),
].map(([, kind = '']) => kind);

/** A seed takes under a second for all algorithms together, so only a run that hangs reaches this timeout. */
const TIMEOUT_MS_PER_SEED = 10_000;
const MIN_TIMEOUT_MS = 180_000;

/**
 * Fuzzes every algorithm and fails on any exit code but 0. Prints the seeds and the summary, and saves the JSON report.
 * @param {{ firstSeed: number, runs: number, workload?: string }} options
 * @returns {import('./testStages.mjs').Stage}
 */
export function createFuzzStage({ firstSeed, runs, workload }) {
  const name = workload ?? 'swarm';
  const args = ['check', '--first-seed', `${firstSeed}`, '--runs', `${runs}`];
  if (workload !== undefined) args.push('--workload', workload);
  const run = async () => {
    const timeoutMs = Math.max(MIN_TIMEOUT_MS, runs * TIMEOUT_MS_PER_SEED);
    const { code, output } = await runNode([join(ROOT, 'scripts/sim.mjs'), ...args], { timeoutMs });
    // stdout and stderr are captured together, but the report is written in one piece.
    const report = /^\{\n[^]*\n\}\n/m.exec(output)?.[0] ?? '';
    if (report !== '') writeFileSync(join(ROOT, `test-results/${name}.json`), report);
    const lines = [`npm run -s sim -- ${args.join(' ')}`, output.replace(report, '')];
    if (code === TIMEOUT_EXIT_CODE) lines.push(`Timed out after ${timeoutMs / 1000} s.`);
    return { code, output: lines.join('\n') };
  };
  return { name, run, showsOutput: true };
}
