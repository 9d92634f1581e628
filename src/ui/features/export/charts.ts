/** Exports the charts on the page as one image, by reading their SVG back from the DOM. */
import type { Chart } from '../../../export/chart';
import { chartsPicture } from '../../../export/chart';
import type { Style } from '../../../export/sheet';
import { Shape } from '../../../export/tree';
import { saveBlob, saveText } from '../../lib/saveText';
import { pngOf } from './raster';

function shapeOf(element: Element): Shape {
  const shape = new Shape(element.tagName);
  for (const { name, value } of element.attributes) shape.setAttribute(name, value);
  if (element.children.length === 0 && element.textContent !== '') {
    shape.textContent = element.textContent;
  }
  for (const child of element.children) shape.appendChild(shapeOf(child));
  return shape;
}

const chartOf = (svg: SVGSVGElement): Chart => ({
  name: svg.closest('section')?.querySelector('h3')?.textContent ?? '',
  svg: shapeOf(svg),
  width: svg.clientWidth,
  height: svg.clientHeight,
});

export interface ChartOrder {
  readonly within: Element;
  readonly name: string;
  readonly title: string;
  /** Explains how to read the chart. Null uses the text shown in the dialog. */
  readonly how: string | null;
  /** Sentences to print after `how`. */
  readonly notes: readonly string[];
  readonly style: Style & { readonly wide: boolean };
  readonly as: 'svg' | 'png';
}

/** Charts are sized for a dialog, so enlarge them to be readable on a slide. */
const SCALE = 1.5;

export async function saveCharts({
  within,
  name,
  title,
  how,
  notes,
  style,
  as,
}: ChartOrder): Promise<void> {
  const charts = [...within.querySelectorAll<SVGSVGElement>('svg.many__plot')].map(chartOf);
  const told = how ?? within.querySelector('.many__told')?.textContent ?? '';
  const svg = chartsPicture(
    { title, how: [told.trim(), ...notes].join(' '), charts },
    style,
    SCALE,
  );
  if (as === 'svg') saveText(`${name}.svg`, svg, 'image/svg+xml');
  else saveBlob(`${name}.png`, await pngOf(svg));
}
