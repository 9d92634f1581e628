/**
 * What a workload has come to at the playhead, first in the line under the stage: charges, uptime, wrong
 * answers. Which figures and in which words is the workload's to say. Not the summary of a whole run.
 */
import type { ReactNode } from 'react';
import { useRef } from 'react';
import { useStore } from 'zustand';
import type { Figure } from '../../../scene/figures';
import { figuresAt } from '../../../scene/figures';
import type { SceneView } from '../../../scene/types';
import { useApp } from '../../state/context/app';

/** Wall time that figures may take of all wall time. */
const SHARE = 1 / 20;

interface Kept {
  readonly figures: readonly Figure[];
  readonly us: number;
  readonly of: unknown;
  /** Not before this wall instant, ms: a long history takes its time. */
  readonly nextMs: number;
}

/** They change as often as the legend is told anew; while the run plays, no more often than is cheap. */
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
