/**
 * The sheet that every picture stands on: its ground, its size, the letters it is written in. What comes out stands alone:
 * no style sheet, no script, no address.
 */
import font from '@fontsource-variable/atkinson-hyperlegible-next/files/atkinson-hyperlegible-next-latin-wght-normal.woff2?inline';
import { prepend } from 'domutils';
import type { Look } from './looks';
import { dress, tokens } from './looks';
import { Shape, add, textOf } from './tree';

export interface Style {
  readonly look: Look;
  /** Nothing is painted under the picture. */
  readonly transparent: boolean;
}

/** What is drawn, in its own units, and what it says to whoever does not see it. */
export interface Drawing {
  readonly shape: Shape;
  readonly width: number;
  readonly height: number;
  readonly title: string;
  readonly text: string;
}

const FAMILY = 'Atkinson Hyperlegible Next';
/**
 * For programs that do not read the letters inside: of what is common, these are as wide. Some know only the first name of
 * a list, so the page's own letters stand where none but browsers look.
 */
const OTHERS = 'Arial, Liberation Sans, Helvetica, sans-serif';

const LETTERS = [
  `@font-face{font-family:'${FAMILY}';font-weight:200 800;src:url(${font}) format('woff2')}`,
  `@supports(display:grid){text{font-family:'${FAMILY}',${OTHERS};font-variant-numeric:tabular-nums}}`,
].join('');

/** Puts a drawing in the middle of a larger sheet. */
export function inMiddle(drawing: Drawing, width: number, height: number): Drawing {
  const shape = new Shape('g');
  const x = Math.max(0, Math.round((width - drawing.width) / 2));
  const y = Math.max(0, Math.round((height - drawing.height) / 2));
  drawing.shape.setAttribute('transform', `translate(${x} ${y})`);
  shape.appendChild(drawing.shape);
  return {
    ...drawing,
    shape,
    width: Math.max(width, drawing.width),
    height: Math.max(height, drawing.height),
  };
}

/** The whole SVG as text. `scale`: px of the picture for each unit of the drawing. */
export function svgOf(
  { shape, width, height, title, text }: Drawing,
  style: Style,
  scale = 1,
): string {
  const svg = new Shape('svg', {
    xmlns: 'http://www.w3.org/2000/svg',
    width: Math.round(width * scale),
    height: Math.round(height * scale),
    viewBox: `0 0 ${width} ${height}`,
    'font-family': OTHERS,
    // The page's text, which all that has no size of its own is written in.
    'font-size': 15,
  });
  svg.appendChild(shape);
  dress(shape, style.look);
  const before: Shape[] = [];
  if (title !== '') before.push(add(new Shape('g'), 'title', {}, title));
  if (text !== '') before.push(add(new Shape('g'), 'desc', {}, text));
  before.push(add(new Shape('g'), 'style', {}, LETTERS));
  if (!style.transparent) {
    before.push(
      new Shape('rect', { width, height, fill: tokens(style.look)['--ground'] ?? 'none' }),
    );
  }
  for (const one of before) prepend(shape, one);
  return `${textOf(svg)}\n`;
}
