/**
 * The golden scenarios: the runs whose hashes are written down in `golden-hashes.json` and must come
 * out the same everywhere and for ever. Documents as a link holds them; nothing here runs them. They are in
 * `subjects/`: one file for each algorithm and each workload.
 */
import { findInFolder } from '../../lib/findInFolder';
import type { Scenario } from '../../scenario/types';
import { SUBJECTS } from '../subjects';
import type { Trouble } from './troubles';

/** A scenario under a name of its own: `raft: slow disks`, `payments on raft: a key`. */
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

/** All of them, algorithm by algorithm, then workload by workload. */
export const GOLDEN: readonly GoldenScenario[] = SUBJECTS.flatMap((id) =>
  (findInFolder(files, id)?.golden ?? []).map(({ algorithm = id, ...trouble }) => ({
    name: `${algorithm === id ? id : `${id} on ${algorithm}`}: ${trouble.name}`,
    scenario: { v: 2, algorithm, ...trouble },
  })),
);
