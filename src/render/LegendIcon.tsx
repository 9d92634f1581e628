/**
 * Icons for the legend, which are miniature versions of the symbols in the cluster view. These
 * components use no React hooks.
 */
import type { ReactNode } from 'react';
import type { NodeKindGlyph, MessageShape } from '../engine/protocol';
import type { LegendKey } from '../scene/legendSymbolIds';
import { TALLY_EXAMPLE, formatBelievedLeader } from '../scene/formatNodeLabelTexts';
import { buildMessageDotPath } from './messageDotPaths';
import {
  NODE_KIND_ICON_PATHS,
  buildBelievedLeaderArrowPath,
  buildQuorumNotchPath,
} from './nodeIconPaths';
import {
  ROLE_ICON_PATHS,
  STATUS_ICON_PATHS,
  buildArcPath,
  buildMessageDropPath,
} from './stageSvgPaths';
import { buildLegendPillPath, buildPillIconPath } from './messagePillPaths';
import { buildEyeIconPath } from './connectionPainter';

const TOP_ANGLE = -Math.PI / 2;

/** Width of a legend icon that has no label, in px. */
const ICON_WIDTH = 28;
const LABELED_ICON_WIDTH = 36;
const NO_LEADER_TEXT = formatBelievedLeader({ leader: null }, true);

export function getLegendIconWidth(key: LegendKey, initial = ''): number {
  if (key === 'tally' || key === 'agreed') return 6.5 * TALLY_EXAMPLE.length + 5;
  if (key === 'unknown') return getLegendIconWidth('belief', NO_LEADER_TEXT);
  if (key === 'belief' || key === 'different') return Math.max(ICON_WIDTH, 8 * initial.length + 12);
  if (key === 'queue') return LABELED_ICON_WIDTH;
  return initial === '' ? ICON_WIDTH : Math.max(LABELED_ICON_WIDTH, 9 * initial.length + 20);
}

function renderPill(shape: MessageShape, tone: string, initial = ''): ReactNode {
  const plain = initial === '';
  return (
    <g className={`pill pill--${shape} tone-${tone}`}>
      <path
        className="pill-outline"
        d={
          plain
            ? buildLegendPillPath(shape, 26, 14)
            : buildLegendPillPath(shape, getLegendIconWidth(shape, initial) - 2, 18)
        }
      />
      {plain ? (
        <path
          className="pill-sign"
          transform="translate(-3 0) scale(0.8)"
          d={buildPillIconPath(shape, 24)}
        />
      ) : (
        <text className="pill-word pill-word--key" x={-4.5} y={4.5}>
          {initial}
        </text>
      )}
    </g>
  );
}

function renderDisc(inside: ReactNode, name = ''): ReactNode {
  return (
    <g className={`node ${name}`}>
      <circle className="node-disc" r={8} />
      {inside}
    </g>
  );
}

function renderRing(name: string, fraction: number): ReactNode {
  return (
    <g className="node">
      <circle className="node-track" r={7} />
      <path
        className={`node-ring ${name}`}
        d={buildArcPath(7, TOP_ANGLE, TOP_ANGLE + 2 * Math.PI * fraction)}
      />
    </g>
  );
}

function renderGlyph(
  name: 'crown' | 'hand' | 'electing' | 'waiting' | 'crashed',
  scale = 0.5,
): ReactNode {
  return (
    <path
      className={`node-glyph glyph-${name}`}
      transform={`scale(${scale})`}
      d={ROLE_ICON_PATHS[name]}
    />
  );
}

function renderNodeKind(what: NodeKindGlyph): ReactNode {
  return renderDisc(
    <path
      className="node-glyph glyph-kind"
      transform="scale(0.45)"
      d={NODE_KIND_ICON_PATHS[what]}
    />,
  );
}

function renderLease(danger: boolean): ReactNode {
  return (
    <g className="node">
      <circle className="node-track" r={8} />
      <path className="node-ring node-ring--service" d={buildArcPath(8, TOP_ANGLE, 2)} />
      <path
        className="node-ring node-ring--holder"
        d={buildArcPath(4.5, TOP_ANGLE, danger ? 3.6 : 1.4)}
      />
      {danger && <path className="node-ring node-ring--danger" d={buildArcPath(4.5, 2, 3.6)} />}
    </g>
  );
}

