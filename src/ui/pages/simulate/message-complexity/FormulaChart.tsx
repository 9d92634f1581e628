/** Plots formulas as lines, and the measured message counts as markers, over the number of nodes. */
import { scaleLinear, scaleLog } from 'd3';
import type { ReactNode } from 'react';
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { formatNumber } from '../../../../i18n/formatNumber';
import type { FormulaPoint, FormulaSeries } from '../../../../experiments/formulaSweep';
import { SeriesSample, getSeriesStyle } from '../../../features/experiments/SeriesLegend';
import { useChartSize } from '../../../features/experiments/useChartSize';
import { Y_AXIS_WIDTH_PX, YAxis } from '../../../features/experiments/YAxis';
import { listLabelRows, separateLabels } from './formulaLabels';
import type { MeasuredLine } from './measureLines';

const HEIGHT_PX = 340;
const AXIS_PX = 44;
const TICKS = 5;
const MIN_TICK_GAP_PX = 20;
const ROW_PX = 17;
const LABEL_GAP_PX = 9;
const SAMPLE_PX = 52;
/** A narrower chart has its labels below it. */
const MIN_WIDTH_FOR_SIDE_LABELS_PX = 640;
const PLOT_SHARE = 0.62;

/**
 * Runs that all equal the formula differ only because their graphs do. A bar would cross the line,
 * which is a mean, and look like a violation.
 */
function hasRangeBar(kind: FormulaSeries['case'], { measured, holds }: FormulaPoint): boolean {
  return measured.min < measured.max && (kind === 'upperBound' || holds !== true);
}

interface Props {
  readonly series: readonly MeasuredLine[];
  /** The chart's accessible name. */
  readonly label: string;
  readonly isLogarithmic: boolean;
}

export function FormulaChart({ series, label, isLogarithmic }: Props): ReactNode {
  const { t, i18n } = useTranslation();
  const container = useRef<HTMLDivElement>(null);
  const { width, height } = useChartSize(container, HEIGHT_PX);
  const isWide = width >= MIN_WIDTH_FOR_SIDE_LABELS_PX;
  const labelsX = isWide ? width * PLOT_SHARE : 0;
  const showsNames = series.some(({ name }) => name !== series[0]?.name);
  const labels = series.map((line) => {
    const rows = listLabelRows(t, line, showsNames, width - labelsX - SAMPLE_PX);
    return {
      rows,
      height: rows.length * ROW_PX + LABEL_GAP_PX,
      end: line.curve.at(-1)?.expected ?? 0,
    };
  });
  const labelsPx = labels.reduce((sum, one) => sum + one.height, 0);
  const totalPx = isWide ? Math.max(height, labelsPx) : height + labelsPx;
  const heightPx = (isWide ? totalPx : height) - AXIS_PX;
  const widthPx = Math.max(0, (isWide ? labelsX - 24 : width - 10) - Y_AXIS_WIDTH_PX);
  const counts = [...new Set(series.flatMap(({ points }) => points.map(({ n }) => n)))].toSorted(
    (a, b) => a - b,
  );
  const max = Math.max(
    2,
    ...series.flatMap(({ case: kind, points }) =>
      points.map((point) =>
        Math.max(point.expected, point.measured[hasRangeBar(kind, point) ? 'max' : 'mean']),
      ),
    ),
  );
  const x = scaleLinear([0, counts.at(-1) ?? 1], [0, widthPx]);
  const y = isLogarithmic
    ? scaleLog([1, max], [heightPx, 8]).clamp(true)
    : scaleLinear([0, max], [heightPx, 8]).nice(TICKS);
  const yTicks = y
    .ticks(TICKS)
    .filter((tick) => (isLogarithmic ? /^[13]0*$/.test(String(tick)) : Number.isInteger(tick)));
  const xTicks: number[] = [];
  for (const n of counts)
    if (xTicks.every((other) => x(n) - x(other) >= MIN_TICK_GAP_PX)) xTicks.push(n);
  const tops = separateLabels(
    labels.map((one) => ({ ...one, top: y(one.end) - 8 + (isWide ? 0 : totalPx) })),
    totalPx + LABEL_GAP_PX / 2,
  );
  return (
    <div className="batch__chart" ref={container}>
      <svg
        className="batch__plot"
        height={width === 0 ? height : totalPx}
        role="img"
        aria-label={label}
      >
        <g transform={`translate(${Y_AXIS_WIDTH_PX} 0)`}>
          <YAxis
            title={t(isLogarithmic ? 'complexity.axis.logarithmic' : 'batch.formulas.axis')}
            ticks={yTicks.map((tick) => ({
              y: y(tick),
              label: formatNumber(tick, 0, i18n.language),
            }))}
            widthPx={widthPx}
            heightPx={heightPx}
          />
          {series.map((line, index) => (
            <Line key={index} line={line} index={index} x={x} y={y} />
          ))}
          {xTicks.map((n) => (
            <text key={n} className="batch__tick" x={x(n)} y={heightPx + 18}>
              {n}
            </text>
          ))}
          <text className="batch__axis-title" x={widthPx / 2} y={heightPx + 38}>
            {t('batch.formulas.n')}
          </text>
        </g>
        {width > 0 &&
          labels.map(({ rows }, index) => (
            <g key={index} transform={`translate(${labelsX} ${tops[index]})`}>
              <SeriesSample index={index} y={8} />
              {rows.map(({ kind, text }, at) => (
                <text key={at} className={`batch__${kind}`} x={SAMPLE_PX} y={13 + at * ROW_PX}>
                  {text}
                </text>
              ))}
            </g>
          ))}
      </svg>
    </div>
  );
}

interface LineProps {
  readonly line: MeasuredLine;
  readonly index: number;
  readonly x: (n: number) => number;
  readonly y: (messages: number) => number;
}

function Line({ line: { case: kind, curve, points }, index, x, y }: LineProps): ReactNode {
  const { color, dash, marker } = getSeriesStyle(index);
  const path = curve.map(({ n, expected }) => `${x(n)} ${y(expected)}`).join('L');
  return (
    <g>
      <path
        className={`batch__formula batch__stroke--${color}`}
        strokeDasharray={dash}
        d={curve.length > 1 ? `M${path}` : `M${path}m-10 0h20`}
      />
      {points.map((point) => {
        const { n, measured } = point;
        return (
          <g key={n}>
            {hasRangeBar(kind, point) && (
              <path
                className={`batch__stroke--${color}`}
                d={`M${x(n)} ${y(measured.min)}m-3 0h6m-3 0V${y(measured.max)}m-3 0h6`}
              />
            )}
            <path className={`batch__fill--${color}`} d={`M${x(n)} ${y(measured.mean)}${marker}`} />
          </g>
        );
      })}
    </g>
  );
}
