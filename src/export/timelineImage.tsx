/** Exports the timeline as an image, with a legend of the marks that it uses. */
import { TIMELINE_MARGIN, buildTimelineScene } from '../drawing/timeline/buildTimelineScene';
import type { TimeWindow } from '../drawing/timeline/timeWindow';
import type { TimelineArrow, TimelineMarks, TimelineScene } from '../drawing/timeline/types';
import { groupBy } from '../lib/collections/groupBy';
import { formatMessageLabel } from '../narration/formatMessageName';
import { KEY_EVENT_KINDS } from '../narration/key-events/keyEvent';
import { getKeyEvents } from '../narration/key-events/keyEventList';
import { Timeline, TimelineContent } from '../render/timeline/Timeline';
import type { RunView } from '../session/types';
import type { ExportTextFormatter } from './exportTextFormatter';
import { wrapGreedily } from './imageCaption';
import { renderReactToSvgTree } from './reactToSvg';
import type { SvgDrawing } from './svgDocument';
import { SvgNode } from './svgTree';
import { drawSymbolLegend } from './symbolLegend';

const MARGIN = 24;
const MIN_WIDTH = 720;
/** Unless it is a slide, the picture grows to give each lane the first pitch, and at least the second. */
const PITCH = { wanted: 72, least: 24 };
const MAX_GROWN_HEIGHT = 900;
const NOTE = { px: 14, lineHeight: 20 };
/** The legend names at most this many types of message for one style of arrow. */
const MAX_NAMES = 2;

type Sample = readonly [text: string, width: number, marks: Partial<TimelineMarks>];

const PLAIN_ARROW: TimelineArrow = {
  sent: 0,
  start: { x: 0, y: 0 },
  end: { x: 24, y: 0 },
  handledX: 24,
  fate: 'delivered',
  type: '',
  face: { word: '', initial: '', shape: 'request', color: 'quiet' },
  routine: false,
};

function listSamples(
  run: RunView,
  scene: TimelineScene,
  { t, instant }: ExportTextFormatter,
): readonly Sample[] {
  const samples: Sample[] = [];
  const addArrow = (text: string, look: Partial<TimelineArrow>): number =>
    samples.push([text, 34, { arrows: [{ ...PLAIN_ARROW, ...look }] }]);
  for (const kind of ['expired', 'running', 'routine'] as const) {
    const [w, h] = [kind === 'running' ? 14 : 24, kind === 'routine' ? 3 : 12];
    const bar = { kind, x: 0, y: -h / 2, w, h, dueX: 24, firedX: kind === 'expired' ? 24 : null };
    if (scene.bars.some((one) => one.kind === kind))
      samples.push([t(`timeline.${kind}`), 30, { bars: [bar] }]);
  }
  for (const status of ['leads', 'claims', 'stands', 'down'] as const) {
    const lanes = [{ node: '', x: 0, spans: [{ status, y1: 0, y2: 19 }] }];
    if (scene.lanes.some(({ spans }) => spans.some((span) => span.status === status)))
      samples.push([t(`stepsImage.${status}`), 25, { lanes }]);
  }
  for (const kind of ['paused', 'traffic', 'playhead'] as const) {
    const [from, to] =
      kind === 'paused'
        ? [
            { x: 0, y: 0 },
            { x: 14, y: 0 },
          ]
        : [
            { x: 6, y: -8 },
            { x: 6, y: 8 },
          ];
    const text = t(`timeline.${kind}`, { time: instant(run.playhead.us) });
    if (scene.lines.some((line) => line.kind === kind))
      samples.push([text, 18, { lines: [{ kind, from, to }] }]);
  }
  const strong = scene.arrows.filter(({ routine }) => !routine);
  for (const all of groupBy(strong, ({ face }) => `${face.color} ${face.shape}`).values()) {
    const names = new Set(
      all.map(({ type, face: { carries: _, ...face } }) => formatMessageLabel({ type, face })),
    );
    const shown = [...[...names].slice(0, MAX_NAMES), ...(names.size > MAX_NAMES ? ['…'] : [])];
    addArrow(shown.join(', '), { face: all[0]!.face });
  }
  if (strong.length < scene.arrows.length) addArrow(t('timeline.faint'), { routine: true });
  for (const fate of new Set(scene.arrows.map((arrow) => arrow.fate)))
    if (fate !== 'delivered' && fate !== 'waiting') addArrow(t(`timeline.${fate}`), { fate });
  if (scene.arrows.some(({ end, handledX }) => handledX > end.x))
    addArrow(t('timeline.waiting'), { start: { x: 0, y: -6 }, end: { x: 8, y: 7 }, handledX: 28 });
  for (const kind of new Set(scene.dots.map((dot) => dot.kind)))
    samples.push([t(`timeline.${kind}`), 16, { dots: [{ kind, x: 5, y: 0 }] }]);
  return samples;
}

