/** Connects the legend below the stage to the current scene. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';
import { SectionBoundary } from '../../components/ErrorBoundary';
import { Legend } from './Legend';
import type { StageHandles } from './useStage';

/** Rerenders a few times per second at most. */
export function StageLegend({
  sceneStore,
  words,
}: Pick<StageHandles, 'sceneStore' | 'words'>): ReactNode {
  const { session, stores } = useApp();
  useStore(stores.player, (state) => state.opened);
  // Ignore a scene left over from the previous algorithm, whose marks have no labels in this one.
  const scene = useStore(sceneStore, (now) =>
    now.algorithm === session.algorithm ? now.scene : null,
  );
  return (
    <SectionBoundary name="words">
      {scene === null ? <div className="legend" /> : <Legend scene={scene} words={words} />}
    </SectionBoundary>
  );
}
