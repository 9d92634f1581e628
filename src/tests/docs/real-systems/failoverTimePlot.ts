/** Plots measured and simulated cumulative distributions, one panel per cluster. */
import { line, curveStepAfter, scaleLinear } from 'd3';

export interface FailoverPlotPanel {
  readonly title: string;
  readonly rangeMs: readonly number[];
  /** Failover times in ms, ascending. */
  readonly measured: readonly number[];
  readonly simulated: readonly number[];
}

const [LEFT, TOP, WIDTH, HEIGHT, GAP] = [60, 60, 250, 220, 36];
const CURVES = [
  { key: 'measured', style: 'stroke="#d55e00" stroke-width="3"' },
  { key: 'simulated', style: 'stroke="#0072b2" stroke-width="2" stroke-dasharray="6 3"' },
] as const;

const y = scaleLinear([0, 1], [TOP + HEIGHT, TOP]);

const drawText = (x: number, top: number, text: string, anchor = 'middle'): string =>
  `<text x="${x}" y="${top}" text-anchor="${anchor}">${text}</text>`;

function drawPanel(panel: FailoverPlotPanel, left: number): string[] {
  const x = scaleLinear(panel.rangeMs, [left, left + WIDTH]);
  const trace = line().curve(curveStepAfter).digits(1);
  const curves = CURVES.map(({ key, style }) => {
    const times = panel[key];
    const steps = times
      .map((ms, index): [number, number] => [x(ms), y((index + 1) / times.length)])
      .filter(([px]) => px <= left + WIDTH)
      // Keep only one point per pixel column, so that the SVG file stays small.
      .filter(([px], index, all) => Math.round(px) !== Math.round(all[index + 1]?.[0] ?? NaN));
    const end: [number, number] = [left + WIDTH, steps.at(-1)?.[1] ?? y(0)];
    return `<path d="${trace([[left, y(0)], ...steps, end])}" fill="none" ${style}/>`;
  });
  return [
    drawText(left + WIDTH / 2, TOP - 12, panel.title),
    ...y.ticks(4).map((share) => `<path d="M${left} ${y(share)}h${WIDTH}" stroke="#ddd"/>`),
    ...x.ticks(5).map((ms) => drawText(x(ms), TOP + HEIGHT + 20, `${ms / 1000}`)),
    ...curves,
  ];
}

export function drawFailoverTimePlot(system: string, panels: readonly FailoverPlotPanel[]): string {
  const [width, height] = [LEFT + panels.length * (WIDTH + GAP) - GAP + 20, TOP + HEIGHT + 52];
  const legend = CURVES.flatMap(({ key, style }, index) => [
    `<path d="M${LEFT + 160 * index} 16h30" ${style}/>`,
    drawText(
      LEFT + 160 * index + 36,
      20,
      key === 'measured' ? `Real ${system}` : 'Conclave',
      'start',
    ),
  ]);
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" font-family="sans-serif" font-size="13">`,
    `<title>Cumulative distribution of failover times in a real ${system} cluster and in Conclave</title>`,
    '<rect width="100%" height="100%" fill="#fff"/>',
    ...legend,
    ...y
      .ticks(4)
      .map((share) => drawText(LEFT - 8, y(share) + 4, `${Math.round(100 * share)}%`, 'end')),
    ...panels.flatMap((panel, index) => drawPanel(panel, LEFT + index * (WIDTH + GAP))),
    drawText(width / 2, height - 10, 'Time from the crash until a new leader is elected (s)'),
    '</svg>\n',
  ].join('\n');
}
