/** Pairs a store's rows with the candidates that sit level with them, and folds those that do not fit. */
import type { NodeId, RecordCardRow, StorePanel, WorldView } from '../../../engine/protocol';
import type { StageViewOptions } from '../../types';
import { getFoldRank, listUnfolded } from '../figures';

/** One line of the picture. The fold and the place of a missing row have neither a row nor a node. */
export interface Slot {
  readonly row: RecordCardRow | null;
  readonly node: NodeId | null;
}

export const FOLD: Slot = { row: null, node: null };

/** A candidate sits at its newest row. Those without a row come last. */
export function listSlots(
  { ids }: WorldView,
  { nodes: servers, card }: StorePanel,
  rows: readonly RecordCardRow[],
): readonly Slot[] {
  const newest = new Map<NodeId | null, RecordCardRow>();
  for (const row of rows) {
    if (!row.isShared && (row.status !== 'deleted' || !newest.has(row.owner)))
      newest.set(row.owner, row);
  }
  return [
    ...(card.keepsRow && rows.length === 0 ? [{ row: null, node: null }] : []),
    ...rows.map((row) => ({ row, node: newest.get(row.owner) === row ? row.owner : null })),
    ...ids
      .filter((id) => !servers.includes(id) && !newest.has(id))
      .map((node) => ({ row: null, node })),
  ];
}

/** Keeps the lock, the leaders, the next in line, and then selected and faulty nodes. */
export function foldSlots(
  world: WorldView,
  view: StageViewOptions,
  { card }: StorePanel,
  slots: readonly Slot[],
  places: number,
): readonly Slot[] {
  if (slots.length <= places) return slots;
  const holders = card.rows.flatMap(({ status, owner }) => (status === 'leading' && owner) || []);
  // A lock has no queue.
  const next = card.rows.find(({ status, isShared }) => isShared || status === 'waiting');
  const shown = listUnfolded(slots, places, ({ row, node }) => {
    if (row?.isShared || row?.status === 'leading' || holders.includes(node ?? '')) return -1;
    return Math.min(row === next ? 1 : 4, node === null ? 4 : getFoldRank(world, view, node));
  });
  const rowCount = shown.filter(({ row }) => row !== null).length;
  const hidesRows = slots.some((slot) => slot.row !== null && !shown.includes(slot));
  return shown.toSpliced(hidesRows ? rowCount : shown.length, 0, FOLD);
}
