/**
 * Reads which workload a scenario document names, and loads the algorithm with that workload
 * attached. The workloads module defines how the two are combined.
 */
import type { Algorithm } from '../engine/protocol';
import type { Result, Scenario } from './types';
import { loadAlgorithm } from '../algorithms/registry';
import { loadWorkload, workloadKinds } from '../workloads/registry';
import { addBugToAlgorithm } from './loadBugs';
import { applyProgramPolicy, getProgramLoadOptions } from './programPolicy';
import type { ProgramLoadOptions } from './programPolicy';
import {
  formatOrList,
  formatValueForErrorMessage,
  failWithProblem,
} from './validation/validationProblems';

/**
 * Returns the document's workload kind, or undefined if it has no workload. Fails for an unknown
 * workload.
 */
export function parseWorkloadKind(document: unknown): Result<string | undefined> {
  if (typeof document !== 'object' || document === null || !Object.hasOwn(document, 'workload')) {
    return { ok: true, value: undefined };
  }
  const workload: unknown = Reflect.get(document, 'workload');
  if (workload === undefined) return { ok: true, value: undefined };
  const hint = `Use ${formatOrList(workloadKinds)}.`;
  if (typeof workload !== 'object' || workload === null || !Object.hasOwn(workload, 'kind')) {
    return failWithProblem('workload.kind', 'The workload has no "kind" key.', hint);
  }
  const kind: unknown = Reflect.get(workload, 'kind');
  const found = workloadKinds.find((one) => one === kind);
  if (found !== undefined) return { ok: true, value: found };
  return failWithProblem(
    'workload.kind',
    `Unknown workload ${formatValueForErrorMessage(kind)}.`,
    hint,
  );
}

/**
 * Loads an algorithm by ID with the workload `kind` and the `bug`, if given. Returns null for an
 * unknown algorithm.
 */
export async function loadAlgorithmWithWorkload(
  id: string,
  kind?: string,
  bug?: string,
): Promise<Algorithm | null> {
  let algorithm = await loadAlgorithm(id);
  if (algorithm !== null && bug !== undefined) algorithm = await addBugToAlgorithm(algorithm, bug);
  return algorithm && attachWorkload(algorithm, kind);
}

async function attachWorkload(algorithm: Algorithm, kind?: string): Promise<Algorithm> {
  if (kind === undefined) return algorithm;
  const [{ addWorkloadToAlgorithm }, workload] = await Promise.all([
    import('../workloads/withWorkload'),
    loadWorkload(kind),
  ]);
  return addWorkloadToAlgorithm(algorithm, workload);
}

/** Loads a program with the workload `kind`, if the host's policy allows the program to run. */
export async function loadProgramWithWorkload(
  source: string,
  options: ProgramLoadOptions,
  kind?: string,
): Promise<Result<Algorithm>> {
  const loaded = await applyProgramPolicy(source, options);
  return loaded.ok ? { ok: true, value: await attachWorkload(loaded.value, kind) } : loaded;
}

/** Loads the algorithm or program of a validated scenario. Rejects if that fails. */
export async function loadScenarioAlgorithm(scenario: Scenario): Promise<Algorithm> {
  const { algorithm: id, workload, bug, program } = scenario;
  if (program !== undefined) {
    const loaded = await loadProgramWithWorkload(
      program,
      getProgramLoadOptions(scenario),
      workload?.kind,
    );
    if (loaded.ok) return loaded.value;
    throw new Error(loaded.problems.map(({ problem }) => problem).join(' '));
  }
  const algorithm = await loadAlgorithmWithWorkload(id, workload?.kind, bug);
  if (algorithm === null) throw new Error(`Unknown algorithm '${id}'`);
  return algorithm;
}
