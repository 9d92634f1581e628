/**
 * Runs several clusters with the same seeds and the same faults. Targets such as "leader" are
 * resolved in each cluster separately. The faults start once every cluster has a leader, and the
 * runs last until every cluster has recovered or clearly never will. Each result row records these
 * times (`shiftMs`, `measuredUntilMs`), so that it can be replayed exactly.
 */
import { Kernel } from '../engine/kernel';
import type { Algorithm, Command, Fact, Micros } from '../engine/protocol';
import { ElectionHistory } from '../measure/electionHistory';
import { buildRunSpec } from '../scenario/buildRunSpec';
import { MAX_TIME_MS } from '../scenario/limits';
import { getScenarioTimeShiftUs } from '../scenario/editing/commandTimeShift';
import type { NodeSwap } from '../scenario/editing/swapNodes';
import type { Scenario } from '../scenario/types';
import {
  applyLeaderSwap,
  findLeaderSwapBetweenClusters,
} from '../session/alignComparedClusterLeaders';
import { getSharedCommands } from '../session/exercises/alignComparedExercises';
import { getDetectionUs } from '../session/detectionTime';
import { DEFAULT_HEADLESS_UNTIL_MS } from '../session/runToEnd';
import type { Property } from '../properties/types';
import type { ElectionResultRow, RunStoppedAtLimit } from './batchRunner';
import { BatchRunner } from './batchRunner';
import { MessageCountLog } from './messageCountLog';
import type { RunMeasurements } from './runMeter';
import { RunMeter } from './runMeter';
import { getStatusAfter } from '../measure/statusHistory';
import { buildPropertyReports } from './batchPropertyChecks';
import type { PropertyViolationWithSeed } from './batchPropertyChecks';
import type { JobRunner } from './runBatchExperiment';
import { splitSeedRange } from './runBatchExperiment';
import type { BatchStatisticsReport } from './statistics';
import { buildBatchStatisticsReport } from './statistics';
import type { ElectionToMeasure } from './selectElectionsToMeasure';
import { getDefaultElectionToMeasure } from './selectElectionsToMeasure';
import { getHeartbeatMs, withRandomFaultOffset } from './randomFaultOffset';

/** A range of consecutive seeds for the compared clusters. Must be serializable. */
export interface ClusterComparisonJob {
  /**
   * One scenario per cluster. All of them use the first scenario's commands and time offset
   * (`shiftMs`).
   */
  readonly scenarios: readonly Scenario[];
  readonly firstSeed: number;
  readonly runs: number;
  /** Check each cluster's properties in every run, which takes several times as long. */
  readonly claims?: boolean;
}

/** A row with the per-seed settings needed to replay its run. */
export interface ClusterComparisonRow extends ElectionResultRow {
  readonly shiftMs: number;
  /** The end of the run that `afterFault`, `outageMs` and `twoActiveLeadersMs` measure. */
  readonly measuredUntilMs: number;
  /** The end of the run that `traceHash`, the election's fields and `workload` describe. */
  readonly untilMs: number;
  /** False if the run ended without a leader, in split brain, or with an election still open. */
  readonly recovered: boolean;
  /**
   * The two node names that were exchanged in this cluster's commands: the first cluster's leader
   * and this cluster's leader. Absent if none were.
   */
  readonly swapped?: NodeSwap;
}

interface ClusterResult {
  readonly rows: readonly ClusterComparisonRow[];
  readonly stopped: readonly RunStoppedAtLimit[];
  readonly broken: readonly PropertyViolationWithSeed[];
}

export interface ComparedClusterReport extends Omit<BatchStatisticsReport, 'perRun'> {
  readonly scenario: Scenario;
  /** The number of runs that ended before the cluster recovered. */
  readonly neverRecovered: number;
  readonly perRun: readonly ClusterComparisonRow[];
}

export interface ClusterComparisonReport {
  readonly election: ElectionToMeasure;
  readonly clusters: readonly ComparedClusterReport[];
  readonly stopped: readonly RunStoppedAtLimit[];
}

