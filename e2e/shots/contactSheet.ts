/** Lays out screenshots with their titles on a blank page. */
import type { Page } from 'playwright/test';

export interface Cell {
  readonly title: string;
  /** The image as a data URL. */
  readonly source: string;
}

const GAP = 16;

/** `widths` has the width of each column. */
export async function showContactSheet(
  page: Page,
  cells: readonly Cell[],
  widths: readonly number[],
): Promise<void> {
  const width = widths.reduce((sum, one) => sum + one + GAP, GAP);
  await page.setViewportSize({ width, height: 200 });
  await page.evaluate(
    async ({ all, columns, gap }) => {
      document.body.style.cssText = `margin:${gap}px;display:grid;gap:${gap}px;grid-template-columns:${columns};font:14px sans-serif;background:#888;color:#000`;
      await Promise.all(
        all.map(({ title, source }) => {
          const picture = new Image();
          const cell = document.createElement('figure');
          const words = document.createElement('figcaption');
          cell.style.margin = '0';
          words.textContent = title;
          picture.style.width = '100%';
          picture.src = source;
          cell.append(words, picture);
          document.body.append(cell);
          return picture.decode();
        }),
      );
    },
    { all: cells, columns: widths.map((one) => `${one}px`).join(' '), gap: GAP },
  );
}
