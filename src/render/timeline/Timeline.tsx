/** Paints the timeline as SVG. The components use no hooks, so that exports can call them. */
import type { ReactNode } from 'react';
import { getAngle } from '../../drawing/arrows/curves';
import type { TimelineArrow, TimelineMarks } from '../../drawing/timeline/types';
import type { TimelineScene, TimeoutBar } from '../../drawing/timeline/types';
import type { Point } from '../../drawing/types';
import { groupBy } from '../../lib/collections/groupBy';
import { roundToTenth as round } from '../cachedSvgElements';
import { KeyEventIcon } from '../leader-bar/KeyEventIcon';
import { StepDiagram } from '../steps/StepDiagram';

/** Each is centered on the origin. A head faces right. */
const ICONS = {
  head: 'M0 0L-7.5 -3.2V3.2Z',
  lost: 'M-5.5 0H5.5M-2.8 -4.8L2.8 4.8M2.8 -4.8L-2.8 4.8',
  cut: 'M-1 -6L-3 -2L0 2L-2 6M3 -6L1 -2L4 2L2 6',
  crashed: 'M-3.5 -3.5L3.5 3.5M3.5 -3.5L-3.5 3.5',
  blocked: 'M-2 -5V5M2 -5V5',
  byHand: 'M-5 0A5 5 0 1 0 5 0A5 5 0 1 0 -5 0M-3.5 3.5L3.5 -3.5',
  timer: 'M-2.5 0A2.5 2.5 0 1 0 2.5 0A2.5 2.5 0 1 0 -2.5 0',
  written: 'M-2.5 -2.5H2.5V2.5H-2.5Z',
  start: 'M-2 -4L5 0L-2 4Z',
  request: 'M-1.5 -6H1.5V6H-1.5Z',
  clock: 'M-7.5 0A7.5 7.5 0 1 0 7.5 0A7.5 7.5 0 1 0 -7.5 0M0 -4.5V0L3.2 2.2',
};
/** Heads and icons shrink where the lanes are closer than this. */
const FULL_SIZE_PITCH = 20;

const format = ({ x, y }: Point): string => `${round(x)} ${round(y)}`;

function Icon(props: {
  name: keyof typeof ICONS;
  at: Point;
  scale: number;
  angle?: number;
}): ReactNode {
  const { name, at, scale, angle = 0 } = props;
  const transform = `translate(${format(at)}) rotate(${round((angle * 180) / Math.PI)}) scale(${scale})`;
  return (
    <path className={`timeline__icon timeline__${name}`} d={ICONS[name]} transform={transform} />
  );
}

function Bar({ bar, scale }: { bar: TimeoutBar; scale: number }): ReactNode {
  const { kind, x, y, w, h, dueX, firedX } = bar;
  const box = { x: round(x), y: round(y), height: round(h), rx: round(Math.min(3, h / 2)) };
  // A gap shows where one thin line ends and the next begins.
  if (kind === 'routine')
    return <rect className="timeline__routine" {...box} width={round(w - 1.5)} />;
  const middle = y + h / 2;
  return (
    <g className={`timeline__bar timeline__bar--${kind}`}>
      <rect className="timeline__elapsed" {...box} width={round(w)} />
      <rect className="timeline__deadline" {...box} width={round(dueX - x)} />
      {firedX !== null && firedX > dueX && (
        <path
          className="timeline__wait"
          d={`M${format({ x: dueX, y: middle })}H${round(firedX)}`}
        />
      )}
      {firedX !== null && (
        <Icon name="clock" at={{ x: firedX - 7.5 * scale, y: middle }} scale={scale} />
      )}
    </g>
  );
}

function Arrow({ arrow, scale }: { arrow: TimelineArrow; scale: number }): ReactNode {
  const { start, end, handledX, fate, face, routine } = arrow;
  const isDropped = fate !== 'delivered' && fate !== 'flying' && fate !== 'waiting';
  const kinds = [routine ? 'faint' : face.shape, fate].map((kind) => `timeline--${kind}`);
  const inbox = { x: end.x, y: end.y - 7 * scale };
  return (
    <g className={`seq--${face.color} ${kinds.join(' ')}`}>
      <path className="timeline__arrow" d={`M${format(start)}L${format(end)}`} />
      {handledX > end.x && (
        <path className="timeline__wait" d={`M${format(inbox)}H${round(handledX)}`} />
      )}
      {isDropped ? (
        <Icon name={fate} at={{ x: handledX, y: end.y }} scale={scale} />
      ) : (
        <Icon name="head" at={end} scale={scale} angle={getAngle(start, end)} />
      )}
    </g>
  );
}

/** Paints any marks, so that a legend's samples are tiny timelines themselves. */
export function TimelineContent(
  props: Partial<TimelineMarks> & { readonly pitch: number; readonly clipPath?: string },
): ReactNode {
  const { lanes = [], partitions = [], bars = [], arrows = [], lines = [], pitch } = props;
  const scale = round(Math.max(0.6, Math.min(1, pitch / FULL_SIZE_PITCH)));
  const diagram = { width: 0, height: 0, pitch, lanes, partitions, arrows: [], marks: [] };
  const paintLines = (isPause: boolean): ReactNode =>
    [...groupBy(lines, ({ kind }) => kind)].map(
      ([kind, all]) =>
        (kind === 'paused') === isPause && (
          <path
            key={kind}
            className={`timeline__line timeline__${kind}`}
            d={all.map(({ from, to }) => `M${format(from)}L${format(to)}`).join('')}
          />
        ),
    );
  return (
    <g className={scale < 1 ? 'timeline timeline--dense' : 'timeline'}>
      <g clipPath={props.clipPath}>
        {paintLines(false)}
        <g transform="matrix(0 1 1 0 0 0)">
          <StepDiagram layout={{ ...diagram, onlyNode: null }} />
        </g>
        {paintLines(true)}
        {bars.map((bar, at) => (
          <Bar key={at} bar={bar} scale={scale} />
        ))}
        {arrows
          .toSorted((a, b) => Number(b.routine) - Number(a.routine))
          .map((arrow) => (
            <Arrow key={arrow.sent} arrow={arrow} scale={scale} />
          ))}
      </g>
      {props.dots?.map((dot, at) => (
        <Icon key={at} name={dot.kind} at={dot} scale={scale} />
      ))}
      {props.symbols?.map((symbol, at) => (
        <g key={at} transform={`translate(${format(symbol)})`}>
          <KeyEventIcon look={symbol.look} x={0} />
        </g>
      ))}
      {props.texts?.map(({ kind, text, x, y }, at) => (
        <text key={at} className={`timeline__text--${kind}`} x={round(x)} y={round(y + 4.5)}>
          {text}
        </text>
      ))}
    </g>
  );
}

export function Timeline({ scene }: { readonly scene: TimelineScene }): ReactNode {
  const { x, y, w, h, pitch } = scene.plot;
  return (
    <>
      <clipPath id="timeline-plot">
        <rect x={round(x - 2)} y={0} width={round(w + 10)} height={round(y + h + 4)} />
      </clipPath>
      <TimelineContent {...scene} pitch={pitch} clipPath="url(#timeline-plot)" />
    </>
  );
}
