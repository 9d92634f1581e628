/** The styles that tell a chart's lines apart, and the legend above the plot that explains them. */
import type { ReactNode } from 'react';

const LEGEND_ROW_PX = 22;

/** Each series has its own dash pattern and marker shape as well as its own color. */
const STYLES = [
  { color: 'blue', dash: 'none', marker: 'm-4.5 0a4.5 4.5 0 1 0 9 0a4.5 4.5 0 1 0 -9 0' },
  { color: 'orange', dash: '8 4', marker: 'm-4 -4h8v8h-8Z' },
  { color: 'green', dash: '2 4', marker: 'm0 -5.5l5.5 9.5h-11Z' },
  { color: 'ink', dash: '10 3 2 3', marker: 'm0 -6l6 6l-6 6l-6 -6Z' },
] as const;

export const getSeriesStyle = (index: number): (typeof STYLES)[number] =>
  STYLES[index % STYLES.length] ?? STYLES[0];

export const getLegendHeightPx = (count: number): number => count * LEGEND_ROW_PX + 12;

export function SeriesLegend({ labels }: { readonly labels: readonly string[] }): ReactNode {
  return labels.map((label, index) => {
    const { color, dash, marker } = getSeriesStyle(index);
    const top = (index + 0.5) * LEGEND_ROW_PX;
    return (
      <g key={label}>
        <path
          className={`batch__formula batch__stroke--${color}`}
          strokeDasharray={dash}
          d={`M0 ${top}h44`}
        />
        <path className={`batch__fill--${color}`} d={`M22 ${top}${marker}`} />
        <text className="batch__label" x={52} y={top + 4}>
          {label}
        </text>
      </g>
    );
  });
}
