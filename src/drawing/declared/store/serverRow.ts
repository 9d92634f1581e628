/** The top of a store's paper: its name, its servers, and the lines and tears between them. */
import type { NodeId, StorePanel, WorldView } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';
import type { FigureLineMark, FigureMarks } from '../../figureTypes';
import { estimateTextWidth } from '../../fontMetrics';
import { trimSegment, getPointBetween } from '../../geometry';
import type { LinkCourse } from '../../layout/nodeLayout';
import type {
  Box,
  MessageDrawingData,
  NetworkLinkMark,
  NodeDrawingData,
  Point,
  StageViewOptions,
  TextMark,
} from '../../types';
import {
  areApart,
  buildLink,
  buildTag,
  buildTear,
  getFoldRank,
  isCut,
  listUnfolded,
} from '../figures';

const PADDING = 16;
const TITLE_WIDTH = 104;
const TITLE_LINE_HEIGHT = 26;
const FOLD_SPACING = 42;

const MAX_DOT_SIZE = 15;
const MAX_SPACING = 92;

/** A server's radius, and the heights of the arcs above the servers and of the roles below them. */
const SIZES = {
  large: { radius: 23, above: 36, below: 32, rolePx: 15, minSpacing: 72 },
  medium: { radius: 20.5, above: 20, below: 23, rolePx: 13, minSpacing: 60 },
  small: { radius: 16, above: 16, below: 7, rolePx: 0, minSpacing: 54 },
};

export interface ServerRow {
  readonly box: Box;
  readonly textBox: Box;
  readonly radius: number;
  readonly rolePx: number;
  readonly spacing: number;
  readonly positions: ReadonlyMap<NodeId, Point>;
  readonly folded: readonly NodeId[];
  /** Neighbors are joined directly, and the others by an arc over those between them. */
  readonly getCourse: (a: Point, b: Point) => LinkCourse;
}

/** Returns the servers that fit into a width. Null stands for the others. */
export function foldServers(
  world: WorldView,
  view: StageViewOptions,
  { nodes, leader }: StorePanel,
  width: number,
): readonly (NodeId | null)[] {
  const places = Math.max(3, Math.floor((width - PADDING) / FOLD_SPACING));
  const shown = listUnfolded(nodes, places, (id) =>
    id === leader ? -1 : getFoldRank(world, view, id),
  );
  return shown.length < nodes.length ? [...shown, null] : shown;
}

/** A single server can wear a crown that rises above its paper. */
export const getCrownRoom = ({ candidates }: WorldView, { nodes }: StorePanel): number =>
  nodes.length === 1 && nodes[0] === candidates[0] ? 7 : 0;

/** `above` is the room for the arcs. */
export function getServerCourse(
  a: Point,
  b: Point,
  { radius, spacing, above }: Record<'radius' | 'spacing' | 'above', number>,
): LinkCourse {
  const steps = Math.round((b.x - a.x) / spacing);
  const [start, end] = trimSegment(a, b, radius);
  if (Math.abs(steps) < 2 || a.y !== b.y) return { start, end, isUnnamed: true };
  return {
    start: { x: a.x, y: a.y - radius },
    end: { x: b.x, y: b.y - radius },
    bow: Math.sign(steps) * above * (0.9 - 0.6 / Math.abs(steps)),
    isUnnamed: true,
  };
}

