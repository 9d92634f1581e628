/** Explains the symbols that a diagram of steps uses. Each sample is a tiny diagram itself. */
import type { StepArrow, StepDiagramLayout } from '../../drawing/steps/diagramTypes';
import { StepDiagram } from '../../render/steps/StepDiagram';
import type { ExportTextFormatter } from '../exportTextFormatter';
import { drawSymbolLegend } from '../symbolLegend';
import type { SymbolLegend } from '../symbolLegend';

interface Sample {
  readonly name: string;
  readonly width: number;
  readonly content: Partial<StepDiagramLayout>;
}

const NOTHING: StepDiagramLayout = {
  width: 0,
  height: 0,
  pitch: 40,
  lanes: [],
  partitions: [],
  arrows: [],
  marks: [],
  onlyNode: null,
};

const MARK_KINDS = ['timer', 'crown', 'crash', 'repair', 'fault'] as const;
const LANE_STATUSES = ['leads', 'claims', 'stands', 'down', 'paused'] as const;
const SPAN = { y1: -9, y2: 9.5 };

const PLAIN_ARROW: StepArrow = {
  sent: 0,
  path: 'M0 0H26',
  origin: null,
  middle: { x: 0, y: 0 },
  tip: { x: 30, y: 0, degrees: 0 },
  end: 'delivered',
  weight: 'normal',
  color: 'quiet',
  isReply: false,
  value: null,
};

/** Each kind of arrow: its name, whether an arrow is of that kind, and what its sample has. */
const ARROW_KINDS: readonly [string, (arrow: StepArrow) => boolean, Partial<StepArrow>][] = [
  ['message', ({ isReply }) => !isReply, {}],
  ['reply', ({ isReply, end }) => isReply && end !== 'flying', { isReply: true }],
  ['faint', ({ weight, end }) => weight === 'faint' && end !== 'lost', { weight: 'faint' }],
  ['flying', ({ end }) => end === 'flying', { end: 'flying' }],
  ['lost', ({ end }) => end === 'lost', { end: 'lost' }],
];

function listSamples({ marks, lanes, partitions, arrows }: StepDiagramLayout): readonly Sample[] {
  const samples: Sample[] = [];
  for (const name of MARK_KINDS) {
    const mark = marks.find(({ kind }) => kind === name);
    if (mark) samples.push({ name, width: 24, content: { marks: [{ ...mark, x: 9, y: 0 }] } });
  }
  for (const name of LANE_STATUSES) {
    const lane = lanes.find(({ spans }) => spans.some(({ status }) => status === name));
    const spans = [{ status: name, ...SPAN }];
    if (lane) samples.push({ name, width: 15, content: { lanes: [{ ...lane, x: 4, spans }] } });
  }
  if (partitions.length > 0) {
    const content = { partitions: [{ ...SPAN, xs: [4], shadedXs: [] }] };
    samples.push({ name: 'partition', width: 15, content });
  }
  for (const [name, isOfKind, look] of ARROW_KINDS)
    if (arrows.some(isOfKind))
      samples.push({ name, width: 39, content: { arrows: [{ ...PLAIN_ARROW, ...look }] } });
  const value = arrows.find((arrow) => arrow.value !== null)?.value;
  if (value) {
    const path = { path: '', tip: { x: value.width / 2, y: 0, degrees: 0 } };
    const arrow = { ...PLAIN_ARROW, ...path, value: { ...value, x: value.width / 2, y: 0 } };
    samples.push({ name: 'value', width: value.width + 6, content: { arrows: [arrow] } });
  }
  return samples;
}

export function drawStepLegend(
  layout: StepDiagramLayout,
  formatter: ExportTextFormatter,
  width: number,
): SymbolLegend {
  const entries = listSamples(layout).map(({ name, width: symbolPx, content }) => ({
    name,
    symbolPx,
    text: formatter.t(`stepsImage.${name}`),
    drawn: <StepDiagram layout={{ ...NOTHING, ...content }} />,
  }));
  return drawSymbolLegend(new Set(), formatter, width, entries);
}
