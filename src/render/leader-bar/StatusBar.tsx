/** Draws one cluster's status over time. It uses no hooks, so that image export can reuse it. */
import type { ReactNode } from 'react';
import type { Micros, TranslatablePhrase } from '../../engine/protocol';
import { formatFullList } from '../../lib/formatNameList';
import { estimateTextWidth } from '../../drawing/fontMetrics';
import type { BarSegment, StatusBarLayout } from '../../drawing/leader-bar/statusBarLayout';

export const BAND_RADIUS = 4;
const PADDING = 8;
const ICON_PX = 22;

/** Translation and time formatting functions for the leader bar's text. */
export interface LeaderBarFormatters {
  readonly t: (key: string, values?: { readonly [name: string]: string | number }) => string;
  readonly say: (phrase: TranslatablePhrase) => string;
  readonly instant: (us: Micros) => string;
  readonly duration: (us: Micros) => string;
  readonly axis: (us: Micros, lastUs: Micros) => string;
}

interface Props {
  readonly bar: StatusBarLayout;
  readonly y: number;
  readonly height: number;
  readonly words: LeaderBarFormatters;
  readonly fontPx?: number;
  /** Labels only name the nodes, or say “Outage”. */
  readonly isBrief?: boolean;
}

const SEGMENT_CLASSES = {
  leader: 'strip__period',
  outage: 'strip__gap',
  conflict: 'strip__conflict',
};
const LABEL_CLASSES = {
  leader: 'strip__name',
  outage: 'strip__nobody',
  conflict: 'strip__name strip__name--conflict',
};

const WARNING_PATH = 'M0 -7 8 7H-8Z M0 -2V2 M0 4.5V4.6';
const HOURGLASS_PATH = 'M-4 -6H4L-4 6H4Z';
const HOURGLASS_PX = 12;

export function StatusBar({
  bar,
  y,
  height,
  words,
  fontPx = 14,
  isBrief = false,
}: Props): ReactNode {
  const { t, instant, duration } = words;
  const describe = ({ kind, nodes }: BarSegment): string =>
    t(`strip.status.${kind === 'leader' ? bar.leaderWord : kind}`, {
      nodes: formatFullList(nodes),
      context: bar.leaderWord,
    });
  const getTip = (segment: BarSegment): string => {
    const { fromUs, toUs } = segment;
    const values = { status: describe(segment), from: instant(fromUs) };
    return toUs === null
      ? t('strip.since', values)
      : t('strip.during', { ...values, to: instant(toUs), span: duration(toUs - fromUs) });
  };
  const measure = (text: string): number => estimateTextWidth(text, fontPx, true) + 2 * PADDING;
  // A label that the playhead's marker would cross starts after it.
  const getLabelX = ({ x }: BarSegment, label: string): number =>
    bar.headX < x + measure(label) - PADDING ? Math.max(x, bar.headX) : x;
  const getLabelEnd = (segment: BarSegment, label: string): number =>
    getLabelX(segment, label) + measure(label);
  const getLabel = (segment: BarSegment): string => {
    const brief = segment.kind === 'outage' ? t('strip.none') : formatFullList(segment.nodes);
    const status = describe(segment);
    // A new leader's band is too short for a label, so the outage before it must not read as the present.
    const full =
      segment.kind === 'outage' && segment.toUs !== null
        ? t('strip.until', { status, to: instant(segment.toUs) })
        : status;
    const labels = isBrief ? [brief] : [full, brief];
    const end = segment.x + segment.shownWidth;
    return labels.find((label) => getLabelEnd(segment, label) - PADDING <= end) ?? '';
  };
  const middle = y + height / 2;
  const text = { y: middle + 0.34 * fontPx, fontSize: fontPx };
  const renderStale = (stale: BarSegment): ReactNode => {
    const label = t('strip.staleNote', {
      nodes: formatFullList(stale.nodes),
      count: stale.nodes.length,
    });
    const under = bar.segments.findLast(({ kind, x }) => kind === stale.kind && x <= stale.x);
    const x = Math.max(stale.x, under ? getLabelEnd(under, getLabel(under)) : 0);
    const lineY = y + height - 2;
    return (
      <g key={stale.x} className={`strip__stale strip__stale--${stale.kind}`}>
        <line x1={stale.x} x2={stale.x + stale.width} y1={lineY} y2={lineY} />
        {x + estimateTextWidth(label, fontPx, false) <= stale.x + stale.shownWidth && (
          <text x={x} {...text}>
            {label}
          </text>
        )}
      </g>
    );
  };
  return (
    <>
      {bar.segments.map((segment) => (
        <rect
          key={segment.fromUs}
          className={SEGMENT_CLASSES[segment.kind]}
          {...{ x: segment.x, y, width: segment.width, height, rx: BAND_RADIUS }}
          data-tip={getTip(segment)}
        />
      ))}
      {bar.strips.map((strip) => (
        <rect
          key={strip.fromUs}
          className={SEGMENT_CLASSES[strip.kind]}
          {...{ x: strip.x, y: y + height - 3, width: strip.width, height: 3 }}
          data-tip={getTip(strip)}
        />
      ))}
      {bar.crowds.map(({ x, width, count }) => (
        <g key={x} data-tip={t('strip.crowd', { count })}>
          <rect className="strip__crowd" {...{ x, y, width, height }} />
          <rect {...{ x, y, width, height }} fill="url(#strip-pattern-crowd)" />
        </g>
      ))}
      <g pointerEvents="none">
        {bar.segments.map((segment) => {
          const { kind, x, shownWidth, fromUs } = segment;
          const label = getLabel(segment);
          if (kind === 'outage' && label === '' && shownWidth >= HOURGLASS_PX) {
            const transform = `translate(${x + shownWidth / 2} ${middle})`;
            return (
              <path key={fromUs} className="strip__wait" d={HOURGLASS_PATH} transform={transform} />
            );
          }
          const hasIcon =
            kind === 'conflict' && x + shownWidth >= getLabelEnd(segment, label) + ICON_PX;
          return (
            label !== '' && (
              <g key={fromUs}>
                <text
                  className={LABEL_CLASSES[kind]}
                  x={getLabelX(segment, label) + PADDING}
                  {...text}
                >
                  {label}
                </text>
                {hasIcon && (
                  <path
                    className="strip__warning"
                    d={WARNING_PATH}
                    transform={`translate(${getLabelEnd(segment, label) + 6} ${middle})`}
                  />
                )}
              </g>
            )
          );
        })}
        {bar.stale.map(renderStale)}
      </g>
    </>
  );
}
