/**
 * Exports the cluster view, leader bar, timeline or steps of a run at its playhead as SVG. The same run
 * always gives identical bytes.
 */
import { getTimelineWindow } from '../drawing/timeline/timeWindow';
import type { TimeWindow } from '../drawing/timeline/timeWindow';
import type { RunView } from '../session/types';
import { addBugLabel } from './bugLabel';
import { buildImageCaption } from './imageCaption';
import type { ComparisonSlide } from './comparisonImage';
import { drawClusterComparisonImage } from './comparisonImage';
import type { SvgDrawing, ImageExportStyle } from './svgDocument';
import { centerSvgDrawing, renderSvgDocument } from './svgDocument';
import { createExportTextFormatter } from './exportTextFormatter';
import type { StageExportOptions } from './clusterViewImage';
import {
  paintStageToSvg,
  getExportedStageHeight,
  drawStageWithLegendAndCaption,
  createStaticSceneOptions,
} from './clusterViewImage';
import { drawLeaderBarWithLegend } from './leaderBarImage';
import { selectSteps } from './steps/selectSteps';
import type { StepsRequest } from './steps/selectSteps';
import { drawSteps } from './steps/stepsImage';
import { drawTimeline } from './timelineImage';

export const EXPORTABLE_VIEWS = ['stage', 'strip', 'timeline', 'steps'] as const;
export type ExportableView = (typeof EXPORTABLE_VIEWS)[number];

export interface ImageExportOptions extends ImageExportStyle {
  readonly subject: ExportableView;
  /** Use a 16:9 layout for slides. */
  readonly wide: boolean;
  /**
   * The size that the exported diagram has in the app, in SVG units. Defaults to its size on a
   * small screen.
   */
  readonly size?: { readonly width: number; readonly height: number };
  readonly stage?: StageExportOptions;
  /** The time range of the timeline. Defaults to the election at the playhead. */
  readonly window?: TimeWindow;
  readonly steps?: StepsRequest;
}

/**
 * The pixel size of an exported slide. Slides are drawn smaller and scaled up to this size, so that
 * their text is readable in a lecture hall.
 */
export const SLIDE_SIZE_PX = { width: 1280, height: 720 } as const;
export const SLIDE_VIEWBOX_SIZE = { width: 1024, height: 576 } as const;
const LEADER_BAR_SLIDE_SIZE = { width: 720, height: 405 } as const;

const DEFAULT_SIZE = { width: 800, height: 480 } as const;
const DEFAULT_STAGE_OPTIONS: StageExportOptions = { messages: 'focus', positions: {} };

function drawView(run: RunView, options: ImageExportOptions): SvgDrawing {
  const { subject, wide, size = DEFAULT_SIZE } = options;
  const formatter = createExportTextFormatter(run);
  switch (subject) {
    case 'stage': {
      const { width, height } = SLIDE_VIEWBOX_SIZE;
      const stageSize = wide ? { width, height: getExportedStageHeight(height) } : size;
      const stage = paintStageToSvg(
        run,
        createStaticSceneOptions(formatter, stageSize, options.stage ?? DEFAULT_STAGE_OPTIONS),
      );
      return drawStageWithLegendAndCaption(
        run,
        formatter,
        buildImageCaption(run, formatter, null, {
          everyEvent: options.stage?.resting?.of === 'event',
          seenBy: options.stage?.seenBy,
        }),
        stage,
        wide ? height : null,
      );
    }
    case 'strip': {
      const drawing = drawLeaderBarWithLegend(
        run,
        formatter,
        wide ? LEADER_BAR_SLIDE_SIZE.width : size.width,
      );
      return wide
        ? centerSvgDrawing(drawing, drawing.width, LEADER_BAR_SLIDE_SIZE.height)
        : drawing;
    }
    case 'timeline': {
      const window = options.window ?? getTimelineWindow(run);
      return drawTimeline(run, formatter, wide ? SLIDE_VIEWBOX_SIZE : size, window, wide);
    }
    case 'steps':
      return drawSteps(run, formatter, selectSteps(run, options.steps ?? {}, wide), wide);
  }
}

/** Returns a standalone SVG document. */
export function renderRunSvg(run: RunView, options: ImageExportOptions): string {
  const drawing = addBugLabel(drawView(run, options), run, options.wide);
  return renderSvgDocument(
    drawing,
    options,
    options.wide ? SLIDE_SIZE_PX.width / drawing.width : 1,
  );
}

/** Draws the clusters side by side, always in the 16:9 slide layout. */
export function renderComparisonSvg(slide: ComparisonSlide, style: ImageExportStyle): string {
  return renderSvgDocument(drawClusterComparisonImage(slide, SLIDE_SIZE_PX), style);
}
