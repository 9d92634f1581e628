/** Helpers for building the scenarios of Raft's optional features. */
import type { Json } from '../../../engine/protocol';
import type { PresetDefinition } from '../../../sdk/presetTable';

type Params = { readonly [name: string]: Json };
export type ScenarioCommands = readonly { readonly [field: string]: Json }[];

/** Creates a five-node scenario with n1 as the initial leader. */
export function createFiveNodeScenario(
  params: Params,
  commands: ScenarioCommands,
): PresetDefinition['scenario'] {
  return { algorithm: 'raft', nodes: 5, seed: '1', params, initial: { leader: 'n1' }, commands };
}

export function createPutCommand(
  atMs: number,
  node: string,
  value: string,
): ScenarioCommands[number] {
  return { atMs, do: 'request', node, op: { put: ['x', value] } };
}

export function createGetCommand(atMs: number, node: string): ScenarioCommands[number] {
  return { atMs, do: 'request', node, op: { get: 'x' } };
}
