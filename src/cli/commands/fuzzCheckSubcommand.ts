/**
 * The `check` subcommand: fuzzes every algorithm on worker threads. Each failure is reported with a
 * command line and a share link that reproduce it.
 */
import type { Algorithm } from '../../engine/protocol';
import type { CoverageReportRow } from '../../fuzz/coverage/types';
import type { JobRunner } from '../../experiments/runBatchExperiment';
import type { CoverageReport } from '../../fuzz/coverageReport';
import type { SwarmFuzzJobResult, SwarmFuzzReport } from '../../fuzz/swarmFuzzing';
import type { FuzzTrialVerdict } from '../../fuzz/runTrial';
import { supportsWorkloads } from '../../scenario/validation/topologyValidation';
import { algorithmRegistry } from '../../algorithms/registry';
import { MIN_COVERAGE_SEEDS } from '../../fuzz/coverageReport';
import {
  MAX_P99_RECOVERY_TIMEOUTS,
  createSwarmFuzzJobs,
  buildSwarmFuzzReport,
} from '../../fuzz/swarmFuzzing';
import { loadProperties } from '../../properties/registry';
import { loadAlgorithmWithWorkload } from '../../scenario/loadWorkload';
import { workloadKinds } from '../../workloads/registry';
import type { CliArgs } from '../options/optionParsing';
import type { ExitCode } from '../exitCodesAndErrors';
import type { CliIo } from '../stdioAndFileAccess';
import {
  createJobRunnerWithProgressBar,
  parseJobsOption,
  parseFirstSeedOption,
} from '../options/batchOptions';
import { formatShrinking } from './fuzzSubcommand';
import { shouldPrintTextSummary, printSubcommandOutput } from '../output/printOutput';
import { startProgressBar } from '../output/progressBar';
import { formatCountWithNoun, formatNumber, formatNumberTable } from '../output/terminalFormatting';
import { parseIntegerOption, parseName } from '../options/optionParsing';
import { getProgramName, replaceProgramName } from '../programName';
import { EXIT_CODES, createUsageError } from '../exitCodesAndErrors';
import { runJobsInWorkerPool } from '../workers/workerPool';
import type { FuzzCoverageJob } from '../workers/fuzzCheckJobs';

const DEFAULT_RUNS = 200;
const RUNS_MAX = 1_000_000;
const RUNS_PER_JOB = 25;
/** The maximum number of seeds to try for each coverage goal or fault experiment. */
const SEEDS_MAX = 500;
/** With fewer runs, the 99th percentile of the recovery time is not checked. */
const MIN_RUNS_FOR_PERCENTILES = 200;
/**
 * Some rules apply in less than 1% of random runs, so fewer fuzzing runs than this can miss them by
 * chance.
 */
const COVERAGE_RUNS = 2000;

/** The exit code for each kind of trial failure, most severe first. */
const EXIT_CODE_BY_VERDICT: readonly (readonly [FuzzTrialVerdict, ExitCode])[] = [
  ['crash', EXIT_CODES.crash],
  ['nondeterminism', EXIT_CODES.nondeterminism],
  ['safety', EXIT_CODES.safety],
  ['liveness', EXIT_CODES.liveness],
  ['budget', EXIT_CODES.budget],
];

async function loadAlgorithms(
  requested: string | undefined,
  workload: string | undefined,
): Promise<readonly Algorithm[]> {
  const ids = algorithmRegistry.map(({ id }) => id);
  const wanted = requested === undefined ? undefined : parseName('algorithm', requested, ids);
  const algorithms: Algorithm[] = [];
  for (const id of wanted === undefined ? ids : [wanted]) {
    const algorithm = await loadAlgorithmWithWorkload(id, workload);
    if (algorithm === null) continue;
    if (workload === undefined || supportsWorkloads(algorithm)) algorithms.push(algorithm);
    else if (wanted !== undefined)
      throw createUsageError(`${id} cannot run a workload, because a workload needs a full mesh.`);
  }
  return algorithms;
}

async function runSwarm(
  algorithm: Algorithm,
  firstSeed: number,
  runs: number,
  pool: JobRunner,
): Promise<SwarmFuzzReport> {
  const workload = algorithm.workload?.id;
  const jobs = createSwarmFuzzJobs(algorithm.id, firstSeed, runs, RUNS_PER_JOB, workload);
  const batches = await pool<SwarmFuzzJobResult>('swarm', jobs);
  const properties = await loadProperties(algorithm.id, workload);
  const report = buildSwarmFuzzReport(algorithm, properties, firstSeed, batches);
  const failures = report.failures.map((one) => ({
    ...one,
    command: replaceProgramName(one.command),
  }));
  return { ...report, failures };
}

/** True if the 99th percentile of the recovery time exceeds the limit. */
function isSlow({ runs, settled }: SwarmFuzzReport): boolean {
  return runs >= MIN_RUNS_FOR_PERCENTILES && settled.p99 > MAX_P99_RECOVERY_TIMEOUTS;
}

/**
 * True if fuzzing missed something that it must cover. Every fault type and command is always
 * required. Rare situations are required only when there are many runs.
 */
function hasCoverageGap({ runs, unseen }: SwarmFuzzReport): boolean {
  return unseen.some((name) => runs >= COVERAGE_RUNS || /^(class|do):/.test(name));
}

/** A coverage goal that was not reached is a failure only once all of its seeds have been tried. */
function hasFailed({ verdict, seeds }: CoverageReportRow): boolean {
  return verdict !== 'ok' && (verdict !== 'vacuous' || seeds >= SEEDS_MAX);
}