/** Longer text does not fit in an icon's disc and is drawn without the disc. */
const MAX_CHARS_IN_DISC = 1;

function renderPlate(text: string, className = ''): ReactNode {
  const word = (
    <text className={`node-plate ${className}`} y={4}>
      {text}
    </text>
  );
  return text.length <= MAX_CHARS_IN_DISC ? renderDisc(word) : word;
}

function renderStruckChip(): ReactNode {
  return (
    <g className="chip">
      <path className="chip-box" d="M-8 -7H8V7H-8Z" />
      <path className="chip-strike" d="M-7 5L7 -6" />
    </g>
  );
}

function renderStatusSymbol(what: keyof typeof STATUS_ICON_PATHS): ReactNode {
  return (
    <g>
      <circle className="sign-disc" r={9} />
      <path className={`sign sign--${what}`} d={STATUS_ICON_PATHS[what]} />
    </g>
  );
}

function renderTally(): ReactNode {
  const width = getLegendIconWidth('tally') - 2;
  return (
    <g>
      <rect className="tally" x={-width / 2} y={-9} width={width} height={18} />
      <text className="tally-word" y={4.5}>
        {TALLY_EXAMPLE}
      </text>
    </g>
  );
}

function renderBelief(text: string, className = ''): ReactNode {
  const left = 0.5 - getLegendIconWidth('belief', text) / 2;
  return (
    <g>
      <path className="belief-arrow" d={buildBelievedLeaderArrowPath(left, 0)} />
      <text className={`belief-word ${className}`} x={left + 12} y={4.5}>
        {text}
      </text>
    </g>
  );
}

