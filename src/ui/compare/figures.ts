/**
 * What a comparison counts of each cluster, from the instant at which all had a leader up to the playhead, and which has
 * done best. Less is better in all of them. Pure.
 */
import type { Micros } from '../../engine/protocol';
import type { RunFigureName } from '../../session/figures';
import { figureNames, figureOver } from '../../session/figures';
import type { RunView } from '../../session/types';

/** Those that every run has, in the order of the table. */
const OF_RUN: readonly RunFigureName[] = [
  'leaderlessMs',
  'splitBrainMs',
  'splitAuthorityMs',
  'messages',
];

/** Those of workloads that count wrong answers. */
const WRONG: readonly string[] = ['doubleCharges', 'staleReads'];

export interface Column {
  readonly figure: string;
  /** Of each cluster, in their order; null: it has none of that name. */
  readonly values: readonly (number | null)[];
  /** True for those that have the least, and less than another. */
  readonly best: readonly boolean[];
}

/** How long a dead leader can go unnoticed at most, ms: why one recovers sooner than another. */
export function noticedMs({ algorithm, params }: RunView): number {
  return algorithm.face.periods(params).detectionUs / 1000;
}

export function columnsOf(runs: readonly RunView[], ledUs: Micros): readonly Column[] {
  const figures = [
    ...OF_RUN,
    ...WRONG.filter((name) => runs.some((run) => figureNames(run).includes(name))),
  ];
  return figures.map((figure) => {
    const values = runs.map((run) => {
      const { playhead, trace } = run;
      if (playhead.us < ledUs) return null;
      return figureOver(run, figure, { event: trace.countAt(ledUs), us: ledUs }, playhead);
    });
    // As they are written: of two that read the same none is better.
    const read = values.map((value) => (value === null ? null : Math.round(value)));
    const known = read.filter((value) => value !== null);
    const [least, most] = [Math.min(...known), Math.max(...known)];
    // Silence is no merit in a cluster that has no leader.
    const counts = (at: number): boolean =>
      figure !== 'messages' || runs[at]?.world.seats.length !== 0;
    return {
      figure,
      values,
      best: read.map((value, at) => value === least && least < most && counts(at)),
    };
  });
}
