/** Places the candidates' labels. The panels leave little room, so the nodes that matter choose first. */
import type { NodeId } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';
import {
  distanceToBox,
  doBoxesOverlap,
  doesSegmentIntersectBox,
  isBoxWithinBounds,
} from '../../geometry';
import type { NodeLayout } from '../../layout/nodeLayout';
import type { NodeLabelSize } from '../../nodes/labelSizes';
import { LABEL_LINE_HEIGHT } from '../../nodes/labelSizes';
import type { NodeLabelPlacement } from '../../nodes/nodeLabelPlacement';
import { getLabelBox, placeNodeLabels } from '../../nodes/nodeLabelPlacement';
import type { Box, Point, StageViewOptions } from '../../types';

export const LARGE_LABEL: NodeLabelSize = { form: 'rows', w: 156, h: 44 };
const SIZES: readonly NodeLabelSize[] = [
  LARGE_LABEL,
  { form: 'rows', w: 126, h: 2 * LABEL_LINE_HEIGHT },
  { form: 'rows', w: 92, h: 2 * LABEL_LINE_HEIGHT },
  { form: 'line', w: 126, h: LABEL_LINE_HEIGHT },
  { form: 'line', w: 92, h: LABEL_LINE_HEIGHT },
  { form: 'line', w: 56, h: LABEL_LINE_HEIGHT },
];
/** The part of the disc's radius that belongs to lines and messages. */
const INNER_SHARE = 0.7;
const MAX_FOCUSED = 5;
const MAX_NODES_WITH_LARGE_LABELS = 5;

/** Adds the width of a partition's jagged edge. */
const widen = ({ x, y, w, h }: Box): Box => ({ x: x - 10, y: y - 10, w: w + 20, h: h + 20 });

/** Lists the leaders, then the `tied` and selected nodes, and then those that campaign or are faulty. */
export function listFocusedNodes(
  { world, algorithm }: RunView,
  { selected }: StageViewOptions,
  tied: readonly (NodeId | null)[],
): readonly NodeId[] {
  const nodes = world.candidates.map((id) => world.node(id));
  const { roles } = algorithm.presentation;
  const focused = new Set([
    ...nodes.filter(({ id, up, belief }) => up && belief.leader === id),
    ...nodes.filter(({ id }) => id === selected || tied.includes(id)),
    ...nodes.filter(
      ({ up, paused, role }) => !up || paused || (roles[role]?.glyph ?? 'plain') !== 'plain',
    ),
  ]);
  return [...focused].slice(0, MAX_FOCUSED).map(({ id }) => id);
}

/** Gives each node the largest label that covers nothing, or none. */
export function placeCandidateLabels(
  plan: NodeLayout,
  ids: readonly NodeId[],
  focused: readonly NodeId[],
  { w, h }: Box,
  taken: readonly Box[],
): ReadonlyMap<NodeId, NodeLabelPlacement | null> {
  const obstacles = [...taken];
  const places = new Map<NodeId, NodeLabelPlacement | null>(ids.map((id) => [id, null]));
  const accept = (
    id: NodeId,
    place: NodeLabelPlacement | undefined,
    mayBeInside = false,
  ): boolean => {
    if (place === undefined) return false;
    const box = getLabelBox(plan.positions.get(id) as Point, place);
    const isFree =
      isBoxWithinBounds(box, w, h) &&
      (mayBeInside || distanceToBox(plan.table, box) >= INNER_SHARE * plan.table.radius) &&
      !plan.partitionGap?.lines.some(([a, b]) => doesSegmentIntersectBox(a, b, widen(box))) &&
      !obstacles.some((other) => doBoxesOverlap(other, box)) &&
      [...plan.positions].every(
        ([other, at]) => distanceToBox(at, box) > (plan.radii?.get(other) ?? plan.clearance - 1),
      );
    if (!isFree) return false;
    // A short text stays next to its node.
    const align = place.dx > 0 ? 'start' : place.dx + place.w < 0 ? 'end' : place.align;
    places.set(id, { ...place, align });
    obstacles.push(box);
    return true;
  };
  const base = { ...plan, obstacles, narrow: true, detail: 'compact' } as const;
  const place = (id: NodeId, sizes: readonly NodeLabelSize[], mayBeInside = false): boolean =>
    sizes.some((label) =>
      accept(id, placeNodeLabels({ ...base, label }, [id], w, h).get(id), mayBeInside),
    );
  const sizes = h > 300 ? SIZES : SIZES.slice(1);
  // A larger disc is full of lines to the leader.
  const hasRoomInside = ids.length <= MAX_NODES_WITH_LARGE_LABELS || plan.table.radius === 0;
  for (const id of focused) if (!place(id, sizes.slice(0, -2))) place(id, sizes, hasRoomInside);
  if (plan.detail !== 'dots')
    for (const id of ids.filter((one) => !focused.includes(one)))
      place(id, ids.length <= MAX_NODES_WITH_LARGE_LABELS ? sizes : SIZES.slice(-1));
  const rest = ids.filter((id) => places.get(id) === null);
  for (const [id, small] of placeNodeLabels(plan, [], w, h, rest)) accept(id, small, true);
  return places;
}
