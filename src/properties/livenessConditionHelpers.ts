/** Conditions that the liveness properties of several algorithms have in common. */
import type { NodeId, Step, WorldView } from '../engine/protocol';

/** True if the step dropped a message although its link and its receiver were up. */
export function isMessageLossStep({ event, node, from, world }: Step): boolean {
  if (event.kind !== 'drop' || node === null || from === null) return false;
  return world.node(node).up && world.linked(from, node);
}

/** Returns the largest connected group of candidates that are up and not paused. */
export function findLargestLiveGroup(world: WorldView): readonly NodeId[] {
  let largest: readonly NodeId[] = [];
  for (const group of world.groups) {
    const live = group.filter((id) => {
      const { candidate, up, paused } = world.node(id);
      return candidate && up && !paused;
    });
    if (live.length > largest.length) largest = live;
  }
  return largest;
}
