/** Draws the A and B markers of the playback loop on the leader bar, and the line between them. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';

interface Props {
  readonly spanUs: number;
  readonly widthPx: number;
  /** The Y coordinate of the top of the loop marker lines, in px. */
  readonly top: number;
  readonly bottom: number;
  readonly labelY: number;
}

const MARKER_LABELS = [
  ['fromUs', 'A'],
  ['toUs', 'B'],
] as const;

export function LoopMarkers({ spanUs, widthPx, top, bottom, labelY }: Props): ReactNode {
  const { stores } = useApp();
  const loop = useStore(stores.time, (state) => state.loop);
  const x = (us: number): number => (Math.min(us, spanUs) / spanUs) * widthPx;
  const { fromUs, toUs } = loop;
  return (
    <g className="strip__loop">
      {fromUs !== null && toUs !== null && (
        <line className="strip__loop-bar" x1={x(fromUs)} x2={x(toUs)} y1={labelY} y2={labelY} />
      )}
      {MARKER_LABELS.map(([mark, name]) => {
        const us = loop[mark];
        if (us === null) return null;
        return (
          <g key={mark} transform={`translate(${x(us)} 0)`} data-loop={name}>
            <line y1={top} y2={bottom} />
            <rect x={-9} y={labelY - 9} width={18} height={18} rx={4} />
            <text y={labelY + 4.5} textAnchor="middle">
              {name}
            </text>
          </g>
        );
      })}
    </g>
  );
}