function listExitCodes(report: SwarmFuzzReport): readonly ExitCode[] {
  const codes = EXIT_CODE_BY_VERDICT.filter(([verdict]) => (report.verdicts[verdict] ?? 0) > 0).map(
    ([, code]) => code,
  );
  if (isSlow(report)) codes.push(EXIT_CODES.liveness);
  if (hasCoverageGap(report)) codes.push(EXIT_CODES.weak);
  return codes;
}

const countFailures = ({ runs, verdicts }: SwarmFuzzReport): number =>
  runs - (verdicts['fine'] ?? 0);

const FAILURE_LABELS: Readonly<Record<FuzzTrialVerdict, string>> = {
  crash: 'Internal error',
  nondeterminism: 'Nondeterminism',
  safety: 'Safety violation',
  liveness: 'Liveness violation',
  budget: 'Resource limit',
  fine: 'Passed',
};

function formatSwarm(report: SwarmFuzzReport): string[] {
  const { algorithm, engine, version, runs, unseen, failures } = report;
  const lines = [
    `${algorithm}: ${formatCountWithNoun(runs, 'run')}, ${formatNumber(countFailures(report))} failed.`,
  ];
  for (const { seed, verdict, why, command, link, shrunk } of failures) {
    lines.push(
      `  ${FAILURE_LABELS[verdict]} with seed ${seed} (engine ${engine}, ${algorithm} ${version}): ${why}`,
      `    ${command}`,
      `    ${link === null ? 'The scenario is too large for a share link.' : `${getProgramName()} run '${link}'`}`,
    );
    if (shrunk?.link) {
      lines.push(`    ${formatShrinking(shrunk)}`, `    ${getProgramName()} run '${shrunk.link}'`);
    }
  }
  if (isSlow(report)) {
    lines.push(
      `  In more than 1% of the runs, recovery took over ${MAX_P99_RECOVERY_TIMEOUTS} times the longest configured timeout.`,
    );
  }
  if (unseen.length > 0) lines.push(`  Not covered: ${unseen.join(', ')}.`);
  return lines;
}

function formatCoverage({ algorithm, rows, seedsASide }: CoverageReport): string[] {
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

function summarize(swarm: readonly SwarmFuzzReport[], teach: readonly CoverageReport[]): string[] {
  const rows = swarm.map((report) => {
    const { algorithm, runs, settled } = report;
    return [
      algorithm,
      ...[runs, countFailures(report), settled.p50, settled.p99, settled.max].map(formatNumber),
    ];
  });
  // Skip the first line of each fuzzing report, which the summary table already shows.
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
  io: CliIo,
): Promise<readonly CoverageReport[]> {
  const jobs = algorithms.map(({ id, workload }): FuzzCoverageJob => ({
    algorithm: id,
    seedsASide,
    ...(workload && { workload: workload.id }),
  }));
  const advance = startProgressBar(io, jobs.length, 'coverage checks');
  return runJobsInWorkerPool<CoverageReport>('teach', jobs, workers, { onDone: () => advance() });
}

/** `check [--runs N] [--algorithm ID] [--workload KIND] [--first-seed K] [--jobs J]`: prints a report as JSON. */
export async function runFuzzCheckCommand(args: CliArgs, io: CliIo): Promise<ExitCode> {
  const { options } = args;
  const runs = parseIntegerOption('runs', options['runs'] ?? String(DEFAULT_RUNS), 1, RUNS_MAX);
  const firstSeed = parseFirstSeedOption(options);
  const workers = parseJobsOption(options);
  const kind = options['workload'];
  const workload = kind === undefined ? undefined : parseName('workload', kind, workloadKinds);
  const algorithms = await loadAlgorithms(options['algorithm'], workload);
  const swarm: SwarmFuzzReport[] = [];
  const codes = new Set<ExitCode>();
  // If no summary will be printed, log each result as it arrives, so that it is visible even if a
  // CI job times out.
  const log = (lines: readonly string[]): void => {
    if (!shouldPrintTextSummary(args, io)) for (const line of lines) io.log(line);
  };
  const pool = createJobRunnerWithProgressBar(workers, algorithms.length * runs, io);
  for (const algorithm of algorithms) {
    const report = await runSwarm(algorithm, firstSeed, runs, pool);
    swarm.push(report);
    log(formatSwarm(report));
    for (const code of listExitCodes(report)) codes.add(code);
  }
  // Skip the coverage checks if `--runs` is very small, because the user is then reproducing
  // specific failures.
  const seedsASide = Math.min(runs, SEEDS_MAX);
  const teach =
    runs < MIN_COVERAGE_SEEDS ? [] : await runCoverage(algorithms, seedsASide, workers, io);
  log(teach.flatMap(formatCoverage));
  if (teach.some(({ rows }) => rows.some(hasFailed))) codes.add(EXIT_CODES.weak);
  const note = `Note: There were too few runs to judge coverage of rare rules. Use --runs ${COVERAGE_RUNS} or more.`;
  printSubcommandOutput(args, io, {
    json: { swarm, teach },
    summarize: () => summarize(swarm, teach),
    findings: runs < COVERAGE_RUNS ? [note] : [],
  });
  const mostSevere = [...EXIT_CODE_BY_VERDICT.map(([, code]) => code), EXIT_CODES.weak].find(
    (code) => codes.has(code),
  );
  return mostSevere ?? EXIT_CODES.fine;
}
