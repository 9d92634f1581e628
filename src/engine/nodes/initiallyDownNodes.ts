/**
 * Handles a scenario's `initial.down`. These nodes lost power before the run began, so they never
 * start, and no other node has been notified.
 */
import type { Actor } from './simulatedNode';
import type { World } from '../simulationState';
import { writeInitialDiskState } from './writeInitialDiskState';

function getInitiallyDownNodes({ spec, actors, view }: World): readonly Actor[] {
  return (spec.initial.down ?? []).map((id) => actors[view.indexOf(id)] as Actor);
}

/** Marks the nodes as crashed before the first event, with their initial state on disk. */
export function applyInitialCrashes(world: World): void {
  for (const actor of getInitiallyDownNodes(world)) {
    actor.up = false;
    actor.isHostUp = false;
    actor.role = 'down';
    writeInitialDiskState(world, actor);
    world.resetVolatileState(actor);
    world.lastCrashed = actor.index;
  }
}

/** Records the crashes. Every fact belongs to an event, so the run's first event carries them. */
export function reportInitialCrashes(world: World): void {
  for (const { id } of getInitiallyDownNodes(world)) {
    world.fact({ fact: 'crashed', node: id, initial: true });
  }
}

/** Returns the last node of `initial.down` that has not been restarted yet. */
export function findNodeStillDown(world: World): Actor | undefined {
  return getInitiallyDownNodes(world).findLast(({ incarnation }) => incarnation === 1);
}
