/** Supplies the legend with the symbols that are currently drawn in the cluster view. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';
import { SectionBoundary } from '../../components/ErrorBoundary';
import { Legend } from '../legend/Legend';
import { useWorkloadMetrics } from '../legend/useWorkloadMetrics';
import { pageStore } from '../../state/stores/globalUiStore';
import type { StageHandles } from './useStageRendering';

/** A presentation leaves the symbols' space to the cluster. */
function WorkloadTotals({ words }: Pick<StageHandles, 'words'>): ReactNode {
  return (
    <p className="legend">
      {useWorkloadMetrics(words).map(({ name, words: text, alarm }) => (
        <span key={name} className={alarm ? 'figures is-alarm' : 'figures'}>
          {text}
        </span>
      ))}
    </p>
  );
}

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
  const present = useStore(pageStore, (state) => state.present);
  return (
    <SectionBoundary name="words">
      {present ? (
        <WorkloadTotals words={words} />
      ) : scene === null ? (
        <div className="legend" />
      ) : (
        <Legend scene={scene} words={words} />
      )}
    </SectionBoundary>
  );
}
