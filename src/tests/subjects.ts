/**
 * What the lab tries: every algorithm, then every workload, each with a folder of its own in `subjects/`.
 * Whatever is listed there is listed in this order.
 */
import { registry } from '../algorithms/registry';
import { COMPLETE_ALGORITHMS } from '../algorithms/testing/complete';
import { workloadKinds } from '../workloads/registry';

export const SUBJECTS: readonly string[] = [...registry.map(({ id }) => id), ...workloadKinds];

/** Those that must have golden runs. */
export const COMPLETE_SUBJECTS: readonly string[] = [...COMPLETE_ALGORITHMS, ...workloadKinds];
