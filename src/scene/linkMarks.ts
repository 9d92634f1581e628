/**
 * Builds the marks for network links. Idle links are drawn faintly in small clusters, cut links
 * break at the partition, and one-way links show their working direction.
 */
import type { NodeId, WorldView } from '../engine/protocol';
import type { NetworkRules } from '../narration/networkRules';
import { isAltered } from './networkRules';
import { trimmed } from './geometry';
import { areApart } from './positions';
import type { Positions } from './positions';
import { tearShare, tearShareFromEnd } from './tear';
import type { LinkMark, Point, SceneView } from './types';

/** Individually cut links are drawn even in clusters of more than 9 nodes, up to this many. */
const BROKEN_MAX = 80;

/** Inputs other than node positions and cuts that affect how links are drawn. */
export interface LinkLooks {
  /** True for node pairs that normally communicate. */
  readonly idle: (a: NodeId, b: NodeId) => boolean;
  /** True for node pairs that never communicate. */
  readonly strangers: (a: NodeId, b: NodeId) => boolean;
  readonly networkRules: NetworkRules;
  readonly picked: SceneView['pickedLink'];
}

/** Returns one mark for each node pair whose link should be drawn. */
export function linkMarks(
  world: WorldView,
  plan: Positions,
  positions: ReadonlyMap<NodeId, Point>,
  { idle, strangers, networkRules, picked }: LinkLooks,
): readonly LinkMark[] {
  const ids = world.ids;
  const marks: LinkMark[] = [];
  const isCutOff = (id: NodeId): boolean =>
    ids.every((to) => to === id || !(world.linked(id, to) || world.linked(to, id)));
  let broken = 0;
  for (let i = 0; i < ids.length; i++) {
    for (let j = i + 1; j < ids.length; j++) {
      const a = ids[i] as NodeId;
      const b = ids[j] as NodeId;
      const there = world.linked(a, b);
      const back = world.linked(b, a);
      const whole = there && back;
      const isPicked = picked !== null && picked.includes(a) && picked.includes(b);
      if (whole && !isPicked && (plan.detail !== 'words' || !idle(a, b))) continue;
      const apart = areApart(plan, a, b);
      // Skips the link, because a partition or an isolated node is already shown around the nodes.
      if (!isPicked && strangers(a, b) && (apart || isCutOff(a) || isCutOff(b))) continue;
      if (!whole && plan.detail !== 'words' && (apart || ++broken > BROKEN_MAX)) continue;
      const state = whole ? 'whole' : there === back ? 'cut' : 'oneWay';
      // A one-way link starts at the node that can still send.
      const [first, second] = state === 'oneWay' && back ? [b, a] : [a, b];
      const [from, to] = trimmed(
        positions.get(first) ?? plan.centre,
        positions.get(second) ?? plan.centre,
        plan.clearance,
      );
      marks.push({
        a: first,
        b: second,
        from,
        to,
        state,
        tearAt: whole ? 0.5 : tearShare(plan.tear, from, to),
        tearEnd: whole ? 0.5 : tearShareFromEnd(plan.tear, from, to),
        torn: apart && plan.tear !== null,
        altered: isAltered(networkRules, a, b),
        picked: isPicked,
      });
    }
  }
  return marks;
}
