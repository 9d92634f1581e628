/** Loads the code that a run needs: the algorithm, its workload and its properties. */
import { loadAlgorithm } from '../../../algorithms/registry';
import type { Algorithm } from '../../../engine/protocol';
import { loadProperties } from '../../../properties/registry';

/** An algorithm, and its workload on top if it has one. */
async function loadBoth(id: string, workload?: string): Promise<Algorithm | null> {
  if (workload === undefined) return loadAlgorithm(id);
  return (await import('../../../scenario/withWorkload')).loadWithWorkload(id, workload);
}

/** An algorithm with its properties; null if there is none of that name. */
export async function loadWhole(id: string, workload?: string): Promise<Algorithm | null> {
  const [algorithm] = await Promise.all([loadBoth(id, workload), loadProperties(id, workload)]);
  return algorithm;
}
