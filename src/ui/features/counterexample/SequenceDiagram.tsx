/** Paints a story's sequence diagram behind its list. It only repeats the steps, so screen readers skip it. */
import type { ReactNode } from 'react';
import type { DiagramLane, LaneStatus, StepDiagram } from '../../../drawing/steps/buildStepDiagram';
import type { DiagramGrid } from '../../../drawing/steps/routeArrows';
import {
  BETWEEN_STEPS_PX,
  getLaneX,
  MARKER_RADIUS_PX as RADIUS,
  routeArrows,
} from '../../../drawing/steps/routeArrows';
import type { StoryStep } from './story';
import './sequenceDiagram.css';

/** Color alone must not tell the kinds of message apart. */
const DASHES = ['none', '4 3', '1.5 3', '9 3', '7 3 1.5 3'];
const CROWN = 'M-9-24l4.5 4L0-26l4.5 6L9-24l-1.5 10h-15z';
const CROSS = 'M-4-4l8 8m0-8l-8 8';

/** The kinds of message, in the order of their first arrows. */
const listMessageKinds = ({ arrows }: StepDiagram) =>
  arrows
    .filter(({ label }, at) => arrows.findIndex((one) => one.label === label) === at)
    .map(({ label, color }, at) => ({ label, color, dashes: DASHES[at % DASHES.length] }));

const isLeading = (status: LaneStatus | undefined): boolean =>
  status === 'leads' || status === 'claims';

export function MessageLegend({ diagram }: { readonly diagram: StepDiagram }): ReactNode {
  return listMessageKinds(diagram).map(({ label, color, dashes }) => (
    <span key={label}>
      <svg className="sequence__arrow" data-color={color} viewBox="0 0 22 8">
        <path d="M0 4h22" strokeDasharray={dashes} />
      </svg>
      {label}
    </span>
  ));
}

function Lane(props: { lane: DiagramLane; x: number; rowYs: readonly number[] }): ReactNode {
  const { lane, x, rowYs } = props;
  // A change between two steps is drawn just above the later one.
  const changes = lane.statuses
    .flatMap(([before, after], row) => [
      { status: before, y: row === 0 ? 0 : rowYs[row]! - BETWEEN_STEPS_PX },
      { status: after, y: rowYs[row]! },
    ])
    .filter(({ status }, at, all) => status !== all[at - 1]?.status);
  return changes.map(({ status, y }, at) => (
    <path
      key={at}
      className="sequence__lane"
      data-status={status}
      d={`M${x} ${y}V${changes[at + 1]?.y ?? rowYs.at(-1)}`}
    />
  ));
}

interface SequenceDiagramProps {
  readonly diagram: StepDiagram;
  readonly steps: readonly StoryStep[];
  readonly current: number;
  /** Its last row is the outcome. */
  readonly grid: DiagramGrid;
}

function Marker({ diagram, steps, current, grid, row }: SequenceDiagramProps & { row: number }) {
  const { node, kind } = steps[row]!;
  const lane = diagram.lanes.findIndex((one) => one.node === node);
  const [before, after] = diagram.lanes[lane]?.statuses[row] ?? [];
  const width = diagram.lanes.length * grid.laneWidth;
  // A fault of the network spans all lanes.
  const reach = lane < 0 ? Math.max(RADIUS, (width - grid.laneWidth) / 2 + RADIUS) : RADIUS;
  const renderShape = (margin: number, className?: string): ReactNode => (
    <rect
      className={className}
      x={-reach - margin}
      y={-RADIUS - margin}
      width={2 * (reach + margin)}
      height={2 * (RADIUS + margin)}
      rx={RADIUS + margin}
    />
  );
  return (
    <g
      className="sequence__marker"
      data-kind={kind}
      data-status={after}
      transform={`translate(${lane < 0 ? width / 2 : getLaneX(grid, lane)} ${grid.rowYs[row]})`}
    >
      {row === current && renderShape(3.5, 'sequence__halo')}
      {renderShape(0)}
      {after === 'down' && before !== 'down' ? (
        <path className="sequence__cross" d={CROSS} />
      ) : (
        <text>{row + 1}</text>
      )}
      {isLeading(after) && !isLeading(before) && <path className="sequence__crown" d={CROWN} />}
    </g>
  );
}

export function SequenceDiagram(props: SequenceDiagramProps): ReactNode {
  const { diagram, steps, grid } = props;
  const kinds = listMessageKinds(diagram);
  return (
    <svg className="sequence" aria-hidden>
      <g>
        {diagram.lanes.map((lane, at) => (
          <Lane key={lane.node} lane={lane} x={getLaneX(grid, at)} rowYs={grid.rowYs} />
        ))}
        {routeArrows(diagram.arrows, grid).map(({ arrow, start, line, head }) => (
          <g key={arrow.toRow} className="sequence__arrow" data-color={arrow.color}>
            <path
              d={line}
              strokeDasharray={kinds.find((one) => one.label === arrow.label)?.dashes}
            />
            <path d={head} className={arrow.isDropped ? 'sequence__cross' : 'sequence__head'} />
            {!arrow.isSenderListed && <circle cx={start[0]} cy={start[1]} r={3} />}
          </g>
        ))}
        {steps.map((_, row) => (
          <Marker key={row} {...props} row={row} />
        ))}
      </g>
    </svg>
  );
}
