/** Keeps the lines of a partition from running across a workload's card. */
import type { WorldView } from '../../../engine/protocol';
import { getPointBetween } from '../../geometry';
import type { Box, Point, StageScene } from '../../types';
import { areApart } from '../figures';

type Line = readonly [Point, Point];

function clipLine([a, b]: Line, axis: 'x' | 'y', limit: number): readonly Line[] {
  if (a[axis] > limit && b[axis] > limit) return [];
  const edge = getPointBetween(a, b, (limit - a[axis]) / (b[axis] - a[axis]));
  return [[a[axis] > limit ? edge : a, b[axis] > limit ? edge : b]];
}

export function keepCutsOffPanels(
  world: WorldView,
  { links, partitionBorder }: StageScene,
  free: Box,
): Partial<StageScene> {
  if (world.groups.length < 2) return {};
  const clipped = partitionBorder
    .flatMap((line) => clipLine(line, 'x', free.w))
    .flatMap((line) => clipLine(line, 'y', free.h));
  return {
    // Every partition needs a line to click.
    partitionBorder: clipped.length > 0 ? clipped : partitionBorder,
    links: links.map((link) =>
      areApart(world, link.a, link.b) && !link.isEdge ? { ...link, crossesPartition: true } : link,
    ),
  };
}
