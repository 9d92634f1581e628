/** Exports the cluster view as an image, with its legend and caption. */
import { Drawing as Mark, drawingWidth } from '../render/Drawing';
import { SvgPainter } from '../render/svgPainter';
import { buildScene } from '../scene/buildScene';
import { figuresAt } from '../scene/figures';
import { textWidth } from '../scene/fontMetrics';
import type { LegendEntry } from '../scene/legend';
import { entriesAtRest, legendOf } from '../scene/legend';
import { fitEntries } from '../scene/legendFit';
import { entryWords } from '../scene/legendWords';
import type { Scene, SceneView } from '../scene/types';
import type { RunView } from '../session/types';
import type { Caption } from './caption';
import { linesOf } from './caption';
import { drawInto } from './fromReact';
import type { Drawing } from './sheet';
import type { Speech } from './speech';
import { Shape, add, asPainted, makeShape } from './tree';

const MARGIN = 24;
const CAPTION_PX = 22;
const CAPTION_LINE = 29;
const LEGEND_PX = 14;
const LEGEND_LINE = 24;
const LEGEND_LINES = 2;
const GAP = 8;

/** The user's view settings that carry over to an exported image. */
export type StageLook = Pick<
  SceneView,
  'messages' | 'plainLabels' | 'positions' | 'zoom' | 'named'
>;

const UNTOUCHED = {
  reserveRight: 0,
  selected: null,
  gathered: [],
  pickedMessage: null,
  pickedLink: null,
  glide: null,
  stroke: null,
  present: false,
} as const;

export interface Painted {
  readonly scene: Scene;
  readonly shape: Shape;
}

interface Entry {
  readonly x: number;
  readonly line: number;
  /** The symbol before the label, which is `wide` pixels wide. Empty for a metric. */
  readonly mark: Shape;
  readonly wide: number;
  readonly words: string;
  readonly look: { readonly [name: string]: string | number };
}

const QUIET = { fill: 'var(--muted)' };

/** Lays out the workload's metrics and as many legend symbols as fit. */
function entriesOf(
  scene: Scene,
  legend: readonly LegendEntry[],
  run: RunView,
  { t, words }: Speech,
  width: number,
): readonly Entry[] {
  const dots = scene.messages.some(({ form }) => form === 'dot');
  const figures = figuresAt(run, words).map(({ words: said, alarm }) => ({
    mark: new Shape('g'),
    wide: 0,
    words: said,
    look: { fill: alarm ? 'var(--alarm-text)' : 'var(--ink)', 'font-weight': 700 },
  }));
  const marks = legend.map(({ key, of }) => {
    const initial = of.legendInitials[key] ?? '';
    const mark = new Shape('g');
    drawInto(mark, Mark({ of: key, initial, dots }));
    const said = entryWords(key, of, run.algorithm, t, words);
    return { mark, wide: drawingWidth(initial) + 4, words: said, look: QUIET };
  });
  const entries = [...figures, ...marks].filter(
    (entry, at, all) => all.findIndex((one) => one.words === entry.words) === at,
  );
  const widths = entries.map((one) => one.wide + textWidth(one.words, LEGEND_PX, one.wide === 0));
  return fitEntries(widths, { width, lines: LEGEND_LINES, gap: 16, morePx: 0 }).map(
    ({ index, x, line }) => ({ ...entries[index]!, x, line }),
  );
}

function addLegend(parent: Shape, entries: readonly Entry[], y: number): void {
  const legend = add(parent, 'g', { class: 'legend', transform: `translate(${MARGIN} ${y})` });
  for (const { x, line, mark, wide, words, look } of entries) {
    const middle = (line + 0.5) * LEGEND_LINE;
    const place = add(legend, 'g', { transform: `translate(${x + wide / 2 - 2} ${middle})` });
    // Each symbol comes wrapped in its own `<svg>` element. Copy only its children, because the
    // group already positions them.
    for (const svg of mark.children) {
      for (const child of [...(svg as Shape).children]) place.appendChild(child);
    }
    add(legend, 'text', { x: x + wide, y: middle + 5, 'font-size': LEGEND_PX, ...look }, words);
  }
}

function addCaption(parent: Shape, { when, text }: Caption, width: number, y: number): number {
  const whenPx = when === '' ? 0 : textWidth(when, CAPTION_PX) * 0.82 + 12;
  const lines = linesOf(text, CAPTION_PX, width - 2 * MARGIN, whenPx);
  const at = (line: number): number => y + line * CAPTION_LINE + 21;
  const look = { 'font-size': CAPTION_PX, fill: 'var(--ink)' };
  if (when !== '') {
    const small = { 'font-size': CAPTION_PX * 0.82, fill: 'var(--muted)' };
    add(parent, 'text', { x: MARGIN, y: at(0), ...small }, when);
  }
  lines.forEach((line, index) => {
    add(parent, 'text', { x: MARGIN + (index === 0 ? whenPx : 0), y: at(index), ...look }, line);
  });
  return lines.length * CAPTION_LINE;
}

/**
 * In a fixed-height image, the legend and the caption get two lines each, whatever their length.
 */
const FEET_PX = LEGEND_LINES * LEGEND_LINE + GAP + 2 * CAPTION_LINE + MARGIN;

/** Returns the height left for the cluster view in an image of the given height. */
export const stageHeightIn = (height: number): number => height - FEET_PX;

/** Creates a view with no selection, gesture or animation. */
export function viewOf(
  { words }: Speech,
  size: { readonly width: number; readonly height: number },
  look: StageLook,
): SceneView {
  return { ...UNTOUCHED, ...look, ...size, words };
}

/** Paints the cluster view at the playhead with the app's own SVG painter. */
export function paintedStage(run: RunView, view: SceneView): Painted {
  const shape = new Shape('g');
  const scene = buildScene(run, view);
  new SvgPainter(asPainted(shape), makeShape, ({ id }) => id).paint(scene);
  return { scene, shape };
}

/**
 * Adds the legend and the caption below a painted cluster view. `height` is the total height, or
 * null to fit the content.
 */
export function stageSheet(
  run: RunView,
  speech: Speech,
  caption: Caption,
  { scene, shape: stage }: Painted,
  height: number | null,
  legend: readonly LegendEntry[] = entriesAtRest(legendOf(scene)),
): Drawing {
  const { width } = scene;
  const shape = new Shape('g', { class: 'stage-svg' });
  delete stage.attribs['viewBox'];
  shape.appendChild(stage);
  const entries = entriesOf(scene, legend, run, speech, width - 2 * MARGIN);
  const lines = height === null ? (entries.at(-1)?.line ?? -1) + 1 : LEGEND_LINES;
  addLegend(shape, entries, scene.height);
  const saidY = scene.height + lines * LEGEND_LINE + GAP;
  const saidPx = addCaption(shape, caption, width, saidY);
  return {
    shape,
    width,
    height: height ?? saidY + saidPx + MARGIN,
    title: run.scenario.name ?? '',
    text: `${caption.when} ${caption.text}`.trim(),
  };
}
