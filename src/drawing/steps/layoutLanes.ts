/** Lays out the lifelines of a diagram of steps, and the partitions between them. */
import type { NodeId } from '../../engine/protocol';
import { hasPrimary } from '../../measure/clusterStatus';
import { getStatusAfter } from '../../measure/statusHistory';
import { getRunHistory } from '../../narration/runHistoryIndex';
import type { RunView } from '../../session/types';
import type { Lane, LaneStatus, PartitionMark, PlacedRow } from './diagramTypes';

const MARGIN = { left: 12, right: 4 };

export const getLanePitch = (width: number, lanes: number): number =>
  (width - MARGIN.left - MARGIN.right) / lanes;

export const getLaneX = (pitch: number, lane: number): number => MARGIN.left + pitch * (lane + 0.5);

/** Returns a node's status after `events` events, whether or not it is paused. */
export function readLaneRole(run: RunView, node: NodeId, events: number): LaneStatus {
  const history = getRunHistory(run);
  const { up, role, belief } = history.node(node);
  const { working, conflicting, stale } = getStatusAfter(run.statusChanges, events);
  if (stale.includes(node)) return 'claims';
  if (working === node || conflicting.includes(node)) return 'leads';
  if (!up.after(events)) return 'down';
  const glyph = run.algorithm.presentation.roles[role.after(events)]?.glyph;
  // A lock's holder leads, and the master that grants the lock is only a server.
  if (glyph === 'keeps') return 'plain';
  const isEstablished = history.leaderships.after(events).some((one) => one.node === node);
  if (isEstablished || (glyph === 'crown' && hasPrimary(run))) return 'leads';
  if (belief.after(events).leader === node || glyph === 'crown') return 'claims';
  return glyph === 'hand' || glyph === 'electing' ? 'stands' : 'plain';
}

export const readLaneStatus = (run: RunView, node: NodeId, events: number): LaneStatus =>
  getRunHistory(run).node(node).paused.after(events) ? 'paused' : readLaneRole(run, node, events);

/** Reads a value above, at and below each row, and returns the stretches in which it stays the same. */
export function listSpans<T>(
  rows: readonly PlacedRow[],
  height: number,
  read: (events: number) => T,
): readonly { readonly status: T; readonly y1: number; readonly y2: number }[] {
  const changes = rows
    .flatMap(({ first, until, top, y }, at) => [
      { status: read(first), y1: at === 0 ? 0 : top },
      { status: read(until), y1: y },
    ])
    .filter(({ status }, at, all) => at === 0 || status !== all[at - 1]!.status);
  return changes.map((change, at) => ({ ...change, y2: changes[at + 1]?.y1 ?? height }));
}

export function layoutLanes(
  run: RunView,
  nodes: readonly NodeId[],
  rows: readonly PlacedRow[],
  { pitch, height }: { readonly pitch: number; readonly height: number },
): readonly Lane[] {
  return nodes.map((node, lane) => ({
    node,
    x: getLaneX(pitch, lane),
    spans: listSpans(rows, height, (events) => readLaneStatus(run, node, events)),
  }));
}

export function layoutPartitions(
  run: RunView,
  lanes: readonly Lane[],
  rows: readonly PlacedRow[],
  height: number,
): readonly PartitionMark[] {
  const series = getRunHistory(run).groups;
  return listSpans(rows, height, (events) => series.after(events)).flatMap(
    ({ status: groups, y1, y2 }) => {
      if (groups.length < 2) return [];
      const ofLane = lanes.map(({ node }) => groups.find((group) => group.includes(node)));
      const xs = lanes.flatMap(({ x }, at) =>
        at > 0 && ofLane[at] !== ofLane[at - 1] ? [(x + lanes[at - 1]!.x) / 2] : [],
      );
      const smallest = groups.toSorted((a, b) => a.length - b.length)[0];
      const isScattered = xs.length >= new Set(ofLane).size;
      const shaded = lanes.filter((_, at) => isScattered && ofLane[at] === smallest);
      return [{ y1, y2, xs, shadedXs: shaded.map(({ x }) => x) }];
    },
  );
}
