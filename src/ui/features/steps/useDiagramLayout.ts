/** Lays out the diagram for the measured rows. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { PlacedRow, StepDiagramLayout } from '../../../drawing/steps/diagramTypes';
import { layoutStepDiagram } from '../../../drawing/steps/layoutStepDiagram';
import { isBand } from '../../../narration/steps/stepRows';
import { useApp } from '../../state/context/appContext';
import { getRowKey } from './rowWindow';
import type { RowBoxes } from './useRowBoxes';
import type { ShownRows } from './useRowWindow';

/** Returns null until the rows have been measured. */
export function useDiagramLayout(
  { rows, messages, flightsUntil: until, lastBand }: ShownRows,
  boxes: RowBoxes | null,
  focusEvent: number | null,
): StepDiagramLayout | null {
  const { session, stores } = useApp();
  const preferredNode = useStore(stores.selection, ({ node }) => node);
  const lastBandFirst = lastBand?.first ?? null;
  return useMemo(() => {
    if (boxes === null || rows.length === 0) return null;
    const last = lastBandFirst === null ? [] : [{ first: lastBandFirst, until, waitUs: 0 }];
    const placed = [...rows, ...last].flatMap((row): readonly PlacedRow[] => {
      const box = boxes.byKey.get(getRowKey(row));
      const events = isBand(row) ? [] : row.events;
      return box ? [{ ...row, ...box, events, y: (box.top + box.bottom) / 2 }] : [];
    });
    const { width, height } = boxes;
    const options = { width, height, until, focusEvent, preferredNode };
    return layoutStepDiagram(session, placed, messages, options);
  }, [session, rows, messages, until, lastBandFirst, boxes, focusEvent, preferredNode]);
}
