/**
 * Runs a scenario with many seeds, optionally as a parameter sweep. Results are kept for the
 * lifetime of the page, so that the user can inspect a run and return, and are computed again after a reload.
 */
import { createStore } from 'zustand/vanilla';
import type { RunStoppedAtLimit } from '../../../experiments/batchRunner';
import type { ComparedClusterReport } from '../../../experiments/clusterComparison';
import {
  buildScenarioForResultRow,
  runClusterComparison,
} from '../../../experiments/clusterComparison';
import { canDeviate } from '../../../experiments/listDeviations';
import type { SeedRange } from '../../../experiments/runBatchExperiment';
import { splitSeedRange } from '../../../experiments/runBatchExperiment';
import { loadProperties } from '../../../properties/registry';
import type { Problem } from '../../../scenario/types';
import { loadScenarioCode } from '../../state/persistence/openRuns';
import { latestExperimentStore, updateLatestExperiment } from './latestExperiment';
import type { ExperimentCluster, ExperimentRequest, PlannedCluster } from './planExperiment';
import { planExperiment } from './planExperiment';
import { getWorkerCount } from '../../lib/workers/workerCount';
import type { WorkerPool } from '../../lib/workers/workerPool';
import { createWorkerPool } from '../../lib/workers/workerPool';

/** The results of all runs for one cluster and one sweep value, which is null without a sweep. */
export interface ExperimentResultGroup extends Omit<PlannedCluster, 'scenario'> {
  readonly report: ComparedClusterReport;
}

export const hasSeveralClusters = (points: readonly ExperimentResultGroup[]): boolean =>
  points.some(({ name }) => name !== points[0]?.name);

export interface ExperimentState {
  /** The clusters that were open when the experiment began. */
  readonly clusters: readonly ExperimentCluster[];
  /** Fraction of the work that is done, or null if no experiment is running. */
  readonly progress: number | null;
  readonly points: readonly ExperimentResultGroup[];
  readonly over: string | null;
  /** True if the user stopped the experiment early. */
  readonly isStopped: boolean;
  /** Runs that the simulator stopped at one of its limits. */
  readonly limited: readonly RunStoppedAtLimit[];
  /** Where the real system may behave differently. */
  readonly deviations: readonly string[];
  readonly problems: readonly Problem[];
  /** The error message if the experiment failed. */
  readonly failed: string | null;
}

const EMPTY_STATE: ExperimentState = {
  clusters: [],
  progress: null,
  points: [],
  over: null,
  isStopped: false,
  limited: [],
  deviations: [],
  problems: [],
  failed: null,
};

export const experimentStore = createStore<ExperimentState>(() => EMPTY_STATE);

let activePool: WorkerPool | null = null;

async function findDeviations(
  points: readonly ExperimentResultGroup[],
  pool: WorkerPool,
): Promise<readonly string[]> {
  const jobs = points
    .filter(({ algorithm }) => canDeviate(algorithm))
    .map(({ report }) => ({
      scenario: buildScenarioForResultRow(report.scenario, report.perRun[0]!),
    }));
  return [...new Set((await pool.runJobs<readonly string[]>('deviations', jobs)).flat())];
}

/** Starts an experiment, discarding any previous results immediately. */
export async function runExperiment(
  request: ExperimentRequest,
  start = createWorkerPool,
): Promise<void> {
  activePool?.stop();
  activePool = null;
  const plan = planExperiment(request);
  latestExperimentStore.clear();
  if (!plan.ok) return experimentStore.setState({ ...EMPTY_STATE, problems: plan.problems });
  const { runs, stoppedAfter = Infinity } = request;
  latestExperimentStore.save({
    ...request,
    clusters: request.clusters.map(({ algorithm: _, ...cluster }) => cluster),
  });
  const getSeeds = (index: number): SeedRange => ({
    runs: Math.min(runs, stoppedAfter - index * runs),
    firstSeed: 1,
  });
  // Compared clusters run as one batch, because their faults are delayed until all have a leader.
  const groups = plan.value.slice(0, Math.ceil(stoppedAfter / runs));
  const jobs = groups.flatMap((_, at) => splitSeedRange(getSeeds(at))).length;
  let done = 0;
  const runsPrograms = groups.flat().some(({ scenario }) => scenario.program !== undefined);
  const pool = start(() => {
    done++;
    if (activePool === pool) experimentStore.setState({ progress: Math.min(1, done / jobs) });
  }, getWorkerCount(runsPrograms));
  activePool = pool;
  experimentStore.setState({
    ...EMPTY_STATE,
    clusters: request.clusters,
    over: request.over?.name ?? null,
    progress: 0,
  });
  try {
    for (const [at, group] of groups.entries()) {
      const scenarios = group.map(({ scenario }) => scenario);
      const properties = await Promise.all(
        (request.checkProperties ? group : []).map(({ algorithm }) => loadProperties(algorithm)),
      );
      const checks = request.checkProperties && { properties };
      const { clusters, stopped } = await runClusterComparison(
        { scenarios, ...getSeeds(at), ...checks },
        pool.runJobs,
      );
      if (activePool !== pool) return;
      const found = clusters.flatMap((report, index): readonly ExperimentResultGroup[] => {
        const { scenario: _, ...cluster } = group[index] as PlannedCluster;
        return report.perRun.length > 0 ? [{ ...cluster, report }] : [];
      });
      experimentStore.setState(({ points, limited }) => ({
        points: [...points, ...found],
        limited: [...limited, ...stopped],
      }));
      if (!experimentStore.getState().isStopped) continue;
      updateLatestExperiment({ stoppedAfter: at * runs + clusters[0]!.perRun.length });
      break;
    }
    const deviations = await findDeviations(experimentStore.getState().points, pool);
    if (activePool !== pool) return;
    experimentStore.setState({ deviations });
  } catch (error) {
    if (activePool !== pool) return;
    experimentStore.setState({ failed: error instanceof Error ? error.message : String(error) });
  }
  activePool = null;
  experimentStore.setState({ progress: null, ...(stoppedAfter < Infinity && { isStopped: true }) });
}

export const hasExperiment = (): boolean => experimentStore.getState().clusters.length > 0;

/** Computes the results from before a reload again, if they are of this kind. */
export async function restoreExperiment(isSweep: boolean, start = createWorkerPool): Promise<void> {
  const latest = latestExperimentStore.read();
  if (hasExperiment() || latest === null || (latest.over !== null) !== isSweep) return;
  const algorithms = await Promise.all(
    latest.clusters.map(({ scenario }) => loadScenarioCode(scenario)),
  );
  if (hasExperiment() || algorithms.includes(null)) return;
  const clusters = latest.clusters.map((one, at) => ({ ...one, algorithm: algorithms[at]! }));
  await runExperiment({ ...latest, clusters }, start);
}

/** Stops the experiment and keeps the results so far. */
export function stopExperiment(): void {
  if (activePool === null) return;
  experimentStore.setState({ isStopped: true });
  activePool.stop();
}
