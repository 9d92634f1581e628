/**
 * Plots a metric over a parameter sweep: each cluster's median as a line, percentiles as bands,
 * and a published curve for reference.
 */
import type { TFunction } from 'i18next';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { PublishedCurve } from '../../../engine/protocol';
import {
  findPublishedReferenceCurves,
  getCurveValue,
  hasPublishedSetup,
} from '../../../experiments/publishedReferenceCurves';
import { groupBy } from '../../../lib/collections/groupBy';
import { formatSweepValue } from './experimentLabels';
import type { ExperimentMetric } from './experimentMetrics';
import { getDistributionStatistic } from './experimentMetrics';
import type { ExperimentResultGroup } from './experimentStore';
import { hasSeveralClusters } from './experimentStore';
import { listPercentileHeaders, PercentileCells } from './PercentileColumns';
import type { ChartPoint, ChartSeries } from './LineChart';
import { LineChart } from './LineChart';
import { wrapLabel } from './lineLabels';
import { sortSweepValues } from './sweepAxisLayout';
import {
  useMetricAxis,
  useMetricValueFormatter,
  useMetricNameFormatter,
} from './useMetricFormatters';
import { Table } from '../../components/Table';

type Percentile = 'p5' | 'p25' | 'p50' | 'p75' | 'p95';

interface Props {
  readonly points: readonly ExperimentResultGroup[];
  readonly over: string;
  readonly sweepLabel: string;
  readonly metric: ExperimentMetric;
}

/** A published curve describes one algorithm, and would look like another cluster in a comparison. */
export function findCurves(
  points: Props['points'],
  over: string,
  metric: ExperimentMetric,
): { readonly drawn?: PublishedCurve; readonly offered?: PublishedCurve } {
  const [first] = points;
  if (first === undefined || hasSeveralClusters(points)) return {};
  const { scenario } = first.report;
  const curve = findPublishedReferenceCurves(scenario, over).find(
    (one) => one.measure === metric.id,
  );
  if (curve === undefined) return {};
  return hasPublishedSetup(curve, scenario, first.algorithm)
    ? { drawn: curve }
    : { offered: curve };
}

export function explainSweepChart(
  t: TFunction,
  points: Props['points'],
  over: string,
  metric: ExperimentMetric,
): string {
  const how = t(hasSeveralClusters(points) ? 'batch.bands.compared' : 'batch.bands.how');
  const { drawn } = findCurves(points, over, metric);
  return drawn ? `${how} ${t('batch.published.line', { source: drawn.source })}` : how;
}

export function SweepChart({ points, over, sweepLabel, metric }: Props): ReactNode {
  const { t } = useTranslation();
  const formatValue = useMetricValueFormatter(metric);
  const getMetricName = useMetricNameFormatter();
  const axis = useMetricAxis(metric);
  const clusters = [...groupBy(points, ({ name }) => name)].map(([name, own]) => ({
    name,
    own: sortSweepValues(own),
  }));
  const isComparison = clusters.length > 1;
  const values = (clusters[0]?.own ?? []).map(({ value }) => ({
    value,
    label: formatSweepValue(t, value),
  }));
  const curve = findCurves(points, over, metric).drawn;
  const published = values.flatMap(({ value }) => {
    const y = curve ? getCurveValue(curve, value) : null;
    return y === null ? [] : [{ x: value, y }];
  });
  const trace = (own: Props['points'], name: Percentile): readonly ChartPoint[] =>
    own.flatMap(({ value, report }) => {
      const y = getDistributionStatistic(metric.measure(report), name);
      return y === null ? [] : [{ x: value, y }];
    });
  const createSeries = (name: string, line: readonly ChartPoint[]): ChartSeries => ({
    line,
    markers: line,
    ...((isComparison || published.length > 0) && {
      getLabel: (widthPx) => wrapLabel('name', name, widthPx),
    }),
  });
  const series = clusters.map(({ name, own }): ChartSeries => {
    const middle = { low: trace(own, 'p25'), high: trace(own, 'p75') };
    const wide = { low: trace(own, 'p5'), high: trace(own, 'p95') };
    return {
      ...createSeries(name, trace(own, 'p50')),
      bands: isComparison ? [middle] : [wide, middle],
    };
  });
  const countNever = (some: Props['points']): number =>
    some.reduce((sum, { report }) => sum + metric.measure(report).neverRecovered, 0);
  const hasCensored = countNever(points) > 0;
  const columns = [
    sweepLabel,
    ...listPercentileHeaders(t, hasCensored),
    curve !== undefined && t('batch.published'),
  ];
  return (
    <div className="batch__chart">
      <LineChart
        label={t('batch.bands', { figure: getMetricName(metric), over: sweepLabel })}
        series={
          published.length > 0 ? [...series, createSeries(t('batch.published'), published)] : series
        }
        xAxis={{ title: sweepLabel, values }}
        yAxis={axis}
        never={
          hasCensored
            ? {
                title: t('batch.never.column'),
                count: (x) => countNever(points.filter(({ value }) => value === x)),
              }
            : undefined
        }
      />
      <p className="batch__told">{explainSweepChart(t, points, over, metric)}</p>
      {clusters.map(({ name, own }) => (
        <Table key={name} className="batch__table" caption={isComparison && name} columns={columns}>
          {own.map(({ value, report }, at) => {
            const expected = published.find(({ x }) => x === value);
            return (
              <tr key={at}>
                <th scope="row">{formatSweepValue(t, value)}</th>
                <PercentileCells metric={metric} report={report} hasCensored={hasCensored} />
                {curve && <td>{expected ? formatValue(expected.y) : '–'}</td>}
              </tr>
            );
          })}
        </Table>
      ))}
    </div>
  );
}