/** The title goes beside the servers if it fits, unless it `needsLine`. */
export function layOutServerRow(
  servers: readonly NodeId[],
  shown: readonly (NodeId | null)[],
  { x, y, w }: Omit<Box, 'h'>,
  size: keyof typeof SIZES,
  needsLine = false,
): ServerRow {
  const { above, below, rolePx, minSpacing } = SIZES[size];
  const count = shown.length;
  const isStacked = count > 1 && (needsLine || w - TITLE_WIDTH - PADDING < count * minSpacing);
  const left = isStacked ? PADDING / 2 : TITLE_WIDTH + PADDING / 2;
  const room = w - left - PADDING / 2;
  const spacing = Math.min(MAX_SPACING, room / count);
  const radius =
    count === 1
      ? Math.max(SIZES.medium.radius, SIZES[size].radius)
      : Math.min(SIZES[size].radius, spacing * 0.42);
  const middle =
    count === 1 ? 1.54 * SIZES[size].radius : (isStacked ? TITLE_LINE_HEIGHT : 0) + above + radius;
  const first = count === 1 ? PADDING + radius : left + (room - (count - 1) * spacing) / 2;
  const getX = (id: NodeId): number =>
    x + first + shown.indexOf(shown.includes(id) ? id : null) * spacing;
  const h = count === 1 ? 2 * middle : middle + radius + below;
  const textX = count === 1 ? first + radius + 15 : PADDING;
  return {
    box: { x, y, w, h },
    textBox: {
      x: x + textX,
      y: y + (isStacked ? 6 : h / 2 - 23),
      w: count === 1 || isStacked ? w - textX - PADDING : TITLE_WIDTH - 8,
      h: isStacked ? TITLE_LINE_HEIGHT : 46,
    },
    radius,
    rolePx: count === 1 ? 0 : rolePx,
    spacing,
    positions: new Map(servers.map((id) => [id, { x: getX(id), y: y + middle }])),
    folded: servers.filter((id) => !shown.includes(id)),
    getCourse: (a, b) => getServerCourse(a, b, { radius, spacing, above }),
  };
}

/** Between the servers, there is room for neither trails nor large hearts. */
export function fitServerMessage(
  { nodes }: StorePanel,
  mark: MessageDrawingData,
): MessageDrawingData {
  if (!nodes.includes(mark.from) || !nodes.includes(mark.to)) return mark;
  const size = Math.min(MAX_DOT_SIZE, mark.w);
  return { ...mark, isOnLine: true, ...(mark.form !== 'pill' && { w: size, h: size }) };
}

/** Names the role of the leading server or, while there is none, of those that campaign. */
function buildRoleTexts(
  { box, rolePx: fontPx, spacing }: ServerRow,
  { leader }: StorePanel,
  servers: readonly NodeDrawingData[],
): readonly TextMark[] {
  return servers.flatMap(({ id, x, y, radius, glyph, roleSaid, up }) => {
    const isBold = id === leader;
    const text = roleSaid.charAt(0).toUpperCase() + roleSaid.slice(1);
    const w = estimateTextWidth(text, fontPx, isBold);
    const campaigns = leader === null && up && glyph !== 'plain' && w < spacing - 4;
    if (fontPx === 0 || !(isBold || campaigns)) return [];
    const left = Math.max(box.x + 8, Math.min(x - w / 2, box.x + box.w - w - 8));
    return [{ text, x: left, y: y + radius + 2 * fontPx - 14, fontPx, isBold }];
  });
}

interface ServerRowMarks extends FigureMarks {
  readonly links: readonly NetworkLinkMark[];
  readonly tears: readonly (readonly [Point, Point])[];
}

export function drawServerRow(
  run: RunView,
  view: StageViewOptions,
  store: StorePanel,
  row: ServerRow,
  nodes: readonly NodeDrawingData[],
): ServerRowMarks {
  const { world } = run;
  const servers = nodes.filter(({ id }) => row.positions.has(id));
  const lines: FigureLineMark[] = [];
  const links: NetworkLinkMark[] = [];
  const tears: (readonly [Point, Point])[] = [];
  for (const [index, a] of servers.entries()) {
    for (const b of servers.slice(index + 1)) {
      if (areApart(world, a.id, b.id)) {
        if (b === servers[index + 1]) tears.push(buildTear(a, b, 0.5, 2.4 * row.radius));
        continue;
      }
      const { start, end, bow = 0 } = row.getCourse(a, b);
      const { x, y } = getPointBetween(start, end);
      const top = y - Math.abs(bow);
      // A link is straight, so only the top of an arc stands for it.
      const [from, to] =
        bow === 0
          ? [start, end]
          : [
              { x: x - 20, y: top },
              { x: x + 20, y: top },
            ];
      links.push(buildLink(run, view, a.id, b.id, from, to));
      const isDashed = isCut(world, a.id, b.id);
      const replicates = a.up && b.up && (a.id === store.leader || b.id === store.leader);
      if (isDashed ? bow !== 0 : replicates)
        lines.push({ tone: 'plain', isDashed, points: [start, { x, y: 2 * top - y }, end] });
    }
  }
  const foldAt = row.positions.get(row.folded[0] ?? '');
  const tags = foldAt ? [buildTag(`+${row.folded.length}`, foldAt, 14)] : [];
  return { lines, tags, links, tears, texts: buildRoleTexts(row, store, servers) };
}
