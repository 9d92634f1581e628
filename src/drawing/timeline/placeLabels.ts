/** Places the timeline's labels of terms and messages. A label that fits nowhere is left out. */
import { groupBy } from '../../lib/collections/groupBy';
import { formatMessageLabel } from '../../narration/formatMessageName';
import { getCaptionTermLabelKey } from '../../narration/rounds/electionRoundLabels';
import type { RunView } from '../../session/types';
import { ArrowLabelPlacer, MAX_ATTACHED_GAP } from '../arrows/arrowLabelPlacer';
import type { LabeledArrow } from '../arrows/arrowLabelPlacer';
import { MIN_FONT_PX, estimateTextWidth } from '../fontMetrics';
import { doBoxesOverlap, getPointBetween } from '../geometry';
import type { Box } from '../types';
import { isClearOfArrows } from './layoutMessages';
import type { TimelineArrow, TimelineLine, TimelineMarks } from './types';
import type { TimelinePlot, TimelineText, TimelineWording } from './types';

const HEIGHT = 15;
/** Closer lanes have no room for terms, and messages' labels may cover them. */
const MIN_PITCH = 30;
/** How far a term's label may move to the right, to get clear of arrows and bars. */
const TERM_SHIFTS = [3, 12, 24, 36, 48, 64, 80];
/** With more messages than this, labels would hide the diagram. */
const MAX_LABELED_ARROWS = 140;
/** Messages that reach a node within this distance of each other share a label. */
const GROUP_WIDTH = 56;
const MAX_COST = 260;
const POSES = [
  { gap: 3, cost: 0 },
  { gap: null, cost: 30 },
  { gap: 16, cost: 40 },
];

type Arrow = TimelineArrow & LabeledArrow;

const measure = (text: string): number => estimateTextWidth(text, MIN_FONT_PX) + 2;

/** Lists each change of a node's term or ballot up to the end of the plot. */
function listTerms(
  run: RunView,
  node: string,
  toUs: number,
): readonly { us: number; term: number }[] {
  return run.facts
    .flatMap((fact) => {
      if (fact.us > toUs || !('node' in fact) || fact.node !== node) return [];
      const term =
        fact.fact === 'attempt' ? fact.key : fact.fact === 'belief' ? fact.attempt : null;
      return term === null ? [] : { us: fact.us, term };
    })
    .filter(({ us }, at, all) => all[at + 1]?.us !== us)
    .filter(({ term }, at, all) => all[at - 1]?.term !== term);
}

/** Groups the messages of one name that are sent together, and then the others that arrive together. */
function groupArrows(arrows: readonly Arrow[]): readonly (readonly Arrow[])[] {
  const fans = groupBy(arrows, (one) => `${formatMessageLabel(one)} ${one.start.x} ${one.start.y}`);
  const groups = [...fans.values()].filter(({ length }) => length > 1);
  const singles = [...fans.values()].filter(({ length }) => length === 1).flat();
  for (const row of groupBy(
    singles,
    (one) => `${formatMessageLabel(one)} ${Math.round(one.end.y)}`,
  ).values())
    for (const [at, arrow] of row.entries()) {
      if (at === 0 || arrow.end.x - groups.at(-1)![0]!.end.x > GROUP_WIDTH) groups.push([]);
      groups.at(-1)!.push(arrow);
    }
  return groups;
}

export function placeLabels(
  run: RunView,
  plot: TimelinePlot,
  marks: Pick<TimelineMarks, 'arrows' | 'bars'>,
  { words }: TimelineWording,
): Pick<TimelineMarks, 'texts' | 'lines'> {
  const texts: TimelineText[] = [];
  const lines: TimelineLine[] = [];
  const hasRoom = plot.pitch >= MIN_PITCH;
  const taken = marks.bars.flatMap((bar): Box[] =>
    hasRoom && bar.kind !== 'routine' ? [{ ...bar, w: bar.dueX - bar.x }] : [],
  );
  const right = plot.x + plot.w;
  const word = getCaptionTermLabelKey(run);
  for (const node of word !== null && hasRoom ? run.world.ids : []) {
    const y = plot.getY(node);
    let nextX = right;
    // The latest term tells the most, so it chooses its place first.
    for (const { us, term } of listTerms(run, node, plot.toUs).toReversed()) {
      const [text, x] = [`${words(word!)} ${term}`, plot.getX(us)];
      if (us < plot.fromUs) {
        texts.push({ kind: 'initial', text, x: plot.x - 12, y: y + HEIGHT });
        break;
      }
      const [w, limit] = [measure(text), Math.min(right, Math.max(nextX, x + measure(text) + 3))];
      const free = TERM_SHIFTS.map((shift) => ({ x: x + shift, y: y - 20, w, h: HEIGHT })).filter(
        (box) => box.x + w <= limit && !taken.some((other) => doBoxesOverlap(box, other)),
      );
      const box = free.find((one) => isClearOfArrows(one, marks.arrows)) ?? free[0];
      nextX = x;
      if (box === undefined) continue;
      taken.push(box);
      texts.push({ kind: 'term', text, x: box.x + 2, y: y - 12 });
      lines.push({ kind: 'tie', from: { x, y }, to: { x: box.x, y: y - 10 } });
    }
  }
  const arrows = marks.arrows
    .filter(({ routine }) => !routine)
    .map((arrow) => ({ ...arrow, bend: getPointBetween(arrow.start, arrow.end), coverCost: 70 }))
    .filter(({ bend, start, end }) => bend.x >= plot.x && bend.x <= right && start.y !== end.y);
  if (arrows.length > MAX_LABELED_ARROWS) return { texts, lines };
  if (hasRoom)
    taken.push(...run.world.ids.map((node) => ({ ...plot, y: plot.getY(node) - 2, h: 4 })));
  const surroundings = { bounds: plot, nodes: [], texts: taken, arrows, lines: [], headLength: 8 };
  const placer = new ArrowLabelPlacer(surroundings);
  for (const group of groupArrows(arrows)) {
    const { face } = group[0]!;
    const count = group.length > 1 ? `${group.length} × ` : '';
    const names = [formatMessageLabel(group[0]!)];
    if (face.carries !== undefined) names.push(`${face.initial}(${face.carries})`);
    for (const [at, name] of names.entries()) {
      const [text, size] = [count + name, { w: measure(count + name), h: HEIGHT }];
      const place =
        placer.find(group, size, POSES, MAX_COST / 2) ??
        (at === names.length - 1 ? placer.findAnywhere(group, size, MAX_COST) : null);
      if (place === null) continue;
      placer.take(place);
      const { x, y, w, anchor, gap } = place;
      texts.push({ kind: 'message', text, x, y });
      const from = { x: Math.max(x - w / 2, Math.min(x + w / 2, anchor.x)), y };
      if (gap > MAX_ATTACHED_GAP) lines.push({ kind: 'tie', from, to: anchor });
      break;
    }
  }
  return { texts, lines };
}
