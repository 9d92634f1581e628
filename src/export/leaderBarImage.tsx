/** Exports the leader bar, which shows who led when, as an image with a legend. */
import type { ReactNode } from 'react';
import type { Micros } from '../engine/protocol';
import { LeaderBarPatterns } from '../render/leader-bar/LeaderBarPatterns';
import {
  LeaderBarTimeAxis,
  LeaderBarTrack,
  SelfDeclaredLeaderLabels,
  LeaderBarEventMarkers,
  LeaderBarBody,
  LeaderBarBandLabels,
  TALL_LEADER_BAR_ROWS,
} from '../render/leader-bar/LeaderBarBody';
import { getKeyEventMarkers } from '../scene/leader-bar/keyEventMarkers';
import { isSplitBrain } from '../narration/leaderConflictCaptions';
import { buildLeaderBarLayout } from '../scene/leader-bar/leaderBarLayout';
import type { LeaderBarLayout } from '../scene/leader-bar/leaderBarTypes';
import { getRunMetricsEndUs } from '../session/runEndReasonAndTime';
import type { RunView } from '../session/types';
import { renderReactToSvgTree } from './reactToSvg';
import type { SvgDrawing } from './svgDocument';
import type { SymbolLegend } from './symbolLegend';
import { drawSymbolLegend } from './symbolLegend';
import type { ExportTextFormatter } from './exportTextFormatter';
import { SvgNode } from './svgTree';
import { ROUND_US, hasRounds } from '../narration/rounds';

const MARGIN = 24;
const LEGEND_GAP = 12;

/**
 * Builds the legend entries for leaderless periods and for nodes that only believe they lead. The
 * leader bar does not label these itself.
 */
function buildExtraLegendEntries(
  { gaps, lines }: Pick<LeaderBarLayout, 'gaps' | 'lines'>,
  { t }: ExportTextFormatter,
) {
  const gap = <rect className="strip__gap" x={0} y={-6} width={13} height={12} />;
  const line = <rect className="strip__belief" x={0} y={-2} width={13} height={3} />;
  return [
    ...(gaps.length > 0 ? [{ name: 'gap', drawn: gap, text: t('stripKey.gap') }] : []),
    ...(lines.length > 0 ? [{ name: 'line', drawn: line, text: t('stripKey.believes') }] : []),
  ];
}

interface DrawnLeaderBar {
  readonly drawn: ReactNode;
  readonly picture: LeaderBarLayout;
}

/**
 * Draws the leader bar, which shows who led when. `name` makes the SVG element IDs unique when one
 * image has several bars.
 */
export function drawLeaderBar(
  run: RunView,
  formatter: ExportTextFormatter,
  width: number,
  spanUs: Micros,
  name = 'strip',
): DrawnLeaderBar {
  const picture = buildLeaderBarLayout({
    leadershipPeriods: run.leadershipPeriods,
    selfBeliefs: run.selfBeliefs,
    canBothLead: (leadershipPeriods) => isSplitBrain(run, leadershipPeriods),
    moments: getKeyEventMarkers(run),
    spanUs,
    frontierUs: run.frontier.us,
    widthPx: width,
    hasRounds: hasRounds(run),
    nodes: run.world.candidates,
  });
  const all = { picture, rows: TALL_LEADER_BAR_ROWS, words: formatter };
  const x = (us: number): number => (Math.min(us, spanUs) / spanUs) * width;
  const headX = x(run.playhead.us);
  const foot = all.rows.band + all.rows.bandHeight + 1;
  const drawn = (
    <g className="strip">
      <clipPath id={`${name}-known`}>
        <rect x={0} y={0} width={x(run.frontier.us)} height={TALL_LEADER_BAR_ROWS.height} />
      </clipPath>
      <LeaderBarTrack rows={all.rows} width={width} />
      <g clipPath={`url(#${name}-known)`}>
        <LeaderBarBody {...all} countedUs={getRunMetricsEndUs(run)} />
      </g>
      <rect className="strip__pale" x={headX} y={0} width={width - headX} height={foot} />
      <g clipPath={`url(#${name}-known)`}>
        <LeaderBarBandLabels {...all} atUs={run.playhead.us} />
      </g>
      <LeaderBarEventMarkers {...all} atUs={run.playhead.us} />
      <LeaderBarTimeAxis {...all} />
      <SelfDeclaredLeaderLabels {...all} knownX={x(run.frontier.us)} headX={headX} />
      <g className="strip__head" transform={`translate(${headX} 0)`}>
        <line x1={0} x2={0} y1={all.rows.band - 2} y2={foot} />
      </g>
    </g>
  );
  return { drawn, picture };
}

/** Draws one legend for the symbols of all the given leader bars. */
export function drawLeaderBarLegend(
  leaderBars: readonly DrawnLeaderBar[],
  formatter: ExportTextFormatter,
  width: number,
): SymbolLegend {
  const marks = leaderBars.flatMap(({ picture }) => picture.marks);
  const seen = new Set(marks.flatMap(({ signs }) => signs.map(({ kind }) => kind)));
  const gaps = leaderBars.flatMap(({ picture }) => picture.gaps);
  const lines = leaderBars.flatMap(({ picture }) => picture.lines);
  return drawSymbolLegend(
    seen,
    formatter,
    width,
    buildExtraLegendEntries({ gaps, lines }, formatter),
  );
}

/**
 * Draws the leader bar and its legend for export. The bar ends where the simulation has stopped,
 * because an image needs no space for future events.
 */
export function drawLeaderBarWithLegend(
  run: RunView,
  formatter: ExportTextFormatter,
  widthPx: number,
): SvgDrawing {
  const width = widthPx - 2 * MARGIN;
  // Under textbook timing, the idle time after the last event would dwarf the election.
  const endUs =
    hasRounds(run) && run.ended?.reason === 'quiet' ? run.ended.us + ROUND_US : run.frontier.us;
  const leaderBar = drawLeaderBar(run, formatter, width, Math.max(1, endUs));
  const legend = drawLeaderBarLegend([leaderBar], formatter, width);
  const shape = new SvgNode('g');
  renderReactToSvgTree(
    shape,
    <g transform={`translate(${MARGIN} ${MARGIN})`}>
      <LeaderBarPatterns />
      {leaderBar.drawn}
      <g transform={`translate(0 ${TALL_LEADER_BAR_ROWS.height + LEGEND_GAP})`}>{legend.drawn}</g>
    </g>,
  );
  return {
    shape,
    width: widthPx,
    height: 2 * MARGIN + TALL_LEADER_BAR_ROWS.height + LEGEND_GAP + legend.height,
    title: run.scenario.name ?? '',
    text: formatter.t('strip.label'),
  };
}
