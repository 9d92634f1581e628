/**
 * The `check` subcommand: fuzzes every algorithm on worker threads. Each failure is reported with a
 * command line and a share link that reproduce it.
 */
import { availableParallelism } from 'node:os';
import type { Algorithm } from '../engine/protocol';
import type { Row } from '../fuzz/coverage/types';
import type { RunJobs } from '../lab/lab';
import type { Report } from '../fuzz/reachAndTeach';
import type { SwarmBatch, SwarmReport } from '../fuzz/swarm';
import type { TrialVerdict } from '../fuzz/trial';
import { registry } from '../algorithms/registry';
import { SEEDS_MIN } from '../fuzz/reachAndTeach';
import { SWIFT, swarmJobs, swarmReport } from '../fuzz/swarm';
import { loadProperties } from '../properties/registry';
import { loadWithWorkload } from '../scenario/withWorkload';
import { meant } from '../scenario/nearest';
import { workloadKinds } from '../workloads/registry';
import type { Args } from './args';
import type { ExitCode } from './exit';
import type { Io } from './io';
import { poolOf } from './manyRuns';
import { isSummaryShown, printOutput } from './output';
import { startProgress } from './progress';
import { formatCount, formatNumber, formatNumberTable } from './text';
import { formatUnknown, wholeOption } from './args';
import { calledAs, typedHere } from './called';
import { EXIT, usage } from './exit';
import { runJobs } from './pool';
import type { TeachJob } from './worker';

const RUNS_USUAL = 200;
const RUNS_MAX = 1_000_000;
const FIRST_SEED_MAX = 1_000_000_000;
const JOBS_MAX = 64;
const JOB_RUNS = 25;
/** The maximum number of seeds for each coverage goal and for each side of a fault experiment. */
const SEEDS_MAX = 500;
/** With fewer runs, the 99th percentile of the recovery time is not checked. */
const ENOUGH_RUNS = 200;
/** Some rules apply in less than 1% of random runs, so a smaller swarm can miss them by chance. */
const COVERAGE_RUNS = 2000;

/** The exit code for each kind of trial failure, most severe first. */
const CODES: readonly (readonly [TrialVerdict, ExitCode])[] = [
  ['crash', EXIT.crash],
  ['nondeterminism', EXIT.nondeterminism],
  ['safety', EXIT.safety],
  ['liveness', EXIT.liveness],
  ['budget', EXIT.budget],
];

async function algorithmsOf(
  asked: string | undefined,
  workload: string | undefined,
): Promise<readonly Algorithm[]> {
  const ids = registry.map(({ id }) => id);
  const wanted = asked === undefined ? undefined : meant(asked, ids);
  if (wanted === null) {
    throw usage(formatUnknown('algorithm', asked ?? '', ids));
  }
  const algorithms: Algorithm[] = [];
  for (const id of wanted === undefined ? ids : [wanted]) {
    const algorithm = await loadWithWorkload(id, workload);
    if (algorithm !== null) algorithms.push(algorithm);
  }
  return algorithms;
}

async function swarmOf(
  algorithm: Algorithm,
  firstSeed: number,
  runs: number,
  pool: RunJobs,
): Promise<SwarmReport> {
  const workload = algorithm.workload?.id;
  const jobs = swarmJobs(algorithm.id, firstSeed, runs, JOB_RUNS, workload);
  const batches = await pool<SwarmBatch>('swarm', jobs);
  const properties = await loadProperties(algorithm.id, workload);
  const report = swarmReport(algorithm, properties, firstSeed, batches);
  const failures = report.failures.map((one) => ({ ...one, command: typedHere(one.command) }));
  return { ...report, failures };
}

/** True if the 99th percentile of the recovery time exceeds the limit. */
function isSlow({ runs, settled }: SwarmReport): boolean {
  return runs >= ENOUGH_RUNS && settled.p99 > SWIFT;
}

/**
 * Fault classes and commands are generated often, so they must always be covered. Other goals may
 * be rare, and count only in large swarms.
 */
function hasCoverageGap({ runs, unseen }: SwarmReport): boolean {
  return unseen.some((name) => runs >= COVERAGE_RUNS || /^(class|do):/.test(name));
}

/** A coverage goal that was not reached is a failure only once all of its seeds have been tried. */
function hasFailed({ verdict, seeds }: Row): boolean {
  return verdict !== 'ok' && (verdict !== 'vacuous' || seeds >= SEEDS_MAX);
}

function listExitCodes(report: SwarmReport): readonly ExitCode[] {
  const codes = CODES.filter(([verdict]) => (report.verdicts[verdict] ?? 0) > 0).map(
    ([, code]) => code,
  );
  if (isSlow(report)) codes.push(EXIT.liveness);
  if (hasCoverageGap(report)) codes.push(EXIT.weak);
  return codes;
}

const countFailures = ({ runs, verdicts }: SwarmReport): number => runs - (verdicts['fine'] ?? 0);

const FAILURE_LABELS: Readonly<Record<TrialVerdict, string>> = {
  crash: 'Internal error',
  nondeterminism: 'Nondeterminism',
  safety: 'Safety violation',
  liveness: 'Liveness violation',
  budget: 'Resource limit',
  fine: 'Passed',
};

