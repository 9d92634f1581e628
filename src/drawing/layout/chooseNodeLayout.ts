/**
 * Chooses the node layout with the largest labels that do not overlap. Both the width and the
 * height of the drawing area limit the choice.
 */
import type { RunView } from '../../session/types';
import type { NodeLabelSize } from '../nodes/labelSizes';
import {
  NARROW_STAGE_WIDTH_PX,
  SMALL_NODE_LABEL_SIZE,
  getLabelDetailLevelForNodeCount,
  getLabelSizesToTry,
} from '../nodes/labelSizes';
import { countNodeLabelConflicts, placeNodeLabels } from '../nodes/nodeLabelPlacement';
import { computeNodeLayout } from './nodeLayout';
import type { NodeLayoutTopology, NodeLayout, StageLayoutOptions } from './nodeLayout';

/**
 * Minimum radius of the circle of nodes, as a fraction of the drawing area's shorter side. A
 * smaller circle leaves too little space for messages.
 */
const MIN_CIRCLE_RADIUS_RATIO = 0.24;
/** An audience follows the messages more than the labels. */
const MIN_PRESENTED_RADIUS_RATIO = 0.3;

/** If nodes would shrink below this radius (px), smaller labels are used instead. */
const MIN_COMFORTABLE_NODE_RADIUS = 13;

/** In a large cluster, label placement is tested for only every nth node. */
const LABEL_SAMPLE_INTERVAL = 8;

/** Collects the inputs for node layout: the nodes, their order and their sides of any partition. */
export function getClusterTopology(run: RunView): NodeLayoutTopology {
  const { world } = run;
  const { presentation } = run.algorithm;
  const order =
    presentation.layout === 'ring'
      ? presentation.ring?.order?.(world)
      : presentation.chain?.(world);
  return {
    ids: world.ids,
    main: order === undefined ? world.ids : [...new Set([...order, ...world.ids])],
    groups: world.groups,
    layout: presentation.layout,
    isChain: presentation.chain !== undefined,
    hasCountdowns: presentation.hasCountdowns === true,
    graph: world.topology ?? undefined,
    layOut:
      world.topology && world.topology.kind !== 'ring' ? run.algorithm.topology?.layOut : undefined,
  };
}

/** Returns the layouts to try, best first: labels beside the circle, or above and below it. */
function getCandidateLayouts(
  topology: NodeLayoutTopology,
  stage: StageLayoutOptions,
  label: NodeLabelSize,
): readonly NodeLayout[] {
  const { width } = stage;
  const hasFullLabels = getLabelDetailLevelForNodeCount(topology.ids.length) === 'words';
  const plan = (beside: boolean): NodeLayout => computeNodeLayout(topology, stage, label, beside);
  if (topology.layOut) return [plan(true)];
  if (label.form === 'short' && hasFullLabels) return [plan(true)];
  if (width < NARROW_STAGE_WIDTH_PX) return [plan(false), plan(true)];
  if (!hasFullLabels) return [plan(true)];
  const wide = plan(true);
  const tall = plan(false);
  return tall.radius > wide.radius ? [tall, wide] : [wide, tall];
}

/** Leaves no room for labels. */
export const chooseBareLayout = (
  topology: NodeLayoutTopology,
  stage: StageLayoutOptions,
): NodeLayout =>
  computeNodeLayout(topology, { ...stage, present: false }, { form: 'small', w: 0, h: 0 }, true);

/**
 * Returns the layout with the largest labels that fit or, if none fits, the one with the fewest
 * conflicts.
 */
export function chooseNodeLayout(
  topology: NodeLayoutTopology,
  stage: StageLayoutOptions,
): NodeLayout {
  const detail = getLabelDetailLevelForNodeCount(topology.ids.length);
  const width = Math.max(1, stage.width);
  const minRadius =
    (stage.present && width >= NARROW_STAGE_WIDTH_PX
      ? MIN_PRESENTED_RADIUS_RATIO
      : MIN_CIRCLE_RADIUS_RATIO) * Math.min(width, stage.height);
  // In a large cluster only a few nodes get a full label at a time, so testing a sample is enough.
  const sampledIds =
    detail === 'dots'
      ? topology.ids.filter((_, at) => at % LABEL_SAMPLE_INTERVAL === 0)
      : topology.ids;
  let best: NodeLayout | null = null;
  let bestPenalty = Infinity;
  // A large graph has only the compact labels of a narrow stage, because others would cover edges.
  const labelWidth = topology.layOut && detail === 'dots' ? 0 : width;
  for (const label of getLabelSizesToTry(
    detail,
    labelWidth,
    topology.ids.length,
    topology.hasCountdowns,
  )) {
    for (const plan of getCandidateLayouts(topology, stage, label)) {
      const places = placeNodeLabels(plan, sampledIds, width, stage.height);
      const conflicts = countNodeLabelConflicts(plan, places, sampledIds, width, stage.height);
      const tight = plan.table.radius > 0 && plan.table.radius < minRadius;
      const isSmall = plan.nodeRadius < MIN_COMFORTABLE_NODE_RADIUS;
      const isGrid = plan.table.radius === 0 && topology.layout === 'circle' && !topology.layOut;
      const cramped = (Number(tight) + Number(isSmall) + Number(isGrid)) / 4;
      if (conflicts + cramped < bestPenalty) {
        best = plan;
        bestPenalty = conflicts + cramped;
      }
      if (bestPenalty === 0) return plan;
    }
  }
  return best ?? computeNodeLayout(topology, stage, SMALL_NODE_LABEL_SIZE, false);
}
