/** Listens for pointer and keyboard input on the stage while it is mounted. */
import type { RefObject } from 'react';
import { useEffect } from 'react';
import { useApp } from '../../state/context/appContext';
import { addStageListeners } from './stageListeners';
import type { StageHandles } from './useStageRendering';

export function useStageGestures(svg: RefObject<SVGSVGElement | null>, stage: StageHandles): void {
  const app = useApp();
  const { gestures, scene, renderer, openToolbar, closeOverlays, hover } = stage;
  useEffect(() => {
    const element = svg.current;
    return element === null ? undefined : addStageListeners(app, element, stage);
    // oxlint-disable-next-line react/exhaustive-deps -- what is read of a `stage` ever new
  }, [app, svg, gestures, scene, renderer, openToolbar, closeOverlays, hover]);
}
