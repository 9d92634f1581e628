/**
 * Builds the drawing data for network links. The working links of a small mesh are listed too, so that
 * the pointer can find them.
 */
import type { NodeId, WorldView } from '../../engine/protocol';
import { hasEdge } from '../../lib/graphs/graphSearch';
import type { NetworkSettingsState } from '../../narration/networkSettingsState';
import { hasModifiedLinkSettings } from './currentNetworkSettings';
import { trimSegment } from '../geometry';
import { areInDifferentPartitions } from '../layout/nodeLayout';
import type { NodeLayout } from '../layout/nodeLayout';
import {
  findFirstPartitionGapCrossing,
  findLastPartitionGapCrossing,
} from './partitionGapGeometry';
import type { NetworkLinkMark, Point, StageViewOptions } from '../types';

/** Maximum number of cut links that are drawn in a cluster of more than 9 nodes. */
const MAX_CUT_LINKS = 80;
/** With more cut links than this, only the colors of the sides show the partition. */
const MAX_CUTS_BETWEEN_SIDES = 8;

/** Inputs other than node positions and cuts that affect how links are drawn. */
export interface NetworkLinkMarkOptions {
  /** True for node pairs that normally communicate. */
  readonly idle: (a: NodeId, b: NodeId) => boolean;
  /** True if the links between such pairs are the edges of a ring. */
  readonly isRing: boolean;
  readonly networkRules: NetworkSettingsState;
  readonly picked: StageViewOptions['pickedLink'];
}

/** Returns the drawing data for each visible network link. */
export function buildNetworkLinkMarks(
  world: WorldView,
  plan: NodeLayout,
  positions: ReadonlyMap<NodeId, Point>,
  { idle, isRing, networkRules, picked }: NetworkLinkMarkOptions,
): readonly NetworkLinkMark[] {
  const ids = world.ids;
  const marks: NetworkLinkMark[] = [];
  let cutCount = 0;
  for (let i = 0; i < ids.length; i++) {
    for (let j = i + 1; j < ids.length; j++) {
      const a = ids[i] as NodeId;
      const b = ids[j] as NodeId;
      if (!hasEdge(plan.graph, a, b)) continue;
      const isForwardUp = world.linked(a, b);
      const isBackwardUp = world.linked(b, a);
      const isUp = isForwardUp && isBackwardUp;
      const isPicked = picked !== null && picked.includes(a) && picked.includes(b);
      const isEdge = plan.graph !== undefined || (isRing && idle(a, b));
      if (isUp && !isPicked && !isEdge && (plan.detail !== 'words' || !idle(a, b))) continue;
      const apart = areInDifferentPartitions(plan, a, b);
      if (!isUp && !isEdge && plan.detail !== 'words' && (apart || ++cutCount > MAX_CUT_LINKS))
        continue;
      const state = isUp ? 'whole' : isForwardUp === isBackwardUp ? 'cut' : 'oneWay';
      // A one-way link starts at the node that can still send.
      const [first, second] = state === 'oneWay' && isBackwardUp ? [b, a] : [a, b];
      const [from, to] = trimSegment(
        positions.get(first) ?? plan.center,
        positions.get(second) ?? plan.center,
        isEdge ? plan.nodeRadius : plan.clearance,
      );
      marks.push({
        a: first,
        b: second,
        from,
        to,
        state,
        isEdge,
        partitionLineAt: isUp ? 0.5 : findFirstPartitionGapCrossing(plan.partitionGap, from, to),
        partitionLineEnd: isUp ? 0.5 : findLastPartitionGapCrossing(plan.partitionGap, from, to),
        crossesPartition: false,
        altered: hasModifiedLinkSettings(networkRules, a, b),
        picked: isPicked,
      });
    }
  }
  // The edges of a graph stay visible, so that each can be restored.
  const hidesEdges = plan.partitionGap !== null && plan.graph === undefined;
  const across = marks.filter(
    ({ a, b, isEdge }) => (hidesEdges || !isEdge) && areInDifferentPartitions(plan, a, b),
  );
  if (!isRing && plan.partitionGap === null && across.length <= MAX_CUTS_BETWEEN_SIDES)
    return marks;
  return marks.map((mark) => ({ ...mark, crossesPartition: across.includes(mark) }));
}
