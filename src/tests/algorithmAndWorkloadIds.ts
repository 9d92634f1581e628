/** The IDs of all algorithms, followed by all workloads. Test data is collected in this order. */
import { algorithmRegistry } from '../algorithms/registry';
import { COMPLETE_ALGORITHMS } from '../algorithms/testing/completeAlgorithms';
import { workloadKinds } from '../workloads/registry';

export const ALGORITHM_AND_WORKLOAD_IDS: readonly string[] = [
  ...algorithmRegistry.map(({ id }) => id),
  ...workloadKinds,
];

/**
 * The IDs of the algorithms and workloads that must have reference runs with stored trace hashes.
 */
export const IDS_REQUIRING_GOLDEN_RUNS: readonly string[] = [
  ...COMPLETE_ALGORITHMS,
  ...workloadKinds,
];
