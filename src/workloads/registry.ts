/** Every workload there is: one line each, loaded when a scenario asks for it. */
import type { Workload } from './types';

/** What the index of a workload's folder gives. */
export interface LoadedWorkload {
  readonly workload: Workload;
}

/** One line: what may stand as `workload.kind`, and its name as the page shows it. */
export interface WorkloadEntry {
  readonly kind: string;
  readonly name: string;
  readonly load: () => Promise<LoadedWorkload>;
}

/** In the order in which they are offered. */
export const workloads: readonly WorkloadEntry[] = [
  { kind: 'payments', name: 'Payments', load: () => import('./payments/index') },
  { kind: 'orchestrator', name: 'Orchestrator', load: () => import('./orchestrator/index') },
  { kind: 'register', name: 'Register', load: () => import('./register/index') },
];

export const workloadKinds: readonly string[] = workloads.map(({ kind }) => kind);

/** A workload by its kind. Throws for a kind that is not there. */
export async function loadWorkload(kind: string): Promise<Workload> {
  const entry = workloads.find((line) => line.kind === kind);
  if (entry === undefined) throw new Error(`There is no workload ${kind}`);
  return (await entry.load()).workload;
}
