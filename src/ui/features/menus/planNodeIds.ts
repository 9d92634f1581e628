/** Works out the run that results from typing IDs in the nodes menu. */
import type { Algorithm } from '../../../engine/protocol';
import { adaptTopology } from '../../../scenario/editing/adaptTopology';
import { removeNode } from '../../../scenario/editing/removeNode';
import { renameNodes } from '../../../scenario/editing/renameNodes';
import type { RankedNode } from '../../../scenario/editing/renameNodes';
import {
  getCandidateIds,
  getCandidatePriorities,
  omitNodeParams,
} from '../../../scenario/expandNodeList';
import type { Result, Scenario } from '../../../scenario/types';
import { validateScenario } from '../../../scenario/validation/validateScenario';
import { editScenario } from '../../state/player/editScenario';

export interface NodeIdsRequest {
  /** Null keeps the nodes. */
  readonly nodes: readonly RankedNode[] | null;
  readonly startsWithLeader: boolean;
}

export interface NodeIdsPlan {
  readonly scenario: Scenario;
  /** True if the initial state and the commands did not fit the new nodes. */
  readonly losesSetup: boolean;
  /** How many commands are gone. */
  readonly lostCommands: number;
}

/** Nodes are matched by position, so nodes are added and removed at the end. */
function replaceNodes(
  scenario: Scenario,
  algorithm: Algorithm,
  nodes: readonly RankedNode[],
): Scenario {
  const ids = getCandidateIds(scenario.nodes);
  const fewer = ids.slice(nodes.length).reduce((rest, id) => removeNode(rest, id, true), scenario);
  const renamed = renameNodes(fewer, nodes);
  // The order is now the user's.
  const { placement: _placement, ...params } = renamed.params ?? {};
  const placed = { ...renamed, ...(renamed.params && { params }) };
  return adaptTopology(placed, nodes.slice(0, ids.length), algorithm);
}

/** A leader whose ID does not matter, or whose log does, keeps its place. */
function setInitialLeader(scenario: Scenario, algorithm: Algorithm, hasLeader: boolean): Scenario {
  const { initial: { leader: before, ...others } = {}, ...rest } = scenario;
  const priorities = getCandidatePriorities(scenario.nodes);
  const highest = getCandidateIds(scenario.nodes)[priorities.indexOf(Math.max(...priorities))]!;
  const leader = algorithm.ranksNodes && others.logs === undefined ? highest : (before ?? highest);
  const initial = { ...others, ...(hasLeader && { leader }) };
  return Object.keys(initial).length === 0 ? rest : { ...rest, initial };
}

/** `before` includes the user's commands. An exercise becomes an ordinary run. */
export function planNodeIds(
  before: Scenario,
  algorithm: Algorithm,
  { nodes, startsWithLeader }: NodeIdsRequest,
): Result<NodeIdsPlan> {
  const { commands = [] } = before;
  const build = (base: Scenario, losesSetup: boolean): Result<NodeIdsPlan> => {
    const changed = nodes === null ? base : replaceNodes(base, algorithm, nodes);
    const scenario = setInitialLeader(changed, algorithm, startsWithLeader);
    const checked = validateScenario(scenario, algorithm, 'link');
    if (!checked.ok) return checked;
    const lostCommands = commands.length - (scenario.commands?.length ?? 0);
    return { ok: true, value: { scenario: checked.value, losesSetup, lostCommands } };
  };
  if (before.timing === undefined) {
    const whole = { ...editScenario(before, {}), ...(commands.length > 0 && { commands }) };
    const plan = build(whole, false);
    if (plan.ok) return plan;
  }
  const count = getCandidateIds(before.nodes).length;
  const bare = editScenario(before, { nodes: count });
  return build({ ...bare, nodes: omitNodeParams(before.nodes) }, true);
}
