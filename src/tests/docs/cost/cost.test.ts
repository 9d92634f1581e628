/**
 * Checks the response times in docs/cost.md: with many clients the leader is a bottleneck, and
 * local reads relieve it. UPDATE_COST=1 regenerates the chart and the table from 100 seeds.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { loadDocument } from '../../../scenario/load';
import type { LabJob } from '../../../lab/batch';
import { LAB_JOBS } from '../../../lab/jobs';
import { runLab } from '../../../lab/lab';
import { changed } from '../../../lab/sweep';
import { WAYS, scenarioOf } from './bottleneck';
import type { Way } from './bottleneck';
import { pictureOf } from './picture';
import type { Waited } from './picture';

const PAGE = new URL('../../../../docs/cost.md', import.meta.url);
const PICTURE = new URL('../../../../docs/cost.svg', import.meta.url);
const USERS = [1, 4, 8, 10, 12, 14, 16, 20];
const SEEDS = 100;
const TABLE_HEAD = '| Clients |';

/** Returns the mean of `waitMs` that `sim sweep` prints for the same scenario. */
async function waited(way: Way, users: number, runs: number): Promise<Waited> {
  const loaded = await loadDocument(changed(scenarioOf(way), 'workload.clients', users), 'link');
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const { scenario } = loaded.value;
  const { report } = await runLab(
    { scenario, election: 'last', firstSeed: 1, runs },
    <T>(_: string, jobs: readonly object[]) =>
      Promise.all(jobs.map((job) => LAB_JOBS.lab(job as LabJob) as Promise<T>)),
  );
  return { users, ms: Math.round(report.measures.workload?.['waitMs']?.mean ?? NaN) };
}

beforeAll(async () => {
  if (process.env['UPDATE_COST'] !== '1') return;
  const lines: Waited[][] = [];
  for (const way of WAYS) {
    const line = [];
    for (const users of USERS) line.push(await waited(way, users, SEEDS));
    lines.push(line);
  }
  const head = ['Clients', ...WAYS.map(({ name }) => name)];
  const rows = USERS.map((users, at) => [`${users}`, ...lines.map((line) => `${line[at]?.ms} ms`)]);
  const table = [head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |\n`);
  const page = readFileSync(PAGE, 'utf8');
  writeFileSync(PAGE, `${page.slice(0, page.indexOf(TABLE_HEAD))}${table.join('')}`);
  writeFileSync(PICTURE, pictureOf(lines));
}, 1_200_000);

it("reproduces the documented response times for few and for many clients", async () => {
  const lines = readFileSync(PAGE, 'utf8').split('\n');
  for (const users of [4, 20]) {
    const cells = lines.find((line) => line.startsWith(`| ${users} |`))?.split('|') ?? [];
    for (const [at, way] of WAYS.entries()) {
      const { ms } = await waited(way, users, 2);
      const told = parseInt(cells[at + 2] ?? '', 10);
      expect(Math.abs(ms - told), `${users} users, ${way.name}`).toBeLessThan(0.15 * told);
    }
  }
});
