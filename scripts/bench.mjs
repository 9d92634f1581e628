/**
 * `npm run bench`: runs the engine benchmarks in Node (bench/), then the page benchmarks in a browser (e2e/bench).
 * Arguments select benchmarks by name. `--page` runs only the page benchmarks.
 */
import './lib/checkNodeVersion.mjs';
import { existsSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';

const { ROOT, runNode, runCommand } = await import('./lib/project.mjs');

const PAGE_BENCHMARKS = 'e2e/bench';
/** The page benchmarks append their results to this file, one per line. */
const PAGE_RESULTS = join(ROOT, '.bench/page.ndjson');
const args = process.argv.slice(2);
const filters = args.filter((arg) => arg !== '--page');

/** Returns `none` outside a Git repository. */
async function getCommitHash() {
  const { code, output } = await runCommand('git', ['rev-parse', '--short', 'HEAD']);
  return code === 0 ? (output.trim().split('\n').at(-1) ?? 'none') : 'none';
}

async function runNodeBenchmarks() {
  const { bundleInChunks } = await import('./lib/bundle.mjs');
  await bundleInChunks({ main: 'bench/main.ts' }, 'dist-bench');
  const file = join(ROOT, 'dist-bench/main.js');
  const env = { BENCH_COMMIT: await getCommitHash() };
  return (await runNode(['--expose-gc', file, ...filters], { env, inheritStdio: true })).code;
}

async function runPageBenchmarks() {
  const folder = join(ROOT, PAGE_BENCHMARKS);
  if (!existsSync(folder) || !readdirSync(folder).some((name) => name.endsWith('.bench.ts'))) {
    return 0;
  }
  const { runPlaywright } = await import('./lib/playwright.mjs');
  rmSync(PAGE_RESULTS, { force: true });
  const { code } = await runPlaywright('bench', filters, { inheritStdio: true });
  printPageResults();
  return code;
}

function printPageResults() {
  if (!existsSync(PAGE_RESULTS)) return;
  const rows = readFileSync(PAGE_RESULTS, 'utf8')
    .trim()
    .split('\n')
    .map((line) => {
      const { id, value, unit, goal, verdict } = JSON.parse(line);
      return [id, `${value.toFixed(2)} ${unit}`, goal, verdict];
    });
  const table = [['page metric', 'value', 'goal', ''], ...rows];
  const widths = [0, 1, 2, 3].map((column) => Math.max(...table.map((row) => row[column].length)));
  console.log();
  for (const row of table) {
    const cells = row.map((cell, column) =>
      column === 1 ? cell.padStart(widths[column]) : cell.padEnd(widths[column]),
    );
    console.log(cells.join('  ').trimEnd());
  }
}

try {
  const codes = [args.includes('--page') ? 0 : await runNodeBenchmarks()];
  if (filters.length === 0 || args.includes('--page')) codes.push(await runPageBenchmarks());
  process.exitCode = codes.find((code) => code !== 0) ?? 0;
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
