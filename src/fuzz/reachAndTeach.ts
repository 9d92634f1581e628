/** Combines an algorithm's coverage goals and fault experiments into one report. */
import type { Algorithm } from '../engine/protocol';
import type { Property } from '../properties/types';
import type { Row } from './coverage/types';
import { reach } from './reach';
import { cellsOf, teach } from './teach';

/** With fewer seeds, the results are not meaningful. */
export const SEEDS_MIN = 50;

export interface Report {
  readonly algorithm: string;
  readonly seedsASide: number;
  /** True if every row is ok. With few seeds, a rare coverage goal can be missed by chance. */
  readonly ok: boolean;
  readonly rows: readonly Row[];
}

/**
 * Runs the coverage goals and fault experiments with `seedsASide` seeds each. `properties` are the
 * algorithm's loaded properties. `onRow` receives each row as soon as it is complete.
 */
export function reachAndTeach(
  algorithm: Algorithm,
  properties: readonly Property[],
  seedsASide: number,
  onRow: (row: Row) => void = () => undefined,
): Report {
  const { id, workload } = algorithm;
  // Coverage goals belong to the algorithm, so they are measured only without a workload.
  const rows: Row[] = workload === undefined ? [...reach(algorithm, seedsASide)] : [];
  rows.forEach(onRow);
  for (const cell of cellsOf(workload?.id ?? id)) {
    if (cell.scenario('1', true).algorithm !== id) continue;
    const row = teach(cell, seedsASide, algorithm, properties);
    rows.push(row);
    onRow(row);
  }
  const ok = rows.every(({ verdict }) => verdict === 'ok');
  return { algorithm: id, seedsASide, ok, rows };
}
