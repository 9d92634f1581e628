/** Sets up compared exercises so that each cluster gives the answer that it gives alone. */
import type { Algorithm, NodeId } from '../engine/protocol';
import { isStartCommand } from '../scenario/exercise/exerciseScenario';
import { getCandidateIds } from '../scenario/expandNodeList';
import type { Command, Scenario } from '../scenario/types';
import type { ComparedCluster } from '../session/alignComparedClusterLeaders';
import { createSession } from '../session/createSession';
import { listStarters } from '../session/describeExercise';

/** Lists the nodes that the scenario's parameters or start commands make start an election. */
function findStarters(scenario: Scenario, algorithm: Algorithm): readonly NodeId[] {
  const commands = (scenario.commands ?? []).filter(isStartCommand);
  const run = createSession({ ...scenario, commands }, algorithm, undefined, () => []);
  run.computeTo(0, Infinity);
  return listStarters(run);
}

/**
 * Returns the commands of `other` in a comparison with the exercise `first`: the faults of `first`,
 * and the cluster's own start. If nothing starts its election, the nodes that start `first` do.
 */
export function getComparedExerciseCommands(
  first: ComparedCluster,
  { scenario, algorithm }: ComparedCluster,
): readonly Command[] {
  const { commands = [] } = first.scenario;
  const firstStart = commands.filter(isStartCommand);
  const ownStart = (scenario.commands ?? []).filter(isStartCommand);
  const faults = commands.filter((command) => !isStartCommand(command));
  if (findStarters(scenario, algorithm).length > 0)
    return JSON.stringify(ownStart) === JSON.stringify(firstStart)
      ? commands
      : [...ownStart, ...faults];
  if (firstStart.length > 0) return commands;
  const ids = getCandidateIds(scenario.nodes);
  const node = findStarters(first.scenario, first.algorithm).filter((id) => ids.includes(id));
  return node.length === 0 ? commands : [{ atMs: 0, do: 'timeout', node }, ...commands];
}
