/** Legend icons: miniature versions of the marks on the stage. The components use no hooks. */
import type { ReactNode } from 'react';
import type { KindGlyph, MessageShape } from '../engine/protocol';
import type { LegendKey } from '../scene/legendKey';
import { dotOutline } from './dotPaths';
import { KIND_GLYPHS, flare, gaugeNotch } from './nodePaths';
import { GLYPHS, SIGNS, arc, breakPath } from './paths';
import { pillOutline, pillSign } from './pillPaths';
import { eyeAt } from './tiesPainter';

const TOP = -Math.PI / 2;

/** Icon width in px, without and with a label. */
const WIDE = 28;
const WIDER = 36;
export const drawingWidth = (initial = ''): number =>
  initial === '' ? WIDE : Math.max(WIDER, 9 * initial.length);

function pill(shape: MessageShape, tone: string, initial = ''): ReactNode {
  const plain = initial === '';
  return (
    <g className={`pill pill--${shape} tone-${tone}`}>
      <path
        className="pill-outline"
        d={plain ? pillOutline(shape, 26, 14) : pillOutline(shape, WIDER - 2, 18)}
      />
      {plain ? (
        <path
          className="pill-sign"
          transform="translate(-3 0) scale(0.8)"
          d={pillSign(shape, 24)}
        />
      ) : (
        <text className="pill-word pill-word--key" x={-4.5} y={4.5}>
          {initial}
        </text>
      )}
    </g>
  );
}

function disc(inside: ReactNode, name = ''): ReactNode {
  return (
    <g className={`node ${name}`}>
      <circle className="node-disc" r={8} />
      {inside}
    </g>
  );
}

function ring(name: string, share: number): ReactNode {
  return (
    <g className="node">
      <circle className="node-track" r={7} />
      <path className={`node-ring ${name}`} d={arc(7, TOP, TOP + 2 * Math.PI * share)} />
    </g>
  );
}

function glyph(
  name: 'crown' | 'hand' | 'electing' | 'waiting' | 'crashed',
  scale = 0.5,
): ReactNode {
  return (
    <path className={`node-glyph glyph-${name}`} transform={`scale(${scale})`} d={GLYPHS[name]} />
  );
}

function kind(what: KindGlyph): ReactNode {
  return disc(
    <path className="node-glyph glyph-kind" transform="scale(0.45)" d={KIND_GLYPHS[what]} />,
  );
}

function lease(danger: boolean): ReactNode {
  return (
    <g className="node">
      <circle className="node-track" r={8} />
      <path className="node-ring node-ring--service" d={arc(8, TOP, 2)} />
      <path className="node-ring node-ring--holder" d={arc(4.5, TOP, danger ? 3.6 : 1.4)} />
      {danger && <path className="node-ring node-ring--danger" d={arc(4.5, 2, 3.6)} />}
    </g>
  );
}

/** Longer text does not fit in an icon's disc and is drawn without the disc. */
const PLATE_SHORT = 2;

function plate(text: string, look = ''): ReactNode {
  const word = (
    <text className={`node-plate ${look}`} y={4}>
      {text}
    </text>
  );
  return text.length <= PLATE_SHORT ? disc(word) : word;
}

function struck(): ReactNode {
  return (
    <g className="chip">
      <path className="chip-box" d="M-8 -7H8V7H-8Z" />
      <path className="chip-strike" d="M-7 5L7 -6" />
    </g>
  );
}

function sign(what: keyof typeof SIGNS): ReactNode {
  return (
    <g>
      <circle className="sign-disc" r={9} />
      <path className={`sign sign--${what}`} d={SIGNS[what]} />
    </g>
  );
}

function tally(text = ''): ReactNode {
  const wide = drawingWidth(text) - 4;
  return (
    <g>
      <rect className="tally" x={-wide / 2} y={-9} width={wide} height={18} />
      <text className="tally-word" y={5}>
        {text}
      </text>
    </g>
  );
}

