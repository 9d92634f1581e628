/**
 * Hooks that format an experiment metric's name and values. Times get a unit, and other values are
 * plain numbers.
 */
import { useTranslation } from 'react-i18next';
import { useApp } from '../../state/context/app';
import { formatNumber } from '../../../i18n/format';
import { getAlgorithmNamespace } from '../../../i18n/translations';
import type { ExperimentMetric } from './experimentMetrics';

export function useMetricValueFormatter({ isTime }: ExperimentMetric): (value: number) => string {
  const { t, i18n } = useTranslation();
  return (value) => {
    if (value === Infinity) return t('many.never');
    if (!isTime) return formatNumber(value, value < 1 ? 3 : 1, i18n.language);
    if (value >= 10_000) return `${formatNumber(value / 1000, 1, i18n.language)} s`;
    return `${formatNumber(value, value < 10 ? 1 : 0, i18n.language)} ms`;
  };
}

/**
 * A workload's metric labels are written to follow a number, so they are adapted here for use as
 * names.
 */
export function useMetricNameFormatter(): (metric: ExperimentMetric) => string {
  const { t } = useTranslation();
  const { algorithm } = useApp().session;
  return ({ id, workloadMetric, isTime }) => {
    if (workloadMetric === null) return t(`many.figure.${id}`);
    const label = t(`${algorithm.workload?.id}.amount.${workloadMetric}`, {
      ns: getAlgorithmNamespace(algorithm),
    });
    if (isTime) return t('many.figure.time', { words: label });
    return `${label.slice(0, 1).toUpperCase()}${label.slice(1)}`;
  };
}
