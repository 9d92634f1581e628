/**
 * Handlers for batch jobs, by kind. They run in the CLI's worker threads and in the browser's web
 * workers.
 */
import { loadProperties } from '../properties/registry';
import { loadAlgorithmWithWorkload } from '../scenario/loadWorkload';
import type { Algorithm } from '../engine/protocol';
import type { Scenario } from '../scenario/types';
import type { BatchRunJob } from './batchRunner';
import { runScenarioBatch } from './batchRunner';
import type { ClusterComparisonJob } from './clusterComparison';
import { runComparisonBatch } from './clusterComparison';

async function loadScenarioAlgorithm({
  algorithm: id,
  workload,
  bug,
}: Scenario): Promise<Algorithm> {
  const algorithm = await loadAlgorithmWithWorkload(id, workload?.kind, bug);
  if (algorithm === null) throw new Error(`Unknown algorithm '${id}'`);
  return algorithm;
}

async function lab(job: BatchRunJob): Promise<unknown> {
  const { algorithm: id, workload } = job.scenario;
  const algorithm = await loadScenarioAlgorithm(job.scenario);
  return runScenarioBatch(
    job,
    algorithm,
    job.claims ? await loadProperties(id, workload?.kind) : [],
  );
}

async function compare(job: ClusterComparisonJob): Promise<unknown> {
  const algorithms = await Promise.all(job.scenarios.map(loadScenarioAlgorithm));
  const checkedScenarios = job.claims ? job.scenarios : [];
  const properties = checkedScenarios.map(({ algorithm, workload }) =>
    loadProperties(algorithm, workload?.kind),
  );
  return runComparisonBatch(job, algorithms, await Promise.all(properties));
}

/** Jobs and results are plain data, and a result depends only on its job. */
export type BatchJobHandler = (job: never) => Promise<unknown>;

export const BATCH_JOB_HANDLERS = { lab, compare } satisfies {
  readonly [kind: string]: BatchJobHandler;
};
