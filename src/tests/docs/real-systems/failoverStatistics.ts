/** Simulates failover times, and compares them with measured ones. All lists of times are ascending. */
import { ascending, bisectRight, max, quantileSorted } from 'd3';
import type { Algorithm } from '../../../engine/protocol';
import { runScenarioBatch } from '../../../experiments/batchRunner';
import type { ElectionResultRow } from '../../../experiments/batchRunner';
import type { Scenario } from '../../../scenario/types';
import type { FailoverPlotPanel } from './failoverTimePlot';

export function simulateFailovers(
  scenario: Scenario,
  algorithm: Algorithm,
  runs: number,
  measure = (row: ElectionResultRow): number | null | undefined => row.afterFault?.outageMs,
): number[] {
  const { rows } = runScenarioBatch({ scenario, firstSeed: 1, runs, election: 'fault' }, algorithm);
  return rows.map((row) => measure(row) ?? Infinity).sort(ascending);
}

/** The two-sample Kolmogorov-Smirnov distance, and its critical value at the 5% level. */
export function compare(a: readonly number[], b: readonly number[]) {
  const gaps = [...a, ...b].map((ms) =>
    Math.abs(bisectRight(a, ms) / a.length - bisectRight(b, ms) / b.length),
  );
  return { distance: max(gaps) ?? NaN, critical: 1.358 * Math.sqrt(1 / a.length + 1 / b.length) };
}

const formatPercentiles = (times: readonly number[]): string =>
  [0.05, 0.5, 0.95].map((p) => Math.round(quantileSorted([...times], p) ?? NaN)).join(' / ');

/** Replaces the rows of the page's first table. */
export function fillTable(
  page: string,
  clusters: readonly Omit<FailoverPlotPanel, 'rangeMs'>[],
): string {
  const rows = clusters.map(({ title, measured, simulated }) => {
    const { distance, critical } = compare(measured, simulated);
    const cells = [
      title,
      measured.length,
      formatPercentiles(measured),
      formatPercentiles(simulated),
      distance.toFixed(2),
      critical.toFixed(2),
    ];
    return `| ${cells.join(' | ')} |\n`;
  });
  return page.replace(/(?<=---\|\n)(\|.*\n)*/, rows.join(''));
}
