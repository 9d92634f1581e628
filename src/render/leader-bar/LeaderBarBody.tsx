/**
 * React components for the static parts of the leader bar, which shows who led when. They use no
 * hooks, so that image export can reuse them.
 */
import type { ReactNode } from 'react';
import type { Micros } from '../../engine/protocol';
import { estimateTextWidth } from '../../drawing/fontMetrics';
import { MARKER_ICON_WIDTH_PX, getMarkerLabelKey } from '../../drawing/leader-bar/leaderBarLayout';
import type { LeaderBarLayout } from '../../drawing/leader-bar/leaderBarTypes';
import { KeyEventIcon } from './KeyEventIcon';
import type { LeaderBarFormatters } from './StatusBar';
import { StatusBar } from './StatusBar';

/** Vertical positions within the leader bar, in px from the top. */
export interface LeaderBarRowLayout {
  readonly band: number;
  readonly bandHeight: number;
  /** Vertical center of the key event markers. */
  readonly marks: number;
  /** Baseline of the axis labels. */
  readonly axis: number;
  readonly height: number;
  /** A compact bar has no time axis, and only the leader's name in a band. */
  readonly isCompact?: true;
}

export const COMPACT_LEADER_BAR_ROWS: LeaderBarRowLayout = {
  band: 20,
  bandHeight: 22,
  marks: 6,
  axis: 48,
  height: 48,
  isCompact: true,
};
export const TALL_LEADER_BAR_ROWS: LeaderBarRowLayout = {
  band: 22,
  bandHeight: 22,
  marks: 7,
  axis: 59,
  height: 60,
};

export interface LeaderBarLayerProps {
  readonly picture: LeaderBarLayout;
  readonly rows: LeaderBarRowLayout;
  readonly words: LeaderBarFormatters;
}

interface TimedLayerProps extends LeaderBarLayerProps {
  readonly atUs: Micros;
}

export function LeaderBarBody({ picture, rows, words }: LeaderBarLayerProps): ReactNode {
  return (
    <StatusBar
      bar={picture.bar}
      y={rows.band}
      height={rows.bandHeight}
      words={words}
      isBrief={rows.isCompact === true}
    />
  );
}

/** The line that stands for the time after the playhead. */
export function LeaderBarTrack({
  rows,
  width,
}: {
  readonly rows: LeaderBarRowLayout;
  readonly width: number;
}): ReactNode {
  const y = rows.band + rows.bandHeight / 2;
  return <line className="strip__base" x1={0} x2={width} y1={y} y2={y} />;
}

const MARKER_LABEL_FONT_PX = 13;

/**
 * Renders the key event markers. Future events are dimmed. Past events get a label if all of it fits
 * before the next marker.
 */
export function LeaderBarEventMarkers({ picture, rows, words, atUs }: TimedLayerProps): ReactNode {
  const { t, say } = words;
  return (
    <>
      {picture.marks.map(({ x, signs, labelSpace, moments: members }) => {
        const first = members.find(({ kind }) => kind === signs[0]?.kind) ?? members[0]!;
        const kinds = signs.map(({ kind, count }) =>
          t('strip.mark', { count, kind: t(`strip.${kind}`) }),
        );
        const tip = members.length === 1 ? say(first.phrase) : kinds.join(', ');
        const past = members.filter(({ us }) => us <= atUs);
        const label = signs
          .flatMap(({ kind }) => getMarkerLabelKey(kind, past) ?? [])
          .map((key) => t(`strip.label.${key}`))
          .join(', ');
        const hasLabel =
          label !== '' && estimateTextWidth(label, MARKER_LABEL_FONT_PX) <= labelSpace.width;
        const width = 18 + (signs.at(-1)?.dx ?? 0);
        return (
          <g key={`${x} ${first.event}`} transform={`translate(${x} ${rows.marks})`} data-tip={tip}>
            <rect x={-9} y={-7} width={width} height={15} fill="transparent" />
            {signs.map(({ kind, look, count, dx, counted }) => (
              <g key={kind} opacity={past.some((marker) => marker.kind === kind) ? 1 : 0.45}>
                <KeyEventIcon look={look} x={dx} />
                {counted && (
                  <text className="strip__count" x={dx + MARKER_ICON_WIDTH_PX - 3} y={4.5}>
                    ×{count}
                  </text>
                )}
              </g>
            ))}
            {hasLabel && (
              <text className="strip__marker-label" x={labelSpace.dx} y={4.5}>
                {label}
              </text>
            )}
          </g>
        );
      })}
    </>
  );
}

interface TimeAxisProps {
  readonly isCovered?: (x: number) => boolean;
  readonly ticks: LeaderBarLayout['ticks'];
  readonly y: number;
  readonly words: LeaderBarFormatters;
}

export function LeaderBarTimeAxis({ ticks, y, words, isCovered }: TimeAxisProps): ReactNode {
  const shown = ticks.filter(({ x }) => !isCovered?.(x));
  return shown.map(({ x, us }) => (
    <text
      key={us}
      className="strip__tick"
      x={Math.max(2, x)}
      y={y}
      textAnchor={us === 0 ? 'start' : 'middle'}
    >
      {words.axis(us, ticks.at(-1)?.us ?? us)}
    </text>
  ));
}
