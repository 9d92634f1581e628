/**
 * A dot plot with one dot per run, and markers for the median and 95th percentile. Clicking a dot
 * opens its run.
 */
import { scaleLinear, ticks as createTicks } from 'd3';
import type { KeyboardEvent, PointerEvent, ReactNode } from 'react';
import { use, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { wrapGreedily } from '../../../export/imageCaption';
import { formatNumber } from '../../../i18n/formatNumber';
import type {
  ComparedClusterReport,
  ClusterComparisonRow,
} from '../../../experiments/clusterComparison';
import { Button } from '../../components/Button';
import { buildDotsPath, findNearestDot, layoutDotPlot } from '../../../drawing/dotPlotLayout';
import type { ExperimentMetric } from './experimentMetrics';
import { getDistributionStatistic } from './experimentMetrics';
import {
  useMetricAxis,
  useMetricValueFormatter,
  useMetricNameFormatter,
} from './useMetricFormatters';
import { ExportSizeContext, useChartSize } from './useChartSize';
import { Y_AXIS_WIDTH_PX, YAxis } from './YAxis';

const DOTS_PX = 170;
const MIN_DOTS_PX = 50;
/** The width of a cluster's name beside its row. */
const NAME_PX = 120;
/** Each marker's label has its own line, because the markers can be close together. */
const MARK_LINE_PX = 18;
const TOP_PX = 2 * MARK_LINE_PX + 4;
const AXIS_PX = 44;
/** The width of the 95th percentile's label. */
const LABEL_WIDTH_PX = 170;
const MEDIAN_LABEL_PX = 115;
const TICKS_MAX = 6;
const COUNT_TICKS = 4;
/** The width that one axis label needs. */
const TICK_PX = 60;
/** The width of the area, right of the axis, that holds the runs that never recovered. */
const NEVER_PX = 104;
const NEVER_GAP_PX = 28;

interface Props {
  /** In an export, compared clusters are the rows of one chart, and only the last has the axis. */
  readonly cluster: { readonly name: string; readonly index: number; readonly count: number };
  readonly report: ComparedClusterReport;
  readonly metric: ExperimentMetric;
  /** The largest value on the axis. */
  readonly max: number;
  /** True if this chart, or one that shares its scale, has runs that never recovered. */
  readonly hasCensored: boolean;
  readonly onOpen: (row: ClusterComparisonRow) => void;
}

export function DotPlot({ cluster, report, metric, max, hasCensored, onOpen }: Props): ReactNode {
  const { t, i18n } = useTranslation();
  const axis = useMetricAxis(metric);
  const formatValue = useMetricValueFormatter(metric);
  const getMetricName = useMetricNameFormatter();
  const container = useRef<HTMLDivElement>(null);
  const size = useChartSize(container, TOP_PX + DOTS_PX + AXIS_PX);
  const rowCount = use(ExportSizeContext) === null ? 1 : cluster.count;
  const isRow = rowCount > 1;
  const hasAxis = !isRow || cluster.index === rowCount - 1;
  const gapPx = hasCensored ? AXIS_PX : 6;
  const dotsPx = Math.max(MIN_DOTS_PX, (size.height - AXIS_PX + gapPx) / rowCount - gapPx - TOP_PX);
  const leftPx = Y_AXIS_WIDTH_PX + (isRow ? NAME_PX : 0);
  const widthPx = Math.max(0, size.width - leftPx);
  const axisPx = hasCensored ? Math.max(0, widthPx - NEVER_PX - NEVER_GAP_PX) : widthPx;
  const neverX = widthPx - NEVER_PX / 2;
  const ticks = Math.max(2, Math.min(TICKS_MAX, Math.floor(axisPx / TICK_PX)));
  const rows = report.perRun;
  const layout = useMemo(() => {
    const values = rows.map(metric.getValue);
    const scale = scaleLinear([0, Math.max(1, max)], [0, Math.max(1, axisPx - 12)]).nice(ticks);
    const x = (value: number): number => (value === Infinity ? neverX : scale(value));
    // Runs that never recovered have no order, so their dots fill the width of their area.
    const placeDot = (value: number, index: number): number =>
      x(value) + (value === Infinity ? ((index % 8) - 3.5) * (NEVER_PX / 10) : 0);
    return { scale, x, dots: layoutDotPlot(values, placeDot, dotsPx) };
  }, [rows, metric, max, axisPx, neverX, ticks, dotsPx]);
  const { scale, x, dots } = layout;
  const [chosen, setChosen] = useState(-1);
  const at = Math.min(chosen, rows.length - 1);
  const dot = dots.dots[at];
  const row = dot === undefined ? undefined : rows[dot.index];
  const describeDot = (place: number): string => {
    const one = rows[dots.dots[place]?.index ?? -1];
    if (one === undefined) return '';
    const value = formatValue(metric.getValue(one));
    return t('batch.dot', { value, at: place + 1, count: rows.length, seed: one.seed });
  };
  const nearest = ({ clientX, clientY, currentTarget }: PointerEvent<SVGSVGElement>): number => {
    const box = currentTarget.getBoundingClientRect();
    return findNearestDot(dots, clientX - box.left - Y_AXIS_WIDTH_PX, clientY - box.top - TOP_PX);
  };
  const handlePointerUp = (event: PointerEvent<SVGSVGElement>): void => {
    const found = nearest(event);
    setChosen(found);
    const one = rows[dots.dots[found]?.index ?? -1];
    // Only a mouse click opens a run directly. A finger covers many dots, so a tap just selects a
    // run, which a button then opens.
    if (event.pointerType === 'mouse' && one !== undefined) onOpen(one);
  };
  const handleKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Enter' && row !== undefined) onOpen(row);
    const page = Math.ceil(rows.length / 20);
    const steps: { readonly [handleKeyDown: string]: number } = {
      ArrowRight: 1,
      ArrowUp: 1,
      ArrowLeft: -1,
      ArrowDown: -1,
      PageUp: page,
      PageDown: -page,
      Home: -rows.length,
      End: rows.length,
    };
    const step = steps[event.key];
    if (step === undefined) return;
    event.preventDefault();
    setChosen(Math.min(rows.length - 1, Math.max(0, Math.max(0, at) + step)));
  };
  const countTicks = createTicks(0, dotsPx / dots.stepPx, isRow ? 2 : COUNT_TICKS).map((count) => ({
    y: dotsPx - count * dots.stepPx,
    label: formatNumber(count, 0, i18n.language),
  }));
  const spread = metric.measure(report);
  const [p50, p95] = [
    getDistributionStatistic(spread, 'p50'),
    getDistributionStatistic(spread, 'p95'),
  ];
  // The median and 95th percentile labels go on the same side of their lines, so that neither label
  // crosses the other line.
  const isLeft = x(p95 ?? 0) > Math.max(widthPx - LABEL_WIDTH_PX, LABEL_WIDTH_PX - Y_AXIS_WIDTH_PX);
  return (
    <div className="batch__chart" ref={container}>
      <svg
        className="batch__plot"
        height={TOP_PX + dotsPx + (hasAxis ? AXIS_PX : gapPx)}
        role="slider"
        tabIndex={0}
        aria-label={t('batch.dots', { figure: getMetricName(metric) })}
        aria-valuemin={1}
        aria-valuemax={rows.length}
        aria-valuenow={Math.max(0, at) + 1}
        aria-valuetext={describeDot(Math.max(0, at))}
        onKeyDown={handleKeyDown}
        onFocus={() => setChosen((now) => Math.max(0, now))}
        onPointerMove={(event) => event.pointerType === 'mouse' && setChosen(nearest(event))}
        onPointerUp={handlePointerUp}
      >
        {isRow &&
          wrapGreedily(cluster.name, 18, NAME_PX, 0).map((line, index, { length }) => (
            <text
              key={index}
              className="batch__name"
              y={TOP_PX + dotsPx / 2 + (index + 0.8 - length / 2) * MARK_LINE_PX}
            >
              {line}
            </text>
          ))}
        <g transform={`translate(${leftPx} ${TOP_PX})`}>
          <YAxis
            title={t(isRow ? 'batch.runs' : 'batch.axis.runs')}
            ticks={countTicks}
            widthPx={axisPx}
            heightPx={dotsPx}
          />
          {hasCensored && (
            <g className="batch__never">
              <rect x={widthPx - NEVER_PX} width={NEVER_PX} height={dotsPx} />
              <text x={neverX} y={dotsPx + 18}>
                {t('batch.never')}
              </text>
              <text x={neverX} y={dotsPx + 18 + MARK_LINE_PX}>
                {t('batch.promises.count', { count: spread.neverRecovered })}
              </text>
            </g>
          )}
          <path className="batch__dots" d={buildDotsPath(dots.dots, dots.radius)} />
          {p50 !== null && (
            <PercentileMarker
              x={x(p50)}
              bottom={dotsPx}
              line={isLeft ? 1 : 2}
              label={t('batch.half', { value: formatValue(p50) })}
              isLeft={isLeft && x(p50) + Y_AXIS_WIDTH_PX > MEDIAN_LABEL_PX}
            />
          )}
          {p95 !== null && (
            <PercentileMarker
              x={x(p95)}
              bottom={dotsPx}
              line={isLeft ? 2 : 1}
              label={t('batch.most', { value: formatValue(p95) })}
              isLeft={isLeft}
            />
          )}
          {dot !== undefined && (
            <circle className="batch__chosen" cx={dot.x} cy={dot.y} r={dots.radius + 3} />
          )}
          {hasAxis && (
            <text className="batch__axis-title" x={axisPx / 2} y={dotsPx + 38}>
              {axis.title}
            </text>
          )}
          {hasAxis &&
            scale.ticks(ticks).map((tick) => (
              <text key={tick} className="batch__tick" x={x(tick)} y={dotsPx + 18}>
                {axis.formatTick(tick)}
              </text>
            ))}
        </g>
      </svg>
      <p className="batch__told">{row === undefined ? t('batch.dots.how') : describeDot(at)}</p>
      {row !== undefined && (
        <Button variant="outlined" onPress={() => onOpen(row)}>
          {t('batch.open')}
        </Button>
      )}
    </div>
  );
}

interface PercentileMarkerProps {
  readonly x: number;
  readonly bottom: number;
  readonly label: string;
  /** The text line that the label is on, counted upward from the top of the dots. */
  readonly line: number;
  /** Whether the label is left of the marker. */
  readonly isLeft: boolean;
}

function PercentileMarker({ x, bottom, label, line, isLeft }: PercentileMarkerProps): ReactNode {
  const top = -line * MARK_LINE_PX;
  return (
    <g className="batch__mark">
      <line x1={x} x2={x} y1={top} y2={bottom} />
      <text x={isLeft ? x - 5 : x + 5} y={top + 12} textAnchor={isLeft ? 'end' : 'start'}>
        {label}
      </text>
    </g>
  );
}
