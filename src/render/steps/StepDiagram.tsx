/** Paints a diagram of steps as SVG. The components use no hooks, so that exports can call them. */
import type { ReactNode } from 'react';
import type {
  Lane,
  PartitionMark,
  StepArrow,
  StepDiagramLayout,
  StepMark,
} from '../../drawing/steps/diagramTypes';
import { LANE_HEADS_HEIGHT } from '../../drawing/steps/layoutLaneHeads';
import type { LaneHead } from '../../drawing/steps/layoutLaneHeads';
import { MIN_PITCH_FOR_SYMBOLS } from '../../drawing/steps/layoutStepDiagram';
import type { SentGroup } from '../../drawing/steps/stepMessages';

const CROWN = 'M-8 5L-9 -5L-4 -1L0 -8L4 -1L9 -5L8 5Z';
const CROSS = 'M-3.5 -3.5L3.5 3.5M3.5 -3.5L-3.5 3.5';
const TICK = 'M-4.5 0.5L-1.5 3.5L4.5 -3.5';
const SYMBOLS = {
  crash: CROSS,
  repair: 'M0 -4.5V4.5M-4.5 0H4.5',
  fault: 'M-2 -4V4M2 -4V4',
  timer: 'M0 -4V0L3 2',
};

const translate = ({ x, y }: { readonly x: number; readonly y: number }): string =>
  `translate(${x.toFixed(1)} ${y.toFixed(1)})`;

function Lifeline({ lane, barWidth }: { lane: Lane; barWidth: number }): ReactNode {
  const { x, spans } = lane;
  return spans.map(({ status, y1, y2 }, at) => {
    const shared = { className: `seq__life seq__life--${status}` };
    if (status === 'plain' || status === 'down')
      return <path key={at} {...shared} d={`M${x} ${y1}V${y2}`} />;
    const box = { x: x - barWidth / 2, y: y1, width: barWidth, height: y2 - y1 };
    return (
      <g key={at}>
        <rect {...shared} {...box} />
        {status === 'paused' && (
          <path className="seq__hatch" strokeWidth={barWidth} d={`M${x} ${y1}V${y2}`} />
        )}
      </g>
    );
  });
}

function Partition({ mark, pitch }: { mark: PartitionMark; pitch: number }): ReactNode {
  const { xs, shadedXs, y1, y2 } = mark;
  return (
    <>
      {shadedXs.map((x) => (
        <rect
          key={x}
          className="seq__side"
          x={x - pitch / 2}
          y={y1}
          width={pitch}
          height={y2 - y1}
        />
      ))}
      <path className="seq__cut" d={xs.map((x) => `M${x} ${y1}V${y2}`).join('')} />
    </>
  );
}

export function Arrow(props: { arrow: StepArrow; hasTip: boolean; isPicked: boolean }): ReactNode {
  const { sent, path, origin, tip, end, weight, color, isReply } = props.arrow;
  const kinds = [color, weight, end, ...(isReply ? ['reply'] : [])];
  return (
    <g className={`seq__arrow ${kinds.map((kind) => `seq--${kind}`).join(' ')}`} data-sent={sent}>
      {/* Between narrow lanes, a wider target would cover its neighbors. */}
      {(props.hasTip || props.isPicked) && (
        <path
          className={props.isPicked ? 'seq__reach seq__reach--picked' : 'seq__reach'}
          d={path}
        />
      )}
      <path className="seq__line" d={path} />
      {origin && <circle className="seq__origin" cx={origin.x} cy={origin.y} r={2.5} />}
      {end === 'lost' && <path className="seq__lost" transform={translate(tip)} d={CROSS} />}
      {end !== 'lost' && props.hasTip && (
        <path
          className="seq__tip"
          transform={`${translate(tip)} rotate(${tip.degrees})`}
          d="M0 0L-7.5 -3.4L-7.5 3.4Z"
        />
      )}
    </g>
  );
}

