/** Exports the leader bar, which shows who led when, as an image with a legend. */
import type { ReactNode } from 'react';
import type { Micros } from '../engine/protocol';
import { Patterns } from '../render/leader-bar/Patterns';
import { Axis, Believers, Marks, StripBody, TALL } from '../render/leader-bar/StripBody';
import { moments } from '../scene/leader-bar/moments';
import { canBothLead } from '../narration/rivals';
import { stripPicture } from '../scene/leader-bar/stripGeometry';
import type { StripPicture } from '../scene/leader-bar/stripTypes';
import { countedUsOf } from '../session/runEnd';
import type { RunView } from '../session/types';
import { drawInto } from './fromReact';
import type { Drawing } from './sheet';
import type { SignKey } from './signKey';
import { signKey } from './signKey';
import type { Speech } from './speech';
import { Shape } from './tree';

const MARGIN = 24;
const KEY_GAP = 12;

/** Legend entries for the unlabeled parts: leaderless gaps and self-belief lines. */
function othersOf({ gaps, lines }: Pick<StripPicture, 'gaps' | 'lines'>, { t }: Speech) {
  const gap = (
    <rect className="strip__gap" x={0} y={-6} width={13} height={12} fill="url(#strip-hatch)" />
  );
  const line = <rect className="strip__belief" x={0} y={-2} width={13} height={3} />;
  return [
    ...(gaps.length > 0 ? [{ name: 'gap', drawn: gap, text: t('stripKey.gap') }] : []),
    ...(lines.length > 0 ? [{ name: 'line', drawn: line, text: t('stripKey.believes') }] : []),
  ];
}

interface Strip {
  readonly drawn: ReactNode;
  readonly picture: StripPicture;
}

/**
 * Draws the leader bar at the origin. `name` keeps its element IDs distinct from those of other
 * bars in the same image.
 */
export function strip(
  run: RunView,
  speech: Speech,
  width: number,
  spanUs: Micros,
  name = 'strip',
): Strip {
  const picture = stripPicture({
    reigns: run.reigns,
    selfBeliefs: run.selfBeliefs,
    facts: run.facts,
    canBothLead: (reigns) => canBothLead(run, reigns),
    moments: moments(run),
    spanUs,
    frontierUs: run.frontier.us,
    widthPx: width,
    nodes: run.world.candidates,
  });
  const all = { picture, rows: TALL, words: speech };
  const x = (us: number): number => (Math.min(us, spanUs) / spanUs) * width;
  const headX = x(run.playhead.us);
  const baseY = TALL.band + TALL.bandHeight - 0.5;
  const foot = TALL.marks + 8;
  const drawn = (
    <g className="strip">
      <clipPath id={`${name}-known`}>
        <rect x={0} y={0} width={x(run.frontier.us)} height={TALL.height} />
      </clipPath>
      <line className="strip__base" x1={0} x2={width} y1={baseY} y2={baseY} />
      <g clipPath={`url(#${name}-known)`}>
        <StripBody {...all} atUs={run.playhead.us} countedUs={countedUsOf(run)} />
      </g>
      <Marks {...all} />
      <rect className="strip__pale" x={headX} y={0} width={width - headX} height={foot} />
      <Axis {...all} />
      <Believers {...all} knownX={x(run.frontier.us)} headX={headX} />
      <g className="strip__head" transform={`translate(${headX} 0)`}>
        <line x1={0} x2={0} y1={3} y2={foot} />
        <circle cx={0} cy={4} r={4} />
      </g>
    </g>
  );
  return { drawn, picture };
}

/** Draws one legend for the symbols of all the given leader bars. */
export function stripKey(strips: readonly Strip[], speech: Speech, width: number): SignKey {
  const marks = strips.flatMap(({ picture }) => picture.marks);
  const seen = new Set(marks.flatMap(({ signs }) => signs.map(({ kind }) => kind)));
  const gaps = strips.flatMap(({ picture }) => picture.gaps);
  const lines = strips.flatMap(({ picture }) => picture.lines);
  return signKey(seen, speech, width, othersOf({ gaps, lines }, speech));
}

/**
 * Spans only the simulated part of the run. Unlike the app, an image needs no space for future
 * events.
 */
export function stripDrawing(run: RunView, speech: Speech, widthPx: number): Drawing {
  const width = widthPx - 2 * MARGIN;
  const one = strip(run, speech, width, Math.max(1, run.frontier.us));
  const key = stripKey([one], speech, width);
  const shape = new Shape('g');
  drawInto(
    shape,
    <g transform={`translate(${MARGIN} ${MARGIN})`}>
      <Patterns />
      {one.drawn}
      <g transform={`translate(0 ${TALL.height + KEY_GAP})`}>{key.drawn}</g>
    </g>,
  );
  return {
    shape,
    width: widthPx,
    height: 2 * MARGIN + TALL.height + KEY_GAP + key.height,
    title: run.scenario.name ?? '',
    text: speech.t('strip.label'),
  };
}
