/** Arranges the nodes of a workload with panels: its callers, the candidates' disc or ring, and any store above them. */
import type { NodeId, SidePanel } from '../../../engine/protocol';
import { hasPrimary } from '../../../measure/clusterStatus';
import type { RunView } from '../../../session/types';
import type { Arrangement } from '../../clusterScene';
import { addPartition } from '../../layout/chooseLessonNodeLayout';
import { getClusterTopology } from '../../layout/chooseNodeLayout';
import type { NodeLayout, NodeLayoutTopology } from '../../layout/nodeLayout';
import { applyManualPositions, computeNodeLayout } from '../../layout/nodeLayout';
import { getNodeRadiusWithRing } from '../../layout/nodeSizes';
import { MAX_NODES_FOR_FULL_LABELS } from '../../nodes/labelSizes';
import type { NodeLabelPlacement } from '../../nodes/nodeLabelPlacement';
import { getLabelBox } from '../../nodes/nodeLabelPlacement';
import type { Box, Point, StageViewOptions } from '../../types';
import type { SmallStoreArrangement } from '../store/smallStore';
import { LARGE_LABEL, placeCandidateLabels } from './candidateLabels';
import type { PanelBoxes } from './panelBoxes';
import { TAP_RADIUS, layOutSideColumn, leaveCrownRoom } from './sideColumn';

/** Room for the lines and messages between the disc and the panels, as a share of the free width. */
const LANE_SHARE = 0.06;
const MIN_WIDTH_FOR_SIDE_LABELS = 310;
/** With more pairs of a caller and a candidate, the names of requests would crowd out all others. */
const MAX_NAMED_PAIRS = 10;

/** Lays out the candidates as if the box were the whole view. */
function layOutCandidates(cast: NodeLayoutTopology, box: Box, view: StageViewOptions): NodeLayout {
  const hasLabelsAbove =
    !view.isBare && box.h > 440 && cast.main.length <= MAX_NODES_FOR_FULL_LABELS;
  const own = { ...cast, ids: cast.main };
  const stage = { width: box.w, height: box.h, positions: view.positions };
  const label = { form: 'small', w: 0, h: hasLabelsAbove ? LARGE_LABEL.h : 0 } as const;
  const compute = (groups: typeof cast.groups): NodeLayout =>
    computeNodeLayout({ ...own, groups }, stage, label, !hasLabelsAbove);
  // In a lesson, the nodes stay in place.
  const plan = view.chooseLayout
    ? addPartition(compute([own.ids]), own, stage)
    : compute(own.groups);
  const canGrow = !view.isBare && plan.table.radius >= 10 * Math.max(4, own.ids.length);
  const nodeRadius = Math.max(plan.nodeRadius, canGrow ? TAP_RADIUS : 0);
  const top = box.y + (nodeRadius - plan.nodeRadius);
  const move = <T extends Point>(at: T): T => ({ ...at, x: at.x + box.x, y: at.y + top });
  const gap = plan.partitionGap;
  return {
    ...plan,
    nodeRadius,
    clearance: getNodeRadiusWithRing(nodeRadius),
    center: move(plan.center),
    table: move(plan.table),
    positions: new Map([...plan.positions].map(([id, at]) => [id, move(at)])),
    partitionGap: gap && {
      ...gap,
      lines: gap.lines.map(([a, b]) => [move(a), move(b)]),
      center: gap.center && move(gap.center),
    },
    // The gap cannot show on which side a customer is.
    tinted: plan.groups > 1,
  };
}

export function getAreaBelow(store: SmallStoreArrangement | undefined, free: Box): Box {
  const top = store ? store.box.y + store.box.h : 0;
  return { ...free, y: top, h: free.h - top };
}

interface Surroundings {
  readonly panels: readonly SidePanel[];
  readonly boxes: PanelBoxes;
  /** A store's servers. They join the right column if the store has no room. */
  readonly servers: readonly NodeId[];
  readonly store: SmallStoreArrangement | undefined;
  readonly focused: readonly NodeId[];
}

export function arrangeCluster(
  run: RunView,
  view: StageViewOptions,
  { panels, boxes, servers, store, focused }: Surroundings,
): Arrangement {
  const { ids, candidates } = run.world;
  const { papers, free, isBeside } = boxes;
  const isBare = view.isBare === true;
  const area = getAreaBelow(store, free);
  const resources = panels.flatMap(({ nodes }) => nodes);
  const callers = ids.filter(
    (id) => !candidates.includes(id) && !resources.includes(id) && !servers.includes(id),
  );
  const loose = [
    ...(store ? [] : servers),
    ...panels.slice(papers.length).flatMap(({ nodes }) => nodes),
  ];
  const isTight =
    isBare ||
    area.w < MIN_WIDTH_FOR_SIDE_LABELS ||
    (!isBeside && candidates.length > MAX_NODES_FOR_FULL_LABELS);
  const side = hasPrimary(run) ? leaveCrownRoom(area) : area;
  const left = layOutSideColumn(isBeside ? [...callers, ...loose] : callers, side, 'left', isTight);
  const right = layOutSideColumn(isBeside ? [] : loose, area, 'right', isTight);
  const x =
    isBeside && area.h > 300 && callers.length === 1 && candidates.length < 5
      ? left.width * 0.6
      : left.width;
  const w = area.w - x - right.width - (isBeside ? LANE_SHARE * area.w : 0);
  const usual = getClusterTopology(run);
  const cast: NodeLayoutTopology = {
    ...usual,
    main: usual.main.filter((id) => candidates.includes(id)),
  };
  const disc = layOutCandidates(cast, { ...area, x, w }, view);

  const positions = new Map([...disc.positions, ...(store?.positions ?? [])]);
  const radii = new Map(store?.radii);
  const labels = new Map<NodeId, NodeLabelPlacement | null>(store?.fixedLabels);
  const onPaper = papers.map((paper) => ({ ...paper, radius: boxes.nodeRadius, label: null }));
  for (const group of [left, right, ...onPaper]) {
    for (const [id, at] of group.positions) {
      positions.set(id, at);
      radii.set(id, group.radius);
      labels.set(id, group.label);
    }
  }
  const folded = new Set(store?.row.folded);
  const keptClear = [boxes.card?.box ?? [], store?.cardBox ?? []].flat();
  applyManualPositions(
    positions,
    ids.filter((id) => !folded.has(id)),
    view,
    keptClear,
  );
  const namesRequests = isBeside && callers.length * candidates.length <= MAX_NAMED_PAIRS;
  const plan: NodeLayout = {
    ...disc,
    positions,
    radii,
    // A label that does not fit above its node goes to the side that has no lines to the card.
    outward: new Map(
      [...disc.outward].map(([id, out]) => [id, { ...out, x: out.x - (isBeside ? 0.1 : 0) }]),
    ),
    ...(store && { route: store.route }),
    ...(namesRequests && { namedEnds: new Set([...callers, ...resources]) }),
  };
  const taken = [...labels].flatMap(([id, place]) =>
    place ? getLabelBox(positions.get(id) as Point, place) : [],
  );
  if (store) taken.push(store.box);
  const placed = isBare ? [] : placeCandidateLabels(plan, candidates, focused, free, taken);
  return { plan, cast, folded, keptClear, fixedLabels: new Map([...labels, ...placed]) };
}
