/**
 * Swarm fuzzing: runs the random trials of one algorithm over a range of seeds. Each job returns
 * plain data, and `buildSwarmFuzzReport` combines the jobs regardless of how they were scheduled.
 */
import type { Algorithm } from '../engine/protocol';
import { listAlgorithmVariants } from '../engine/algorithmVariants';
import { RollingHash, hashText } from '../lib/rollingHash';
import type { Property } from '../properties/types';
import {
  getAlgorithmTimerNames,
  listMessageTypeNames,
} from '../scenario/editing/algorithmCompatibility';
import { encodeShareLink } from '../scenario/links/shareLink';
import { getCurrentVersions } from '../scenario/versions/simulatorVersions';
import type { SimulatorVersions } from '../scenario/types';
import { listCoverageGoals } from './coverage/coverageGoals';
import { listApplicableFaultClasses } from './faultClasses';
import { generateFuzzTrial, isDisklessAlgorithm } from './generateTrial';
import type { FuzzTrial } from './generateTrial';
import { runFuzzTrial } from './runTrial';
import type { ShrunkTrial } from './shrink/shrinkFailedTrial';
import type { FuzzTrialOutcome, FuzzTrialVerdict } from './runTrial';

/** A range of consecutive seeds for one algorithm. Must be serializable. */
export interface SwarmFuzzJob {
  readonly algorithm: string;
  /** The workload to run on top of the algorithm, if any. */
  readonly workload?: string;
  readonly firstSeed: number;
  readonly runs: number;
}

/** A failed trial, with everything needed to reproduce it. */
export interface SwarmFuzzFailure {
  readonly seed: string;
  readonly verdict: FuzzTrialVerdict;
  /** Describes the first failing event. */
  readonly why: string;
  readonly made: SimulatorVersions;
  /** The command line that reruns and rechecks this trial. */
  readonly command: string;
  /** A share link to the run, or null if the scenario is too large for one. */
  readonly link: string | null;
  /** Added by `check`. Null if the failure was not shrunk. */
  readonly shrunk?: ShrunkTrial | null;
}

export type CountsByName = { readonly [name: string]: number };

export interface SwarmFuzzJobResult {
  /** The trace hash of each run, in seed order. */
  readonly hashes: readonly string[];
  readonly events: number;
  readonly verdicts: CountsByName;
  /** The number of runs with an expected violation, by property ID. */
  readonly lessons: CountsByName;
  /** For each coverage label, such as `rule:RV3`, the number of runs that exercised it. */
  readonly seen: CountsByName;
  /**
   * Each run's recovery time in multiples of the longest timeout, or -1 if no leader was elected.
   */
  readonly settled: readonly number[];
  readonly failures: readonly SwarmFuzzFailure[];
}

/** The combined results of all swarm jobs for one algorithm. */
export interface SwarmFuzzReport {
  readonly algorithm: string;
  readonly engine: number;
  readonly version: number;
  readonly runs: number;
  readonly firstSeed: number;
  readonly events: number;
  /** A hash of all trace hashes. It is the same wherever the same seeds are run. */
  readonly hash: string;
  readonly verdicts: CountsByName;
  readonly lessons: CountsByName;
  /**
   * Percentiles of the time from the end of the faults until a leader was elected, in multiples of
   * the longest timeout.
   */
  readonly settled: { readonly p50: number; readonly p99: number; readonly max: number };
  readonly seen: CountsByName;
  /**
   * The rules, messages and other required cases that no run exercised. Empty if there were too few
   * runs to judge.
   */
  readonly unseen: readonly string[];
  readonly failures: readonly SwarmFuzzFailure[];
}

/** One seed in this many is run twice to check determinism. */
const DETERMINISM_CHECK_INTERVAL = 10;
/** Only this many failures are reported in detail. The rest are just counted. */
const MAX_REPORTED_FAILURES = 20;
/** Coverage gaps are reported only with at least this many runs. */
const MIN_RUNS_FOR_COVERAGE = 200;
/** 99% of the runs must have a leader within this multiple of the longest timeout. */
export const MAX_P99_RECOVERY_TIMEOUTS = 10;