function CarriedValue({ arrow: { sent, value, color } }: { arrow: StepArrow }): ReactNode {
  return (
    value && (
      <g className={`seq__value seq--${color}`} transform={translate(value)} data-sent={sent}>
        <rect x={-value.width / 2} y={-9} width={value.width} height={18} rx={9} />
        <text y={4.5}>{value.text}</text>
      </g>
    )
  );
}

/** Dots are many, and have no transform: the browser would sort each into a layer on every frame. */
function Mark({ mark }: { mark: StepMark }): ReactNode {
  const { kind, radius, status, isFocused } = mark;
  const center = { cx: mark.x.toFixed(1), cy: mark.y.toFixed(1) };
  return (
    <g className={`seq__mark seq__mark--${kind}`}>
      {isFocused && (
        <circle className="seq__focus" {...center} r={radius + (kind === 'crown' ? 6 : 5)} />
      )}
      {kind === 'crown' ? (
        <path
          className={`seq__crown seq__crown--${status}`}
          transform={translate(mark)}
          d={CROWN}
        />
      ) : (
        <circle className="seq__disc" {...center} r={radius} />
      )}
      {kind !== 'crown' && kind !== 'dot' && (
        <path className="seq__symbol" transform={translate(mark)} d={SYMBOLS[kind]} />
      )}
    </g>
  );
}

interface StepDiagramProps {
  readonly layout: StepDiagramLayout;
  /** The index of the message whose menu is open. */
  readonly picked?: number | null;
}

export function StepDiagram({ layout, picked }: StepDiagramProps): ReactNode {
  const { pitch, lanes, partitions, arrows, marks } = layout;
  const [barWidth, hasTip] = [Math.min(8, 0.6 * pitch), pitch > MIN_PITCH_FOR_SYMBOLS];
  return (
    <g className="seq">
      {partitions.map((mark) => (
        <Partition key={mark.y1} mark={mark} pitch={pitch} />
      ))}
      {lanes.map((lane) => (
        <Lifeline key={lane.node} lane={lane} barWidth={barWidth} />
      ))}
      {arrows.map((arrow) => (
        <Arrow key={arrow.sent} arrow={arrow} hasTip={hasTip} isPicked={arrow.sent === picked} />
      ))}
      {arrows.map((arrow) => arrow.value && <CarriedValue key={arrow.sent} arrow={arrow} />)}
      {marks.map((mark) => (
        <Mark key={`${mark.node} ${mark.y}`} mark={mark} />
      ))}
    </g>
  );
}

export function LaneHeads({ heads }: { readonly heads: readonly LaneHead[] }): ReactNode {
  return heads.map(({ node, text, x, status, disc, isTurned }) => (
    <g
      key={node}
      className={`seq__head seq__head--${status}`}
      transform={translate({ x, y: LANE_HEADS_HEIGHT / 2 })}
    >
      {disc && <rect {...disc} x={-disc.width / 2} y={-disc.height / 2} rx={disc.height / 2} />}
      <text
        className={disc ? 'seq__on-disc' : undefined}
        y={4.5}
        transform={isTurned ? 'rotate(-90)' : undefined}
      >
        {text}
      </text>
    </g>
  ));
}

const SIGNS: { readonly [shape in SentGroup['shape']]?: string } = { grant: TICK, refusal: CROSS };

/** The width of `MessageSample`, which is centered on y = 0. */
export const getMessageSampleWidth = ({ shape }: SentGroup): number => (SIGNS[shape] ? 36 : 21);

/** Stands before a message's name: its kind of line, and a sign if it grants or refuses. */
export function MessageSample({ group }: { readonly group: SentGroup }): ReactNode {
  const sign = SIGNS[group.shape];
  return (
    <g className={`seq__sample seq--${group.color}${group.isReply ? ' seq--reply' : ''}`}>
      <path className="seq__line" d="M0 0H16" />
      {sign && <path className="seq__sign" transform="translate(27 0)" d={sign} />}
    </g>
  );
}