const ICON_RENDERERS: { readonly [K in LegendKey]: (initial?: string) => ReactNode } = {
  leader: () => renderDisc(renderGlyph('crown', 0.55), 'is-seated'),
  claims: () => renderDisc(renderGlyph('crown', 0.55)),
  elected: () => renderDisc(renderGlyph('crown', 0.55), 'is-elected'),
  split: () => renderDisc(renderGlyph('crown', 0.55), 'is-seated is-split'),
  agreed: renderTally,
  tally: renderTally,
  backs: () => (
    <g className="chip chip--backs">
      <path className="chip-box" d="M-9 -7H9V7H-9Z" />
    </g>
  ),
  asking: () => renderDisc(renderGlyph('hand', 0.55), 'is-asking'),
  electing: () => renderDisc(renderGlyph('electing', 0.65), 'is-asking'),
  waiting: () => renderDisc(renderGlyph('waiting')),
  keeps: () => renderDisc(null, 'is-keeping'),
  countdown: () => renderRing('', 0.7),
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
      <path className="gauge-track" strokeWidth={3} d={buildArcPath(7, 0, 2 * Math.PI)} />
      <path className="gauge" strokeWidth={3} d={buildArcPath(7, TOP_ANGLE, 1)} />
      <path className="vote-notch" d={buildQuorumNotchPath(7, 2.2, 4.5)} />
    </g>
  ),
  window: () => renderRing('node-ring--window', 0.6),
  arc: () => renderRing('node-ring--arc', 0.6),
  lease: () => renderLease(false),
  danger: () => renderLease(true),
  token: (text) => renderPlate(text || '7'),
  spent: () => renderPlate('7', 'is-spent'),
  swallowed: renderStruckChip,
  door: () => renderPlate('7'),
  refused: renderStruckChip,
  queue: () => (
    <g>
      <rect className="place-disc" x={-16} y={-9} width={32} height={18} rx={9} />
      <text className="place-word" y={4.7}>
        2nd
      </text>
    </g>
  ),
  sight: () => (
    <g>
      <path className="sight" d="M-13 0H13" />
      <path className="sight-eye" d={buildEyeIconPath(0, 0)} />
    </g>
  ),
  tie: () => <path className="tie" d="M-13 0H13" />,
  parent: () => <path className="tree-edge" d="M-13 0H11L4 3.5V-3.5L11 0" />,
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
  'kind.server': () => renderNodeKind('server'),
  'kind.store': () => renderNodeKind('store'),
  'kind.client': () => renderNodeKind('client'),
  'kind.person': () => renderNodeKind('person'),
  'kind.bank': () => renderNodeKind('bank'),
  'kind.gateway': () => renderNodeKind('gateway'),
  cut: () => <path className="stage-link stage-link--cut" d="M-13 0H-4M4 0H13M-4 -5V5M4 -5V5" />,
  writing: () => (
    <g className="node is-writing">
      <circle className="node-disc" r={8} />
    </g>
  ),
  different: (leader = '') => renderBelief(leader, 'is-different'),
  unknown: () => renderBelief(NO_LEADER_TEXT),
  belief: (leader = '') => renderBelief(leader),
  request: (initial) => renderPill('request', 'ask', initial),
  grant: (initial) => renderPill('grant', 'yes', initial),
  refusal: (initial) => renderPill('refusal', 'no', initial),
  answer: (initial) => renderPill('answer', 'quiet', initial),
  announce: (initial) => renderPill('announce', 'lead', initial),
  routine: (initial) => renderPill('routine', 'quiet', initial),
  tick: () => <path className="tick tone-quiet" d="M-5 0H5" />,
  broken: () => (
    <path className="stage-break stage-break--tear" d={buildMessageDropPath('tear', 0)} />
  ),
  lost: () => (
    <path className="stage-break stage-break--loss" d={buildMessageDropPath('loss', 0)} />
  ),
  tear: () => <path className="stage-tear-edge" d="M-6 -8L-2 -3L-6 2L-2 8M2 -8L6 -3L2 2L6 8" />,
  oneWay: () => <path className="stage-link stage-link--open" d="M-9 0H9M4 -5L9 0L4 5" />,
  ground: () => <circle className="stage-ground stage-ground--0" r={8} />,
  apart: () => <circle className="stage-ground stage-ground--apart" r={8} />,
  crashed: () => renderDisc(renderGlyph('crashed'), 'is-down'),
  paused: () => (
    <g>
      <circle className="pause-disc" r={8} />
      <path className="pause-bars" d="M-3 -4V4M3 -4V4" />
    </g>
  ),
  held: () => renderStatusSymbol('held'),
  fast: () => renderStatusSymbol('fast'),
  slow: () => renderStatusSymbol('slow'),
  wiped: () => renderStatusSymbol('wiped'),
  diskStuck: () => renderStatusSymbol('diskStuck'),
  altered: () => <path className="stage-link stage-link--altered" d="M-13 0H13" />,
  cells: () => (
    <g className="cell is-committed">
      <path className="cell-box" d="M-8 -8h16v16h-16z" />
      <text className="cell-term" y={4.5}>
        1
      </text>
    </g>
  ),
};

function renderDot(shape: MessageShape, tone: string): ReactNode {
  return (
    <path className={`dot dot--${shape} tone-${tone}`} d={buildMessageDotPath(shape, 0, 0, 0)} />
  );
}

const DOT_ICONS: { readonly [K in LegendKey]?: ReactNode } = {
  request: renderDot('request', 'ask'),
  grant: renderDot('grant', 'yes'),
  refusal: renderDot('refusal', 'no'),
  answer: renderDot('answer', 'quiet'),
  announce: renderDot('announce', 'lead'),
  routine: renderDot('routine', 'lead'),
};

export interface LegendIconProps {
  readonly of: LegendKey;
  readonly initial: string | undefined;
  readonly dots: boolean;
}

export function LegendIcon({ of, initial = '', dots }: LegendIconProps): ReactNode {
  const width = getLegendIconWidth(of, initial);
  return (
    <svg
      className="legend-icon"
      width={width}
      height={20}
      viewBox={`${-width / 2} -10 ${width} 20`}
      aria-hidden="true"
    >
      {(dots && initial === '' ? DOT_ICONS[of] : undefined) ?? ICON_RENDERERS[of](initial)}
    </svg>
  );
}
