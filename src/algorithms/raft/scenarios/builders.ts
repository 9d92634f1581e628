/** The fields and commands that Raft's scenarios share. */
import type { Json } from '../../../engine/protocol';
import type { ScenarioFields } from '../../../sdk/defineScenarios';

export const BASE = { algorithm: 'raft', nodes: 5, seed: '1' };
export const LED_BY_N1 = { ...BASE, initial: { leader: 'n1' } };

export function put(atMs: number, node: string, value: string): ScenarioFields {
  return { atMs, do: 'request', node, op: { put: ['x', value] } };
}

export function get(atMs: number, node: string): ScenarioFields {
  return { atMs, do: 'request', node, op: { get: 'x' } };
}

export function act(atMs: number, node: string, action: string, args: Json): ScenarioFields {
  return { atMs, do: 'act', node, action, args };
}
