/**
 * The links as they are drawn: idle ones faintly where there are few nodes, cut ones broken at the
 * tear, a one-way cut open only in its direction. Directions are told apart; messages are not here.
 */
import type { NodeId, WorldView } from '../engine/protocol';
import type { NetworkRules } from '../narration/networkRules';
import { isAltered } from './networkRules';
import { trimmed } from './geometry';
import { areApart } from './positions';
import type { Positions } from './positions';
import { tearShare, tearShareFromEnd } from './tear';
import type { LinkMark, Point, SceneView } from './types';

/** Broken links of single cuts are drawn above 9 nodes too, up to so many. */
const BROKEN_MAX = 80;

/** What of the links is neither place nor cut. */
export interface LinkLooks {
  /** The pairs that talk as a rule. */
  readonly idle: (a: NodeId, b: NodeId) => boolean;
  /** The pairs that never talk. */
  readonly strangers: (a: NodeId, b: NodeId) => boolean;
  readonly networkRules: NetworkRules;
  readonly picked: SceneView['pickedLink'];
}

/** One mark per pair that is worth a line. */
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
      // That nodes are on different sides, or one is cut off from everybody, is drawn around them.
      if (!isPicked && strangers(a, b) && (apart || isCutOff(a) || isCutOff(b))) continue;
      if (!whole && plan.detail !== 'words' && (apart || ++broken > BROKEN_MAX)) continue;
      const state = whole ? 'whole' : there === back ? 'cut' : 'oneWay';
      // A one-way link runs from the end that can still send.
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
