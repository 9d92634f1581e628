/** Exports the app's charts as one SVG image, with a title and an explanatory note. */
import { linesOf } from './caption';
import type { Drawing, Style } from './sheet';
import { inMiddle, svgOf } from './sheet';
import { Shape, add } from './tree';

export interface Chart {
  /** The heading above the chart. Empty if there is only one chart. */
  readonly name: string;
  readonly svg: Shape;
  readonly width: number;
  readonly height: number;
}

export interface Charts {
  readonly title: string;
  readonly charts: readonly Chart[];
  /** A note that explains how to read the charts. */
  readonly how: string;
}

const MARGIN = 24;
const TITLE_PX = 20;
const TITLE_LINE = 27;
const NAME_LINE = 26;
const HOW_PX = 14;
const HOW_LINE = 20;
const GAP = 16;

export function chartsDrawing({ title, charts, how }: Charts): Drawing {
  const inner = Math.max(...charts.map(({ width }) => width));
  const shape = new Shape('g');
  let y = MARGIN;
  const write = (
    text: string,
    line: number,
    look: { readonly [name: string]: string | number },
  ) => {
    add(shape, 'text', { x: MARGIN, y: y + line * 0.72, fill: 'var(--ink)', ...look }, text);
    y += line;
  };
  for (const line of linesOf(title, TITLE_PX, inner)) {
    write(line, TITLE_LINE, { 'font-size': TITLE_PX, 'font-weight': 700 });
  }
  for (const { name, svg, height } of charts) {
    y += GAP;
    if (name !== '') write(name, NAME_LINE, { 'font-size': 16, 'font-weight': 700 });
    const place = add(shape, 'g', { transform: `translate(${MARGIN} ${y})` });
    for (const child of [...svg.children]) place.appendChild(child);
    y += height;
  }
  y += GAP;
  for (const line of linesOf(how, HOW_PX, inner)) {
    write(line, HOW_LINE, { 'font-size': HOW_PX, fill: 'var(--muted)' });
  }
  return { shape, width: inner + 2 * MARGIN, height: y + MARGIN / 2, title, text: how };
}

/** With `wide`, the charts are centered on a 16:9 canvas. */
export function chartsPicture(
  charts: Charts,
  style: Style & { readonly wide: boolean },
  scale: number,
): string {
  const drawing = chartsDrawing(charts);
  const unit = Math.ceil(Math.max(drawing.width / 16, drawing.height / 9));
  return svgOf(style.wide ? inMiddle(drawing, 16 * unit, 9 * unit) : drawing, style, scale);
}
