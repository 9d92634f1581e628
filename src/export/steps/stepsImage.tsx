/** Exports steps as a figure that needs no page around it: a title, the rows, their outcome and a legend. */
import type { ReactNode } from 'react';
import { MIN_FONT_PX } from '../../drawing/fontMetrics';
import type { PlacedRow, StepDiagramLayout } from '../../drawing/steps/diagramTypes';
import { LANE_HEADS_HEIGHT, layoutLaneHeads } from '../../drawing/steps/layoutLaneHeads';
import { layoutStepDiagram } from '../../drawing/steps/layoutStepDiagram';
import { groupSentByStep, listStepMessages } from '../../drawing/steps/stepMessages';
import type { StepMessage } from '../../drawing/steps/stepMessages';
import {
  explainLeadershipStatus,
  explainSoleLeader,
} from '../../narration/cluster-status/explainLeadershipStatus';
import { formatOutcomeText } from '../../narration/outcomes/describeOutcome';
import type { ListOptions } from '../../narration/outcomes/listedSteps';
import { tellStep } from '../../narration/steps/stepRecord';
import { findBand, insertBands, isStep, mergeRows } from '../../narration/steps/stepRows';
import { LaneHeads, StepDiagram } from '../../render/steps/StepDiagram';
import { getEntryOf } from '../../scenario/library/algorithmEntries';
import type { RunView } from '../../session/types';
import type { ExportTextFormatter } from '../exportTextFormatter';
import { renderReactToSvgTree } from '../reactToSvg';
import { centerSvgDrawing } from '../svgDocument';
import type { SvgDrawing } from '../svgDocument';
import { SvgNode } from '../svgTree';
import { drawRows } from './drawRows';
import type { RowFrame } from './drawRows';
import { drawStepLegend } from './drawStepLegend';
import { describeOutcomeRow, listOutcomeRows } from './outcomeRows';
import { MAX_STEPS, listLastSteps } from './selectSteps';
import type { StepSelection } from './selectSteps';
import { wrapStyledText } from './wrapStyledText';

const MARGIN = 20;
const GAP = 12;
const FLIGHTS_HEIGHT = 28;
const TEXTS_WIDTH = 440;
const LANES_WIDTH = { each: 56, least: 288, most: 720 };
/** A slide is drawn at the smallest size at which its rows fit, and then scaled. */
const SLIDE_WIDTH = { least: 864, growth: 1.05 };

/** The lanes of the latest steps, which share a slide with the cluster. */
const NARROW_LANES = { each: 32, least: 96, share: 0.5 };

const TITLE = { fontSize: 17, fontWeight: 700, fill: 'var(--ink)' };
const STATUS = { fontSize: 16, fontWeight: 400, fill: 'var(--ink)' };
const NOTE = { fontSize: MIN_FONT_PX, fontWeight: 400, fill: 'var(--muted)' };

/** A part of the picture. It is drawn from y = 0 downward. */
interface Block {
  readonly height: number;
  readonly drawn: ReactNode;
}

interface Figure extends StepSelection {
  readonly run: RunView;
  readonly formatter: ExportTextFormatter;
  readonly messages: readonly StepMessage[];
  readonly title: string;
  /** Why the leader won, or else the status at the end, unless the last row gives that. */
  readonly status: string;
}

/** Says that earlier steps are left out. Empty if none are. */
export function formatLimitNote(
  { exceeded }: StepSelection,
  { t }: Pick<ExportTextFormatter, 't'>,
): string {
  return exceeded === null ? '' : t(`stepsImage.cut.${exceeded}`, { most: MAX_STEPS[exceeded] });
}

function drawParagraph(text: string, style: typeof NOTE, width: number): Block {
  const parts = [{ text, isBold: style === TITLE }];
  const lines = text === '' ? [] : wrapStyledText(parts, style.fontSize, width - 2 * MARGIN);
  const lineHeight = Math.round(1.4 * style.fontSize);
  return {
    height: lines.length * lineHeight,
    drawn: lines.map(([line], at) => (
      <text key={at} x={MARGIN} y={at * lineHeight + style.fontSize} {...style}>
        {line?.text}
      </text>
    )),
  };
}

const drawDivider = (width: number, space: number): Block => ({
  height: space,
  drawn: <path d={`M0 0H${width}`} stroke="var(--line)" />,
});

function stackBlocks(blocks: readonly Block[]): Block {
  let height = 0;
  const drawn = blocks.map((block, at) => {
    const transform = `translate(0 ${height})`;
    height += block.height;
    return (
      <g key={at} transform={transform}>
        {block.drawn}
      </g>
    );
  });
  return { height, drawn };
}

