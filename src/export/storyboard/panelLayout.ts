/** Places the nodes of a run's panels, so that no fault moves them. */
import { buildStageScene } from '../../drawing/buildScene';
import { addPartition } from '../../drawing/layout/chooseLessonNodeLayout';
import { chooseNodeLayout } from '../../drawing/layout/chooseNodeLayout';
import { arePartitionGroupsContiguous } from '../../drawing/layout/circleLayout';
import type {
  NodeLayout,
  NodeLayoutChooser,
  StageLayoutOptions,
} from '../../drawing/layout/nodeLayout';
import { computeNodeLayout, hasEdges } from '../../drawing/layout/nodeLayout';
import { CROWN_REACH, SMALL_NODE_RADIUS, getNodeIdFontPx } from '../../drawing/layout/nodeSizes';
import { NARROW_STAGE_WIDTH_PX } from '../../drawing/nodes/labelSizes';
import type { NodeId } from '../../engine/protocol';
import { getPartitionSides } from '../../lib/graphs/partitionSides';
import { readAtEvent } from '../../session/replay/readAtEvent';
import { viewAfter } from '../../session/replay/viewAfter';
import type { RunView, Session } from '../../session/types';
import { createStaticSceneOptions } from '../clusterViewImage';
import type { ExportTextFormatter } from '../exportTextFormatter';
import { createExportTextFormatter } from '../exportTextFormatter';
import type { PanelSettings, PanelSource, Size } from './storyboardTypes';

/** A small panel has room for a term and a value beside a node, but not for its role. */
const SMALL_LABEL = { form: 'short', w: 54, h: 38 } as const;
const MIN_LARGE_HEIGHT = 300;
const MARGIN = 26;
const MAX_ASPECT_RATIO = 1.65;

/** More nodes leave no room for arrows in a panel of the usual size. */
const MAX_NODES_IN_SMALL_PANEL = 12;

export const isLargeCluster = ({ world }: RunView): boolean =>
  world.candidates.length > MAX_NODES_IN_SMALL_PANEL;

export const isSmallPanel = ({ width, height }: Size): boolean =>
  width < NARROW_STAGE_WIDTH_PX || height < MIN_LARGE_HEIGHT;

/** Stretches the circle until it fills the panel, except for the labels' room. */
function stretch(
  plan: NodeLayout,
  { width, height, positions }: StageLayoutOptions,
  labelWidth: number,
): NodeLayout {
  const { table, center, clearance, nodeRadius } = plan;
  if (table.radius === 0 || Object.keys(positions).length > 0) return plan;
  const reach = Math.max(1, ...[...plan.positions.values()].map(({ x }) => Math.abs(x - center.x)));
  const across = (width / 2 - clearance - Math.max(MARGIN, labelWidth)) / reach;
  const halfHeight =
    Math.min(center.y - nodeRadius * CROWN_REACH, height - center.y - clearance) - 2;
  const scaleY = Math.max(1, Math.min(halfHeight / table.radius, across * table.wide));
  const ratio = height < MIN_LARGE_HEIGHT ? MAX_ASPECT_RATIO : 1;
  const scaleX = Math.max(1, Math.min(across, (scaleY * ratio) / table.wide));
  const moved = [...plan.positions].map(
    ([id, { x, y }]) =>
      [
        id,
        { x: center.x + scaleX * (x - center.x), y: center.y + scaleY * (y - center.y) },
      ] as const,
  );
  const radius = scaleY * table.radius;
  return {
    ...plan,
    radius,
    positions: new Map(moved),
    table: { ...table, radius, wide: (table.wide * scaleX) / scaleY },
  };
}

function findFirstSides(run: RunView): readonly (readonly NodeId[])[] {
  for (const { outcome } of run.commands.toSorted((a, b) => a.us - b.us)) {
    if (outcome === null) continue;
    const { sides } = getPartitionSides(viewAfter(run, outcome.event + 1).world.groups);
    if (sides.length > 1) return sides;
  }
  return [];
}

/** Keeps the order if each side's nodes are neighbors already. */
function seat(ids: readonly NodeId[], sides: readonly (readonly NodeId[])[]): readonly NodeId[] {
  const findSide = (id: NodeId): number => sides.findIndex((side) => side.includes(id));
  const groups = [...new Set(ids.map(findSide))].map((side) =>
    [...ids.keys()].filter((at) => findSide(ids[at]!) === side),
  );
  return arePartitionGroupsContiguous(groups, ids.length)
    ? ids
    : groups.flat().map((at) => ids[at]!);
}

/** Seats the nodes in the order that the first partition needs. */
function createPanelLayout(run: RunView, hasLabels: boolean): NodeLayoutChooser {
  const sides = findFirstSides(run);
  return (given, view) => {
    // The order of a ring or a chain has a meaning.
    const isFree = !hasEdges(given) && !given.isChain;
    const topology = isFree ? { ...given, main: seat(given.main, sides) } : given;
    const connected = { ...topology, groups: [topology.ids] };
    const stage = { ...view, present: true };
    // In a tall panel, labels also fit above and below the circle.
    const share = hasLabels ? (view.height < MIN_LARGE_HEIGHT ? 1 : 0.5) : 0;
    const label = { ...SMALL_LABEL, w: share * SMALL_LABEL.w };
    const plan = isSmallPanel(view)
      ? {
          ...stretch(computeNodeLayout(connected, stage, label, true), view, label.w),
          label: SMALL_LABEL,
        }
      : chooseNodeLayout(connected, stage);
    return addPartition(plan, topology, stage);
  };
}

/** True if the nodes have terms or values to show, or IDs that do not fit into them. */
function needsLabels(
  run: Session,
  formatter: ExportTextFormatter,
  positions: PanelSettings['positions'],
): boolean {
  const view = createStaticSceneOptions(
    formatter,
    { width: 800, height: 480 },
    { messages: 'focus', positions },
  );
  const { nodes } = readAtEvent(run, run.elections[0]?.endEvent ?? run.trace.length, () =>
    buildStageScene(run, { ...view, resting: undefined }),
  );
  return nodes.some(
    ({ id, badge, plate, label }) =>
      badge !== '' ||
      plate !== null ||
      label?.chips.length ||
      getNodeIdFontPx(id, SMALL_NODE_RADIUS) === 0,
  );
}

/** The run must be computed as far as its panels go. */
export function createPanelSource(
  run: Session,
  { positions, plainLabels = false, seenBy }: PanelSettings,
): PanelSource {
  const formatter = createExportTextFormatter(run);
  const chooseLayout = createPanelLayout(run, needsLabels(run, formatter, positions));
  const seen = seenBy !== undefined && { seenBy, isBare: true };
  return {
    run,
    formatter,
    stage: { messages: 'focus', positions, plainLabels, chooseLayout, ...seen },
  };
}
