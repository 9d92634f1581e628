/** The legend under the stage. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/app';
import { Part } from '../../components/ErrorBoundary';
import { Legend } from './Legend';
import type { StageHandles } from './useStage';

/** What is said of the picture in words, renewed a few times a second. */
export function Words({ told, words }: Pick<StageHandles, 'told' | 'words'>): ReactNode {
  const { session, stores } = useApp();
  useStore(stores.player, (state) => state.opened);
  // The marks of another algorithm have no words in this one.
  const scene = useStore(told, (now) => (now.algorithm === session.algorithm ? now.scene : null));
  return (
    <Part name="words">
      {scene === null ? <div className="legend" /> : <Legend scene={scene} words={words} />}
    </Part>
  );
}
