/**
 * Plots a metric over a parameter sweep: the median as a line, percentiles as bands, and a
 * published curve for reference.
 */
import { scaleLinear } from 'd3';
import type { ReactNode } from 'react';
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { findPublishedReferenceCurves } from '../../../lab/publishedReferenceCurves';
import { useElementWidth } from '../leader-bar/leaderBarHooks';
import { formatSweepValue } from './experimentLabels';
import type { ExperimentMetric } from './experimentMetrics';
import { getDistributionStatistic } from './experimentMetrics';
import type { ExperimentResultGroup } from './experimentStore';
import { PercentileCells, PercentileHeaders } from './PercentileColumns';
import {
  useMetricAxis,
  useMetricValueFormatter,
  useMetricNameFormatter,
} from './useMetricFormatters';
import { Y_AXIS_WIDTH_PX, YAxis } from './YAxis';

const HEIGHT_PX = 230;
const AXIS_PX = 44;
const TICKS = 5;
/** The height of the area above the axis for runs that never recovered. */
const NEVER_PX = 52;

type Coordinates = readonly [x: number, y: number];

const toSvgPath = (toCoordinates: readonly Coordinates[]): string =>
  toCoordinates.map(([x, y], at) => `${at === 0 ? 'M' : 'L'}${x} ${y}`).join('');

interface Props {
  readonly points: readonly ExperimentResultGroup[];
  readonly over: string;
  readonly sweepLabel: string;
  readonly metric: ExperimentMetric;
}

export function SweepChart({ points, over, sweepLabel, metric }: Props): ReactNode {
  const { t } = useTranslation();
  const formatValue = useMetricValueFormatter(metric);
  const getMetricName = useMetricNameFormatter();
  const axis = useMetricAxis(metric);
  const container = useRef<HTMLDivElement>(null);
  const widthPx = Math.max(0, useElementWidth(container) - Y_AXIS_WIDTH_PX);
  const spreads = points.map(({ report }) => metric.measure(report));
  const [first] = points;
  const curve =
    first &&
    findPublishedReferenceCurves(first.report.scenario, over).find(
      (one) => one.measure === metric.id,
    );
  const published = points.map(({ value }) => curve?.at(value) ?? null);
  const max = Math.max(
    1,
    ...spreads.map(({ p5, p25, p50, p75, p95 }) => p95 ?? p75 ?? p50 ?? p25 ?? p5 ?? 0),
    ...published.map((one) => one ?? 0),
  );
  const hasCensored = spreads.some(({ neverRecovered }) => neverRecovered > 0);
  const ticks = hasCensored ? TICKS - 2 : TICKS;
  const scale = scaleLinear([0, max], [HEIGHT_PX, hasCensored ? NEVER_PX + 16 : 8]).nice(ticks);
  const y = (value: number): number => (value === Infinity ? NEVER_PX - 9 : scale(value));
  const stepPx = widthPx / Math.max(1, points.length);
  const x = (at: number): number => (at + 0.5) * stepPx;
  const toCoordinates = (values: readonly (number | null)[]): readonly Coordinates[] =>
    values.flatMap((value, at) => (value === null ? [] : [[x(at), y(value)] as const]));
  const band = (low: 'p5' | 'p25', high: 'p75' | 'p95'): string => {
    const below = toCoordinates(spreads.map((one) => getDistributionStatistic(one, low)));
    const above = toCoordinates(spreads.map((one) => getDistributionStatistic(one, high)));
    return below.length === 0 ? '' : `${toSvgPath([...below, ...[...above].reverse()])}Z`;
  };
  const medians = toCoordinates(spreads.map((one) => getDistributionStatistic(one, 'p50')));
  const label = t('many.bands', { figure: getMetricName(metric), over: sweepLabel });
  return (
    <div className="many__chart" ref={container}>
      <svg className="many__plot" height={HEIGHT_PX + AXIS_PX} role="img" aria-label={label}>
        <g transform={`translate(${Y_AXIS_WIDTH_PX} 0)`}>
          {hasCensored && (
            <g className="many__never">
              <rect width={widthPx} height={NEVER_PX} />
              <text x={widthPx / 2} y={15}>
                {t('many.never.column')}
              </text>
              {points.map(({ value }, at) => (
                <text key={formatSweepValue(t, value)} x={x(at)} y={32}>
                  {spreads[at]?.neverRecovered}
                </text>
              ))}
            </g>
          )}
          <YAxis
            title={axis.title}
            ticks={scale.ticks(ticks).map((tick) => ({ y: y(tick), label: axis.formatTick(tick) }))}
            widthPx={widthPx}
            heightPx={HEIGHT_PX}
          />
          <path className="many__band" d={band('p5', 'p95')} />
          <path className="many__band many__band--half" d={band('p25', 'p75')} />
          <path className="many__middle" d={toSvgPath(medians)} />
          {medians.map(([cx, cy]) => (
            <circle key={cx} className="many__point" cx={cx} cy={cy} r={4} />
          ))}
          <path className="many__curve" d={toSvgPath(toCoordinates(published))} />
          {toCoordinates(published).map(([cx, cy]) => (
            <path key={cx} className="many__curve-point" d={`M${cx} ${cy - 5}l5 5l-5 5l-5 -5Z`} />
          ))}
          {points.map(({ value }, at) => (
            <text
              key={formatSweepValue(t, value)}
              className="many__tick"
              x={x(at)}
              y={HEIGHT_PX + 18}
            >
              {formatSweepValue(t, value)}
            </text>
          ))}
          <text className="many__axis-title" x={widthPx / 2} y={HEIGHT_PX + 38}>
            {sweepLabel}
          </text>
        </g>
      </svg>
      <p className="many__told">
        {t('many.bands.how')} {curve && t(`many.curve.${curve.id}`)}
      </p>
      <table className="many__table">
        <thead>
          <tr>
            <th scope="col">{sweepLabel}</th>
            <PercentileHeaders hasCensored={hasCensored} />
            {curve && <th scope="col">{t('many.published')}</th>}
          </tr>
        </thead>
        <tbody>
          {points.map(({ value, report }, at) => {
            const expected = published[at] ?? null;
            return (
              <tr key={formatSweepValue(t, value)}>
                <th scope="row">{formatSweepValue(t, value)}</th>
                <PercentileCells metric={metric} report={report} hasCensored={hasCensored} />
                {curve && <td>{expected === null ? '–' : formatValue(expected)}</td>}
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}