/** The maximum time to wait for every cluster to elect a leader before the faults start. */
const MAX_LEADER_WAIT_US = 120_000_000;
/**
 * A cluster counts as never recovering after this multiple of the longest failure detection time.
 */
const MAX_RECOVERY_WAIT_IN_DETECTION_TIMES = 10;

/** An open-ended run, used to find out how long the measured run must last. */
class ProbeRun {
  private readonly kernel: Kernel;
  private readonly algorithm: Algorithm;
  private readonly facts: Fact[] = [];
  private readonly history: ElectionHistory;
  private readonly meter: RunMeter;

  constructor(scenario: Scenario, algorithm: Algorithm) {
    const { untilMs: _, ...endless } = scenario;
    const spec = buildRunSpec(endless, algorithm);
    this.kernel = new Kernel(spec);
    this.algorithm = spec.algorithm;
    this.meter = new RunMeter(this.kernel, this.facts, new MessageCountLog());
    const candidates = spec.actors.filter(({ candidate }) => candidate).map(({ id }) => id);
    this.history = new ElectionHistory(
      candidates,
      (spec.initial.state?.leader ?? null) !== null,
      spec.topology,
    );
  }

  /**
   * Returns the first time from `fromUs` on at which `predicate` holds, or null if it does not hold
   * by `limitUs`.
   */
  runUntil(predicate: () => boolean, fromUs: Micros, limitUs: Micros): Micros | null {
    for (;;) {
      const next = this.kernel.nextUs();
      if ((next === null || next > fromUs) && predicate()) return Math.max(fromUs, this.kernel.us);
      if (next === null || next > limitUs) return null;
      this.kernel.step();
    }
  }

  /** Runs to `us` first, because commands can change the timeouts. */
  getDetectionUsAt(us: Micros): Micros {
    this.runUntil(() => true, us, us);
    return getDetectionUs({ algorithm: this.algorithm, world: this.kernel.view });
  }

  readonly hasLeader = (): boolean => this.kernel.view.leaderships.length > 0;

  /** True if there is a leader, no election is open, and at most one node believes that it leads. */
  readonly hasRecovered = (): boolean => {
    if (!this.hasLeader()) return false;
    const { elections, selfBeliefs } = this.history.upTo(this.facts, 0);
    const leaders = selfBeliefs.filter(({ toUs }) => toUs === null).map(({ node }) => node);
    return elections.at(-1)?.endEvent !== null && new Set(leaders).size <= 1;
  };

  readonly hasOneWorkingLeader = (): boolean => {
    const { working, conflicting } = getStatusAfter(this.meter.statusChanges, this.kernel.events);
    return working !== null && conflicting.length === 0;
  };

  measureUntil(us: Micros): RunMeasurements {
    this.runUntil(() => true, us, us);
    return this.meter.measureUntil(us);
  }
}

/**
 * Returns the first time at which all the clusters have a leader when run without commands. Returns
 * 0 under textbook timing, where the first election is what is compared.
 */
export function findTimeWhenAllClustersHaveLeader(
  scenarios: readonly Scenario[],
  algorithms: readonly Algorithm[],
): Micros {
  if (scenarios[0]?.timing === 'textbook') return 0;
  const probes = scenarios.map(
    (scenario, index) =>
      new ProbeRun({ ...scenario, commands: [] }, algorithms[index] as Algorithm),
  );
  let us: Micros = 0;
  for (let before = -1; before < us;) {
    before = us;
    for (const probe of probes) us = probe.runUntil(probe.hasLeader, us, MAX_LEADER_WAIT_US) ?? us;
  }
  return us;
}

/** Returns the time of the last command, or the end of a timed pause if that is later. */
function findLastCommandEndUs(scenario: Scenario, algorithm: Algorithm): Micros {
  const spec = buildRunSpec(scenario, algorithm);
  const pauseMs = ({ command }: { readonly command: Command }): number =>
    command.do === 'pause' ? (command.forMs ?? 0) : 0;
  const times = new Kernel(spec).commandTimes();
  return spec.commands.reduce(
    (last, command, index) => Math.max(last, (times[index] ?? 0) + 1000 * pauseMs(command)),
    getScenarioTimeShiftUs(scenario),
  );
}

