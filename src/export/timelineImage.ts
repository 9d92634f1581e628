/**
 * Exports the timeline as an image by running its canvas painter on a context that produces
 * SVG.
 */
import { getCaptionTermLabelKey } from '../narration/rounds/electionRoundLabels';
import { KEY_EVENT_KINDS } from '../narration/key-events/keyEvent';
import { getKeyEvents } from '../narration/key-events/keyEventList';
import { TimelinePainter } from '../render/timeline/timelinePainter';
import { readTimelineColors } from '../render/timeline/timelineStyles';
import { buildTimelineScene } from '../drawing/timeline/buildTimelineScene';
import type { TimeWindow } from '../drawing/timeline/timeWindow';
import type { RunView } from '../session/types';
import { renderReactToSvgTree } from './reactToSvg';
import type { ExportTheme } from './inlineSvgStyles';
import { getThemeCssVariables } from './inlineSvgStyles';
import { SvgPath2D, SvgCanvasContext } from './svgCanvasContext';
import type { SvgDrawing } from './svgDocument';
import { drawSymbolLegend } from './symbolLegend';
import type { ExportTextFormatter } from './exportTextFormatter';
import { SvgNode, appendSvgNode } from './svgTree';

const ID = 'timeline';

const MARGIN = 24;
const LEGEND_GAP = 8;
/** Top padding that keeps the event symbols away from the edge. */
const TOP = 8;

export function drawTimeline(
  run: RunView,
  formatter: ExportTextFormatter,
  theme: ExportTheme,
  { width, height }: { readonly width: number; readonly height: number },
  window: TimeWindow,
): SvgDrawing {
  const { t, words } = formatter;
  const visibleKeyEvents = getKeyEvents(run).all.filter(
    (keyEvent) => keyEvent.us >= window.fromUs && keyEvent.us <= window.fromUs + window.spanUs,
  );
  const legend = drawSymbolLegend(
    new Set(visibleKeyEvents.map(({ kind }) => KEY_EVENT_KINDS[kind].symbol)),
    formatter,
    width - 2 * MARGIN,
  );
  const plotHeight =
    height - TOP - legend.height - LEGEND_GAP - (legend.height > 0 ? MARGIN / 2 : 0);
  const picture = buildTimelineScene(run, {
    window,
    width,
    height: plotHeight,
    axis: formatter.fineAxis,
    attempt: (attempt) => {
      const badge = getCaptionTermLabelKey(run);
      return badge === null ? '' : t('timeline.attempt', { word: words(badge), attempt });
    },
  });
  const colors = getThemeCssVariables(theme);
  const token = (name: string): string => colors[`--${name}`] ?? '';
  const shape = new SvgNode('g');
  const context = new SvgCanvasContext(
    appendSvgNode(shape, 'g', { transform: `translate(0 ${TOP})` }),
    ID,
  );
  const painter = new TimelinePainter(
    context as unknown as CanvasRenderingContext2D,
    (px) => context.tile(px) as unknown as HTMLCanvasElement,
    (d) => new SvgPath2D(d) as unknown as Path2D,
  );
  painter.paint(picture, readTimelineColors(token));
  const below = appendSvgNode(shape, 'g', {
    transform: `translate(${MARGIN} ${TOP + plotHeight + LEGEND_GAP})`,
  });
  renderReactToSvgTree(below, legend.drawn);
  return {
    shape,
    width,
    height,
    title: run.scenario.name ?? '',
    text: t('timeline.region'),
  };
}
