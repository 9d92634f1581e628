/** The legend under the stage. */
import type { ReactNode } from 'react';
import { Suspense } from 'react';
import { useStore } from 'zustand';
import { useApp } from '../app';
import { Part } from '../chrome/ErrorBoundary';
import { useHasMoved } from '../chrome/useHasMoved';
import type { LegendProps } from './Legend';
import type { StageHandles } from './useStage';

interface Props extends Pick<StageHandles, 'told' | 'words'> {
  /** The page has it loaded on first use. */
  readonly legend: (props: LegendProps) => ReactNode;
}

/** What is said of the picture in words, renewed a few times a second. */
export function Words({ told, words, legend: Legend }: Props): ReactNode {
  const { session, stores } = useApp();
  useStore(stores.player, (state) => state.opened);
  // The marks of another algorithm have no words in this one.
  const scene = useStore(told, (now) => (now.algorithm === session.algorithm ? now.scene : null));
  const hasLegend = useHasMoved();
  const room = <div className="legend" />;
  return (
    <Part name="words">
      {scene === null || !hasLegend ? (
        room
      ) : (
        <Suspense fallback={room}>
          <Legend scene={scene} words={words} />
        </Suspense>
      )}
    </Part>
  );
}
