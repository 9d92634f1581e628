/** Combines an algorithm's coverage goals and fault experiments into one report. */
import type { Algorithm } from '../engine/protocol';
import type { Property } from '../properties/types';
import type { CoverageReportRow } from './coverage/types';
import { measureFuzzCoverageGoals } from './measureCoverage';
import { getFaultExperiments, runFaultExperiment } from './runFaultExperiment';

/** The minimum number of seeds for which coverage results are meaningful. */
export const MIN_COVERAGE_SEEDS = 50;

export interface CoverageReport {
  readonly algorithm: string;
  readonly seedsASide: number;
  /** True if every row is ok. With few seeds, a rare coverage goal can be missed by chance. */
  readonly ok: boolean;
  readonly rows: readonly CoverageReportRow[];
}

/**
 * Runs the coverage goals and fault experiments with `seedsASide` seeds each. `properties` are the
 * algorithm's loaded properties. `onRow` receives each row as soon as it is complete.
 */
export function buildCoverageReport(
  algorithm: Algorithm,
  properties: readonly Property[],
  seedsASide: number,
  onRow: (row: CoverageReportRow) => void = () => undefined,
): CoverageReport {
  const { id, workload } = algorithm;
  // Coverage goals belong to the algorithm, so they are measured only without a workload.
  const rows: CoverageReportRow[] =
    workload === undefined ? [...measureFuzzCoverageGoals(algorithm, seedsASide)] : [];
  rows.forEach(onRow);
  for (const experiment of getFaultExperiments(workload?.id ?? id)) {
    if (experiment.scenario('1', true).algorithm !== id) continue;
    const row = runFaultExperiment(experiment, seedsASide, algorithm, properties);
    rows.push(row);
    onRow(row);
  }
  const ok = rows.every(({ verdict }) => verdict === 'ok');
  return { algorithm: id, seedsASide, ok, rows };
}
