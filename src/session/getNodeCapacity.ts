/** Reads a node's capacity, for algorithms whose exercises have that field. */
import type { NodeId } from '../engine/protocol';
import { findExerciseDefinition, getNamedVariant } from '../scenario/exercise/definitions';
import type { RunView } from './types';

/** Returns undefined if the algorithm's nodes have no capacity. */
export function getNodeCapacity({ scenario, world }: RunView, id: NodeId): number | undefined {
  const { params, priority } = world.node(id);
  const definition = findExerciseDefinition(scenario.algorithm, getNamedVariant(scenario));
  return definition?.getCapacity?.(params, priority);
}