/** The timing that all clusters share for one seed. */
interface SeedTiming {
  readonly shiftUs: Micros;
  readonly endUs: Micros;
  /** Whether each cluster recovered, in cluster order. */
  readonly recovered: readonly boolean[];
  readonly swaps: readonly (NodeSwap | null)[];
  readonly settledUs: Micros;
  readonly measurements: readonly RunMeasurements[];
}

function computeSeedTiming(
  given: readonly Scenario[],
  algorithms: readonly Algorithm[],
): SeedTiming {
  const fromUs = findTimeWhenAllClustersHaveLeader(given, algorithms);
  const getAlgorithm = (index: number): Algorithm => algorithms[index] as Algorithm;
  const first = given[0] as Scenario;
  // A cluster that is not compared keeps the times of its faults, unless they would precede its leader.
  const times =
    given.length === 1 ? new Kernel(buildRunSpec(first, getAlgorithm(0))).commandTimes() : [];
  const keepsTimes = times.length > 0 && times.every((us) => us > fromUs);
  const shiftUs = (keepsTimes ? 0 : fromUs) + getScenarioTimeShiftUs(first);
  const clusters = given.map((one, index) => ({
    scenario: { ...one, shiftMs: shiftUs / 1000 },
    algorithm: getAlgorithm(index),
  }));
  const isExercise = given[0]?.timing === 'textbook';
  const swaps = clusters.map((one, index) =>
    index === 0 ? null : findLeaderSwapBetweenClusters(one, clusters[0] ?? one),
  );
  const scenarios = clusters.map(({ scenario }, index) => applyLeaderSwap(scenario, swaps[index]));
  const lastUs = Math.max(
    ...scenarios.map((one, index) => findLastCommandEndUs(one, getAlgorithm(index))),
  );
  const maxUs = shiftUs + 1000 * MAX_TIME_MS;
  const probes = scenarios.map((one, index) => new ProbeRun(one, getAlgorithm(index)));
  const detectionUs = Math.max(
    ...probes.map((probe) => probe.getDetectionUsAt(Math.min(lastUs, maxUs))),
  );
  const waitUs = isExercise
    ? 1000 * DEFAULT_HEADLESS_UNTIL_MS
    : MAX_RECOVERY_WAIT_IN_DETECTION_TIMES * detectionUs;
  const limitUs = Math.min(lastUs + waitUs, maxUs);
  // Run every cluster for at least the slowest failure detection time, because a cluster that has
  // not yet detected a fault looks recovered. An exercise runs to its end.
  const earliestUs = isExercise ? limitUs : Math.min(lastUs + detectionUs, limitUs);
  const ends = probes.map((probe) => probe.runUntil(probe.hasRecovered, earliestUs, limitUs));
  const endUs = Math.ceil(Math.max(...ends.map((us) => us ?? limitUs)));
  // `endUs` can cut off an outage, because a leader is established before it works.
  const settled = probes.map((probe) => probe.runUntil(probe.hasOneWorkingLeader, endUs, limitUs));
  const settledUs = Math.ceil(Math.max(...settled.map((us) => us ?? limitUs)));
  return {
    shiftUs,
    endUs,
    settledUs,
    measurements: probes.map((probe) => probe.measureUntil(settledUs)),
    recovered: ends.map((us) => us !== null),
    swaps,
  };
}