/** Names the latest fault before the time range, because the range can start long after its cause. */
function formatEarlierFault(run: RunView, fromUs: number, formatter: ExportTextFormatter): string {
  const fault = getKeyEvents(run).all.findLast(
    ({ us, kind }) => us < fromUs && KEY_EVENT_KINDS[kind].isClusterChange,
  );
  if (fault === undefined) return '';
  const text = formatter.say(fault.faultPhrase ?? fault.phrase);
  return formatter.t('timeline.earlier', { time: formatter.instant(fault.us), text });
}

export function drawTimeline(
  run: RunView,
  formatter: ExportTextFormatter,
  size: { readonly width: number; readonly height: number },
  window: TimeWindow,
  isSlide: boolean,
): SvgDrawing {
  const width = Math.max(MIN_WIDTH, size.width);
  const note = formatEarlierFault(run, window.fromUs, formatter);
  const noteLines = wrapGreedily(note, NOTE.px, width - 2 * MARGIN, 0);
  const top = noteLines.length * NOTE.lineHeight + (note === '' ? 0 : 8);
  const build = (height: number): TimelineScene =>
    buildTimelineScene(
      run,
      window,
      { width, height },
      { ...formatter, forced: formatter.t('timeline.forced') },
    );
  const lanes = run.world.ids.length;
  const wanted = Math.max(lanes * PITCH.least, Math.min(lanes * PITCH.wanted, MAX_GROWN_HEIGHT));
  const grown = Math.max(
    size.height - top - 3 * MARGIN,
    wanted + TIMELINE_MARGIN.top + TIMELINE_MARGIN.bottom,
  );
  const draft = build(isSlide ? size.height - top : grown);
  const legend = drawSymbolLegend(
    new Set(draft.symbols.map(({ kind }) => kind)),
    formatter,
    width - 2 * MARGIN,
    listSamples(run, draft, formatter).map(([text, symbolPx, marks]) => ({
      name: text,
      text,
      symbolPx,
      drawn: <TimelineContent {...marks} pitch={PITCH.wanted} />,
    })),
  );
  const below = legend.height + MARGIN / 2;
  // A slide's legend takes its room from the plot.
  const height = isSlide ? size.height - top - below : grown;
  const shape = new SvgNode('g');
  renderReactToSvgTree(shape, [
    noteLines.map((line, at) => (
      <text
        key={at}
        x={MARGIN}
        y={(at + 1) * NOTE.lineHeight + 6}
        fontSize={NOTE.px}
        fill="var(--muted)"
      >
        {line}
      </text>
    )),
    <g key="plot" transform={`translate(0 ${top})`}>
      <Timeline scene={isSlide ? build(height) : draft} />
      <g transform={`translate(${MARGIN} ${height + 2})`}>{legend.drawn}</g>
    </g>,
  ]);
  const [title, text] = [run.scenario.name ?? '', formatter.t('timeline.description')];
  return { shape, width, height: top + height + below, title, text };
}
