/** Lays out the timeouts below each lane. Those of a race are whole bars, and the others are thin lines. */
import type { RunView } from '../../session/types';
import { MIN_FONT_PX, estimateTextWidth } from '../fontMetrics';
import { doBoxesOverlap } from '../geometry';
import type { Box } from '../types';
import { isClearOfArrows } from './layoutMessages';
import type { Timeout } from './listTimeouts';
import type { TimelineArrow, TimelineMarks, TimelinePlot, TimelineWording } from './types';
import type { TimelineLine, TimelineText, TimeoutBar } from './types';

const MAX_BAR_HEIGHT = 15;
/** A thin line shorter than this would blur into its neighbors. */
const MIN_LINE_WIDTH = 3;
/** The room for the clock at the end of a bar. */
const CLOCK_WIDTH = 15;

export function layoutTimeoutBars(
  run: RunView,
  timeouts: readonly Timeout[],
  arrows: readonly TimelineArrow[],
  plot: TimelinePlot,
  { words, duration, forced }: TimelineWording,
): Pick<TimelineMarks, 'bars' | 'lines' | 'texts'> {
  const { pitch, getX, getY } = plot;
  const [lineTop, lineHeight] = [Math.min(6, 0.32 * pitch), Math.min(3, 0.08 * pitch)];
  const barTop = lineTop + 1.6 * lineHeight;
  // A second row holds a timeout that starts before the deadline of the one that it replaces.
  const rows = pitch >= 30 ? [0, 1] : [0];
  const h = Math.min(MAX_BAR_HEIGHT, (pitch - barTop - lineTop) / rows.length - lineHeight / 2);
  const bars: TimeoutBar[] = [];
  const lines: TimelineLine[] = [];
  const texts: TimelineText[] = [];
  const taken: Box[] = [];
  const getRank = ({ end }: Timeout): number => (end === 'expired' || end === 'forced' ? 0 : 1);
  for (const timeout of timeouts.toSorted((a, b) => getRank(a) - getRank(b))) {
    const { node, name, setUs, dueUs, endUs, end, isInRace, isFirst } = timeout;
    const [x, dueX, endX] = [getX(setUs), getX(end === 'forced' ? endUs : dueUs), getX(endUs)];
    const firedX = getRank(timeout) === 0 ? endX : null;
    const w = Math.min(dueX, endX) - x;
    const room = (isInRace || end === 'forced' ? rows : [])
      .map((row) => getY(node) + barTop + row * (h + 2))
      .map((y) => ({ x, y, w: Math.max(dueX, firedX ?? x) - x, h }))
      .find((box) => !taken.some((other) => doBoxesOverlap(box, other)));
    if (room === undefined) {
      if (w >= MIN_LINE_WIDTH)
        bars.push({ kind: 'routine', x, y: getY(node) + lineTop, w, h: lineHeight, dueX, firedX });
      continue;
    }
    taken.push(room);
    const kind = firedX === null ? 'running' : 'expired';
    bars.push({ ...room, kind, w, dueX, firedX });
    if (isFirst)
      lines.push({
        kind: 'first',
        from: { x: endX, y: plot.y },
        to: { x: endX, y: plot.y + plot.h },
      });
    const left = Math.max(x, plot.x) + 5;
    const right = Math.min(dueX, plot.x + plot.w, (firedX ?? Infinity) - CLOCK_WIDTH) - 3;
    const word = run.algorithm.presentation.waits[name]?.word;
    const length = end === 'forced' ? forced : duration(dueUs - setUs);
    const text = [`${word ? words(word) : name}, ${length}`, length].find(
      (one) => h >= MIN_FONT_PX && estimateTextWidth(one, MIN_FONT_PX, true) <= right - left,
    );
    if (text === undefined) continue;
    const width = estimateTextWidth(text, MIN_FONT_PX, true);
    const free = [0, 0.25, 0.5, 0.75, 1]
      .map((share) => ({ ...room, x: left + share * (right - left - width), w: width }))
      .find((box) => isClearOfArrows(box, arrows));
    texts.push({ kind, text, x: free?.x ?? left, y: room.y + h / 2 });
  }
  return { bars, lines, texts };
}
