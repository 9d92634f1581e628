/**
 * Runs every `*.bench.ts` in this folder, prints the results, and saves them for comparison with later commits. `npm
 * run bench` starts it. Arguments select benchmarks by a substring of their name.
 */
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isPoolWorkerThread, listenForWorkerJobs } from '../src/cli/workers/worker';
import { measureReferenceNs } from './reference.bench';
import { createReport } from './report';
import type { Bench, MeasuredResult } from './types';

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
    .filter((bench) => isSelected(bench, filters));
  if (benches.length === 0) {
    const names = Object.values(modules).map(({ bench }) => bench.name);
    console.error(`No benchmark matches '${filters.join(' ')}'. Use ${names.join(', ')}.`);
    process.exitCode = 1;
    return;
  }
  const results: MeasuredResult[] = [];
  // The first measurement includes compiling the loop.
  measureReferenceNs();
  // The speed of a shared machine drifts, so the reference loop runs before and after each benchmark.
  let beforeNs = measureReferenceNs();
  for (const bench of benches) {
    console.error(`Measuring ${bench.name}...`);
    const measured = await bench.run(filters);
    const afterNs = measureReferenceNs();
    const referenceNs = (beforeNs + afterNs) / 2;
    results.push(...measured.map((result) => ({ ...result, referenceNs })));
    beforeNs = afterNs;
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
