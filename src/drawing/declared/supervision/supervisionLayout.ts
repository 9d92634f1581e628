/**
 * The layout of a workload that declares a supervision hierarchy. Each worker keeps a column above its
 * servers, and rises within it while it supervises. A service's store goes on top.
 */
import type { NodeId, Supervision, WorldView } from '../../../engine/protocol';
import { getRunHistory } from '../../../narration/runHistoryIndex';
import type { RunView } from '../../../session/types';
import type { Arrangement } from '../../clusterScene';
import { trimSegment } from '../../geometry';
import type { NodeLayout } from '../../layout/nodeLayout';
import { getNodeIdFontPx } from '../../layout/nodeSizes';
import type { NodeLabelPlacement } from '../../nodes/nodeLabelPlacement';
import type { Box, Point, StageViewOptions } from '../../types';
import { createFixedPlan, getFoldRank, listUnfolded, mergeFoldedMessages } from '../figures';
import { createMemo, oncePerEvent } from '../frameMemo';
import { foldServers } from '../store/serverRow';
import type { SmallStoreArrangement } from '../store/smallStore';
import { addSmallStore, arrangeSmallStore } from '../store/smallStore';
import { getStore } from '../store/storeCard';
import type { DeclaredLayout } from '../types';
import { placeLabelBelow, placeSupervisorLabel, placeWorkerLabel } from './columnGeometry';
import { findMessageArc } from './messageArcs';
import type { PlacedHierarchy } from './supervisionMarks';
import { drawHierarchy, listSlots } from './supervisionMarks';
import type { Slot } from './supervisionSlots';
import { placeColumns, placeRow } from './supervisionSlots';

const MAX_WIDTH = 1040;
const MAX_HEIGHT = 640;
/** Three workers need this width for labels beside them, which matter more than a margin. */
const FULL_WIDTH = 802;
/** The height that the columns need below a store. */
const MIN_HEIGHT = 220;
const MIN_BARE_HEIGHT = 150;
const GUEST_RADIUS = 14;
const GUEST_WIDTH = 150;
const MIN_GUEST_WIDTH = 70;

function getBounds({ width, height, isBare }: StageViewOptions): Box {
  const margin = isBare ? 2 : 8;
  const w = Math.min(MAX_WIDTH, Math.max(width - 2 * margin, width < FULL_WIDTH ? 0 : FULL_WIDTH));
  const h = Math.min(MAX_HEIGHT, height - margin);
  return { x: (width - w) / 2, y: (height - h + margin) / 2, w, h };
}

function placeGuests(
  world: WorldView,
  view: StageViewOptions,
  ids: readonly NodeId[],
  { x, y, w }: Box,
): readonly Slot[] {
  const places = Math.max(2, Math.floor(w / MIN_GUEST_WIDTH));
  const shown = listUnfolded(ids, places, (id) => getFoldRank(world, view, id));
  const width = Math.min(GUEST_WIDTH, w / Math.min(places, ids.length));
  // Each label takes the rest of its slot, on the right.
  const center = { x: x + (w - width) / 2 + 2 * GUEST_RADIUS, y: y + 1.75 * GUEST_RADIUS };
  return placeRow(ids, shown, center, width, GUEST_RADIUS);
}

function placeLabels({
  geometry,
  columns,
  guests,
}: PlacedHierarchy): ReadonlyMap<Slot, NodeLabelPlacement> {
  const { paper, headings, labelHeight, radius } = geometry;
  const labels = new Map<Slot, NodeLabelPlacement>();
  let leftEdge = headings[1] ? headings[1].x + headings[1].w : paper.x;
  columns.forEach(({ worker, servers, isSupervisor }, index) => {
    for (const slot of servers)
      labels.set(slot, placeLabelBelow(slot.radius + 4, slot.width - 2, labelHeight));
    const next = columns.slice(index + 1).find((one) => one.isSupervisor)?.worker;
    const rightEdge = (next ? next.x - radius : paper.x + paper.w) - 4;
    const label = isSupervisor
      ? placeSupervisorLabel(geometry, worker.x - leftEdge, rightEdge - worker.x)
      : placeWorkerLabel(geometry);
    if (isSupervisor) leftEdge = worker.x + Math.max(radius, label.dx + label.w);
    labels.set(worker, label);
  });
  for (const slot of guests) {
    const [dx, w] = [GUEST_RADIUS + 6, Math.max(0, slot.width - 3 * GUEST_RADIUS - 6)];
    labels.set(slot, { form: 'rows', align: 'start', dx, dy: -19, w, h: 38 });
  }
  return labels;
}

