/** Tests that an exported chart fills its slide. */
import { expect, it } from 'vitest';
import type { ChartSize } from './chartImage';
import { renderChartSvg } from './chartImage';
import { SvgNode } from './svgTree';

function exportSlide(minHeight: number): { svg: string; slide: ChartSize; chart: ChartSize } {
  let chart: ChartSize = { width: 0, height: 0 };
  const draw = (size: ChartSize): readonly SvgNode[] => {
    chart = size;
    return [new SvgNode('svg', { height: Math.max(minHeight, size.height) })];
  };
  const svg = renderChartSvg(
    { title: 'Title', subtitle: '', note: 'Note', draw },
    { look: 'paper', transparent: false, wide: true },
  );
  const [, width, height] = /viewBox="0 0 (\d+) (\d+)"/.exec(svg) ?? [];
  return { svg, chart, slide: { width: Number(width), height: Number(height) } };
}

it.each([0, 600])(
  'fills a 1920 × 1080 slide with a chart that needs a height of %i',
  (minHeight) => {
    const { svg, slide, chart } = exportSlide(minHeight);
    expect(svg).toContain('width="1920" height="1080"');
    expect(chart.height).toBeGreaterThanOrEqual(minHeight);
    expect(chart.width / slide.width).toBeGreaterThan(0.9);
    expect(chart.height / slide.height).toBeGreaterThan(0.75);
  },
);

it('shrinks the text no more than a tall chart requires', () => {
  expect(exportSlide(600).chart.height).toBeLessThan(620);
});
