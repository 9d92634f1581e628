/** Exports the charts on the page as one image, by reading their SVG back from the DOM. */
import type { ExportedChart } from '../../../export/chartImage';
import { renderChartsSvg } from '../../../export/chartImage';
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

const readChart = (svg: SVGSVGElement): ExportedChart => ({
  name: svg.closest('section')?.querySelector('h3')?.textContent ?? '',
  svg: elementToShape(svg),
  width: svg.clientWidth,
  height: svg.clientHeight,
});

export interface ChartExportRequest {
  readonly within: Element;
  readonly name: string;
  readonly title: string;
  readonly subtitle: string;
  /** Explains how to read the chart. Null uses the text shown in the dialog. */
  readonly how: string | null;
  /** Notes to print below the chart, after the explanation of how to read it. */
  readonly notes: readonly string[];
  readonly style: ImageExportStyle & { readonly wide: boolean };
  readonly as: 'svg' | 'png';
}

/** Charts are sized for a dialog, so enlarge them to be readable on a slide. */
const SCALE = 1.5;

export async function saveChartsAsImage({
  within,
  name,
  title,
  subtitle,
  how,
  notes,
  style,
  as,
}: ChartExportRequest): Promise<void> {
  const charts = [...within.querySelectorAll<SVGSVGElement>('svg.batch__plot')].map(readChart);
  const explanation = how ?? within.querySelector('.batch__told')?.textContent ?? '';
  const svg = renderChartsSvg(
    { title, subtitle, how: [explanation.trim(), ...notes].join(' '), charts },
    style,
    SCALE,
  );
  if (as === 'svg') downloadText(`${name}.svg`, svg, 'image/svg+xml');
  else downloadBlob(`${name}.png`, await svgToPng(svg));
}
