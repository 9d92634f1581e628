/** A chart's vertical axis: its title, tick labels and grid lines. It extends left of x = 0. */
import type { ReactNode } from 'react';

/** The width that the Y axis title and tick labels need. */
export const Y_AXIS_WIDTH_PX = 64;

interface Props {
  readonly title: string;
  readonly ticks: readonly { readonly y: number; readonly label: string }[];
  /** The size of the plot area. */
  readonly widthPx: number;
  readonly heightPx: number;
}

export function YAxis({ title, ticks, widthPx, heightPx }: Props): ReactNode {
  return (
    <g>
      <text
        className="batch__axis-title"
        transform={`translate(${12 - Y_AXIS_WIDTH_PX} ${heightPx / 2}) rotate(-90)`}
      >
        {title}
      </text>
      {ticks.map(({ y, label }) => (
        <g key={y}>
          <line className="batch__grid" x2={widthPx} y1={y} y2={y} />
          <text className="batch__tick batch__tick--side" x={-6} y={y + 4}>
            {label}
          </text>
        </g>
      ))}
      <line className="batch__axis" y2={heightPx} />
      <line className="batch__axis" x2={widthPx} y1={heightPx} y2={heightPx} />
    </g>
  );
}
