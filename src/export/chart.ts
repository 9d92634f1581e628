/** Charts of the page as one picture: what the browser drew, under a title, with the words that explain it. */
import { linesOf } from './caption';
import type { Drawing, Style } from './sheet';
import { inMiddle, svgOf } from './sheet';
import { Shape, add } from './tree';

export interface Chart {
  /** Over it; empty where there is only one. */
  readonly name: string;
  readonly svg: Shape;
  readonly width: number;
  readonly height: number;
}

export interface Charts {
  readonly title: string;
  readonly charts: readonly Chart[];
  /** How it is to be read. */
  readonly how: string;
}

type Look = { readonly [name: string]: string | number };

const MARGIN = 24;
const TITLE_PX = 20;
const TITLE_LINE = 27;
const NAME_LINE = 26;
const HOW_PX = 14;
const HOW_LINE = 20;
const GAP = 16;

/** `wide`: the charts stand side by side, in the middle of a sheet of 16:9. */
function chartsDrawing({ title, charts, how }: Charts, wide: boolean): Drawing {
  const widest = Math.max(...charts.map(({ width }) => width));
  const columns = wide ? Math.min(2, charts.length) : 1;
  const inner = columns * (widest + MARGIN) - MARGIN;
  const shape = new Shape('g');
  let y = MARGIN;
  const write = (text: string, x: number, line: number, look: Look): void => {
    add(shape, 'text', { x, y: y + line * 0.72, fill: 'var(--ink)', ...look }, text);
  };
  const writeLines = (text: string, size: number, line: number, look: Look): void => {
    for (const one of linesOf(text, size, inner)) {
      write(one, MARGIN, line, { 'font-size': size, ...look });
      y += line;
    }
  };
  writeLines(title, TITLE_PX, TITLE_LINE, { 'font-weight': 700 });
  for (let first = 0; first < charts.length; first += columns) {
    const row = charts.slice(first, first + columns);
    const named = row.some(({ name }) => name !== '') ? NAME_LINE : 0;
    y += GAP;
    for (const [column, { name, svg }] of row.entries()) {
      const x = MARGIN + column * (widest + MARGIN);
      if (name !== '') write(name, x, NAME_LINE, { 'font-size': 16, 'font-weight': 700 });
      const place = add(shape, 'g', { transform: `translate(${x} ${y + named})` });
      for (const child of [...svg.children]) place.appendChild(child);
    }
    y += named + Math.max(...row.map(({ height }) => height));
  }
  y += GAP;
  writeLines(how, HOW_PX, HOW_LINE, { fill: 'var(--muted)' });
  const drawing = { shape, width: inner + 2 * MARGIN, height: y + MARGIN / 2, title, text: how };
  if (!wide) return drawing;
  const unit = Math.ceil(Math.max(drawing.width / 16, drawing.height / 9));
  return inMiddle(drawing, 16 * unit, 9 * unit);
}

export const chartsPicture = (
  charts: Charts,
  style: Style & { readonly wide: boolean },
  scale: number,
): string => svgOf(chartsDrawing(charts, style.wide), style, scale);