function getLanesWidth({ world }: RunView): number {
  const { each, least, most } = LANES_WIDTH;
  return Math.min(most, Math.max(least, each * world.ids.length));
}

interface Diagram {
  /** The names of the lanes, and the rows below them. */
  readonly blocks: readonly Block[];
  readonly layout: StepDiagramLayout;
  readonly lastRow: PlacedRow;
}

function drawDiagram(
  { run, formatter, steps, outcomes, end, messages }: Omit<Figure, 'title' | 'status' | 'exceeded'>,
  frame: RowFrame,
  headsAt = steps[0]!.first,
): Diagram {
  const lanesWidth = frame.left - GAP;
  const told = mergeRows(steps, outcomes);
  // An outcome closes the picture, however long the run has gone on since.
  const last = told.at(-1)!;
  const lastBand = isStep(last) && findBand(run, last, end);
  // Beside a slide's figure, the room goes to the steps and not to the waits between them.
  const rows = frame.isNarrow ? told : [...insertBands(run, told), ...(lastBand ? [lastBand] : [])];
  const sent = groupSentByStep(steps, messages, end.event);
  const { placed, drawn } = drawRows(run, rows, sent, frame, formatter.say);
  const lastRow = placed.at(-1)!;
  const { bottom } = lastRow;
  const hasFlights = messages.some(({ endedBy }) => endedBy < 0 || endedBy >= end.event);
  const height = bottom + (hasFlights ? FLIGHTS_HEIGHT : GAP);
  // Crowded rows keep the winner's messages.
  const election = run.elections.findLast(({ startEvent }) => startEvent < end.event);
  const preferredNode = election?.winner ?? null;
  const options = { width: lanesWidth, height, until: end.event, preferredNode };
  const layout = layoutStepDiagram(run, placed, messages, options);
  const body = (
    <>
      {drawn}
      {hasFlights && (
        <text x={frame.left} y={bottom + 18} {...NOTE}>
          {formatter.t('steps.inFlight')}
        </text>
      )}
      <StepDiagram layout={layout} />
    </>
  );
  const blocks = [
    {
      height: LANE_HEADS_HEIGHT,
      drawn: <LaneHeads heads={layoutLaneHeads(run, lanesWidth, headsAt)} />,
    },
    drawDivider(frame.width, 0),
    { height, drawn: body },
  ];
  return { blocks, layout, lastRow };
}

const formatCrowdedNote = ({ onlyNode }: StepDiagramLayout, { t }: ExportTextFormatter): string =>
  onlyNode ? t('steps.crowded', { node: onlyNode }) : '';

function drawFigure(figure: Figure, width: number, isCompact: boolean): readonly Block[] {
  const { run, formatter, status } = figure;
  const lanesWidth = Math.min(Math.max(getLanesWidth(run), width / 3), width - TEXTS_WIDTH);
  const frame = { left: lanesWidth + GAP, right: width - MARGIN, width, isCompact };
  const { blocks, layout } = drawDiagram(figure, frame);
  const legend = drawStepLegend(layout, formatter, width - 2 * MARGIN);
  return [
    ...blocks,
    drawDivider(width, GAP),
    drawParagraph(status, STATUS, width),
    { height: 4, drawn: null },
    { ...legend, drawn: <g transform={`translate(${MARGIN} 0)`}>{legend.drawn}</g> },
    drawParagraph(formatCrowdedNote(layout, formatter), NOTE, width),
  ];
}

function drawPicture(figure: Figure, width: number, isCompact: boolean): Block {
  const { formatter, steps, title } = figure;
  const margin = { height: GAP, drawn: null };
  return stackBlocks([
    margin,
    drawParagraph(title, TITLE, width),
    drawParagraph(formatLimitNote(figure, formatter), NOTE, width),
    ...(steps.length === 0
      ? [drawParagraph(formatter.t('stepsImage.empty'), STATUS, width)]
      : drawFigure(figure, width, isCompact)),
    margin,
  ]);
}

function drawSlide(figure: Figure): Block & { readonly width: number } {
  const { least, growth } = SLIDE_WIDTH;
  for (let width: number = least; ; width = 16 * Math.ceil((width * growth) / 16)) {
    for (const isCompact of [false, true]) {
      const picture = drawPicture(figure, width, isCompact);
      if (picture.height <= (width * 9) / 16) return { ...picture, width };
    }
  }
}

