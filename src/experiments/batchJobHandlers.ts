/**
 * Handlers for batch jobs, by kind. They run in the CLI's worker threads and in the browser's web
 * workers.
 */
import { loadProperties } from '../properties/registry';
import { loadScenarioAlgorithm } from '../scenario/loadWorkload';
import type { Scenario } from '../scenario/types';
import type { BatchRunJob } from './batchRunner';
import { runScenarioBatch } from './batchRunner';
import type { ClusterComparisonJob } from './clusterComparison';
import { runComparisonBatch } from './clusterComparison';
import type { FormulaJob } from './formulaSweep';
import { measureFormulaPoint } from './formulaSweep';
import { listDeviations } from './listDeviations';

async function lab(job: BatchRunJob): Promise<unknown> {
  const algorithm = await loadScenarioAlgorithm(job.scenario);
  return runScenarioBatch(job, algorithm, job.claims ? await loadProperties(algorithm) : []);
}

async function compare(job: ClusterComparisonJob): Promise<unknown> {
  const algorithms = await Promise.all(job.scenarios.map(loadScenarioAlgorithm));
  const properties = job.claims ? algorithms.map((algorithm) => loadProperties(algorithm)) : [];
  return runComparisonBatch(job, algorithms, await Promise.all(properties));
}

async function formula(job: FormulaJob): Promise<unknown> {
  const { v, algorithm, nodes } = job.scenario;
  // The formulas describe the algorithm without the scenario's workload or bug.
  return measureFormulaPoint(job, await loadScenarioAlgorithm({ v, algorithm, nodes }));
}

async function deviations({ scenario }: { readonly scenario: Scenario }): Promise<unknown> {
  return listDeviations(scenario, await loadScenarioAlgorithm(scenario));
}

/** Jobs and results are plain data, and a result depends only on its job. */
export type BatchJobHandler = (job: never) => Promise<unknown>;

export const BATCH_JOB_HANDLERS = { lab, compare, formula, deviations } satisfies {
  readonly [kind: string]: BatchJobHandler;
};
