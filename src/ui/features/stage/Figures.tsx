/**
 * Shows the workload's metrics at the playhead, such as charges, uptime or wrong answers, at the
 * start of the legend. The workload defines the metrics and their labels.
 */
import type { ReactNode } from 'react';
import { useRef } from 'react';
import { useStore } from 'zustand';
import type { Figure } from '../../../scene/figures';
import { figuresAt } from '../../../scene/figures';
import type { SceneView } from '../../../scene/types';
import { useApp } from '../../state/context/app';

/** The largest fraction of wall-clock time to spend on computing metrics. */
const SHARE = 1 / 20;

interface Kept {
  readonly figures: readonly Figure[];
  readonly us: number;
  readonly of: unknown;
  /** The earliest wall-clock time to recompute. Long histories are slow to evaluate. */
  readonly nextMs: number;
}

/**
 * Updates whenever the legend renders. During playback, updates are throttled to the time budget.
 */
export function Figures({ words }: { readonly words: SceneView['words'] }): ReactNode {
  const { session, stores } = useApp();
  const playing = useStore(stores.player, (state) => state.playing);
  const kept = useRef<Kept | null>(null);
  const { us } = session.playhead;
  const startMs = performance.now();
  const last = kept.current;
  const isNew = last === null || last.of !== session.algorithm;
  if (isNew || !playing || (last.us !== us && startMs >= last.nextMs)) {
    const figures = figuresAt(session, words);
    const endMs = performance.now();
    const nextMs = endMs + (endMs - startMs) / SHARE;
    kept.current = { figures, us, of: session.algorithm, nextMs };
  }
  const { figures } = kept.current ?? { figures: [] };
  if (figures.length === 0) return null;
  return (
    <li className="figures">
      {figures.map(({ name, words: said, alarm }) => (
        <b key={name} className={alarm ? 'is-alarm' : ''}>
          {said}
        </b>
      ))}
    </li>
  );
}