const DRAWN: { readonly [K in LegendKey]: (initial?: string) => ReactNode } = {
  leader: () => disc(glyph('crown', 0.55), 'is-seated'),
  claims: () => disc(glyph('crown', 0.55)),
  elected: () => disc(glyph('crown', 0.55), 'is-elected'),
  split: () => disc(glyph('crown', 0.55), 'is-seated is-split'),
  agreed: tally,
  tally,
  backs: () => (
    <g className="chip chip--backs">
      <path className="chip-box" d="M-9 -7H9V7H-9Z" />
    </g>
  ),
  asking: () => disc(glyph('hand', 0.55), 'is-asking'),
  electing: () => disc(glyph('electing', 0.65), 'is-asking'),
  waiting: () => disc(glyph('waiting')),
  keeps: () => disc(null, 'is-keeping'),
  countdown: () => ring('', 0.7),
  race: () => ring('is-racing', 0.6),
  first: () => (
    <g className="node">
      <path className="node-rays" d={flare(6.5, 0.8)} />
      <path className="node-ring is-racing" d={arc(4, TOP, 0)} />
    </g>
  ),
  votes: () => (
    <g className="votes">
      <path className="vote-yes" d="M-9 3A9 9 0 0 1 -4 -5L-2 -1A5 5 0 0 0 -5 4Z" />
      <path className="vote-no" d="M-3 -6A9 9 0 0 1 5 -5L3 -1A5 5 0 0 0 -1 -1Z" />
      <path className="vote-hatch" d="M-1 -2L2 -6M2 -1L5 -5" />
      <path className="vote-pending" d="M6 -4A9 9 0 0 1 10 4L6 4A5 5 0 0 0 4 0Z" />
    </g>
  ),
  notch: () => (
    <g className="votes">
      <path className="gauge-track" strokeWidth={3} d={arc(7, 0, 2 * Math.PI)} />
      <path className="gauge" strokeWidth={3} d={arc(7, TOP, 1)} />
      <path className="vote-notch" d={gaugeNotch(7, 2.2, 4.5)} />
    </g>
  ),
  window: () => ring('node-ring--window', 0.6),
  arc: () => ring('node-ring--arc', 0.6),
  lease: () => lease(false),
  danger: () => lease(true),
  token: (text = '7') => plate(text === '' ? '7' : text),
  spent: () => plate('7', 'is-spent'),
  swallowed: struck,
  door: () => plate('7'),
  refused: struck,
  queue: (text) => (
    <g>
      <rect className="place-disc" x={-16} y={-9} width={32} height={18} rx={9} />
      <text className="place-word" y={4.7}>
        {text}
      </text>
    </g>
  ),
  sight: () => (
    <g>
      <path className="sight" d="M-13 0H13" />
      <path className="sight-eye" d={eyeAt(0, 0)} />
    </g>
  ),
  tie: () => <path className="tie" d="M-13 0H13" />,
  ringStep: () => (
    <g>
      <path className="ring-step" d="M-13 0H8" />
      <path className="ring-head" d="M13 0L5 4V-4Z" />
    </g>
  ),
  closed: () => (
    <g>
      <path className="ring-step ring-step--closed" d="M-13 0H8" />
      <path className="ring-head" d="M13 0L5 4V-4Z" />
    </g>
  ),
  'kind.server': () => kind('server'),
  'kind.store': () => kind('store'),
  'kind.client': () => kind('client'),
  'kind.person': () => kind('person'),
  'kind.bank': () => kind('bank'),
  'kind.gateway': () => kind('gateway'),
  cut: () => <path className="stage-link stage-link--cut" d="M-13 0H-4M4 0H13M-4 -5V5M4 -5V5" />,
  writing: () => (
    <g className="node is-writing">
      <circle className="node-disc" r={8} />
    </g>
  ),
  flag: () => <path className="flag is-full" d="M-8 -6H8L4 0L8 6H-8Z" />,
  unknown: () => (
    <g>
      <path className="flag is-unknown" d="M-9 -8H11L7 0L11 8H-9Z" />
      <text className="flag-word is-unknown" x={-5} y={5}>
        ?
      </text>
    </g>
  ),
  belief: () => <path className="flag" d="M-8 -6H8L4 0L8 6H-8Z" />,
  request: (initial) => pill('request', 'ask', initial),
  grant: (initial) => pill('grant', 'yes', initial),
  refusal: (initial) => pill('refusal', 'no', initial),
  answer: (initial) => pill('answer', 'quiet', initial),
  announce: (initial) => pill('announce', 'lead', initial),
  routine: (initial) => pill('routine', 'quiet', initial),
  tick: () => <path className="tick tone-quiet" d="M-5 0H5" />,
  broken: () => <path className="stage-break stage-break--tear" d={breakPath('tear', 0)} />,
  lost: () => <path className="stage-break stage-break--loss" d={breakPath('loss', 0)} />,
  tear: () => <path className="stage-tear-edge" d="M-6 -8L-2 -3L-6 2L-2 8M2 -8L6 -3L2 2L6 8" />,
  oneWay: () => <path className="stage-link stage-link--open" d="M-9 0H9M4 -5L9 0L4 5" />,
  ground: () => <circle className="stage-ground stage-ground--0" r={8} />,
  apart: () => <circle className="stage-ground stage-ground--apart" r={8} />,
  crashed: () => disc(glyph('crashed'), 'is-down'),
  paused: () => (
    <g>
      <circle className="pause-disc" r={8} />
      <path className="pause-bars" d="M-3 -4V4M3 -4V4" />
    </g>
  ),
  held: () => sign('held'),
  fast: () => sign('fast'),
  slow: () => sign('slow'),
  wiped: () => sign('wiped'),
  diskStuck: () => sign('diskStuck'),
  altered: () => <path className="stage-link stage-link--altered" d="M-13 0H13" />,
  cells: () => (
    <g className="cell is-committed">
      <path className="cell-box" d="M-8 -8h16v16h-16z" />
      <text className="cell-term" y={4.5}>
        1
      </text>
    </g>
  ),
  pulse: () => (
    <g className="node">
      <circle className="node-pulse" r={8} opacity={0.5} />
    </g>
  ),
};

function dot(shape: MessageShape, tone: string): ReactNode {
  return <path className={`dot dot--${shape} tone-${tone}`} d={dotOutline(shape, 0, 0, 0)} />;
}

const DOTS: { readonly [K in LegendKey]?: ReactNode } = {
  request: dot('request', 'ask'),
  grant: dot('grant', 'yes'),
  refusal: dot('refusal', 'no'),
  answer: dot('answer', 'quiet'),
  announce: dot('announce', 'lead'),
  routine: dot('routine', 'lead'),
};

export interface DrawingProps {
  readonly of: LegendKey;
  readonly initial: string | undefined;
  readonly dots: boolean;
}

export function Drawing({ of, initial = '', dots }: DrawingProps): ReactNode {
  const wide = drawingWidth(initial);
  return (
    <svg width={wide} height={20} viewBox={`${-wide / 2} -10 ${wide} 20`} aria-hidden="true">
      {(dots && initial === '' ? DOTS[of] : undefined) ?? DRAWN[of](initial)}
    </svg>
  );
}
