/** Helpers for building the scenarios of Raft's optional features. */
import type { Json } from '../../../engine/protocol';
import type { Example } from '../../../sdk/presetTable';

type Params = { readonly [name: string]: Json };
export type Commands = readonly { readonly [field: string]: Json }[];

/** n1 is the initial leader. */
export function five(params: Params, commands: Commands): Example['scenario'] {
  return { algorithm: 'raft', nodes: 5, seed: '1', params, initial: { leader: 'n1' }, commands };
}

export function put(atMs: number, node: string, value: string): Commands[number] {
  return { atMs, do: 'request', node, op: { put: ['x', value] } };
}

export function get(atMs: number, node: string): Commands[number] {
  return { atMs, do: 'request', node, op: { get: 'x' } };
}
