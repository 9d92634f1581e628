/**
 * The parameters of every node: the shared values, with each node's overrides on top. A change
 * creates a new table, so snapshots can share it.
 */
import { applyParamChanges } from '../commands/applyParamChanges';
import type { ScenarioParams } from '../commands/applyParamChanges';
import type { Algorithm } from '../protocol';
import type { RunSpec } from '../types/runSpec';

export interface ParamTable {
  /** The shared parameters as a scenario writes them, with times in milliseconds. */
  readonly given: ScenarioParams;
  /** The shared parameters as handlers read them. */
  readonly shared: object;
  /** Each node's overrides by node index, or undefined if it has none. */
  readonly overrides: readonly (ScenarioParams | undefined)[];
  /** The parameters that each node's handlers read, by node index. */
  readonly byNode: readonly object[];
  /** See `WorldView.paramHistory`. */
  readonly history: readonly (readonly object[])[];
}

function buildTable(
  algorithm: Algorithm,
  { given, shared, overrides, history }: Omit<ParamTable, 'byNode'>,
): ParamTable {
  const byNode = overrides.map((own) =>
    own === undefined ? shared : algorithm.resolveParams(applyParamChanges(algorithm, given, own)),
  );
  return { given, shared, overrides, byNode, history: [...history, [...new Set(byNode)]] };
}

export function createParamTable({ algorithm, given, params, actors }: RunSpec): ParamTable {
  const overrides = actors.map((actor) => actor.overrides);
  return buildTable(algorithm, { given, shared: params, overrides, history: [] });
}

/** Changes the shared parameters. Overrides stay in force. */
export function changeSharedParams(
  algorithm: Algorithm,
  table: ParamTable,
  change: ScenarioParams,
): ParamTable {
  const given = applyParamChanges(algorithm, table.given, change);
  return buildTable(algorithm, { ...table, given, shared: algorithm.resolveParams(given) });
}

/** Adds overrides to the nodes with these indices. */
export function changeNodeParams(
  algorithm: Algorithm,
  table: ParamTable,
  nodes: readonly number[],
  change: ScenarioParams,
): ParamTable {
  const overrides = table.overrides.map((own, index) =>
    nodes.includes(index) ? { ...own, ...change } : own,
  );
  return buildTable(algorithm, { ...table, overrides });
}