function formatSwarm(report: SwarmReport): string[] {
  const { algorithm, engine, version, runs, unseen, failures } = report;
  const lines = [
    `${algorithm}: ${formatCount(runs, 'run')}, ${formatNumber(countFailures(report))} failed.`,
  ];
  for (const { seed, verdict, why, command, link } of failures) {
    lines.push(
      `  ${FAILURE_LABELS[verdict]} with seed ${seed} (engine ${engine}, ${algorithm} ${version}): ${why}`,
      `    ${command}`,
      `    ${link === null ? 'The scenario is too large for a share link.' : `${calledAs()} run '${link}'`}`,
    );
  }
  if (isSlow(report)) {
    lines.push(
      `  In more than 1% of the runs, recovery took over ${SWIFT} times the longest configured timeout.`,
    );
  }
  if (unseen.length > 0) lines.push(`  Not covered: ${unseen.join(', ')}.`);
  return lines;
}

function formatCoverage({ algorithm, rows, seedsASide }: Report): string[] {
  const failed = rows.filter(hasFailed);
  const unreached = rows
    .filter((row) => row.verdict !== 'ok' && !hasFailed(row))
    .map(({ id }) => id);
  return [
    `${algorithm}: ${rows.length} coverage goals and fault experiments, ${seedsASide} seeds each, ${failed.length} failed.`,
    ...failed.map(({ id, verdict, why }) => `  ${id} (${verdict}): ${why}`),
    ...(unreached.length > 0 ? [`  Not reached with these seeds: ${unreached.join(', ')}.`] : []),
  ];
}

function summarize(swarm: readonly SwarmReport[], teach: readonly Report[]): string[] {
  const rows = swarm.map((report) => {
    const { algorithm, runs, settled } = report;
    return [
      algorithm,
      ...[runs, countFailures(report), settled.p50, settled.p99, settled.max].map(formatNumber),
    ];
  });
  // The table already has the first line of each fuzzing report.
  const details = [
    ...swarm.map(formatSwarm).filter((lines) => lines.length > 1),
    ...teach.map(formatCoverage),
  ].flat();
  return [
    ...formatNumberTable([
      ['Algorithm', 'Runs', 'Failed', 'Median recovery', '99th pct', 'Maximum'],
      ...rows,
    ]),
    '',
    'Recovery times are multiples of the longest configured timeout.',
    ...(details.length > 0 ? ['', ...details] : []),
  ];
}

/** Runs the coverage goals and fault experiments of each algorithm. */
function runCoverage(
  algorithms: readonly Algorithm[],
  seedsASide: number,
  workers: number,
  io: Io,
): Promise<readonly Report[]> {
  const jobs = algorithms.map(({ id, workload }): TeachJob => ({
    algorithm: id,
    seedsASide,
    ...(workload && { workload: workload.id }),
  }));
  const advance = startProgress(io, jobs.length, 'coverage checks');
  return runJobs<Report>('teach', jobs, workers, { onDone: () => advance(1) });
}

/** `check [--runs N] [--algorithm ID] [--workload KIND] [--first-seed K] [--jobs J]`: prints a report as JSON. */
export async function check(args: Args, io: Io): Promise<ExitCode> {
  const { options } = args;
  const runs = wholeOption('runs', options['runs'] ?? String(RUNS_USUAL), 1, RUNS_MAX);
  const firstSeed = wholeOption('first-seed', options['first-seed'] ?? '1', 0, FIRST_SEED_MAX);
  const usualJobs = String(Math.min(JOBS_MAX, availableParallelism()));
  const workers = wholeOption('jobs', options['jobs'] ?? usualJobs, 1, JOBS_MAX);
  const kind = options['workload'];
  const workload = kind === undefined ? undefined : meant(kind, workloadKinds);
  if (workload === null) {
    throw usage(formatUnknown('workload', kind ?? '', workloadKinds));
  }
  const algorithms = await algorithmsOf(options['algorithm'], workload);
  const swarm: SwarmReport[] = [];
  const codes = new Set<ExitCode>();
  // Without a summary at the end, each result is logged as it arrives, so a CI job that times out still shows it.
  const log = (lines: readonly string[]): void => {
    if (!isSummaryShown(args, io)) for (const line of lines) io.say(line);
  };
  const pool = poolOf(workers, algorithms.length * runs, io);
  for (const algorithm of algorithms) {
    const report = await swarmOf(algorithm, firstSeed, runs, pool);
    swarm.push(report);
    log(formatSwarm(report));
    for (const code of listExitCodes(report)) codes.add(code);
  }
  // A very small `--runs` is meant to reproduce specific trials, so the coverage checks are
  // skipped.
  const seedsASide = Math.min(runs, SEEDS_MAX);
  const teach = runs < SEEDS_MIN ? [] : await runCoverage(algorithms, seedsASide, workers, io);
  log(teach.flatMap(formatCoverage));
  if (teach.some(({ rows }) => rows.some(hasFailed))) codes.add(EXIT.weak);
  const note = `Note: There were too few runs to judge coverage of rare rules. Use --runs ${COVERAGE_RUNS} or more.`;
  printOutput(args, io, {
    json: { swarm, teach },
    summarize: () => summarize(swarm, teach),
    findings: runs < COVERAGE_RUNS ? [note] : [],
  });
  const gravest = [...CODES.map(([, code]) => code), EXIT.weak].find((code) => codes.has(code));
  return gravest ?? EXIT.fine;
}
