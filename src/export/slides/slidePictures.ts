/** Draws the pictures of a slide with the renderers of exported images, at the runs' playheads. */
import type { NodeId } from '../../engine/protocol';
import type { ListOptions } from '../../narration/outcomes/listedSteps';
import type { RunView } from '../../session/types';
import { addBugLabel } from '../bugLabel';
import type { StageExportOptions } from '../clusterViewImage';
import { createStaticSceneOptions, drawStage, paintStageToSvg } from '../clusterViewImage';
import type { ComparisonSlide } from '../comparisonImage';
import { drawClusterComparisonImage } from '../comparisonImage';
import type { ExportTextFormatter } from '../exportTextFormatter';
import { SLIDE_SIZE_PX, SLIDE_VIEWBOX_SIZE } from '../renderRunSvg';
import { drawLatestSteps } from '../steps/stepsImage';
import type { SvgDrawing } from '../svgDocument';
import { renderSvgDocument } from '../svgDocument';
import { drawWorldsAndViews } from '../worldsImage';
import { PICTURE_FRAMES } from './slideLayouts';
import type { Frame, SlidePicture } from './slideTypes';

/** The drawing must have the frame's proportions. */
export function toPicture(drawing: SvgDrawing, frame: Frame): SlidePicture {
  const widthPx = (frame.width * SLIDE_SIZE_PX.width) / SLIDE_VIEWBOX_SIZE.width;
  // LibreOffice draws dark fringes around text on a transparent picture.
  const style = { look: 'paper', transparent: false, keepsClasses: true } as const;
  const svg = renderSvgDocument(drawing, style, widthPx / drawing.width);
  return { ...frame, svg, alt: drawing.text };
}

/** These pictures need more room than a slide has between its texts, so they are drawn larger and scaled down. */
const SCALES = { cluster: 1.15, comparison: 1.4 };

const enlarge = ({ width, height }: Frame, scale: number): Pick<Frame, 'width' | 'height'> => ({
  width: width * scale,
  height: height * scale,
});

export interface PicturedRun {
  readonly run: RunView;
  readonly formatter: ExportTextFormatter;
  readonly stage: StageExportOptions;
}

export function drawClusterPicture(
  { run, formatter, stage }: PicturedRun,
  frame: Frame,
  alt: string,
): SlidePicture {
  const size = enlarge(frame, SCALES.cluster);
  const painted = paintStageToSvg(run, createStaticSceneOptions(formatter, size, stage));
  const [shape, text] = [drawStage(painted), painted.scene.knowledge ?? alt];
  return toPicture(addBugLabel({ shape, ...size, title: '', text }, run, true), frame);
}

/** The cluster is centered if it has no diagram beside it. */
export function drawStepPictures(
  pictured: PicturedRun,
  alt: string,
  hasDiagram: boolean,
  options: ListOptions,
): readonly SlidePicture[] {
  const { above, besideDiagram, diagram } = PICTURE_FRAMES;
  const steps = hasDiagram
    ? drawLatestSteps(pictured.run, pictured.formatter, diagram, options)
    : null;
  return steps === null
    ? [drawClusterPicture(pictured, above, alt)]
    : [drawClusterPicture(pictured, besideDiagram, alt), toPicture(steps, diagram)];
}

export function drawComparisonPicture(comparison: Omit<ComparisonSlide, 'title'>): SlidePicture {
  const frame = PICTURE_FRAMES.above;
  const size = enlarge(frame, SCALES.comparison);
  const { runs, summary } = comparison;
  const text = summary.clusters
    .map(({ heading, line }, at) => `${runs[at]!.name}: ${heading}. ${line}`.trim())
    .join(' ');
  const drawing = drawClusterComparisonImage({ ...comparison, title: null }, size);
  return toPicture({ ...drawing, text }, frame);
}

export function drawWorldsPicture(runs: ComparisonSlide['runs'], node: NodeId): SlidePicture {
  const frame = PICTURE_FRAMES.beside;
  return toPicture(drawWorldsAndViews(runs, node, enlarge(frame, SCALES.comparison)), frame);
}
