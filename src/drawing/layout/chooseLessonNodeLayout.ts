/**
 * The node layout for lessons. Nodes stay in place when the network is partitioned, and are large
 * enough to tap on a phone, even if that leaves less space for labels and messages.
 */
import { chooseNodeLayout } from './chooseNodeLayout';
import { arePartitionGroupsContiguous, getUnpartitionedNodeAngle } from './circleLayout';
import { CROWN_REACH, getNodeRadiusWithRing } from './nodeSizes';
import { getPointOnEllipse } from '../geometry';
import { countNodeLabelConflicts, placeNodeLabels } from '../nodes/nodeLabelPlacement';
import { getLabelSizesToTry } from '../nodes/labelSizes';
import type { NodeLayoutTopology, NodeLayout, StageLayoutOptions } from './nodeLayout';
import { computeNodeLayout, getCircleRotation } from './nodeLayout';
import type { PartitionGapMark, Point } from '../types';

/**
 * Keeps nodes at least 40 px wide. The extra half pixel allows for the drawing being scaled down
 * slightly.
 */
const MIN_NODE_RADIUS = 20.5;
/** Step size when searching for the best circle radius, in px. */
const RADIUS_STEP = 6;
const MIN_CIRCLE_RADIUS = 48;

export function chooseLessonNodeLayout(
  topology: NodeLayoutTopology,
  stage: StageLayoutOptions,
): NodeLayout {
  const connected = { ...topology, groups: [topology.ids] };
  const usual = chooseNodeLayout(connected, stage);
  const plan =
    usual.nodeRadius >= MIN_NODE_RADIUS ? usual : (enlargeNodes(connected, stage) ?? usual);
  return addPartition(plan, topology, stage);
}

/** Shows a partition on the plan of the connected cluster, without moving its nodes. */
export function addPartition(
  plan: NodeLayout,
  topology: NodeLayoutTopology,
  stage: StageLayoutOptions,
): NodeLayout {
  const { groupOf, groups, partitionGap, tinted } = computeNodeLayout(
    topology,
    stage,
    plan.label,
    !plan.narrow,
  );
  const gap =
    partitionGap && buildGapBetweenNeighbors(topology, { ...plan, groupOf }, partitionGap.width);
  return {
    ...plan,
    groupOf,
    groups,
    partitionGap: gap,
    tinted: tinted || (groups > 1 && gap === null),
  };
}

/**
 * Enlarges the nodes and returns the layout with the fewest label conflicts. Ties go to larger
 * labels, then to a larger circle. Returns null if the enlarged nodes would touch.
 */
function enlargeNodes(topology: NodeLayoutTopology, stage: StageLayoutOptions): NodeLayout | null {
  const { ids } = topology;
  const { width, height } = stage;
  const clearance = getNodeRadiusWithRing(MIN_NODE_RADIUS);
  let best: NodeLayout | null = null;
  let fewestConflicts = Infinity;
  for (const label of getLabelSizesToTry('words', width, ids.length, topology.hasCountdowns)) {
    const usual = computeNodeLayout(topology, stage, label, true);
    if (usual.detail === 'dots') return null;
    const enlarged = { ...usual, nodeRadius: MIN_NODE_RADIUS, clearance };
    for (const plan of listCircleSizes(enlarged, topology, stage)) {
      if (doNodesTouch(plan)) continue;
      const places = placeNodeLabels(plan, ids, width, height);
      const conflicts = countNodeLabelConflicts(plan, places, ids, width, height);
      if (conflicts === 0) return plan;
      if (conflicts < fewestConflicts) [best, fewestConflicts] = [plan, conflicts];
    }
  }
  return best;
}

/** Lists the layout at each circle radius that fits, largest first. */
function listCircleSizes(
  plan: NodeLayout,
  topology: NodeLayoutTopology,
  stage: StageLayoutOptions,
): readonly NodeLayout[] {
  const { main } = topology;
  const { table } = plan;
  if (table.radius === 0 || main.length < 2) return [plan];
  const { x, y } = table;
  const { width, height } = stage;
  const largest = Math.min(x, y, width - x, height - y) - plan.nodeRadius * CROWN_REACH;
  const plans: NodeLayout[] = [];
  for (let radius = largest; radius >= MIN_CIRCLE_RADIUS; radius -= RADIUS_STEP) {
    const positions = new Map(plan.positions);
    main.forEach((id, index) => {
      const angle = getUnpartitionedNodeAngle(index, main.length) + getCircleRotation(topology);
      const isPlacedManually = Object.hasOwn(stage.positions, id);
      if (!isPlacedManually) positions.set(id, getPointOnEllipse(table, radius, angle, 1));
    });
    plans.push({ ...plan, radius, positions, table: { x, y, radius, wide: 1 } });
  }
  return plans;
}

function doNodesTouch({ positions, nodeRadius }: NodeLayout): boolean {
  const points = [...positions.values()];
  return points.some((a, index) =>
    points.slice(index + 1).some((b) => Math.hypot(a.x - b.x, a.y - b.y) < 2.4 * nodeRadius),
  );
}

/**
 * Builds lines from a common corner that separate the sides of a network partition. Returns
 * null if the nodes on one side are not all adjacent.
 */
function buildGapBetweenNeighbors(
  topology: NodeLayoutTopology,
  plan: NodeLayout,
  width: number,
): PartitionGapMark | null {
  const { main } = topology;
  const { groupOf, center, radius, nodeRadius, table } = plan;
  const groups = main.map((id) => groupOf.get(id));
  const indexes = [...groups.keys()];
  const members = [...new Set(groups)].map((group) => indexes.filter((at) => groups[at] === group));
  if (!arePartitionGroupsContiguous(members, main.length)) return null;
  const corner = findGapCorner(topology, plan, members, width);
  const lines = indexes
    .filter((at) => groups[at] !== groups[(at + 1) % main.length])
    .map((at) => {
      const angle = getUnpartitionedNodeAngle(at + 0.5, main.length) + getCircleRotation(topology);
      return [corner, getPointOnEllipse(center, radius + nodeRadius, angle, table.wide)] as const;
    });
  return { lines, center: corner, width };
}

/**
 * Moves the corner from the center toward the smaller of two sides, if there is room, so that no
 * link within the larger side crosses the gap.
 */
function findGapCorner(
  topology: NodeLayoutTopology,
  { center, radius, clearance, table }: NodeLayout,
  sides: readonly (readonly number[])[],
  width: number,
): Point {
  const count = topology.main.length;
  const [smaller = []] = sides.toSorted((a, b) => a.length - b.length);
  const getChordDistance = (steps: number): number => radius * Math.cos((Math.PI * steps) / count);
  const shift = getChordDistance(smaller.length + 1) + width;
  const room = getChordDistance(smaller.length - 1) - clearance - width / 2;
  if (sides.length !== 2 || shift <= 0 || shift > room) return center;
  const last = smaller.find((at) => !smaller.includes((at + 1) % count)) ?? 0;
  const angle = getUnpartitionedNodeAngle(last - (smaller.length - 1) / 2, count);
  return getPointOnEllipse(center, shift, angle + getCircleRotation(topology), table.wide);
}
