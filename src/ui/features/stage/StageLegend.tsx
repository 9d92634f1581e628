/** Supplies the legend with the symbols that are currently drawn in the cluster view. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';
import { SectionBoundary } from '../../components/ErrorBoundary';
import { Legend } from '../legend/Legend';
import type { StageHandles } from './useStageRendering';

/** The legend for the current cluster drawing. It rerenders at most a few times per second. */
export function StageLegend({
  sceneStore,
  words,
}: Pick<StageHandles, 'sceneStore' | 'words'>): ReactNode {
  const { session, stores } = useApp();
  useStore(stores.player, (state) => state.opened);
  // Ignore a drawing left over from the previous algorithm, because the current algorithm has no
  // labels for its symbols.
  const scene = useStore(sceneStore, (now) =>
    now.algorithm === session.algorithm ? now.scene : null,
  );
  return (
    <SectionBoundary name="words">
      {scene === null ? <div className="legend" /> : <Legend scene={scene} words={words} />}
    </SectionBoundary>
  );
}
