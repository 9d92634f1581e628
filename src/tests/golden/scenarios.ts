/**
 * Collects the golden scenarios of every algorithm and workload. Their hashes are stored in
 * `golden-hashes.json`, and must be the same on every platform and in every release.
 */
import { findModuleByFolderId } from '../../lib/findGlobbedModule';
import type { Scenario } from '../../scenario/types';
import { ALGORITHM_AND_WORKLOAD_IDS } from '../algorithmAndWorkloadIds';
import type { GoldenScenarioTemplate } from './clusterScenarios';
import { GOLDEN_PROGRAM_SCENARIOS } from './programScenarios';

/** A scenario with a unique name, such as `raft: slow disks` or `payments on raft: a key`. */
export interface GoldenScenario {
  readonly name: string;
  readonly scenario: Scenario;
}

const files = import.meta.glob<{ readonly goldenScenarios: readonly GoldenScenarioTemplate[] }>(
  '../../{algorithms,workloads}/*/tests/goldenScenarios.ts',
  {
    eager: true,
  },
);

const BUILT_IN_SCENARIOS: readonly GoldenScenario[] = ALGORITHM_AND_WORKLOAD_IDS.flatMap((id) =>
  (findModuleByFolderId(files, id)?.goldenScenarios ?? []).map(({ algorithm = id, ...setup }) => ({
    name: `${algorithm === id ? id : `${id} on ${algorithm}`}: ${setup.name}`,
    scenario: { v: 2, algorithm, ...setup },
  })),
);

/**
 * All scenarios whose trace hashes are stored for regression tests. Algorithms come first, then
 * workloads, then programs. Load them inside `withProgramsAllowed`.
 */
export const GOLDEN_SCENARIOS: readonly GoldenScenario[] = [
  ...BUILT_IN_SCENARIOS,
  ...GOLDEN_PROGRAM_SCENARIOS.map((setup): GoldenScenario => ({
    name: `program: ${setup.name}`,
    scenario: { v: 2, ...setup, algorithm: 'custom' },
  })),
];