const describeRows = (
  run: RunView,
  { steps, outcomes }: Pick<StepSelection, 'steps' | 'outcomes'>,
  { say }: ExportTextFormatter,
): readonly string[] =>
  mergeRows(steps, outcomes).map((row) =>
    isStep(row)
      ? `${tellStep(run, row).text}.`
      : formatOutcomeText(describeOutcomeRow(run, row.outcome, say)),
  );

export function drawSteps(
  run: RunView,
  formatter: ExportTextFormatter,
  selection: StepSelection,
  isSlide: boolean,
): SvgDrawing {
  const { steps, outcomes, end } = selection;
  const { name = '', program } = run.scenario;
  const algorithmName = program === undefined ? getEntryOf(run.scenario).name : '';
  const events = steps.flatMap((step) => step.events);
  // The status can be explained only at the playhead. Why the leader won comes before other news.
  const isClosed = outcomes.some(({ event }) => event >= steps.at(-1)!.until);
  const status =
    steps.length > 0 && end.event === run.playhead.event
      ? (explainSoleLeader(run) ?? (isClosed ? null : explainLeadershipStatus(run)))
      : null;
  const figure = {
    ...selection,
    run,
    formatter,
    messages: listStepMessages(run, events),
    title: [algorithmName, name].filter(Boolean).join(': '),
    status: status ? formatter.say(status) : '',
  };
  const pictureWidth = getLanesWidth(run) + TEXTS_WIDTH;
  const { width, height, drawn } = isSlide
    ? drawSlide(figure)
    : { ...drawPicture(figure, pictureWidth, false), width: pictureWidth };
  const shape = new SvgNode('g');
  renderReactToSvgTree(shape, drawn);
  const text = [
    formatter.t('stepsImage.description'),
    formatLimitNote(selection, formatter),
    ...describeRows(run, selection, formatter),
    figure.status,
  ];
  const drawing = { shape, width, height, title: name, text: text.filter(Boolean).join(' ') };
  return isSlide ? centerSvgDrawing(drawing, width, (width * 9) / 16) : drawing;
}

/**
 * Draws as many steps as fit, up to the playhead, and highlights the last row. If not even one
 * fits, the drawing is larger than `size`, in the same proportions. Null before the first step.
 */
export function drawLatestSteps(
  run: RunView,
  formatter: ExportTextFormatter,
  size: { readonly width: number; readonly height: number },
  options: ListOptions,
): SvgDrawing | null {
  const latest = listLastSteps(run, run.playhead.event, MAX_STEPS.slide, 0, options);
  if (latest.length === 0) return null;
  const { width, height } = size;
  const { each, least, share } = NARROW_LANES;
  const left = GAP + Math.min(Math.max(least, each * run.world.ids.length), share * width);
  const frame = { left, right: width - GAP / 2, width, isCompact: false, isNarrow: true };
  let fitting = null;
  for (let count = 1; count <= latest.length; count++) {
    const steps = latest.slice(-count);
    const messages = listStepMessages(
      run,
      steps.flatMap((step) => step.events),
    );
    // The nodes' heads agree with the cluster beside them.
    const end = run.playhead;
    const outcomes = listOutcomeRows(run, steps[0]!.until, end, options);
    const figure = { run, formatter, steps, outcomes, messages, end };
    const diagram = drawDiagram(figure, frame, end.event);
    const note = drawParagraph(formatCrowdedNote(diagram.layout, formatter), NOTE, width);
    const stack = stackBlocks([...diagram.blocks, note]);
    if (stack.height > height) break;
    fitting = { ...diagram, ...stack, steps, outcomes };
  }
  if (fitting === null)
    return drawLatestSteps(run, formatter, { width: 1.2 * width, height: 1.2 * height }, options);
  const { top, bottom } = fitting.lastRow;
  const card = { x: 0.5, y: 0.5, width: width - 1, height: height - 1, rx: 8 };
  const shape = new SvgNode('g');
  renderReactToSvgTree(
    shape,
    <>
      <rect {...card} fill="var(--surface)" />
      <rect
        y={LANE_HEADS_HEIGHT + top}
        width={width}
        height={bottom - top}
        fill="var(--lead-soft)"
      />
      {fitting.drawn}
      <rect {...card} fill="none" stroke="var(--line)" />
    </>,
  );
  const rows = describeRows(run, fitting, formatter);
  const text = [formatter.t('stepsImage.description'), ...rows].join(' ');
  return { shape, width, height, title: '', text };
}
