/**
 * Plots a metric over a parameter sweep: each cluster's median as a line, percentiles as bands,
 * and a published curve for reference.
 */
import { scaleLinear } from 'd3';
import type { TFunction } from 'i18next';
import type { ReactNode } from 'react';
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import {
  findPublishedReferenceCurves,
  getCurveValue,
} from '../../../experiments/publishedReferenceCurves';
import { groupBy } from '../../../lib/collections/groupBy';
import { formatSweepValue } from './experimentLabels';
import type { ExperimentMetric } from './experimentMetrics';
import { getDistributionStatistic } from './experimentMetrics';
import type { ExperimentResultGroup } from './experimentStore';
import { hasSeveralClusters } from './experimentStore';
import { listPercentileHeaders, PercentileCells } from './PercentileColumns';
import { SeriesLegend, getLegendHeightPx, getSeriesStyle } from './SeriesLegend';
import { layOutSweepAxis } from './sweepAxisLayout';
import {
  useMetricAxis,
  useMetricValueFormatter,
  useMetricNameFormatter,
} from './useMetricFormatters';
import { useChartSize } from './useChartSize';
import { Y_AXIS_WIDTH_PX, YAxis } from './YAxis';
import { Table } from '../../components/Table';

const MIN_PLOT_PX = 230;
const AXIS_PX = 44;
const TICKS = 5;
/** The height of the area above the axis for runs that never recovered. */
const NEVER_PX = 52;

type Percentile = 'p5' | 'p25' | 'p50' | 'p75' | 'p95';
type Reports = readonly (ExperimentResultGroup['report'] | undefined)[];
type Coordinates = readonly [x: number, y: number];

const toSvgPath = (toCoordinates: readonly Coordinates[]): string =>
  toCoordinates.map(([x, y], at) => `${at === 0 ? 'M' : 'L'}${x} ${y}`).join('');

interface Props {
  readonly points: readonly ExperimentResultGroup[];
  readonly over: string;
  readonly sweepLabel: string;
  readonly metric: ExperimentMetric;
}

/** A published curve describes one algorithm, and would look like another cluster in a comparison. */
function findCurve(
  points: Props['points'],
  over: string,
  metric: ExperimentMetric,
): ReturnType<typeof findPublishedReferenceCurves>[number] | undefined {
  const scenario = hasSeveralClusters(points) ? undefined : points[0]?.report.scenario;
  return (
    scenario &&
    findPublishedReferenceCurves(scenario, over).find((one) => one.measure === metric.id)
  );
}

export function explainSweepChart(
  t: TFunction,
  points: Props['points'],
  over: string,
  metric: ExperimentMetric,
): string {
  const how = t(hasSeveralClusters(points) ? 'batch.bands.compared' : 'batch.bands.how');
  return `${how} ${findCurve(points, over, metric)?.description ?? ''}`;
}

