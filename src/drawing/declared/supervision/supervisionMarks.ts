/** Draws a supervision hierarchy: its paper, headings, labels, arrows, links and tears. */
import type { NodeId, Supervision, WorldView } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';
import type { FigureLineMark, FigureTagMark } from '../../figureTypes';
import { MIN_FONT_PX, estimateTextWidth } from '../../fontMetrics';
import { distance, trimSegment, getPointBetween } from '../../geometry';
import { getNodeRadiusWithRing } from '../../layout/nodeSizes';
import { getCurrentNetworkSettings } from '../../network/currentNetworkSettings';
import { buildCountdownMark } from '../../nodes/countdownBars';
import { getNodeLabelBoxes } from '../../nodes/nodeLabelLayout';
import { formatRecordText, measureText, sliceBox, stackTexts } from '../../records/recordTexts';
import type {
  NetworkLinkMark,
  NodeDrawingData,
  Point,
  StageScene,
  StageViewOptions,
  TextMark,
} from '../../types';
import { areApart, buildLink, buildTag, buildTear, isCut } from '../figures';
import { createMemo } from '../frameMemo';
import type { ColumnGeometry } from './columnGeometry';
import { LABEL_GAP } from './columnGeometry';
import { findMessagePorts } from './messageArcs';
import type { WatchArrow } from './supervisionArrows';
import { buildServerArrows, buildSupervisorArrows, fitUnwatchedText } from './supervisionArrows';
import type { ColumnSlots, Slot } from './supervisionSlots';

const SERVER_LABEL_WIDTH = 140;
/** Closer to the workers, their messages would cover a text in the supervisors' row. */
const MIN_ROW_DISTANCE_FOR_TEXT = 96;

export interface PlacedHierarchy {
  readonly geometry: ColumnGeometry;
  readonly columns: readonly ColumnSlots[];
  /** The algorithm's nodes that are neither workers nor drawn in a store. */
  readonly guests: readonly Slot[];
  /** The worker of each server. */
  readonly watcherOf: ReadonlyMap<NodeId, NodeId>;
}

export const listSlots = ({ columns, guests }: PlacedHierarchy): readonly Slot[] => [
  ...columns.flatMap(({ worker, servers }) => [worker, ...servers]),
  ...guests,
];

/** Adds a node's outage to its label, and leaves out what the rows and arrows already say. */
function amendLabel(
  run: RunView,
  { words }: StageViewOptions,
  { outages, headings }: Supervision,
  { columns, watcherOf, geometry }: PlacedHierarchy,
  node: NodeDrawingData,
): NodeDrawingData {
  const { id, label } = node;
  if (label === null) return node;
  const outage = outages.get(id);
  if (outage !== undefined) {
    const { title, countdown } = outage;
    const bar = countdown ? buildCountdownMark(run, countdown) : null;
    const statement = {
      title: words(title.key, title.values),
      isAlarm: !countdown,
      note: label.note,
      bar,
    };
    // A node that is down has no ring, which leaves more room for the bar.
    const box = {
      ...label.box,
      x: label.box.x - (!node.up && label.align === 'start' ? LABEL_GAP : 0),
    };
    return { ...node, label: { ...label, box, statement } };
  }
  const isServer = watcherOf.has(id);
  const supervisors = columns.filter(({ isSupervisor }) => isSupervisor);
  const heading =
    node.seated && supervisors.length === 1 && geometry.headings[0]
      ? words(headings[0].title.key)
      : '';
  const omitHeading = (title: string): string => (title === heading ? '' : title);
  const stated = label.statement && {
    ...label.statement,
    title: omitHeading(label.statement.title),
  };
  const isObvious =
    supervisors.length === 1 && supervisors[0]?.worker.ids[0] === label.belief?.leader;
  return {
    ...node,
    label: {
      ...label,
      title: isServer && !node.paused ? '' : omitHeading(label.title),
      belief: isObvious ? null : label.belief,
      // A statement would hide a warning, such as that the node is faulty.
      statement: label.chips.some(({ alarm }) => alarm) ? null : stated,
    },
  };
}