/** Runs all seeds of a job and returns one result per cluster. */
export function runComparisonBatch(
  { scenarios, firstSeed, runs }: ClusterComparisonJob,
  algorithms: readonly Algorithm[],
  properties: readonly (readonly Property[])[] = [],
): readonly ClusterResult[] {
  const batches = scenarios.map(
    (one, index) => new BatchRunner(one, algorithms[index] as Algorithm, properties[index]),
  );
  const election = getDefaultElectionToMeasure(scenarios[0] as Scenario);
  const results = scenarios.map(() => ({
    rows: [] as ClusterComparisonRow[],
    stopped: [] as RunStoppedAtLimit[],
    broken: [] as PropertyViolationWithSeed[],
  }));
  for (let number = firstSeed; number < firstSeed + runs; number++) {
    const seed = String(number);
    const { shiftUs, endUs, recovered, swaps, settledUs, measurements } = computeSeedTiming(
      scenarios.map((one) => ({ ...one, seed })),
      algorithms,
    );
    const own = { shiftMs: shiftUs / 1000, untilMs: (endUs - shiftUs) / 1000 };
    for (const [index, batch] of batches.entries()) {
      const swapped = swaps[index];
      const { commands = [] } = applyLeaderSwap(scenarios[index] as Scenario, swapped);
      const { rows, stopped, broken } = batch.run(seed, election, { ...own, commands });
      const measured = measurements[index] as RunMeasurements;
      const { ongoing } = measured.afterFault;
      const more = {
        ...measured,
        ...(ongoing.length > 0 && { ongoing }),
        ...own,
        measuredUntilMs: (settledUs - shiftUs) / 1000,
        recovered: recovered[index] === true,
        ...(swapped && { swapped }),
      };
      results[index]?.rows.push(...rows.map(({ ongoing: _, ...row }) => ({ ...row, ...more })));
      results[index]?.stopped.push(...stopped);
      results[index]?.broken.push(...broken);
    }
  }
  return results;
}

/** Returns a standalone scenario that repeats the run that the row measures. */
export function buildScenarioForResultRow(scenario: Scenario, row: ClusterComparisonRow): Scenario {
  const { seed, shiftMs, measuredUntilMs: untilMs, swapped } = row;
  return { ...applyLeaderSwap(scenario, swapped), seed, shiftMs, untilMs };
}

/**
 * Copies the first scenario's commands and time offset to every scenario. If `vary` is set and
 * there is no offset, a random one is used, up to the longest heartbeat or ping interval. An
 * exercise has no such interval.
 */
export function copyFaultsFromFirstScenario(
  scenarios: readonly Scenario[],
  algorithms: readonly Algorithm[],
  vary: boolean,
): readonly Scenario[] {
  const [first] = scenarios;
  if (first === undefined) return [];
  const periods = scenarios.map((one, index) =>
    getHeartbeatMs(one, algorithms[index] as Algorithm),
  );
  const { shiftMs = 0 } =
    vary && first.timing !== 'textbook'
      ? withRandomFaultOffset(first, Math.max(...periods))
      : first;
  const source = { scenario: first, algorithm: algorithms[0] as Algorithm };
  return scenarios.map(({ untilMs: _, ...scenario }, index) => {
    const cluster = { scenario, algorithm: algorithms[index] as Algorithm };
    return { ...scenario, commands: getSharedCommands(source, cluster), shiftMs };
  });
}

export interface ClusterComparisonRequest extends Omit<ClusterComparisonJob, 'claims'> {
  /** The properties to check, indexed by cluster. If absent, none are checked. */
  readonly properties?: readonly (readonly Property[])[];
}

/**
 * Runs all seeds of all clusters. The scenarios must come from `copyFaultsFromFirstScenario` and be
 * validated.
 */
export async function runClusterComparison(
  request: ClusterComparisonRequest,
  runJobs: JobRunner,
): Promise<ClusterComparisonReport> {
  const { scenarios, runs, properties } = request;
  const claims = properties !== undefined && { claims: true };
  const jobs = splitSeedRange(request).map((range) => ({ scenarios, ...range, ...claims }));
  const results = await runJobs<readonly ClusterResult[]>('compare', jobs);
  const clusters = scenarios.map((scenario, index): ComparedClusterReport => {
    const perRun = results.flatMap((one) => one[index]?.rows ?? []);
    const neverRecovered = perRun.filter(({ recovered }) => !recovered).length;
    const checkedProperties = properties?.[index];
    const broken = results.flatMap((one) => one[index]?.broken ?? []);
    return {
      scenario,
      neverRecovered,
      ...buildBatchStatisticsReport(perRun, runs),
      perRun,
      ...(checkedProperties && { claims: buildPropertyReports(checkedProperties, broken) }),
    };
  });
  return {
    election: getDefaultElectionToMeasure(scenarios[0] as Scenario),
    clusters,
    stopped: results.flatMap((one) => one.flatMap(({ stopped }) => stopped)),
  };
}