function arrange(
  world: WorldView,
  view: StageViewOptions,
  placed: PlacedHierarchy,
  store: SmallStoreArrangement | undefined,
): Arrangement {
  const { geometry, columns } = placed;
  const labels = view.isBare ? null : placeLabels(placed);
  const positions = new Map(store?.positions);
  const radii = new Map(store?.radii);
  const fixedLabels = new Map<NodeId, NodeLabelPlacement | null>(store?.fixedLabels);
  const folded = new Set(store?.row.folded);
  for (const slot of listSlots(placed)) {
    for (const id of slot.ids) {
      positions.set(id, { x: slot.x, y: slot.y });
      radii.set(id, slot.radius);
      if (slot.isFold) folded.add(id);
      // Even a bare view labels a node whose ID does not fit inside it.
      else if (labels || getNodeIdFontPx(id, slot.radius) > 0)
        fixedLabels.set(id, labels?.get(slot) ?? null);
    }
  }
  const workers = columns.map(({ worker }) => worker);
  const route: NodeLayout['route'] = (from, to, a, b) => {
    const course =
      world.candidates.includes(from) && world.candidates.includes(to)
        ? findMessageArc(a, b, workers, geometry)
        : (store?.route(from, to, a, b) ?? null);
    if (!folded.has(from) && !folded.has(to)) return course;
    const [start, end] = trimSegment(a, b, geometry.radius);
    return { start, end, ...course, isUnnamed: true };
  };
  const obstacles = geometry.headings.filter((box) => box !== null);
  const plan = {
    ...createFixedPlan(world, view, positions, geometry.radius),
    radii,
    route,
    obstacles,
  };
  return { plan, fixedLabels, folded, keptClear: store ? [store.cardBox] : [], drawsNetwork: true };
}

/** Returns null if the store's servers are drawn without it: as the workers, or in a view that is too low. */
function fitStore(run: RunView, view: StageViewOptions, bounds: Box) {
  const { world } = run;
  const store = getStore(run);
  if (!store || store.nodes.some((id) => world.node(id).candidate)) return null;
  const small = arrangeSmallStore(store, bounds, foldServers(world, view, store, bounds.w));
  return bounds.h - small.box.h < (view.isBare ? MIN_BARE_HEIGHT : MIN_HEIGHT)
    ? null
    : { store, small };
}

/** `summary` covers all that the columns and arrows depend on, besides the network. Most events leave it unchanged. */
const readHierarchy = oncePerEvent((run) => {
  const { world, algorithm } = run;
  const supervision = algorithm.presentation.supervision?.(world);
  if (supervision === undefined) return null;
  let summary = `${JSON.stringify(supervision.headings)} ${getStore(run)?.leader}`;
  for (const { servers, isSupervisor } of supervision.columns)
    summary += ` ${isSupervisor} ${servers.join()}`;
  for (const id of world.ids) {
    const { up, paused, belief } = world.node(id);
    summary += ` ${up} ${paused} ${belief.leader === id}`;
  }
  return { supervision, summary };
});

function placeHierarchy(run: RunView, view: StageViewOptions, supervision: Supervision) {
  const { world } = run;
  const bounds = getBounds(view);
  const { store, small } = fitStore(run, view, bounds) ?? {};
  const own = new Set(supervision.columns.flatMap(({ worker, servers }) => [worker, ...servers]));
  const others = world.ids.filter((id) => !own.has(id) && !store?.nodes.includes(id));
  const below = (top: number): Box => ({ ...bounds, y: bounds.y + top, h: bounds.h - top });
  const storeHeight = small ? small.box.h + 0.04 * bounds.h : 0;
  const guests = placeGuests(world, view, others, below(storeHeight));
  const box = below(storeHeight + (guests.length > 0 ? 3.25 * GUEST_RADIUS : 0));
  const watcherOf = new Map(
    supervision.columns.flatMap(({ worker, servers }) =>
      servers.map((id) => [id, worker] as const),
    ),
  );
  const placed = { ...placeColumns(world, view, supervision.columns, box), guests, watcherOf };
  const places = listSlots(placed).map(({ ids, y }) => `${ids.join()}@${y}`);
  return { placed, small, key: [...places, ...(small?.row.folded ?? [])].join(' ') };
}

/** Follows the nodes while they glide, and to their manual positions. */
function moveSlots(
  placed: PlacedHierarchy,
  positions: ReadonlyMap<NodeId, Point>,
): PlacedHierarchy {
  const move = (slot: Slot): Slot =>
    slot.isFold ? slot : { ...slot, ...positions.get(slot.ids[0] as NodeId) };
  const columns = placed.columns.map((column) => ({
    ...column,
    worker: move(column.worker),
    servers: column.servers.map(move),
  }));
  return { ...placed, columns, guests: placed.guests.map(move) };
}

const placesMemo = createMemo<ReturnType<typeof placeHierarchy>>();
const movedMemo = createMemo<PlacedHierarchy>();

export const supervisionLayout: DeclaredLayout = (run, view) => {
  const hierarchy = readHierarchy(run);
  if (hierarchy === null) return null;
  const { supervision, summary } = hierarchy;
  const { width, height, isBare, selected, gathered } = view;
  const cuts = getRunHistory(run).cuts.after(run.playhead.event);
  const inputs = [run.revision, summary, cuts, width, height, isBare, selected, ...gathered];
  const { placed, small, key } = placesMemo(run, inputs, () =>
    placeHierarchy(run, view, supervision),
  );
  return {
    key,
    arrange: () => arrange(run.world, view, placed, small),
    draw: ({ folded = new Set() }, usual, positions) => {
      const moved = movedMemo(placed, [positions], () => moveSlots(placed, positions));
      const messages = mergeFoldedMessages(usual.messages, folded);
      const scene = drawHierarchy(run, view, supervision, moved, { ...usual, messages });
      const store = getStore(run);
      return store && small ? addSmallStore(run, view, store, small, scene) : scene;
    },
  };
};
