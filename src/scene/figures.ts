/**
 * A workload metric at the playhead, such as charges, uptime or wrong answers. This is not the
 * summary of the whole run.
 */
import type { RunView } from '../session/types';
import type { SceneView } from './types';

export interface Figure {
  readonly name: string;
  readonly words: string;
  /** True if the metric should be 0 but is not. */
  readonly alarm: boolean;
}

const percent = (share: number): string => `${Math.floor(share * 1000) / 10} %`;

/**
 * Returns the metrics that have a text: `<id>.figure.<name>` is always shown, and
 * `<id>.alarm.<name>` is shown once the value is nonzero.
 */
export function figuresAt(run: RunView, words: SceneView['words']): readonly Figure[] {
  const { workload, face } = run.algorithm;
  if (workload === undefined) return [];
  const { en } = face.texts;
  const values = workload.figures(run.world, run.facts, run.playhead.us);
  return Object.entries(values).flatMap(([name, value]): readonly Figure[] => {
    const told = { value, percent: percent(value) };
    const alarm = `${workload.id}.alarm.${name}`;
    if (value !== 0 && alarm in en) return [{ name, words: words(alarm, told), alarm: true }];
    const key = `${workload.id}.figure.${name}`;
    return key in en ? [{ name, words: words(key, told), alarm: false }] : [];
  });
}
