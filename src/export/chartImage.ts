/** Exports a chart as an SVG image, with a title above it and a note below. */
import { wrapBalancedLines } from './imageCaption';
import type { SvgDrawing, ImageExportStyle } from './svgDocument';
import { renderSvgDocument } from './svgDocument';
import { SvgNode, appendSvgNode } from './svgTree';

export interface ChartSize {
  readonly width: number;
  readonly height: number;
}

export interface ExportedChart {
  readonly title: string;
  readonly subtitle: string;
  /** Explains how to read the chart. */
  readonly note: string;
  /** Draws the chart as `<svg>` rows, each with a `height`. They exceed the size only if they cannot fit. */
  readonly draw: (size: ChartSize) => readonly SvgNode[];
}

const MARGIN = 24;
const GAP = 10;
const TITLE_PX = 24;
const NOTE_PX = 13;
const LINE_HEIGHT = 1.35;
const IMAGE_WIDTH_PX = 1920;
/** Text has a fixed size in drawing units, so it is largest on the narrowest slide. */
const MIN_WIDTH = 800;
const WIDTH_STEP = 32;
const MAX_WIDTH = 1920;

function layOutChart(
  { title, subtitle, note, draw }: ExportedChart,
  { width, height }: ChartSize,
): SvgDrawing {
  const inner = width - 2 * MARGIN;
  const shape = new SvgNode('g');
  let y = MARGIN - GAP;
  const write = (
    lines: readonly string[],
    px: number,
    style: { readonly [name: string]: string } = {},
  ): void => {
    for (const line of lines) {
      appendSvgNode(
        shape,
        'text',
        { x: MARGIN, y: y + px, fill: 'var(--ink)', 'font-size': px, ...style },
        line,
      );
      y += Math.ceil(px * LINE_HEIGHT);
    }
  };
  // Bold text is about a tenth wider.
  write(wrapBalancedLines(title, TITLE_PX * 1.1, inner), TITLE_PX, { 'font-weight': '700' });
  write(wrapBalancedLines(subtitle, NOTE_PX, inner), NOTE_PX);
  y += GAP;
  const noteLines = wrapBalancedLines(note, NOTE_PX, inner);
  const footer = noteLines.length * Math.ceil(NOTE_PX * LINE_HEIGHT) + 2 * GAP;
  for (const row of draw({ width: inner, height: height - y - footer })) {
    const group = appendSvgNode(shape, 'g', { transform: `translate(${MARGIN} ${y})` });
    for (const child of [...row.children]) group.appendChild(child);
    y += Number(row.attribs['height']);
  }
  y += GAP;
  write(noteLines, NOTE_PX, { fill: 'var(--muted)' });
  return { shape, width, height: Math.max(height, Math.round(y + GAP)), title, text: note };
}

/** Returns the 16:9 layout with the largest text in which everything fits. */
function layOutSlide(chart: ExportedChart, width: number): SvgDrawing {
  const height = (width * 9) / 16;
  const drawing = layOutChart(chart, { width, height });
  return drawing.height === height || width >= MAX_WIDTH
    ? drawing
    : layOutSlide(chart, width + WIDTH_STEP);
}

/** The image is 16:9 if `wide` is true. Otherwise it is 4:3, or taller if the chart needs it. */
export function renderChartSvg(
  chart: ExportedChart,
  style: ImageExportStyle & { readonly wide: boolean },
): string {
  const drawing = style.wide
    ? layOutSlide(chart, MIN_WIDTH)
    : layOutChart(chart, { width: MIN_WIDTH, height: (MIN_WIDTH * 3) / 4 });
  return renderSvgDocument(drawing, style, IMAGE_WIDTH_PX / drawing.width);
}
