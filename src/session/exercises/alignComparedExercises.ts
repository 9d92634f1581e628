/** Sets up compared exercises so that each cluster gives the answer that it gives alone. */
import type { Algorithm, Command, NodeId } from '../../engine/protocol';
import { isStartCommand } from '../../scenario/exercise/exerciseScenario';
import { getCandidateIds } from '../../scenario/expandNodeList';
import type { Scenario } from '../../scenario/types';
import type { ComparedCluster } from '../alignComparedClusterLeaders';
import { createSession } from '../createSession';
import { listStarters } from './describeExercise';

/** Lists the nodes that the scenario's parameters or start commands make start an election. */
export function findStarters(scenario: Scenario, algorithm: Algorithm): readonly NodeId[] {
  const commands = (scenario.commands ?? []).filter(isStartCommand);
  const run = createSession({ ...scenario, commands }, algorithm, undefined, () => []);
  run.computeTo(0, Infinity);
  return listStarters(run);
}

/**
 * Returns the commands that a cluster gets from `first`. If both are exercises, it keeps its own
 * start, and only if nothing starts its election do the nodes that start `first` do so.
 */
export function getSharedCommands(
  first: ComparedCluster,
  { scenario, algorithm }: ComparedCluster,
): readonly Command[] {
  const { commands = [] } = first.scenario;
  if (first.scenario.timing !== 'textbook' || scenario.timing !== 'textbook') return commands;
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
