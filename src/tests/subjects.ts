/**
 * What the lab tries: every algorithm, then every workload, each with a folder of its own in `subjects/`.
 * Whatever is listed there is listed in this order.
 */
import { registry } from '../algorithms/registry';
import { workloadKinds } from '../workloads/registry';

export const SUBJECTS: readonly string[] = [...registry.map(({ id }) => id), ...workloadKinds];
