/** The stage as a picture: the scene of the page with its legend and its sentence. */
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

/** What a person has chosen of how the stage is looked at; the rest is of the page. */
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
  /** The drawing before the words, so wide; a figure has none. */
  readonly mark: Shape;
  readonly wide: number;
  readonly words: string;
  readonly look: { readonly [name: string]: string | number };
}

const QUIET = { fill: 'var(--muted)' };

/** What the workload has come to, and the marks that have room, side by side. */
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
    // The small drawing has its own frame around its middle, which a picture needs no second one for.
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

/** Under a stage that shares a sheet of fixed height: two lines each for marks and sentence, however much is said. */
const FEET_PX = LEGEND_LINES * LEGEND_LINE + GAP + 2 * CAPTION_LINE + MARGIN;

/** What a stage has of a sheet of this height. */
export const stageHeightIn = (height: number): number => height - FEET_PX;

/** What is looked at and nothing more: nobody has picked anything, and nothing moves. */
export function viewOf(
  { words }: Speech,
  size: { readonly width: number; readonly height: number },
  look: StageLook,
): SceneView {
  return { ...UNTOUCHED, ...look, ...size, words };
}

/** The stage at the playhead, painted by the painter of the page. */
export function paintedStage(run: RunView, view: SceneView): Painted {
  const shape = new Shape('g');
  const scene = buildScene(run, view);
  new SvgPainter(asPainted(shape), makeShape, ({ id }) => id).paint(scene);
  return { scene, shape };
}

/**
 * Puts legend and sentence under a stage that is painted. `height`: of all together; null: as much as it needs. `legend`:
 * which marks are explained.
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
