/** Supplies the legend with the symbols that are currently drawn in the cluster view. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useApp, useGuide } from '../../state/context/appContext';
import { SectionBoundary } from '../../components/ErrorBoundary';
import { createLazyComponent } from '../../components/createLazyComponent';
import { LazyBoundary } from '../../components/LazyBoundary';
import { useHasPainted } from '../../lib/useHasPainted';
import type { StageHandles } from './useStageRendering';

const loadLegend = () => import('../legend/Legend');
const Legend = createLazyComponent(async () => (await loadLegend()).Legend);
const WorkloadTotals = createLazyComponent(async () => (await loadLegend()).WorkloadTotals);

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
  const present = useGuide(({ isProjected }) => isProjected);
  const isReady = useHasPainted() && scene !== null;
  const placeholder = <div className="legend" />;
  return (
    <SectionBoundary name="words">
      <LazyBoundary fallback={placeholder}>
        {present ? (
          <WorkloadTotals />
        ) : isReady ? (
          <Legend scene={scene} words={words} />
        ) : (
          placeholder
        )}
      </LazyBoundary>
    </SectionBoundary>
  );
}
