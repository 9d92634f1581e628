/** Exports the app's charts as one SVG image, with a title and an explanatory note. */
import { wrapBalancedLines } from './imageCaption';
import type { SvgDrawing, ImageExportStyle } from './svgDocument';
import { centerSvgDrawing, renderSvgDocument } from './svgDocument';
import { SvgNode, appendSvgNode } from './svgTree';

export interface ExportedChart {
  /** The heading above the chart. Empty if there is only one chart. */
  readonly name: string;
  readonly svg: SvgNode;
  readonly width: number;
  readonly height: number;
}

export interface ExportedChartGroup {
  readonly title: string;
  readonly subtitle: string;
  readonly charts: readonly ExportedChart[];
  /** A note that explains how to read the charts. */
  readonly how: string;
}

const MARGIN = 24;
const TITLE_PX = 20;
const TITLE_LINE = 27;
const NAME_LINE = 26;
const NOTE_PX = 14;
const NOTE_LINE = 20;
const GAP = 16;

export function drawChartsForExport({
  title,
  subtitle,
  charts,
  how,
}: ExportedChartGroup): SvgDrawing {
  const inner = Math.max(...charts.map(({ width }) => width));
  const shape = new SvgNode('g');
  let y = MARGIN;
  const write = (
    text: string,
    line: number,
    attributes: { readonly [name: string]: string | number },
  ) => {
    appendSvgNode(
      shape,
      'text',
      { x: MARGIN, y: y + line * 0.72, fill: 'var(--ink)', ...attributes },
      text,
    );
    y += line;
  };
  for (const line of wrapBalancedLines(title, TITLE_PX, inner)) {
    write(line, TITLE_LINE, { 'font-size': TITLE_PX, 'font-weight': 700 });
  }
  for (const line of wrapBalancedLines(subtitle, NOTE_PX, inner)) {
    write(line, NOTE_LINE, { 'font-size': NOTE_PX });
  }
  for (const { name, svg, height } of charts) {
    y += GAP;
    if (name !== '') write(name, NAME_LINE, { 'font-size': 16, 'font-weight': 700 });
    const group = appendSvgNode(shape, 'g', { transform: `translate(${MARGIN} ${y})` });
    for (const child of [...svg.children]) group.appendChild(child);
    y += height;
  }
  y += GAP;
  for (const line of wrapBalancedLines(how, NOTE_PX, inner)) {
    write(line, NOTE_LINE, { 'font-size': NOTE_PX, fill: 'var(--muted)' });
  }
  return { shape, width: inner + 2 * MARGIN, height: y + MARGIN / 2, title, text: how };
}

/**
 * Renders the charts as an SVG document. If `wide` is true, the charts are centered on a 16:9
 * canvas.
 */
export function renderChartsSvg(
  charts: ExportedChartGroup,
  style: ImageExportStyle & { readonly wide: boolean },
  scale: number,
): string {
  const drawing = drawChartsForExport(charts);
  const unit = Math.ceil(Math.max(drawing.width / 16, drawing.height / 9));
  return renderSvgDocument(
    style.wide ? centerSvgDrawing(drawing, 16 * unit, 9 * unit) : drawing,
    style,
    scale,
  );
}
