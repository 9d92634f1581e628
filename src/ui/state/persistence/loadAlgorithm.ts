/** Loads the code that a run needs: the algorithm, its workload and its properties. */
import { loadAlgorithm } from '../../../algorithms/registry';
import type { Algorithm } from '../../../engine/protocol';
import { loadProperties } from '../../../properties/registry';

async function loadBoth(id: string, workload?: string): Promise<Algorithm | null> {
  if (workload === undefined) return loadAlgorithm(id);
  return (await import('../../../scenario/withWorkload')).loadWithWorkload(id, workload);
}

/** Returns null if no algorithm has this ID. */
export async function loadWhole(id: string, workload?: string): Promise<Algorithm | null> {
  const [algorithm] = await Promise.all([loadBoth(id, workload), loadProperties(id, workload)]);
  return algorithm;
}
