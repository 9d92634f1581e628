/** Loads the code that a run needs: the algorithm, its workload and its properties. */
import { loadAlgorithm } from '../../../algorithms/registry';
import type { Algorithm } from '../../../engine/protocol';
import { loadProperties } from '../../../properties/registry';

async function loadWithOptionalWorkload(id: string, workload?: string): Promise<Algorithm | null> {
  if (workload === undefined) return loadAlgorithm(id);
  return (await import('../../../scenario/loadWorkload')).loadAlgorithmWithWorkload(id, workload);
}

/** Returns null if no algorithm has this ID. */
export async function loadAlgorithmWithProperties(
  id: string,
  workload?: string,
): Promise<Algorithm | null> {
  const [algorithm] = await Promise.all([
    loadWithOptionalWorkload(id, workload),
    loadProperties(id, workload),
  ]);
  return algorithm;
}
