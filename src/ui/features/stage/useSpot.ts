/** The name that the caption speaks of, marked in the picture. */
import type { RefObject } from 'react';
import { useEffect } from 'react';
import { useApp } from '../../state/context/app';
import type { StageHandles } from './useStage';

/** Marks the name of the node that the caption speaks of; no business of React's. */
export function useSpot(svg: RefObject<SVGSVGElement | null>, { told }: StageHandles): void {
  const { stores } = useApp();
  useEffect(() => {
    const mark = (): void => {
      const { spot } = stores.view.getState();
      for (const label of svg.current?.querySelectorAll('[data-label]') ?? []) {
        label.toggleAttribute('data-spot', label.getAttribute('data-label') === spot);
      }
    };
    mark();
    const onView = stores.view.subscribe(({ spot }, before) => spot !== before.spot && mark());
    const stops = [onView, told.subscribe(mark)];
    return () => {
      for (const stop of stops) stop();
    };
  }, [svg, told, stores]);
}
