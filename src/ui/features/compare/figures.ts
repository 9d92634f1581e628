/**
 * Computes each compared cluster's metrics, from the time when all had a leader up to the playhead,
 * and finds the best. Lower is better for every metric.
 */
import type { Micros } from '../../../engine/protocol';
import type { RunFigureName } from '../../../session/figures';
import { figureNames, figureOver } from '../../../session/figures';
import type { RunView } from '../../../session/types';
import { hasSplitAuthority, hasViolatedSafety } from './safety';

/** Metrics that every run has, in column order. */
const OF_RUN: readonly RunFigureName[] = [
  'leaderlessMs',
  'splitBrainMs',
  'splitAuthorityMs',
  'messages',
];

/** Workload metrics that count incorrect results. */
const WRONG: readonly string[] = ['doubleCharges', 'staleReads'];

export interface Column {
  readonly figure: string;
  /** One value per cluster. Null if the cluster does not have this metric. */
  readonly values: readonly (number | null)[];
  /** True where the time is still growing at the playhead, so the value is a lower bound. */
  readonly ongoing: readonly boolean[];
  /** True for a safe cluster whose value is final, the lowest, and lower than another. */
  readonly best: readonly boolean[];
}

/**
 * The longest time that a crashed leader can go undetected, which explains differences in recovery
 * time.
 */
export function noticedMs({ algorithm, params }: RunView): number {
  return algorithm.face.periods(params).detectionUs / 1000;
}

/** False until the playhead has passed the events that give every cluster its first leader. */
export function hasStarted({ playhead, trace }: RunView, ledUs: Micros): boolean {
  return playhead.us >= ledUs && playhead.event > 0 && playhead.event >= trace.countAt(ledUs);
}

function isOngoing(run: RunView, figure: string): boolean {
  const { world } = run;
  if (figure === 'leaderlessMs') return world.seats.length === 0;
  if (figure === 'splitAuthorityMs') return hasSplitAuthority(run);
  if (figure !== 'splitBrainMs') return false;
  const believers = world.candidates.filter((id) => {
    const { up, belief } = world.node(id);
    return up && belief.leader === id;
  });
  return believers.length > 1;
}

export function columnsOf(runs: readonly RunView[], ledUs: Micros): readonly Column[] {
  const figures = [
    ...OF_RUN,
    ...WRONG.filter((name) => runs.some((run) => figureNames(run).includes(name))),
  ];
  const unsafe = runs.map(hasViolatedSafety);
  return figures.map((figure) => {
    const ongoing = runs.map((run) => isOngoing(run, figure));
    const values = runs.map((run) => {
      const { playhead, trace } = run;
      if (!hasStarted(run, ledUs)) return null;
      return figureOver(run, figure, { event: trace.countAt(ledUs), us: ledUs }, playhead);
    });
    // Compare the values as displayed. Equal values tie, unless one is still growing.
    const read = values.map((value, at) =>
      value === null ? null : Math.round(value) + (ongoing[at] === true ? 0.5 : 0),
    );
    const known = read.filter((value) => value !== null);
    const [least, most] = [Math.min(...known), Math.max(...known)];
    // A low message count does not win in a cluster that has no leader.
    const counts = (at: number): boolean =>
      unsafe[at] === false &&
      ongoing[at] === false &&
      (figure !== 'messages' || runs[at]?.world.seats.length !== 0);
    return {
      figure,
      values,
      ongoing,
      best: read.map((value, at) => value === least && least < most && counts(at)),
    };
  });
}
