/** Formats the measured message counts of a sweep beside each formula. */
import type { FormulaPoint, FormulaSeries } from '../../experiments/formulaSweep';
import { formatNumberTable, wrapText } from './terminalFormatting';

export const CASE_LABELS = {
  best: 'Best case',
  worst: 'Worst case',
  exact: 'Exact count',
  upperBound: 'Upper bound',
  average: 'Average',
} as const;

const formatMean = (value: number): string => String(Math.round(value * 10) / 10);

function formatMeasured({ min, mean, max }: FormulaPoint['measured']): string {
  return min === max ? String(min) : `${formatMean(mean)} (${min} to ${max})`;
}

function formatSeries(series: FormulaSeries, width: number): readonly string[] {
  const { text, when, types, topology, points } = series;
  const counted = types === undefined ? 'all election messages' : types.join(' and ');
  const graph = topology === undefined ? '' : ` Topology: ${topology}.`;
  const rows = points.map(({ n, m = 0, diameter = 0, expected, measured, holds }) => [
    String(n),
    ...(topology === undefined ? [] : [formatMean(m), formatMean(diameter)]),
    formatMean(expected),
    formatMeasured(measured),
    holds === null ? '-' : holds ? 'yes' : 'NO',
  ]);
  const header = ['n', ...(topology === undefined ? [] : ['m', 'D']), 'Formula', 'Measured'];
  return [
    '',
    ...wrapText(
      `${CASE_LABELS[series.case]}: ${text} if ${when}. Counting ${counted}.${graph}`,
      width,
    ),
    ...formatNumberTable([[...header, 'Holds'], ...rows]),
  ];
}

export function formatFormulaSweep(
  series: readonly FormulaSeries[],
  width: number,
): readonly string[] {
  if (series.length === 0) return [];
  const intro =
    'Each formula is measured in separate runs, under textbook timing and in the situation that it assumes. Random IDs or graphs give a mean and a range.';
  return ['', ...wrapText(intro, width), ...series.flatMap((one) => formatSeries(one, width))];
}
