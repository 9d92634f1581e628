/** The pictures on the cards of the algorithm menu. Angles are degrees, clockwise from the top. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Point } from '../../../drawing/types';
import { CROWN_PATH } from '../../components/CrownIcon';

const RADIUS = 55;
const NODE_RADIUS = 14;
const IDS = [1, 2, 3, 4, 5];
const STEP = 360 / IDS.length;
const ARROWHEAD = 'M1 0-8-4.5v9Z';

function getPoint(angle: number, radius = RADIUS): Point {
  const radians = (angle * Math.PI) / 180;
  return { x: radius * Math.sin(radians), y: -radius * Math.cos(radians) };
}

const getAngle = (id: number): number => (id - 1) * STEP;
const translate = ({ x, y }: Point): string => `translate(${x} ${y})`;

function formatArc(from: number, to: number, radius = RADIUS): string {
  const [a, b] = [getPoint(from, radius), getPoint(to, radius)];
  return `M${a.x} ${a.y}A${radius} ${radius} 0 ${Number(to - from > 180)} 1 ${b.x} ${b.y}`;
}

function drawLine(from: number, to: number, part: 'message' | 'vote' | 'heartbeat'): ReactNode {
  const [a, b] = [getPoint(getAngle(from)), getPoint(getAngle(to))];
  const angle = (Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI;
  const length = Math.hypot(b.x - a.x, b.y - a.y);
  const tip = length - NODE_RADIUS - 4;
  return (
    <g key={to} data-part={part} transform={`${translate(a)} rotate(${angle})`}>
      <path d={`M0 0H${part === 'message' ? tip - 4 : length}`} />
      {part === 'message' && (
        <path data-part="solid" d={ARROWHEAD} transform={`translate(${tip})`} />
      )}
      {part === 'heartbeat' && length > 1.5 * RADIUS && (
        <g data-part="leader" transform={`translate(${length / 2}) rotate(${-angle})`}>
          <circle r={9} strokeWidth={1.25} />
          <path data-part="solid" d="M0 4.5-4 .3A2.5 2.5 0 0 1 0-2.5 2.5 2.5 0 0 1 4 .3Z" />
        </g>
      )}
    </g>
  );
}

function Note({ x, y, textKey }: Point & { readonly textKey: string }): ReactNode {
  const { t } = useTranslation();
  return (
    <text data-part="note" x={x} y={y}>
      {t(textKey)}
    </text>
  );
}

interface ClusterProps {
  readonly leader: number;
  /** The angle of node 1. */
  readonly turn?: number;
  readonly children: ReactNode;
}

function Cluster({ leader, turn = 0, children }: ClusterProps): ReactNode {
  return (
    <svg className="algorithm-picture" viewBox="-78 -78 156 152" aria-hidden>
      <circle data-part="disc" r={RADIUS} />
      {children}
      {IDS.map((id) => (
        <g
          key={id}
          data-part={id === leader ? 'leader' : 'node'}
          transform={translate(getPoint(getAngle(id) + turn))}
        >
          <circle r={NODE_RADIUS} />
          <text y={5.5}>{id}</text>
          {id === leader && (
            <path
              className="crown-icon"
              d={CROWN_PATH}
              transform="translate(-11.2 -31.5) scale(.7)"
            />
          )}
        </g>
      ))}
    </svg>
  );
}

/** By entry ID. */
export const ALGORITHM_PICTURES: { readonly [id: string]: ReactNode } = {
  bully: <Cluster leader={5}>{[3, 4, 5].map((id) => drawLine(2, id, 'message'))}</Cluster>,
  ring: (
    <Cluster leader={5}>
      {IDS.map((id) => (
        <g key={id} data-part="message" transform={`rotate(${getAngle(id)})`}>
          <path d={formatArc(18, 48)} />
          <path data-part="solid" d={ARROWHEAD} transform={`rotate(48) translate(5 ${-RADIUS})`} />
        </g>
      ))}
    </Cluster>
  ),
  'successor-watch': (
    <Cluster leader={5} turn={STEP / 2}>
      <path d={formatArc(STEP / 2, 360 - STEP / 2)} />
      {[1, 2, 3, 4].map((id) => (
        <g key={id} transform={translate(getPoint(id * STEP))}>
          <path data-part="eye" d="M-11 0Q0-13 11 0 0 13-11 0Z" />
          <circle data-part="solid" r={3.25} />
        </g>
      ))}
    </Cluster>
  ),
  'chubby-voting': (
    <Cluster leader={2}>
      {[4, 5].map((id) => drawLine(2, id, 'vote'))}
      <g data-part="note">
        <path data-part="track" d="M63 10H93" strokeWidth={9} />
        <path data-part="message" d="M63 10H80" strokeWidth={9} />
        <Note x={78} y={30} textKey="algorithms.lease" />
      </g>
    </Cluster>
  ),
  raft: (
    <Cluster leader={2}>
      {[1, 3, 4, 5].map((id) => (
        <g key={id}>
          {drawLine(2, id, 'heartbeat')}
          <path
            data-part="message"
            d={formatArc(0, 150 + 32 * id, NODE_RADIUS + 4.5)}
            transform={translate(getPoint(getAngle(id)))}
          />
        </g>
      ))}
      <Note x={79} y={17} textKey="algorithms.term" />
    </Cluster>
  ),
};
