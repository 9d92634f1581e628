/**
 * Places the timeline's lane labels: node names on the left, and attempts (terms or ballots) along
 * the lanes. Message labels are placed first and take priority.
 */
import type { RunView } from '../../session/types';
import { textWidth } from '../fontMetrics';
import { BESIDE_PX, LANES_FONT_PX, LINE_PX } from './messageWords';
import type { Room } from './room';
import { boxAt } from './room';
import type { TimelineSpans } from './spans';
import type { TimelineView, Plot, Words } from './types';

const NAME_FONT_PX = 15;
/** Shorter rows have no space for attempt labels between the lanes. */
const TRIES_FROM_PX = 26;
/** Row height needed for a node name with an attempt label below it. */
const TWO_LINES_PX = 30;
/**
 * An attempt label that does not fit where the attempt starts is moved right in steps of this size.
 */
const TRY_STEP_PX = 28;
const TRY_STEPS = 12;

/**
 * Places node names on the left. If they do not all fit, the selected node and the leaders take
 * priority.
 */
export function placeNames(
  spans: TimelineSpans,
  run: RunView,
  rows: readonly number[],
  plot: Plot,
  view: TimelineView,
): readonly Words[] {
  const { us } = run.playhead;
  const weight = (id: string): number => {
    if (id === view.selectedNode) return 3;
    const { look } = spans.at(id, us);
    return look === 'leads' ? 2 : look === 'plain' ? 0 : 1;
  };
  const all = run.world.ids.map((id, lane) => ({ id, y: rows[lane] as number, rank: weight(id) }));
  const taken: number[] = [];
  const names: Words[] = [];
  const x = plot.left - 12;
  for (const { id, y: middle, rank } of [...all].sort((a, b) => b.rank - a.rank || a.y - b.y)) {
    const first = firstTry(spans, id, plot, view);
    const y = first === null ? middle : middle - 7;
    if (taken.some((other) => Math.abs(other - middle) < NAME_FONT_PX + 1)) continue;
    taken.push(middle);
    const muted = spans.at(id, us).look === 'down';
    names.push({ text: id, x, y, align: 'right', strong: rank > 1, muted });
    if (first === null) continue;
    names.push({
      text: first,
      x,
      y: middle + 8,
      align: 'right',
      strong: false,
      muted: true,
      small: true,
    });
  }
  return names;
}

/**
 * Returns the label for a node's attempt at the start of the window, or null if it does not fit
 * under the name.
 */
function firstTry(spans: TimelineSpans, id: string, plot: Plot, view: TimelineView): string | null {
  if (plot.rowPx < TWO_LINES_PX) return null;
  const { fromUs } = plot.window;
  const attempt = spans.tries(id, fromUs, fromUs).at(-1)?.attempt;
  const text = attempt === undefined ? '' : view.attempt(attempt);
  return text === '' || textWidth(text, LANES_FONT_PX) > plot.left - 14 ? null : text;
}

/**
 * Places labels such as "term 2" beside the lane where each attempt starts, or further right to
 * avoid arrows, but never past the attempt's end. An attempt that started before the window is
 * shown under the node's name instead.
 */
export function placeTries(
  spans: TimelineSpans,
  run: RunView,
  plot: Plot,
  view: TimelineView,
  room: Room,
): readonly Words[] {
  if (plot.rowPx < TRIES_FROM_PX) return [];
  const { fromUs, spanUs } = plot.window;
  const xOf = (us: number): number =>
    plot.left + ((us - fromUs) / spanUs) * (plot.right - plot.left);
  const words: Words[] = [];
  run.world.ids.forEach((id, lane) => {
    const middle = plot.top + (lane + 0.5) * plot.rowPx;
    const tries = spans.tries(id, fromUs, fromUs + spanUs).filter(({ us }) => us >= fromUs);
    // The latest attempt is the most informative, so it is placed first.
    for (let at = tries.length - 1; at >= 0; at--) {
      const { us, attempt } = tries[at] as (typeof tries)[number];
      const text = view.attempt(attempt);
      if (text === '') continue;
      const next = tries[at + 1];
      const end = next === undefined ? plot.width : xOf(next.us);
      const sinceX = xOf(us);
      const y = middle - BESIDE_PX;
      const x = tryX(sinceX + 4, end, y, text, room);
      if (x === null) continue;
      // A callout line points to the label's own lane, because the lane above is just as close.
      const tie = { x: x - 3, y: middle };
      words.push({ text, x, y, align: 'left', strong: false, muted: true, sinceX, tie });
    }
  });
  return words;
}

/**
 * Finds and reserves the first free position above the lane that no line crosses. Returns null if
 * there is none.
 */
function tryX(from: number, end: number, y: number, text: string, room: Room): number | null {
  const width = textWidth(text, LANES_FONT_PX);
  for (let step = 0; step < TRY_STEPS; step++) {
    const x = from + step * TRY_STEP_PX;
    if (step > 0 && x + width > end) break;
    const box = boxAt(x + width / 2, y, width + 4, LINE_PX);
    if (!room.isFree(box) || room.crossed(box) > 0) continue;
    room.take(box);
    return x;
  }
  return null;
}
