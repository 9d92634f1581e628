/** Decides which workers and servers are drawn, which are folded, and where each goes. */
import type { NodeId, SupervisionColumn, WorldView } from '../../../engine/protocol';
import type { Box, Point, StageViewOptions } from '../../types';
import { getFoldRank, listUnfolded } from '../figures';
import type { ColumnGeometry } from './columnGeometry';
import {
  MIN_RADIUS,
  countColumnPlaces,
  countServerPlaces,
  getServerSpacing,
  layOutColumns,
} from './columnGeometry';

/** Half the height of a fold's tag. */
const FOLD_RADIUS = 13;

/** The place of one node, or of the tag that stands for several. */
export interface Slot extends Point {
  readonly ids: readonly NodeId[];
  readonly isFold: boolean;
  readonly radius: number;
  readonly width: number;
}

export interface ColumnSlots {
  readonly worker: Slot;
  readonly servers: readonly Slot[];
  readonly isSupervisor: boolean;
}

/** Centers a row of the `shown` nodes on a point. The other nodes share a last slot. */
export function placeRow(
  ids: readonly NodeId[],
  shown: readonly NodeId[],
  { x, y }: Point,
  width: number,
  radius: number,
): readonly Slot[] {
  const rest = ids.filter((id) => !shown.includes(id));
  const groups = [...shown.map((id) => [id]), rest].filter((group) => group.length > 0);
  return groups.map((group, index) => ({
    ids: group,
    isFold: group === rest,
    x: x + (index - (groups.length - 1) / 2) * width,
    y,
    width,
    radius: group === rest ? FOLD_RADIUS : radius,
  }));
}

/** A column stays unfolded for its servers too, such as one that is selected or down. */
export function placeColumns(
  world: WorldView,
  view: StageViewOptions,
  all: readonly SupervisionColumn[],
  box: Box,
): { readonly geometry: ColumnGeometry; readonly columns: readonly ColumnSlots[] } {
  const isBare = view.isBare === true;
  const rank = (id: NodeId): number => getFoldRank(world, view, id);
  const places = countColumnPlaces(box.w, world.candidates, isBare);
  const shown = listUnfolded(all, places, ({ worker, servers, isSupervisor }) => {
    const ids = [worker, ...servers];
    if (ids.some((id) => id === view.selected)) return -1;
    return isSupervisor ? 0 : Math.min(...ids.map(rank));
  });
  const count = Math.min(places, all.length);
  const geometry = layOutColumns(box, count, isBare);
  const { firstX, columnWidth, radius, supervisorY, workerY, serverY } = geometry;
  const serverPlaces = countServerPlaces(geometry);
  const most = Math.min(serverPlaces, Math.max(...all.map(({ servers }) => servers.length)));
  const spacing = getServerSpacing(geometry, most);
  const serverRadius = Math.max(MIN_RADIUS, Math.min(radius, 0.42 * spacing));
  const workers = placeRow(
    all.map(({ worker }) => worker),
    shown.map(({ worker }) => worker),
    { x: firstX + ((count - 1) * columnWidth) / 2, y: workerY },
    columnWidth,
    radius,
  );
  const columns = workers.map((slot, index) => {
    const isSupervisor = shown[index]?.isSupervisor ?? false;
    const ids = all.flatMap(({ worker, servers }) => (slot.ids.includes(worker) ? servers : []));
    const isAllFolded = slot.isFold || (serverPlaces === 1 && ids.length > 1);
    const kept = isAllFolded ? [] : listUnfolded(ids, serverPlaces, rank);
    const width = isAllFolded || ids.length === 1 ? geometry.serversWidth : spacing;
    return {
      isSupervisor,
      worker: isSupervisor ? { ...slot, y: supervisorY } : slot,
      servers: placeRow(ids, kept, { x: slot.x, y: serverY }, width, serverRadius),
    };
  });
  return { geometry, columns };
}