/** Most servers have no label, so those that do can use their neighbors' space. */
function widenServerLabels(
  nodes: readonly NodeDrawingData[],
  isServer: (id: NodeId) => boolean,
): readonly NodeDrawingData[] {
  const labeled = nodes.filter(
    ({ id, label }) => isServer(id) && (label?.statement || label?.title),
  );
  return nodes.map((node) => {
    const { x, label } = node;
    if (label === null || !labeled.includes(node)) return node;
    const gaps = labeled.filter((one) => one !== node).map((one) => distance(one, node));
    const w = Math.min(SERVER_LABEL_WIDTH, 2 * x, 2 * (label.stageWidth - x), ...gaps) - 4;
    const { statement } = label;
    // A title that does not fit is left out, but a stopped server must not look healthy.
    const isCutShort =
      node.up && statement && estimateTextWidth(statement.title, MIN_FONT_PX, true) > w;
    const box = { ...label.box, x: x - w / 2, w };
    return {
      ...node,
      label: { ...label, box, statement: isCutShort ? { ...statement, title: 'Off' } : statement },
    };
  });
}

/** A heading's note goes below its title, or after it in a low box. */
function buildHeadings(
  { headings }: Supervision,
  geometry: ColumnGeometry,
  words: StageViewOptions['words'],
): readonly TextMark[] {
  return headings.flatMap((heading, row) => {
    const box = geometry.headings[row];
    if (!box) return [];
    const title = { text: formatRecordText(heading.title, words), fontPx: 18, isBold: true };
    const note = { text: formatRecordText(heading.note, words), fontPx: 16, isBold: false };
    if (box.h > title.fontPx + note.fontPx) return stackTexts(box, title, note);
    const small = { ...title, fontPx: note.fontPx };
    return [
      ...stackTexts(box, small),
      ...stackTexts(sliceBox(box, box.x + measureText(small) + 8), note),
    ];
  });
}

function buildVacancyText({ columns, geometry }: PlacedHierarchy): readonly TextMark[] {
  if (columns.some(({ isSupervisor }) => isSupervisor)) return [];
  const { firstX, columnWidth, supervisorY, workerY, paper } = geometry;
  if (workerY - supervisorY < MIN_ROW_DISTANCE_FOR_TEXT) return [];
  const x = firstX + ((columns.length - 1) * columnWidth) / 2;
  return fitUnwatchedText({ x, y: supervisorY }, paper.w - 16, 'nobody is watching the workers');
}

function buildFoldTag(slot: Slot): FigureTagMark {
  const tag = buildTag(`${slot.ids.length} more`, slot, 16);
  return tag.box.w <= slot.width ? tag : buildTag(`+${slot.ids.length}`, slot, MIN_FONT_PX);
}

/** Returns the end of an arrow, which it shares with no other. One that hooks upward has no room there. */
function getOwnSegment({ points }: WatchArrow): readonly [Point, Point] {
  const [tip, corner, before] = points.toReversed() as [Point, Point, Point?];
  return before && tip.y < corner.y
    ? [getPointBetween(before, corner, 0.7), corner]
    : [corner, tip];
}

/** A link lies on its arrow. Those without one are listed if they join workers, or are cut or picked. */
function buildLinks(
  run: RunView,
  view: StageViewOptions,
  nodes: readonly NodeDrawingData[],
  arrows: readonly WatchArrow[],
  geometry: ColumnGeometry,
): readonly NetworkLinkMark[] {
  const { world } = run;
  return nodes.flatMap((a, index) => {
    const own = arrows.filter(({ watches }) => watches[0]?.includes(a.id));
    return nodes.slice(index + 1).flatMap((b) => {
      const arrow = own.find(({ watches }) => watches[0]?.includes(b.id));
      if (arrow?.watches[0])
        return buildLink(run, view, ...arrow.watches[0], ...getOwnSegment(arrow));
      if (a.candidate && b.candidate)
        return buildLink(run, view, a.id, b.id, ...findMessagePorts(a, b, geometry));
      const isPicked = view.pickedLink?.includes(a.id) && view.pickedLink.includes(b.id);
      return isPicked || (isCut(world, a.id, b.id) && !areApart(world, a.id, b.id))
        ? buildLink(run, view, a.id, b.id, ...trimSegment(a, b, geometry.radius))
        : [];
    });
  });
}

