/**
 * Runs every `*.bench.ts` in this folder, prints the results, and saves them for comparison with later commits. `npm
 * run bench` starts it. Arguments select benchmarks by a substring of their name.
 */
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isPoolWorkerThread, listenForWorkerJobs } from '../src/cli/worker';
import { createReport } from './report';
import type { Bench, BenchResult } from './types';

const RESULTS_FOLDER = '.bench';

const modules = import.meta.glob<{ readonly bench: Bench }>('./*.bench.ts', { eager: true });

/** Loads the most recent results of any commit other than `commit`. */
function loadPreviousResults(commit: string): ReadonlyMap<string, number> {
  mkdirSync(RESULTS_FOLDER, { recursive: true });
  const files = readdirSync(RESULTS_FOLDER)
    .filter((name) => name.endsWith('.json') && name !== `${commit}.json`)
    .map((name) => join(RESULTS_FOLDER, name))
    .sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs);
  const [newest] = files;
  if (newest === undefined) return new Map();
  console.log(`Comparing with ${newest}`);
  return new Map(JSON.parse(readFileSync(newest, 'utf8')) as [string, number][]);
}

async function main(filters: readonly string[], commit: string): Promise<void> {
  const benches = Object.values(modules)
    .map(({ bench }) => bench)
    // The reference loop always runs, and runs first, because other rates are relative to it.
    .sort((a, b) => Number(b.name === 'reference') - Number(a.name === 'reference'))
    .filter((bench) => bench.name === 'reference' || isSelected(bench, filters));
  const results: BenchResult[] = [];
  for (const bench of benches) {
    console.error(`Measuring ${bench.name}...`);
    results.push(...(await bench.run(filters)));
  }
  const { text, missed } = createReport(results, loadPreviousResults(commit));
  console.log(text);
  if (filters.length === 0) {
    const values = results.map(({ id, value }) => [id, value]);
    writeFileSync(join(RESULTS_FOLDER, `${commit}.json`), JSON.stringify(values));
  }
  if (missed.length > 0) {
    console.log(`\nMissed goals: ${missed.join(', ')}`);
    process.exitCode = 1;
  }
}

function isSelected({ name, isOptIn }: Bench, filters: readonly string[]): boolean {
  if (isOptIn) return filters.includes(name);
  return filters.length === 0 || filters.some((filter) => name.includes(filter));
}

// The worker pool starts its threads from this same bundle.
if (isPoolWorkerThread()) listenForWorkerJobs();
else await main(process.argv.slice(2), process.env['BENCH_COMMIT'] ?? 'none');
