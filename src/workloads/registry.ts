/** The registry of all workloads. Each is loaded when a scenario uses it. */
import type { Workload } from '../engine/protocol';

/** The exports of a workload's index file. */
export interface WorkloadModule {
  readonly workload: Workload;
}

/** `kind` is the value of `workload.kind` in a scenario, and `name` is the display name. */
export interface WorkloadRegistryEntry {
  readonly kind: string;
  readonly name: string;
  readonly load: () => Promise<WorkloadModule>;
}

/** All workloads, in display order. */
export const workloadRegistry: readonly WorkloadRegistryEntry[] = [
  { kind: 'payments', name: 'Payments', load: () => import('./payments/index') },
  { kind: 'orchestrator', name: 'Orchestrator', load: () => import('./orchestrator/index') },
  { kind: 'register', name: 'Register', load: () => import('./register/index') },
];

export const workloadKinds: readonly string[] = workloadRegistry.map(({ kind }) => kind);

/** Loads a workload by its `kind`. Throws if no workload has that kind. */
export async function loadWorkload(kind: string): Promise<Workload> {
  const entry = workloadRegistry.find((candidate) => candidate.kind === kind);
  if (entry === undefined) throw new Error(`There is no workload ${kind}`);
  return (await entry.load()).workload;
}
