/** Exports a chart as an image, by reading its SVG back from the DOM. */
import type { ChartSize, ExportedChart } from '../../../export/chartImage';
import { renderChartSvg } from '../../../export/chartImage';
import type { ImageExportStyle } from '../../../export/svgDocument';
import { SvgNode } from '../../../export/svgTree';
import { downloadBlob, downloadText } from '../../lib/download';
import { svgToPng } from './rasterizeSvg';

function elementToShape(element: Element): SvgNode {
  const shape = new SvgNode(element.tagName);
  for (const { name, value } of element.attributes) shape.setAttribute(name, value);
  if (element.children.length === 0 && element.textContent !== '') {
    shape.textContent = element.textContent;
  }
  for (const child of element.children) shape.appendChild(elementToShape(child));
  return shape;
}

export interface ChartExportRequest extends Omit<ExportedChart, 'draw'> {
  /** Renders the chart at a size, and returns the element that contains it. */
  readonly render: (size: ChartSize) => Element;
  readonly name: string;
  readonly style: ImageExportStyle & { readonly wide: boolean };
  readonly as: 'svg' | 'png';
}

export async function saveChartAsImage({
  render,
  name,
  style,
  as,
  ...texts
}: ChartExportRequest): Promise<void> {
  const draw = (size: ChartSize): readonly SvgNode[] =>
    [...render(size).querySelectorAll('svg.batch__plot')].map(elementToShape);
  const svg = renderChartSvg({ ...texts, draw }, style);
  if (as === 'svg') downloadText(`${name}.svg`, svg, 'image/svg+xml');
  else downloadBlob(`${name}.png`, await svgToPng(svg));
}
