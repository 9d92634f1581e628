/** Measures the step list, because the length of the texts and the container decide where the markers are. */
import type { RefObject } from 'react';
import { useLayoutEffect, useState } from 'react';
import type { DiagramGrid } from '../../../drawing/steps/routeArrows';
import { getTextScale } from '../../lib/pageWidth';

/** Each row has a placeholder for its marker, which is as wide as all lanes. */
function measure(list: HTMLElement, lanes: number): DiagramGrid {
  const scale = getTextScale();
  const places = [...list.querySelectorAll<HTMLElement>('.story-steps__place')];
  return {
    laneWidth: (places[0]?.offsetWidth ?? 0) / scale / Math.max(1, lanes),
    rowYs: places.map(({ offsetTop, offsetHeight }) => (offsetTop + offsetHeight / 2) / scale),
  };
}

/** Returns null until these rows have been measured. `current` is the row that is expanded. */
export function useDiagramGrid(
  list: RefObject<HTMLElement | null>,
  lanes: number,
  rows: number,
  current: number,
): DiagramGrid | null {
  const [grid, setGrid] = useState<DiagramGrid | null>(null);
  useLayoutEffect(() => {
    const element = list.current!;
    const update = (): void => setGrid(measure(element, lanes));
    const observer = new ResizeObserver(update);
    for (const row of element.children) observer.observe(row);
    update();
    return () => observer.disconnect();
  }, [list, lanes, rows, current]);
  return grid?.rowYs.length === rows ? grid : null;
}
