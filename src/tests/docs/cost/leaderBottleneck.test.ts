/**
 * Checks the response times in docs/results/cost.md: with many clients the leader is a bottleneck, and
 * local reads relieve it. `-u` regenerates the chart and the table from 100 seeds.
 *
 * @module-tag full
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { loadScenarioDocument } from '../../../scenario/loadScenario';
import type { BatchRunJob } from '../../../experiments/batchRunner';
import { BATCH_JOB_HANDLERS } from '../../../experiments/batchJobHandlers';
import { runBatchExperiment } from '../../../experiments/runBatchExperiment';
import { applySweepValueToScenario } from '../../../experiments/parseAndApplySweepValues';
import { REGISTER_READ_MODES, createLeaderBottleneckScenario } from './bottleneckScenario';
import type { ReadMode } from './bottleneckScenario';
import { renderResponseTimeChart } from './responseTimeChart';
import type { ResponseTimePoint } from './responseTimeChart';
import { isUpdating } from '../../../lib/testing/isUpdating';

const PAGE = new URL('../../../../docs/results/cost.md', import.meta.url);
const CHART = new URL('../../../../docs/images/cost.svg', import.meta.url);
const USERS = [1, 4, 8, 10, 12, 14, 16, 20];
const SEEDS = 100;
const TABLE_HEAD = '| Clients |';

/** Returns the mean of `waitMs` that `sim sweep` prints for the same scenario. */
async function measureMeanWait(
  readMode: ReadMode,
  users: number,
  runs: number,
): Promise<ResponseTimePoint> {
  const loaded = await loadScenarioDocument(
    applySweepValueToScenario(createLeaderBottleneckScenario(readMode), 'workload.clients', users),
    'link',
  );
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const { scenario } = loaded.value;
  const { report } = await runBatchExperiment(
    { scenario, election: 'last', firstSeed: 1, runs },
    <T>(_: string, jobs: readonly object[]) =>
      Promise.all(jobs.map((job) => BATCH_JOB_HANDLERS.lab(job as BatchRunJob) as Promise<T>)),
  );
  return { users, ms: Math.round(report.measures.workload?.['waitMs']?.mean ?? NaN) };
}

async function writeTableAndChart(): Promise<void> {
  const lines: ResponseTimePoint[][] = [];
  for (const readMode of REGISTER_READ_MODES) {
    const line = [];
    for (const users of USERS) line.push(await measureMeanWait(readMode, users, SEEDS));
    lines.push(line);
  }
  const head = ['Clients', ...REGISTER_READ_MODES.map(({ name }) => name)];
  const rows = USERS.map((users, at) => [`${users}`, ...lines.map((line) => `${line[at]?.ms} ms`)]);
  const table = [head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |\n`);
  const page = readFileSync(PAGE, 'utf8');
  writeFileSync(PAGE, `${page.slice(0, page.indexOf(TABLE_HEAD))}${table.join('')}`);
  writeFileSync(CHART, renderResponseTimeChart(lines));
}

it('reproduces the documented response times for few and for many clients', async () => {
  if (isUpdating()) await writeTableAndChart();
  const lines = readFileSync(PAGE, 'utf8').split('\n');
  for (const users of [4, 20]) {
    const cells = lines.find((line) => line.startsWith(`| ${users} |`))?.split('|') ?? [];
    for (const [at, readMode] of REGISTER_READ_MODES.entries()) {
      const { ms } = await measureMeanWait(readMode, users, 2);
      const documented = parseInt(cells[at + 2] ?? '', 10);
      expect(Math.abs(ms - documented), `${users} users, ${readMode.name}`).toBeLessThan(
        0.15 * documented,
      );
    }
  }
});
