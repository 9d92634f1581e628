/** The percentile columns shared by the summary table and the sweep table. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { TFunction } from 'i18next';
import type { BatchStatisticsReport } from '../../../experiments/statistics';
import { formatNumber } from '../../../i18n/formatNumber';
import type { ExperimentMetric } from './experimentMetrics';
import { getDistributionStatistic } from './experimentMetrics';
import { useMetricValueFormatter } from './useMetricFormatters';

const STATISTICS = ['p50', 'p95', 'max'] as const;

/** `hasCensored` adds a column that counts the runs that never recovered. */
export function listPercentileHeaders(t: TFunction, hasCensored: boolean): readonly string[] {
  return [...STATISTICS, ...(hasCensored ? ['never.column'] : [])].map((name) =>
    t(`batch.${name}`),
  );
}

interface Props {
  readonly metric: ExperimentMetric;
  readonly report: BatchStatisticsReport;
  readonly hasCensored: boolean;
}

export function PercentileCells({ metric, report, hasCensored }: Props): ReactNode {
  const { t, i18n } = useTranslation();
  const formatValue = useMetricValueFormatter(metric);
  const spread = metric.measure(report);
  const format = (count: number): string => formatNumber(count, 0, i18n.language);
  return (
    <>
      {STATISTICS.map((name) => {
        const value = getDistributionStatistic(spread, name);
        return (
          <td key={name} className={value === Infinity ? 'batch__never-cell' : undefined}>
            {value === null ? '–' : formatValue(value)}
          </td>
        );
      })}
      {hasCensored && (
        <td className="batch__count-cell">
          {t('batch.share', {
            part: format(spread.neverRecovered),
            all: format(report.perRun.length),
          })}
        </td>
      )}
    </>
  );
}
