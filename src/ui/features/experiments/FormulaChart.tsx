/** Plots formulas as lines, and the measured message counts as markers, over the number of nodes. */
import { scaleLinear } from 'd3';
import type { ReactNode } from 'react';
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { formatNumber } from '../../../i18n/formatNumbersAndTimes';
import type { FormulaPoint, FormulaSeries } from '../../../lab/formulaSweep';
import { useElementWidth } from '../leader-bar/leaderBarHooks';
import { SeriesLegend, getLegendHeightPx, getSeriesStyle } from './SeriesLegend';
import { Y_AXIS_WIDTH_PX, YAxis } from './YAxis';

const HEIGHT_PX = 220;
const AXIS_PX = 44;
const TICKS = 5;
const MIN_TICK_GAP_PX = 20;
const LABEL_HEIGHT_PX = 16;
const LABEL_CHARACTER_PX = 7.5;
/** A narrower chart has no room for labels at the ends of the lines. */
const MIN_WIDTH_FOR_LABELS_PX = 480;

/**
 * Runs that all equal the formula differ only because their graphs do. A bar would cross the line,
 * which is a mean, and look like a violation.
 */
function hasRangeBar(kind: FormulaSeries['case'], { measured, holds }: FormulaPoint): boolean {
  return measured.min < measured.max && (kind === 'upperBound' || holds !== true);
}

/** Moves labels up until they no longer overlap. */
function separateLabels(ys: readonly number[]): readonly number[] {
  const placed = [...ys];
  let limit = Infinity;
  for (const [index, y] of [...ys.entries()].toSorted((a, b) => b[1] - a[1])) {
    limit = Math.min(y, limit - LABEL_HEIGHT_PX);
    placed[index] = limit;
  }
  return placed;
}

interface Props {
  readonly series: readonly FormulaSeries[];
  /** The chart's accessible name. */
  readonly label: string;
}

export function FormulaChart({ series, label }: Props): ReactNode {
  const { t, i18n } = useTranslation();
  const container = useRef<HTMLDivElement>(null);
  const fullWidthPx = useElementWidth(container);
  const hasLabels = fullWidthPx >= MIN_WIDTH_FOR_LABELS_PX;
  const labelsPx = hasLabels
    ? Math.max(...series.map(({ text }) => text.length + 1)) * LABEL_CHARACTER_PX
    : 0;
  const widthPx = Math.max(0, fullWidthPx - Y_AXIS_WIDTH_PX - labelsPx - 14);
  const legendPx = getLegendHeightPx(series.length);
  const all = series.flatMap(({ points }) => points);
  const counts = [...new Set(all.map(({ n }) => n))].toSorted((a, b) => a - b);
  const max = Math.max(
    1,
    ...series.flatMap(({ case: kind, points }) =>
      points.map((point) =>
        Math.max(point.expected, point.measured[hasRangeBar(kind, point) ? 'max' : 'mean']),
      ),
    ),
  );
  const x = scaleLinear([0, counts.at(-1) ?? 1], [0, widthPx]);
  const y = scaleLinear([0, max], [HEIGHT_PX, 0]).nice(TICKS);
  const xTicks: number[] = [];
  for (const n of counts)
    if (xTicks.every((other) => x(n) - x(other) >= MIN_TICK_GAP_PX)) xTicks.push(n);
  const labelYs = separateLabels(series.map(({ points }) => y(points.at(-1)?.expected ?? 0)));
  return (
    <div className="batch__chart" ref={container}>
      <svg
        className="batch__plot"
        height={legendPx + HEIGHT_PX + AXIS_PX}
        role="img"
        aria-label={label}
      >
        <SeriesLegend
          labels={series.map((one) => `${t(`batch.formulas.${one.case}`)}: ${one.text}`)}
        />
        <g transform={`translate(${Y_AXIS_WIDTH_PX} ${legendPx})`}>
          <YAxis
            title={t('batch.formulas.axis')}
            ticks={y
              .ticks(TICKS)
              .filter(Number.isInteger)
              .map((tick) => ({ y: y(tick), label: formatNumber(tick, 0, i18n.language) }))}
            widthPx={widthPx}
            heightPx={HEIGHT_PX}
          />
          {series.map(({ case: kind, text, points }, index) => {
            const { color, dash, marker } = getSeriesStyle(index);
            const line = points.map(({ n, expected }) => `${x(n)} ${y(expected)}`).join('L');
            return (
              <g key={kind}>
                <path
                  className={`batch__formula batch__stroke--${color}`}
                  strokeDasharray={dash}
                  d={points.length > 1 ? `M${line}` : `M${line}m-10 0h20`}
                />
                {points.map((point) => {
                  const {
                    n,
                    measured: { min, mean, max: highest },
                  } = point;
                  return (
                    <g key={n}>
                      {hasRangeBar(kind, point) && (
                        <path
                          className={`batch__stroke--${color}`}
                          d={`M${x(n)} ${y(min)}m-3 0h6m-3 0V${y(highest)}m-3 0h6`}
                        />
                      )}
                      <path
                        className={`batch__fill--${color}`}
                        d={`M${x(n)} ${y(mean)}${marker}`}
                      />
                    </g>
                  );
                })}
                {hasLabels && (
                  <text className="batch__label" x={widthPx + 12} y={(labelYs[index] ?? 0) + 4}>
                    {text}
                  </text>
                )}
              </g>
            );
          })}
          {xTicks.map((n) => (
            <text key={n} className="batch__tick" x={x(n)} y={HEIGHT_PX + 18}>
              {n}
            </text>
          ))}
          <text className="batch__axis-title" x={widthPx / 2} y={HEIGHT_PX + 38}>
            {t('batch.formulas.n')}
          </text>
        </g>
      </svg>
    </div>
  );
}
