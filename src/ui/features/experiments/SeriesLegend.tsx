/** The styles that tell a chart's lines apart, and the legend above the plot that explains them. */
import type { ReactNode } from 'react';

const LEGEND_ROW_PX = 22;

/** Each series has its own dash pattern and marker shape as well as its own color. */
const STYLES = [
  { color: 'blue', dash: 'none', marker: 'm-4.5 0a4.5 4.5 0 1 0 9 0a4.5 4.5 0 1 0 -9 0' },
  { color: 'orange', dash: '8 4', marker: 'm-4 -4h8v8h-8Z' },
  { color: 'green', dash: '2 4', marker: 'm0 -5.5l5.5 9.5h-11Z' },
  { color: 'ink', dash: '10 3 2 3', marker: 'm0 -6l6 6l-6 6l-6 -6Z' },
  { color: 'gold', dash: '16 5', marker: 'm0 5.5l5.5 -9.5h-11Z' },
  { color: 'gray', dash: '4 3', marker: 'm-2 -6h4v4h4v4h-4v4h-4v-4h-4v-4h4Z' },
] as const;

export const MAX_SERIES = STYLES.length;

export const getSeriesStyle = (index: number): (typeof STYLES)[number] =>
  STYLES[index % STYLES.length] ?? STYLES[0];

export const getLegendHeightPx = (count: number): number => count * LEGEND_ROW_PX + 12;

/** A piece of a series' line, 44 px long, with its marker. */
export function SeriesSample({
  index,
  y,
}: {
  readonly index: number;
  readonly y: number;
}): ReactNode {
  const { color, dash, marker } = getSeriesStyle(index);
  return (
    <>
      <path
        className={`batch__formula batch__stroke--${color}`}
        strokeDasharray={dash}
        d={`M0 ${y}h44`}
      />
      <path className={`batch__fill--${color}`} d={`M22 ${y}${marker}`} />
    </>
  );
}

export function SeriesLegend({ labels }: { readonly labels: readonly string[] }): ReactNode {
  return labels.map((label, index) => {
    const top = (index + 0.5) * LEGEND_ROW_PX;
    return (
      <g key={label}>
        <SeriesSample index={index} y={top} />
        <text className="batch__label" x={52} y={top + 4}>
          {label}
        </text>
      </g>
    );
  });
}
