/**
 * Reads which workload a scenario document names, and loads the algorithm with that workload
 * attached. The workloads module defines how the two are combined.
 */
import type { Algorithm } from '../engine/protocol';
import type { Result } from './types';
import { loadAlgorithm } from '../algorithms/registry';
import { loadWorkload, workloadKinds } from '../workloads/registry';
import { addBugToAlgorithm } from './loadBugs';
import { formatOrList, formatValueForErrorMessage, failWithProblem } from './validationProblems';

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
  if (algorithm === null || kind === undefined) return algorithm;
  const [{ addWorkloadToAlgorithm }, workload] = await Promise.all([
    import('../workloads/withWorkload'),
    loadWorkload(kind),
  ]);
  return addWorkloadToAlgorithm(algorithm, workload);
}
