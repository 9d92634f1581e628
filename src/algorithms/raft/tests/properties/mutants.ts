/**
 * Test helpers that inject bugs into Raft and build small scripted scenarios, to verify that the
 * checkers detect violations.
 */
import { algorithm as raft } from '../../index';
import { raft as part } from '../../protocol/layer';
import { playScenario } from '../runs';
import type { RaftContext } from '../../protocol/types';
import type { Algorithm } from '../../../../engine/protocol';
import type { Command, Scenario } from '../../../../scenario/types';

type Part = typeof part;

/** Returns Raft with some handlers replaced. */
export function mutant(changes: Partial<Part>): Algorithm {
  const parts = { raft: { ...part, ...changes } };
  return { ...raft, kinds: { replica: { parts, order: ['raft'] } } };
}

export function withMessages(on: Partial<Part['on']>): Algorithm {
  return mutant({ on: { ...part.on, ...on } });
}

/** Returns the same context with `persist` disabled. */
export function forgetful<C extends RaftContext>(ctx: C): C {
  return Object.create(ctx, { persist: { value: () => undefined } }) as C;
}

/** Returns the distinct IDs of the properties that a scenario violates, in order. */
export function broken(
  scenario: Scenario,
  algorithm: Algorithm,
  untilMs = 3000,
): readonly string[] {
  const { found } = playScenario(scenario, algorithm).to(untilMs);
  return [...new Set(found.map((one) => one.id))];
}

/** Uses very long timeouts, so that only the commands drive the run. */
export function staged(
  nodes: number,
  commands: readonly Command[],
  more: Partial<Scenario> = {},
): Scenario {
  return {
    v: 2,
    algorithm: 'raft',
    nodes,
    seed: '1',
    network: { delayMs: 2 },
    params: { electionTimeoutMs: [100_000, 200_000], heartbeatMs: 50_000 },
    commands,
    ...more,
  };
}

export const put = (atMs: number, node: string, value: string): Command => ({
  atMs,
  do: 'request',
  node,
  op: { put: ['x', value] },
});
export const hup = (atMs: number, node: string): Command => ({ atMs, do: 'timeout', node });
export const beat = (atMs: number, node: string): Command => {
  return { atMs, do: 'timeout', node, timer: 'heartbeat' };
};
