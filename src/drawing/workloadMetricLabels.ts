/**
 * Formats a workload's metrics, such as charges or uptime, for display. The values cover the run up
 * to the playhead.
 */
import type { RunView } from '../session/types';
import type { StageViewOptions } from './types';

export interface WorkloadMetricLabel {
  readonly name: string;
  /** The text has the form `name: value`. */
  readonly words: string;
  /** True if the metric should be 0 but is not. */
  readonly alarm: boolean;
}

const formatPercent = (share: number): string => `${Math.floor(share * 1000) / 10} %`;

/**
 * Returns labels for the workload's metrics. A metric with an `<id>.figure.<name>` translation is
 * always shown. A metric with an `<id>.alarm.<name>` translation is shown only when nonzero.
 */
export function getWorkloadMetricLabels(
  run: RunView,
  words: StageViewOptions['words'],
): readonly WorkloadMetricLabel[] {
  const { workload, presentation } = run.algorithm;
  if (workload === undefined) return [];
  const { en } = presentation.texts;
  const values = workload.metrics(run.world, run.facts, run.playhead.us);
  return Object.entries(values).flatMap(([name, value]): readonly WorkloadMetricLabel[] => {
    const templateValues = { value, percent: formatPercent(value) };
    const alarm = `${workload.id}.alarm.${name}`;
    if (value !== 0 && alarm in en)
      return [{ name, words: words(alarm, templateValues), alarm: true }];
    const key = `${workload.id}.figure.${name}`;
    return key in en ? [{ name, words: words(key, templateValues), alarm: false }] : [];
  });
}