/** A tear crosses each arrow between two sides. It also separates the nodes whose sides no arrow shows. */
function buildTears(
  world: WorldView,
  { columns, guests, geometry }: PlacedHierarchy,
  arrows: readonly WatchArrow[],
): StageScene['partitionBorder'] {
  if (world.groups.length === 1) return [];
  const { radius, columnWidth, hasSideLabels } = geometry;
  const isApart = (a: Slot, b: Slot): boolean =>
    b.ids.some((id) => areApart(world, a.ids[0] as NodeId, id));
  const supervisors = columns.filter((one) => one.isSupervisor).map(({ worker }) => worker);
  const alone = columns
    .map(({ worker }) => worker)
    .filter((worker) => supervisors.every((one) => isApart(one, worker)));
  const dx = hasSideLabels ? getNodeRadiusWithRing(radius) + 4 : columnWidth / 2;
  const reference = supervisors[0] ?? (alone[0] as Slot);
  return [
    ...arrows
      .filter(({ watches }) => watches.some((watch) => areApart(world, ...watch)))
      .map((arrow) => buildTear(...getOwnSegment(arrow), 0.5, Math.max(20, radius))),
    ...alone
      .filter((worker, index) => index > 0 && isApart(alone[index - 1] as Slot, worker))
      .map((at) => buildTear(at, { x: at.x - dx, y: at.y }, 1, 2.4 * radius)),
    ...guests
      .filter((guest) => isApart(reference, guest))
      .map((at) => buildTear(at, { x: at.x, y: at.y + at.radius + 9 }, 1)),
  ];
}

/** Arrows share stretches of their lines, so orange goes over ink, and an eye over both. */
function stackArrows(arrows: readonly WatchArrow[]): readonly FigureLineMark[] {
  const lines = arrows.map((arrow) => ({ ...arrow, eye: undefined }));
  return [
    ...lines.filter(({ tone }) => tone !== 'alarm'),
    ...lines.filter(({ tone }) => tone === 'alarm'),
    ...arrows.flatMap(({ eye, points: [start] }): readonly FigureLineMark[] => {
      if (!eye || !start) return [];
      const isAlarm = arrows.some(
        ({ tone, points }) => tone === 'alarm' && distance(start, points[0] as Point) === 0,
      );
      return [{ tone: isAlarm ? 'alarm' : 'ink', points: [eye, eye], eye }];
    }),
  ];
}

/** `stemTops` has the y coordinate at which each column's arrows start. */
function drawPaperAndLines(
  run: RunView,
  view: StageViewOptions,
  supervision: Supervision,
  placed: PlacedHierarchy,
  nodes: readonly NodeDrawingData[],
  stemTops: readonly number[],
): Partial<StageScene> {
  const { world } = run;
  const { geometry, columns, watcherOf } = placed;
  const forks = columns.map((column, index) =>
    buildServerArrows(world, column, watcherOf, stemTops[index] as number, geometry),
  );
  const arrows = [...buildSupervisorArrows(world, columns), ...forks.flatMap((one) => one.arrows)];
  return {
    ties: [],
    centerText: null,
    panels: [{ box: geometry.paper, texts: [] }],
    figures: {
      lines: stackArrows(arrows),
      tags: listSlots(placed)
        .filter(({ isFold }) => isFold)
        .map(buildFoldTag),
      texts: [
        ...buildHeadings(supervision, geometry, view.words),
        ...buildVacancyText(placed),
        ...forks.flatMap(({ texts }) => texts),
      ],
    },
    links: buildLinks(run, view, nodes, arrows, geometry),
    partitionBorder: buildTears(world, placed, arrows),
  };
}

const linesMemo = createMemo<Partial<StageScene>>();

/** The lines are kept with `placed`, so it must be a new object whenever a node stops, starts or moves. */
export function drawHierarchy(
  run: RunView,
  view: StageViewOptions,
  supervision: Supervision,
  placed: PlacedHierarchy,
  scene: StageScene,
): StageScene {
  const { geometry, columns, watcherOf } = placed;
  const nodes = widenServerLabels(
    scene.nodes.map((node) => amendLabel(run, view, supervision, placed, node)),
    (id) => watcherOf.has(id),
  );
  const stemTops = columns.map(({ worker: { ids, y, radius }, isSupervisor }) => {
    const node =
      geometry.hasSideLabels || isSupervisor ? undefined : nodes.find(({ id }) => id === ids[0]);
    const lastLine = node && getNodeLabelBoxes(node).at(-1);
    return lastLine ? Math.max(y + radius, lastLine.y + lastLine.h) : y + radius;
  });
  const inputs = [view.pickedLink, view.words, getCurrentNetworkSettings(run), ...stemTops];
  const lines = linesMemo(placed, inputs, () =>
    drawPaperAndLines(run, view, supervision, placed, nodes, stemTops),
  );
  return { ...scene, ...lines, nodes };
}
