/**
 * Collects the golden scenarios of every algorithm and workload. Their hashes are stored in
 * `golden-hashes.json`, and must be the same on every platform and in every release.
 */
import { findInFolder } from '../../lib/findInFolder';
import type { Scenario } from '../../scenario/types';
import { SUBJECTS } from '../subjects';
import type { Trouble } from './troubles';

/** A scenario with a unique name, such as `raft: slow disks` or `payments on raft: a key`. */
export interface GoldenScenario {
  readonly name: string;
  readonly scenario: Scenario;
}

const files = import.meta.glob<{ readonly golden: readonly Trouble[] }>(
  '../../{algorithms,workloads}/*/tests/goldenScenarios.ts',
  {
    eager: true,
  },
);

/** Ordered by algorithm, followed by the workloads. */
export const GOLDEN: readonly GoldenScenario[] = SUBJECTS.flatMap((id) =>
  (findInFolder(files, id)?.golden ?? []).map(({ algorithm = id, ...trouble }) => ({
    name: `${algorithm === id ? id : `${id} on ${algorithm}`}: ${trouble.name}`,
    scenario: { v: 2, algorithm, ...trouble },
  })),
);
