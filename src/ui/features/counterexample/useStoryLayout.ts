/** Lays out a story's diagram for its list, whose texts decide where the rows are. */
import type { RefObject } from 'react';
import { useMemo } from 'react';
import type { StepDiagramLayout } from '../../../drawing/steps/diagramTypes';
import { layoutStoryDiagram } from '../../../drawing/steps/storyDiagram';
import type { StoryDiagram } from '../../../drawing/steps/storyDiagram';
import { useRowBoxes } from '../steps/useRowBoxes';

/** What happens between two steps is drawn this far above the later one's mark. */
const BETWEEN_STEPS = 20;

/**
 * The sheet has a `data-row` element for each step and for the outcome. Returns null
 * until these have been measured, and while they are hidden.
 */
export function useStoryLayout(
  sheet: RefObject<HTMLElement | null>,
  diagram: StoryDiagram,
  current: number,
): { readonly layout: StepDiagramLayout; readonly scale: number } | null {
  // The current row is expanded.
  const content = useMemo(() => ({ diagram, current }), [diagram, current]);
  const boxes = useRowBoxes(sheet, content)?.boxes;
  return useMemo(() => {
    if (!boxes?.width || boxes.byKey.size !== diagram.steps.length + 1) return null;
    const ys = [...boxes.byKey.values()].map(({ top, bottom }) => (top + bottom) / 2);
    const places = diagram.steps.map((_, at) => ({
      top: ys[at]! - BETWEEN_STEPS,
      y: ys[at]!,
      bottom: ys[at + 1]! - BETWEEN_STEPS,
    }));
    const options = { width: boxes.width, height: ys.at(-1)!, current };
    return { layout: layoutStoryDiagram(diagram, places, options), scale: boxes.scale };
  }, [boxes, diagram, current]);
}