function incrementCounts(tally: Map<string, number>, names: readonly string[]): void {
  for (const name of names) tally.set(name, (tally.get(name) ?? 0) + 1);
}

function toSortedCounts(counts: ReadonlyMap<string, number>): CountsByName {
  return Object.fromEntries([...counts].sort(([a], [b]) => (a < b ? -1 : 1)));
}

function createFailure(
  trial: FuzzTrial,
  outcome: FuzzTrialOutcome,
  algorithm: Algorithm,
): SwarmFuzzFailure {
  const { seed, verdict, why } = outcome;
  const made = getCurrentVersions(algorithm);
  const link = encodeShareLink({ scenario: trial.scenario, made });
  const on = algorithm.workload === undefined ? '' : ` --workload ${algorithm.workload.id}`;
  const command = `npm run -s sim -- check --algorithm ${algorithm.id}${on} --first-seed ${seed} --runs 1`;
  return { seed, verdict, why, made, command, link: link.ok ? link.value : null };
}

export function generateSwarmTrial(algorithm: Algorithm, seed: number): FuzzTrial {
  return generateFuzzTrial(algorithm, String(seed), { disks: true });
}

/** Runs one independent trial for each seed of the job. */
export function runSwarmFuzzJob(
  { firstSeed, runs }: Pick<SwarmFuzzJob, 'firstSeed' | 'runs'>,
  algorithm: Algorithm,
  properties: readonly Property[],
): SwarmFuzzJobResult {
  const verdicts = new Map<string, number>();
  const lessons = new Map<string, number>();
  const seen = new Map<string, number>();
  const hashes: string[] = [];
  const settled: number[] = [];
  const failures: SwarmFuzzFailure[] = [];
  let events = 0;
  for (let seed = firstSeed; seed < firstSeed + runs; seed++) {
    const trial = generateSwarmTrial(algorithm, seed);
    const twice = runs === 1 || seed % DETERMINISM_CHECK_INTERVAL === 0;
    const outcome = runFuzzTrial(trial, algorithm, properties, { twice });
    hashes.push(outcome.hash);
    events += outcome.events;
    incrementCounts(verdicts, [outcome.verdict]);
    incrementCounts(lessons, outcome.lessons);
    incrementCounts(seen, [...outcome.seen, ...trial.classes.map((name) => `class:${name}`)]);
    const { settledUs } = outcome;
    settled.push(settledUs === null ? -1 : Math.round((100 * settledUs) / trial.longestUs) / 100);
    if (outcome.verdict !== 'fine') failures.push(createFailure(trial, outcome, algorithm));
  }
  return {
    hashes,
    events,
    settled,
    failures,
    verdicts: toSortedCounts(verdicts),
    lessons: toSortedCounts(lessons),
    seen: toSortedCounts(seen),
  };
}

/**
 * Lists the cases that a large fuzzing session must exercise. A missed case reveals a blind spot in
 * the fuzzer.
 */
function listRequiredCoverage(
  algorithm: Algorithm,
  properties: readonly Property[],
): readonly string[] {
  // Not every workload property is required, because some have an assumption that this algorithm
  // never meets, such as a majority quorum.
  const isRequired = ({ kind }: Property): boolean =>
    kind === 'MUST' || (kind === 'IF' && algorithm.workload === undefined);
  const requiredProperties = properties.filter(isRequired);
  const classes = listApplicableFaultClasses(algorithm, isDisklessAlgorithm(algorithm));
  const faultCommands = [
    'crash',
    'restart',
    'pause',
    'resume',
    'partition',
    'cut',
    'join',
    'heal',
    'block',
  ];
  const otherCommands = [
    'unblock',
    'set',
    'clock',
    'drop',
    'duplicate',
    'delay',
    'deliver',
    ...(listAlgorithmVariants(algorithm).some((one) => getAlgorithmTimerNames(one).length > 0)
      ? ['timeout']
      : []),
  ];
  const holdCommands = ['hold', 'choose', 'unhold'];
  const optionalCommands = (['wipe', 'request', 'act'] as const).filter((one) =>
    classes.includes(one),
  );
  const fates = ['delivered', 'lost', 'cut', 'crashed', 'blocked', 'byHand'];
  // Goals that random trials rarely reach have dedicated runs, and are not required here.
  const dedicatedGoals = listCoverageGoals(algorithm).filter(({ where }) => where !== 'swarm');
  const isRare = (name: string): boolean => dedicatedGoals.some(({ id }) => id === name);
  return [
    ...classes.map((name) => `class:${name}`),
    ...[...faultCommands, ...otherCommands, ...holdCommands, ...optionalCommands].map(
      (commandName) => `do:${commandName}`,
    ),
    ...fates.map((fate) => `fate:${fate}`),
    ...new Set(listAlgorithmVariants(algorithm).flatMap(listVariantGoals)),
    ...requiredProperties.map(({ id }) => `asked:${id}`),
  ].filter((name) => !isRare(name));
}

