/**
 * The static layers of the leader bar: leaderless gaps, leadership periods, self-declared leaders,
 * key event markers and the time axis. The components use no hooks, so exported images share this
 * code with the page.
 */
import type { ReactNode } from 'react';
import type { Micros, Phrase } from '../../engine/protocol';
import { believersOf } from '../../scene/leader-bar/stripBeliefs';
import type { Shared } from '../../scene/leader-bar/stripTypes';
import { SIGN_PX } from '../../scene/leader-bar/stripGeometry';
import type { StripPicture } from '../../scene/leader-bar/stripTypes';
import { MarkGlyph } from './MarkGlyph';

/**
 * Vertical positions within the leader bar, in px from the top. Belief lines take two 4 px rows
 * above the band.
 */
export interface Rows {
  readonly band: number;
  readonly bandHeight: number;
  /** Vertical center of the key event markers. */
  readonly marks: number;
  /** Baseline of the axis labels. */
  readonly axis: number;
  readonly height: number;
}

export const LOW: Rows = { band: 8, bandHeight: 15, marks: 30, axis: 47, height: 48 };
export const TALL: Rows = { band: 9, bandHeight: 22, marks: 39, axis: 59, height: 60 };

/** Translation and time formatting functions for the leader bar's text. */
export interface StripWords {
  readonly t: (key: string, values?: { readonly [name: string]: string | number }) => string;
  readonly say: (phrase: Phrase) => string;
  readonly instant: (us: Micros) => string;
  readonly axis: (us: Micros) => string;
}

export interface Drawn {
  readonly picture: StripPicture;
  readonly rows: Rows;
  readonly words: StripWords;
}

interface Body extends Drawn {
  /** The playhead time. Periods that end at or before it are described in the past tense. */
  readonly atUs: Micros;
  /** The time up to which the duration of an ongoing period is measured. */
  readonly countedUs: Micros;
}

/** Renders leaderless gaps, leadership periods, rapid leader changes and belief lines. */
export function StripBody({ picture, rows, words, atUs, countedUs }: Body): ReactNode {
  const { t } = words;
  const lasted = ({ fromUs, toUs }: Pick<StripPicture['gaps'][number], 'fromUs' | 'toUs'>) =>
    words.instant((toUs ?? countedUs) - fromUs);
  // Picks the past-tense text key for a period that has ended. A leadership period that another one
  // overlaps is drawn in pieces, and no piece is in the past until the whole period is.
  const then = (toUs: number | null): string => (toUs !== null && toUs <= atUs ? 'Then' : '');
  const { band, bandHeight } = rows;
  const reignTip = ({ node, fromUs, toUs }: StripPicture['bands'][number]): string => {
    const from = words.instant(fromUs);
    return toUs === null
      ? t('strip.reignOn', { node, from })
      : t('strip.reign', { node, from, to: words.instant(toUs) });
  };
  const sharedWords = ({ nodes, outdated, said, toUs }: Omit<Shared, 'x'>): string => {
    const [node = '', ...old] = nodes.toReversed();
    if (outdated)
      return said ? t(`strip.leadsOver${then(toUs)}`, { node, old: old.join(', ') }) : node;
    return said ? t(`strip.lead${then(toUs)}`, { nodes: nodes.join(', ') }) : nodes.join(', ');
  };
  return (
    <>
      {picture.gaps.map(({ x, width, said, ...gap }) => (
        <g key={`gap ${gap.fromUs}`} data-tip={t('strip.gap', { span: lasted(gap) })}>
          <rect
            className="strip__gap"
            x={x}
            y={band}
            width={width}
            height={bandHeight}
            fill="url(#strip-hatch)"
          />
          {said && (
            <text className="strip__nobody" x={x + 6} y={band + bandHeight / 2 + 4.5}>
              {t(`strip.nobody${then(gap.toUs)}`)}
            </text>
          )}
        </g>
      ))}
      {picture.bands.map((one) => {
        const { node, attempt, x, width, row, rows: shared, tint, pattern, label, said } = one;
        const height = bandHeight / shared;
        const box = { x, y: band + row * height, width, height };
        return (
          <g key={`${node} ${attempt} ${x} ${row}`} data-tip={reignTip(one)}>
            <rect {...box} className={`strip__reign strip__reign--${tint}`} />
            {pattern > 0 && <rect {...box} fill={`url(#strip-pattern-${pattern})`} />}
            <rect {...box} className="strip__rim" />
            {label !== null && shared === 1 && (
              <text className="strip__name" x={x + 6} y={box.y + height / 2 + 4.5}>
                {said ? t(`strip.leads${then(one.toUs)}`, { node: label }) : label}
              </text>
            )}
          </g>
        );
      })}
      {picture.shared.map(({ x, ...shared }) => (
        <text
          key={`shared ${x}`}
          className="strip__nobody strip__shared"
          x={x + 8}
          y={band + bandHeight / 2 + 4.5}
        >
          {sharedWords(shared)}
        </text>
      ))}
      {picture.crowds.map(({ x, width, count }) => (
        <g key={`crowd ${x}`} data-tip={t('strip.crowd', { count })}>
          <rect className="strip__crowd" x={x} y={band} width={width} height={bandHeight} />
          <rect x={x} y={band} width={width} height={bandHeight} fill="url(#strip-pattern-crowd)" />
        </g>
      ))}
      {picture.lines.map(({ node, x, width, down, row }) => (
        <rect
          key={`line ${node} ${x}`}
          className={down ? 'strip__belief--down' : 'strip__belief'}
          x={x}
          y={row * 4}
          width={width}
          height={3}
          data-tip={t(down ? 'strip.believed' : 'strip.believes', { node })}
          {...(down && { fill: 'url(#strip-hatch)' })}
        />
      ))}
    </>
  );
}

