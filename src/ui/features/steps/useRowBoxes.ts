/** Measures the rows, whose heights depend on how their texts wrap. */
import type { RefObject } from 'react';
import { useLayoutEffect, useState } from 'react';

/** The diagram is drawn for text of this size, and scaled with the text. */
const BASE_FONT_PX = 15;

/** All lengths are in the diagram's units, of which each is `scale` CSS pixels. */
export interface RowBoxes {
  readonly scale: number;
  readonly width: number;
  readonly height: number;
  readonly byKey: ReadonlyMap<string, RowBox>;
}

interface RowBox {
  readonly top: number;
  readonly bottom: number;
  /** The bottom of the row's comment, or else of the row. */
  readonly end: number;
}

function measureRow(row: HTMLElement, scale: number): RowBox {
  const next = row.nextElementSibling as HTMLElement | null;
  const getBottom = (one: HTMLElement): number => (one.offsetTop + one.offsetHeight) / scale;
  const end = getBottom(next?.matches('.steps__comment') ? next : row);
  return { top: row.offsetTop / scale, bottom: getBottom(row), end };
}

function measure(sheet: HTMLElement): RowBoxes {
  const scale = parseFloat(getComputedStyle(sheet).fontSize) / BASE_FONT_PX;
  const rows = [...sheet.querySelectorAll<HTMLElement>('[data-row]')];
  return {
    scale,
    width: (sheet.querySelector<HTMLElement>('.steps__lanes')?.offsetWidth ?? 0) / scale,
    height: sheet.offsetHeight / scale,
    byKey: new Map(rows.map((row) => [row.dataset['row'] ?? '', measureRow(row, scale)])),
  };
}

export interface MeasuredRows<Content> {
  /** What the sheet showed when it was measured. Drawing this instead of the latest content saves a drawing with outdated boxes. */
  readonly content: Content;
  readonly boxes: RowBoxes;
}

const identify = (boxes: RowBoxes): string => JSON.stringify({ ...boxes, byKey: [...boxes.byKey] });

/** Measures again when `content` changes, and when the sheet is resized. */
export function useRowBoxes<Content>(
  sheet: RefObject<HTMLElement | null>,
  content: Content,
): MeasuredRows<Content> | null {
  const [measured, setMeasured] = useState<MeasuredRows<Content> | null>(null);
  useLayoutEffect(() => {
    const element = sheet.current;
    if (element === null) return undefined;
    const update = (): void => {
      const boxes = measure(element);
      setMeasured((old) => {
        if (old === null || identify(old.boxes) !== identify(boxes)) return { content, boxes };
        return old.content === content ? old : { content, boxes: old.boxes };
      });
    };
    update();
    const observer = new ResizeObserver(update);
    observer.observe(element);
    return () => observer.disconnect();
  }, [sheet, content]);
  return measured;
}
