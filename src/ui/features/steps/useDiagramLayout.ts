/** Measures the rows, and lays out the diagram for them. */
import type { RefObject } from 'react';
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { PlacedRow, StepDiagramLayout } from '../../../drawing/steps/diagramTypes';
import { layoutStepDiagram } from '../../../drawing/steps/layoutStepDiagram';
import { isStep } from '../../../narration/steps/stepRows';
import { useApp } from '../../state/context/appContext';
import { getRowKey } from './rowWindow';
import { useRowBoxes } from './useRowBoxes';
import type { RowBoxes } from './useRowBoxes';
import type { ShownRows } from './useRowWindow';

/** The boxes and the layout are null until the rows have been measured. */
interface MeasuredDiagram {
  readonly boxes: RowBoxes | null;
  readonly layout: StepDiagramLayout | null;
  readonly placed?: readonly PlacedRow[];
}

export function useDiagramLayout(
  sheet: RefObject<HTMLElement | null>,
  shown: ShownRows,
  focusEvent: number | null,
): MeasuredDiagram {
  const { session, stores } = useApp();
  const preferredNode = useStore(stores.selection, ({ node }) => node);
  const { rows, messages, flightsUntil: until, lastBand } = shown;
  const { revision } = session;
  const lastBandFirst = lastBand?.first ?? null;
  const content = useMemo(() => {
    const last = lastBandFirst === null ? [] : [{ first: lastBandFirst, until, waitUs: 0 }];
    const options = { until, focusEvent, preferredNode };
    return { run: session, revision, rows: [...rows, ...last], messages, options };
  }, [session, revision, rows, messages, until, lastBandFirst, focusEvent, preferredNode]);
  const measured = useRowBoxes(sheet, content);
  return useMemo(() => {
    if (measured === null) return { boxes: null, layout: null };
    const { content: drawn, boxes } = measured;
    // A changed run may no longer have the rows' events.
    if (drawn.rows.length === 0 || drawn.revision !== drawn.run.revision)
      return { boxes, layout: null };
    const placed = drawn.rows.flatMap((row): readonly PlacedRow[] => {
      const box = boxes.byKey.get(getRowKey(row));
      const events = isStep(row) ? row.events : [];
      return box ? [{ ...row, ...box, events, y: (box.top + box.bottom) / 2 }] : [];
    });
    const options = { ...drawn.options, width: boxes.width, height: boxes.height };
    return { boxes, placed, layout: layoutStepDiagram(drawn.run, placed, drawn.messages, options) };
  }, [measured]);
}
