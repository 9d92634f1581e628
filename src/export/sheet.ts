/**
 * Wraps a drawing in an SVG document with a background, a size and an embedded font. The result
 * needs no external style sheet, script or URL.
 */
import font from '@fontsource-variable/atkinson-hyperlegible-next/files/atkinson-hyperlegible-next-latin-wght-normal.woff2?inline';
import { prepend } from 'domutils';
import type { Look } from './looks';
import { dress, tokens } from './looks';
import { Shape, add, textOf } from './tree';

export interface Style {
  readonly look: Look;
  /** Omit the background. */
  readonly transparent: boolean;
}

/** A drawing in its own units, with a title and a description for screen readers. */
export interface Drawing {
  readonly shape: Shape;
  readonly width: number;
  readonly height: number;
  readonly title: string;
  readonly text: string;
}

const FAMILY = 'Atkinson Hyperlegible Next';
/**
 * Common fonts of similar width, for viewers that ignore embedded fonts. Some viewers read only the
 * first name in a list, so the app's font is set in an `@supports` rule that only browsers apply.
 */
const OTHERS = 'Arial, Liberation Sans, Helvetica, sans-serif';

const LETTERS = [
  `@font-face{font-family:'${FAMILY}';font-weight:200 800;src:url(${font}) format('woff2')}`,
  `@supports(display:grid){text{font-family:'${FAMILY}',${OTHERS};font-variant-numeric:tabular-nums}}`,
].join('');

/** Centers a drawing on a larger canvas. */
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

/** `scale` is the number of image pixels per unit of the drawing. */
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
    // The app's base font size, inherited by text that sets none.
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
