/**
 * Places the timeline's labels for node names and for term or ballot numbers. Message labels are
 * placed first and take priority.
 */
import type { RunView } from '../../session/types';
import { estimateTextWidth } from '../fontMetrics';
import {
  TIMELINE_LANE_LABEL_OFFSET_PX,
  TIMELINE_FONT_PX,
  TIMELINE_LABEL_LINE_HEIGHT_PX,
} from './messageLabels';
import type { LabelObstacleMap } from './labelObstacleMap';
import { createCenteredBox } from './labelObstacleMap';
import type { NodeStatusHistory } from './nodeStatusHistory';
import type { TimelineViewOptions, TimelinePlotArea, TimelineLabel } from './types';

const NAME_FONT_PX = 15;
/** Timeline rows shorter than this have no space for term or ballot labels. */
const MIN_ROW_HEIGHT_PX = 26;
/** Row height needed to show a node's term or ballot below its name. */
const TWO_LINE_HEIGHT_PX = 30;
/**
 * A term or ballot label that does not fit where the term starts is moved right in steps of this
 * size.
 */
const ATTEMPT_LABEL_STEP_PX = 28;
const ATTEMPT_LABEL_STEPS = 12;

/**
 * Places node names on the left. If they do not all fit, the leaders take
 * priority.
 */
export function placeTimelineNodeNames(
  spans: NodeStatusHistory,
  run: RunView,
  rows: readonly number[],
  plot: TimelinePlotArea,
  view: TimelineViewOptions,
): readonly TimelineLabel[] {
  const { us } = run.playhead;
  const getPriority = (id: string): number => {
    const { look } = spans.at(id, us);
    return look === 'leads' ? 2 : look === 'plain' ? 0 : 1;
  };
  const all = run.world.ids.map((id, lane) => ({
    id,
    y: rows[lane] as number,
    rank: getPriority(id),
  }));
  const taken: number[] = [];
  const names: TimelineLabel[] = [];
  const x = plot.left - 12;
  for (const { id, y: middle, rank } of [...all].sort((a, b) => b.rank - a.rank || a.y - b.y)) {
    const first = formatInitialAttempt(spans, id, plot, view);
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
 * Returns the label for a node's term or ballot at the start of the visible time range, or null if
 * it does not fit under the node's name.
 */
function formatInitialAttempt(
  spans: NodeStatusHistory,
  id: string,
  plot: TimelinePlotArea,
  view: TimelineViewOptions,
): string | null {
  if (plot.rowPx < TWO_LINE_HEIGHT_PX) return null;
  const { fromUs } = plot.window;
  const attempt = spans.getAttempts(id, fromUs, fromUs).at(-1)?.attempt;
  const text = attempt === undefined ? '' : view.attempt(attempt);
  return text === '' || estimateTextWidth(text, TIMELINE_FONT_PX) > plot.left - 14 ? null : text;
}

/**
 * Places a label such as "term 2" where each term or ballot starts on a node's row. A label may
 * move right to avoid arrows, but not past the term's end. A term that began before the visible
 * range is shown under the node's name instead.
 */
export function placeTimelineTermLabels(
  spans: NodeStatusHistory,
  run: RunView,
  plot: TimelinePlotArea,
  view: TimelineViewOptions,
  obstacles: LabelObstacleMap,
): readonly TimelineLabel[] {
  if (plot.rowPx < MIN_ROW_HEIGHT_PX) return [];
  const { fromUs, spanUs } = plot.window;
  const xOf = (us: number): number =>
    plot.left + ((us - fromUs) / spanUs) * (plot.right - plot.left);
  const words: TimelineLabel[] = [];
  run.world.ids.forEach((id, lane) => {
    const middle = plot.top + (lane + 0.5) * plot.rowPx;
    const attempts = spans
      .getAttempts(id, fromUs, fromUs + spanUs)
      .filter(({ us }) => us >= fromUs);
    // The latest term or ballot is the most informative, so its label is placed first.
    for (let at = attempts.length - 1; at >= 0; at--) {
      const { us, attempt } = attempts[at] as (typeof attempts)[number];
      const text = view.attempt(attempt);
      if (text === '') continue;
      const next = attempts[at + 1];
      const end = next === undefined ? plot.width : xOf(next.us);
      const sinceX = xOf(us);
      const y = middle - TIMELINE_LANE_LABEL_OFFSET_PX;
      const x = findAttemptLabelX(sinceX + 4, end, y, text, obstacles);
      if (x === null) continue;
      // Draw a callout line from the label to its node's row, because the row above is equally
      // close.
      const tie = { x: x - 3, y: middle };
      words.push({ text, x, y, align: 'left', strong: false, muted: true, sinceX, tie });
    }
  });
  return words;
}

/**
 * Finds and reserves the first position above a node's row where no line crosses the label. Returns
 * null if there is none.
 */
function findAttemptLabelX(
  from: number,
  end: number,
  y: number,
  text: string,
  obstacles: LabelObstacleMap,
): number | null {
  const width = estimateTextWidth(text, TIMELINE_FONT_PX);
  for (let step = 0; step < ATTEMPT_LABEL_STEPS; step++) {
    const x = from + step * ATTEMPT_LABEL_STEP_PX;
    if (step > 0 && x + width > end) break;
    const box = createCenteredBox(x + width / 2, y, width + 4, TIMELINE_LABEL_LINE_HEIGHT_PX);
    if (!obstacles.isFree(box) || obstacles.getCrossingCost(box) > 0) continue;
    obstacles.addBox(box);
    return x;
  }
  return null;
}