export function SweepChart({ points, over, sweepLabel, metric }: Props): ReactNode {
  const { t } = useTranslation();
  const formatValue = useMetricValueFormatter(metric);
  const getMetricName = useMetricNameFormatter();
  const axis = useMetricAxis(metric);
  const container = useRef<HTMLDivElement>(null);
  const size = useChartSize(container, 0);
  const widthPx = Math.max(0, size.width - Y_AXIS_WIDTH_PX);
  const spreads = points.map(({ report }) => metric.measure(report));
  const clusters = [...groupBy(points, ({ name }) => name)];
  const isComparison = clusters.length > 1;
  const legendPx = isComparison ? getLegendHeightPx(clusters.length) : 0;
  const heightPx = Math.max(MIN_PLOT_PX, size.height - legendPx - AXIS_PX);
  const xTicks = layOutSweepAxis(
    (clusters[0]?.[1] ?? []).map(({ value }) => ({ value, label: formatSweepValue(t, value) })),
    widthPx,
  );
  // Each cluster's results, in the order of the ticks.
  const lines = clusters.map(([name, own]) => ({
    name,
    reports: xTicks.map((tick) => own.find(({ value }) => value === tick.value)?.report),
  }));
  const curve = findCurve(points, over, metric);
  const published = xTicks.map(({ value }) => (curve ? getCurveValue(curve, value) : null));
  const max = Math.max(
    1,
    ...spreads.map(({ p5, p25, p50, p75, p95 }) => p95 ?? p75 ?? p50 ?? p25 ?? p5 ?? 0),
    ...published.map((one) => one ?? 0),
  );
  const hasCensored = spreads.some(({ neverRecovered }) => neverRecovered > 0);
  const ticks = hasCensored ? TICKS - 2 : TICKS;
  const scale = scaleLinear([0, max], [heightPx, hasCensored ? NEVER_PX + 16 : 8]).nice(ticks);
  const y = (value: number): number => (value === Infinity ? NEVER_PX - 9 : scale(value));
  const toCoordinates = (values: readonly (number | null)[]): readonly Coordinates[] =>
    xTicks.flatMap(({ x }, at) => {
      const value = values[at] ?? null;
      return value === null ? [] : [[x, y(value)] as const];
    });
  const trace = (reports: Reports, name: Percentile): readonly Coordinates[] =>
    toCoordinates(
      reports.map((report) =>
        report ? getDistributionStatistic(metric.measure(report), name) : null,
      ),
    );
  const band = (reports: Reports, low: Percentile, high: Percentile): string => {
    const below = trace(reports, low);
    return below.length === 0
      ? ''
      : `${toSvgPath([...below, ...trace(reports, high).toReversed()])}Z`;
  };
  const columns = [
    sweepLabel,
    ...listPercentileHeaders(t, hasCensored),
    curve !== undefined && t('batch.published'),
  ];
  const label = t('batch.bands', { figure: getMetricName(metric), over: sweepLabel });
  return (
    <div className="batch__chart" ref={container}>
      <svg
        className="batch__plot"
        height={legendPx + heightPx + AXIS_PX}
        role="img"
        aria-label={label}
      >
        {isComparison && <SeriesLegend labels={lines.map(({ name }) => name)} />}
        <g transform={`translate(${Y_AXIS_WIDTH_PX} ${legendPx})`}>
          {hasCensored && (
            <g className="batch__never">
              <rect width={widthPx} height={NEVER_PX} />
              <text x={widthPx / 2} y={15}>
                {t('batch.never.column')}
              </text>
              {xTicks.map(
                (tick, at) =>
                  tick.hasRoom && (
                    <text key={tick.label} x={tick.x} y={32}>
                      {lines.reduce(
                        (sum, { reports: { [at]: report } }) =>
                          sum + (report ? metric.measure(report).neverRecovered : 0),
                        0,
                      )}
                    </text>
                  ),
              )}
            </g>
          )}
          <YAxis
            title={axis.title}
            ticks={scale.ticks(ticks).map((tick) => ({ y: y(tick), label: axis.formatTick(tick) }))}
            widthPx={widthPx}
            heightPx={heightPx}
          />
          {lines.map(({ name, reports }, index) => {
            const medians = trace(reports, 'p50');
            const { color, dash, marker } = getSeriesStyle(index);
            return isComparison ? (
              <g key={name}>
                <path
                  className={`batch__band batch__fill--${color}`}
                  d={band(reports, 'p25', 'p75')}
                />
                <path
                  className={`batch__formula batch__stroke--${color}`}
                  strokeDasharray={dash}
                  d={toSvgPath(medians)}
                />
                {medians.map(([cx, cy]) => (
                  <path key={cx} className={`batch__fill--${color}`} d={`M${cx} ${cy}${marker}`} />
                ))}
              </g>
            ) : (
              <g key={name}>
                <path className="batch__band" d={band(reports, 'p5', 'p95')} />
                <path className="batch__band batch__band--half" d={band(reports, 'p25', 'p75')} />
                <path className="batch__middle" d={toSvgPath(medians)} />
                {medians.map(([cx, cy]) => (
                  <circle key={cx} className="batch__point" cx={cx} cy={cy} r={4} />
                ))}
              </g>
            );
          })}
          <path className="batch__curve" d={toSvgPath(toCoordinates(published))} />
          {toCoordinates(published).map(([cx, cy]) => (
            <path key={cx} className="batch__curve-point" d={`M${cx} ${cy - 5}l5 5l-5 5l-5 -5Z`} />
          ))}
          {xTicks.map(({ label: text, x, hasRoom }) => (
            <g key={text}>
              <line className="batch__axis" x1={x} x2={x} y1={heightPx} y2={heightPx + 4} />
              {hasRoom && (
                <text className="batch__tick" x={x} y={heightPx + 18}>
                  {text}
                </text>
              )}
            </g>
          ))}
          <text className="batch__axis-title" x={widthPx / 2} y={heightPx + 38}>
            {sweepLabel}
          </text>
        </g>
      </svg>
      <p className="batch__told">{explainSweepChart(t, points, over, metric)}</p>
      {lines.map(({ name, reports }) => (
        <Table key={name} className="batch__table" caption={isComparison && name} columns={columns}>
          {xTicks.map((tick, at) => {
            const [report, expected = null] = [reports[at], published[at]];
            return (
              report && (
                <tr key={tick.label}>
                  <th scope="row">{tick.label}</th>
                  <PercentileCells metric={metric} report={report} hasCensored={hasCensored} />
                  {curve && <td>{expected === null ? '–' : formatValue(expected)}</td>}
                </tr>
              )
            );
          })}
        </Table>
      ))}
    </div>
  );
}
