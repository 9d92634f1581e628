/**
 * Hooks that format an experiment metric's name and values. Times get a unit, and other values are
 * plain numbers.
 */
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';
import { MS_PER_UNIT } from '../../../i18n/timeFormatter';
import { formatNumber } from '../../../i18n/formatNumber';
import { getAlgorithmI18nNamespace, useTimeFormatter } from '../../../i18n/initTranslations';
import { appendUnitToTitle } from './experimentLabels';
import type { ExperimentMetric } from './experimentMetrics';
import { experimentStore } from './experimentStore';

export function useMetricValueFormatter({ unit }: ExperimentMetric): (value: number) => string {
  const { t, i18n } = useTranslation();
  const times = useTimeFormatter();
  return (value) => {
    if (value === Infinity) return t('batch.never');
    if (unit !== null) return times.column(value, unit);
    return formatNumber(value, value < 1 ? 3 : 1, i18n.language);
  };
}

/**
 * Returns the axis labeling for a metric. The axis title includes the unit, so the tick labels are
 * plain numbers.
 */
export function useMetricAxis(metric: ExperimentMetric): {
  readonly title: string;
  readonly formatTick: (value: number) => string;
} {
  const { t, i18n } = useTranslation();
  const times = useTimeFormatter();
  const name = useMetricNameFormatter()(metric);
  const { unit } = metric;
  return {
    title: unit === null ? name : appendUnitToTitle(t, name, unit, times),
    formatTick: (value) => formatNumber(value / MS_PER_UNIT[unit ?? 'ms'], 3, i18n.language),
  };
}

/**
 * Returns a function that formats a metric's name. Workload labels are worded to follow a number,
 * so the function adapts them to stand alone.
 */
export function useMetricNameFormatter(): (metric: ExperimentMetric) => string {
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const { session } = useApp();
  // Results outlive their run, so the open run may have another workload.
  const { algorithm } = useStore(experimentStore, ({ clusters }) => clusters[0]) ?? session;
  return ({ id, builtIn, workloadMetric, unit }) => {
    if (builtIn) return builtIn.name;
    if (workloadMetric === null) return t(`batch.figure.${id}`, { context: times.unit });
    const label = t(`${algorithm.workload?.id}.amount.${workloadMetric}`, {
      ns: getAlgorithmI18nNamespace(algorithm),
    });
    if (unit !== null) return t('batch.figure.time', { words: label });
    return `${label.slice(0, 1).toUpperCase()}${label.slice(1)}`;
  };
}
