/** Highlights the label of the node that the caption refers to. */
import type { RefObject } from 'react';
import { useEffect } from 'react';
import { useApp } from '../../state/context/app';
import type { StageHandles } from './useStage';

/** Updates the DOM directly, because React does not render the labels. */
export function useCaptionHighlight(
  svg: RefObject<SVGSVGElement | null>,
  { told }: StageHandles,
): void {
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
    const cleanups = [onView, told.subscribe(mark)];
    return () => {
      for (const stop of cleanups) stop();
    };
  }, [svg, told, stores]);
}