export function Marks({ picture, rows, words }: Drawn): ReactNode {
  const { t, say } = words;
  return (
    <>
      {picture.marks.map(({ x, signs, moments: members }) => {
        const first = members.find(({ kind }) => kind === signs[0]?.kind) ?? members[0]!;
        const kinds = signs.map(({ kind, count }) =>
          t('strip.mark', { count, kind: t(`strip.${kind}`) }),
        );
        const tip = members.length === 1 ? say(first.phrase) : kinds.join(', ');
        const width = 18 + (signs.at(-1)?.dx ?? 0);
        return (
          <g key={`${x} ${first.event}`} transform={`translate(${x} ${rows.marks})`} data-tip={tip}>
            <rect x={-9} y={-7} width={width} height={15} fill="transparent" />
            {signs.map(({ kind, look, count, dx, counted }) => (
              <g key={kind}>
                <MarkGlyph look={look} x={dx} />
                {counted && (
                  <text className="strip__count" x={dx + SIGN_PX - 3} y={4.5}>
                    ×{count}
                  </text>
                )}
              </g>
            ))}
          </g>
        );
      })}
    </>
  );
}

export function Axis({ picture, rows, words }: Drawn): ReactNode {
  return (
    <>
      {picture.ticks.map(({ x, us }) => (
        <text
          key={us}
          className="strip__tick"
          x={Math.max(2, x)}
          y={rows.axis}
          textAnchor={us === 0 ? 'start' : 'middle'}
        >
          {words.axis(us)}
        </text>
      ))}
    </>
  );
}

interface BelieversProps extends Drawn {
  /** X coordinates of the end of the simulated part of the run and of the playhead, in px. */
  readonly knownX: number;
  readonly headX: number;
}

/**
 * Labels nodes that believe they lead but are not the established leader. Each label goes inside
 * the actual leader's band, after its name, if it fits.
 */
export function Believers({ picture, rows, words, knownX, headX }: BelieversProps): ReactNode {
  const middle = rows.band + rows.bandHeight / 2;
  return believersOf(picture.lines, picture.bands, knownX).map(({ node, x, endX }) => (
    <text
      key={`${node} ${x}`}
      className="strip__also"
      x={x}
      y={middle + 4.5}
      opacity={x > headX ? 0.45 : 1}
    >
      {words.t(endX <= headX ? 'strip.believesThen' : 'strip.believes', { node })}
    </text>
  ));
}
