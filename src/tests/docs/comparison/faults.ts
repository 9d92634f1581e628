/** What docs/experiments.md compares: three clusters of five nodes, each as it comes, and what befalls them. */
import type { Command, Scenario } from '../../../scenario/types';

/** The ids of the algorithms, in the order of the columns, with their names. */
export const CLUSTERS = [
  { id: 'bully', name: 'Bully' },
  { id: 'raft', name: 'Raft' },
  { id: 'zookeeper', name: 'ZooKeeper' },
] as const;

/** One fault; its first command comes `atMs` after all have a leader. */
export interface ComparedFault {
  readonly name: string;
  readonly commands: (atMs: number) => readonly Command[];
}

export const FAULTS: readonly ComparedFault[] = [
  {
    name: 'Leader crash',
    commands: (atMs) => [{ atMs, do: 'crash', node: 'leader' }],
  },
  {
    name: 'Leader paused for 3 s',
    commands: (atMs) => [{ atMs, do: 'pause', node: 'leader', forMs: 3000 }],
  },
  {
    name: 'Leader isolated for 3 s',
    commands: (atMs) => [
      { atMs, do: 'partition', groups: [['leader'], ['rest']] },
      { atMs: atMs + 3000, do: 'heal' },
    ],
  },
];

/** The scenarios of one fault, the first of which has its commands. */
export function scenariosOf({ commands }: ComparedFault, atMs: number): readonly Scenario[] {
  return CLUSTERS.map(({ id }) => ({
    v: 2,
    algorithm: id,
    nodes: 5,
    commands: commands(atMs),
  }));
}
