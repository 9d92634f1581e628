/**
 * Draws several clusters side by side in one image, for comparison. Below the clusters, bars on a
 * shared time axis show which node led when.
 */
import { LeaderBarPatterns } from '../render/leader-bar/LeaderBarPatterns';
import { TALL_LEADER_BAR_ROWS } from '../render/leader-bar/LeaderBarBody';
import { estimateTextWidth } from '../scene/fontMetrics';
import type { RunView } from '../session/types';
import { buildImageCaption, wrapBalancedLines } from './imageCaption';
import { renderReactToSvgTree } from './reactToSvg';
import type { SvgDrawing } from './svgDocument';
import { createExportTextFormatter } from './exportTextFormatter';
import type { StageExportOptions } from './clusterViewImage';
import { paintStageToSvg, createStaticSceneOptions } from './clusterViewImage';
import { drawLeaderBar, drawLeaderBarLegend } from './leaderBarImage';
import { SvgNode, appendSvgNode } from './svgTree';
import { formatTimedSentence } from '../narration/phraseFormat';

export interface ComparedRun {
  readonly name: string;
  readonly run: RunView;
  readonly stage: StageExportOptions;
}

const MARGIN = 24;
const HEAD_PX = 40;
const CAPTION_PX = 17;
const CAPTION_LINE = 22;
const CAPTION_LINES = 3;
const LEADER_BAR_GAP = 4;

function addCluster(
  parent: SvgNode,
  { name, run, stage }: ComparedRun,
  { x, width, height }: { readonly x: number; readonly width: number; readonly height: number },
): void {
  const formatter = createExportTextFormatter(run);
  const side = appendSvgNode(parent, 'g', { class: 'stage-svg', transform: `translate(${x} 0)` });
  const head = { x: MARGIN, y: 30, 'font-size': 22, 'font-weight': 700, fill: 'var(--ink)' };
  appendSvgNode(side, 'text', head, name);
  const stageHeight = height - HEAD_PX - CAPTION_LINES * CAPTION_LINE - 12;
  const { shape } = paintStageToSvg(
    run,
    createStaticSceneOptions(formatter, { width, height: stageHeight }, stage),
  );
  delete shape.attribs['viewBox'];
  shape.setAttribute('transform', `translate(0 ${HEAD_PX})`);
  side.appendChild(shape);
  const { when, text } = buildImageCaption(run, formatter, null);
  const captionLines = wrapBalancedLines(
    formatTimedSentence(when, text),
    CAPTION_PX,
    width - 2 * MARGIN,
  ).slice(0, CAPTION_LINES);
  captionLines.forEach((line, index) => {
    const y = HEAD_PX + stageHeight + (index + 1) * CAPTION_LINE;
    appendSvgNode(
      side,
      'text',
      { x: MARGIN, y, 'font-size': CAPTION_PX, fill: 'var(--ink)' },
      line,
    );
  });
}

export function drawClusterComparisonImage(
  runs: readonly ComparedRun[],
  { width, height }: { readonly width: number; readonly height: number },
): SvgDrawing {
  const [first] = runs;
  if (first === undefined) throw new Error('there is nothing to compare');
  const formatter = createExportTextFormatter(first.run);
  const shape = new SvgNode('g');
  const namesPx = 16 + Math.max(...runs.map(({ name }) => estimateTextWidth(name, 15, true)));
  const leaderBarPx = width - 2 * MARGIN - namesPx;
  const spanUs = Math.max(1, ...runs.map(({ run }) => run.frontier.us));
  const leaderBars = runs.map(({ run }, index) =>
    drawLeaderBar(run, createExportTextFormatter(run), leaderBarPx, spanUs, `strip${index}`),
  );
  const legend = drawLeaderBarLegend(leaderBars, formatter, width - 2 * MARGIN);
  const rowPx = TALL_LEADER_BAR_ROWS.height + LEADER_BAR_GAP;
  const footerPx = runs.length * rowPx + legend.height + MARGIN;
  const sidePx = width / runs.length;
  runs.forEach((one, index) => {
    addCluster(shape, one, { x: index * sidePx, width: sidePx, height: height - footerPx });
  });
  renderReactToSvgTree(
    shape,
    <g transform={`translate(${MARGIN} ${height - footerPx})`}>
      <LeaderBarPatterns />
      {runs.map(({ name }, index) => (
        <g key={name} transform={`translate(0 ${index * rowPx})`}>
          <text y={TALL_LEADER_BAR_ROWS.band + 16} fontSize={15} fontWeight={700} fill="var(--ink)">
            {name}
          </text>
          <g transform={`translate(${namesPx} 0)`}>{leaderBars[index]?.drawn}</g>
        </g>
      ))}
      <g transform={`translate(0 ${runs.length * rowPx})`}>{legend.drawn}</g>
    </g>,
  );
  const names = runs.map(({ name }) => name).join(', ');
  return { shape, width, height, title: names, text: formatter.t('strip.label') };
}
