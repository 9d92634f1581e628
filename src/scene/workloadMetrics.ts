/**
 * A workload metric at the playhead, such as the number of charges, uptime or wrong answers. It
 * covers only the run so far.
 */
import type { RunView } from '../session/types';
import type { SceneViewOptions } from './types';

export interface WorkloadMetricLabel {
  readonly name: string;
  readonly words: string;
  /** True if the metric should be 0 but is not. */
  readonly alarm: boolean;
}

const formatPercent = (share: number): string => `${Math.floor(share * 1000) / 10} %`;

/**
 * Returns the metrics that have a text: `<id>.figure.<name>` is always shown, and
 * `<id>.alarm.<name>` is shown once the value is nonzero.
 */
export function getWorkloadMetricLabels(
  run: RunView,
  words: SceneViewOptions['words'],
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