/**
 * Lists the messages and protocol rules that fuzzing must exercise for a variant. Rules are omitted
 * if there is a workload. Runs without the workload cover the algorithm's rules, and the workload's
 * rules have their own tests because some need a precisely timed pause.
 */
function listVariantGoals({ workload, ...variant }: Algorithm): readonly string[] {
  const rules = workload === undefined ? variant.rules : [];
  return [
    ...listMessageTypeNames(variant).map((type) => `handled:${type}`),
    ...rules.map(({ id }) => `rule:${id}`),
  ];
}

function sumCounts(tallies: readonly CountsByName[]): CountsByName {
  const counts = new Map<string, number>();
  for (const tally of tallies) {
    for (const [name, count] of Object.entries(tally)) {
      counts.set(name, (counts.get(name) ?? 0) + count);
    }
  }
  return toSortedCounts(counts);
}

/** Nearest-rank percentile of sorted values. */
function quantile(sorted: readonly number[], percent: number): number {
  const index = Math.ceil((sorted.length * percent) / 100) - 1;
  return sorted[Math.max(0, index)] ?? 0;
}

/** Combines the results of all fuzzing jobs into one report. The results must be in seed order. */
export function buildSwarmFuzzReport(
  algorithm: Algorithm,
  properties: readonly Property[],
  firstSeed: number,
  batches: readonly SwarmFuzzJobResult[],
): SwarmFuzzReport {
  const hashes = batches.flatMap((batch) => batch.hashes);
  const sink = new RollingHash();
  for (const hash of hashes) sink.word(hashText(hash));
  const settled = batches.flatMap((batch) => batch.settled).filter((units) => units >= 0);
  settled.sort((a, b) => a - b);
  const seen = sumCounts(batches.map((batch) => batch.seen));
  const isEnough = hashes.length >= MIN_RUNS_FOR_COVERAGE;
  return {
    algorithm: algorithm.id,
    engine: getCurrentVersions(algorithm).engine,
    version: algorithm.version,
    runs: hashes.length,
    firstSeed,
    events: batches.reduce((total, batch) => total + batch.events, 0),
    hash: sink.digest(),
    verdicts: sumCounts(batches.map((batch) => batch.verdicts)),
    lessons: sumCounts(batches.map((batch) => batch.lessons)),
    settled: {
      p50: quantile(settled, 50),
      p99: quantile(settled, 99),
      max: settled[settled.length - 1] ?? 0,
    },
    seen,
    unseen: isEnough
      ? listRequiredCoverage(algorithm, properties).filter((name) => !Object.hasOwn(seen, name))
      : [],
    failures: batches.flatMap((batch) => batch.failures).slice(0, MAX_REPORTED_FAILURES),
  };
}

/** Splits a range of seeds into jobs of at most `size` runs. */
export function createSwarmFuzzJobs(
  algorithm: string,
  firstSeed: number,
  runs: number,
  size: number,
  workload?: string,
): readonly SwarmFuzzJob[] {
  const jobs: SwarmFuzzJob[] = [];
  for (let done = 0; done < runs; done += size) {
    const job = { algorithm, firstSeed: firstSeed + done, runs: Math.min(size, runs - done) };
    jobs.push(workload === undefined ? job : { ...job, workload });
  }
  return jobs;
}
