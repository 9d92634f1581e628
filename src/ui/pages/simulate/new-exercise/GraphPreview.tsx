/** A small drawing of the graph that the exercise form describes. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Topology } from '../../../../engine/protocol';
import { layOutGraph } from '../../../../lib/graph-layout/layOutGraph';

const WIDTH = 300;
const HEIGHT = 180;
const MAX_RADIUS = 12;
/** Smaller nodes have no room for a name. */
const MIN_NAMED_RADIUS = 8;

export function GraphPreview({ topology }: { readonly topology: Topology }): ReactNode {
  const { t } = useTranslation();
  const { edges, diameter } = topology;
  const pad = MAX_RADIUS + 2;
  const { positions, spacing } = layOutGraph(topology, WIDTH, HEIGHT, pad, pad);
  const radius = Math.max(3, Math.min(MAX_RADIUS, spacing * 0.4));
  const points = new Map(positions.map(({ id, x, y }) => [id, `${x} ${y}`]));
  return (
    <figure className="exercise__graph">
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
        <path d={edges.map(([a, b]) => `M${points.get(a)}L${points.get(b)}`).join('')} />
        {positions.map(({ id, x, y }) => (
          <g key={id} transform={`translate(${x} ${y})`}>
            <circle r={radius} />
            {radius >= MIN_NAMED_RADIUS && (
              <text fontSize={radius * Math.min(1.15, 3 / id.length)}>{id}</text>
            )}
          </g>
        ))}
      </svg>
      <figcaption className="exercise__preview">
        {t('exercise.graphSize', { n: positions.length, m: edges.length, diameter })}
      </figcaption>
    </figure>
  );
}
