/**
 * Test helpers that inject bugs into Raft and build small scripted scenarios, to verify that the
 * checkers detect violations.
 */
import { algorithm as raft } from '../../index';
import { runRaftScenario } from '../runScenario';
import type { Algorithm, Command } from '../../../../engine/protocol';
import type { Scenario } from '../../../../scenario/types';
import { typedLayer } from '../singleServerHarness';
import type { Ctx } from '../../protocol/types';

type RaftLayer = typeof typedLayer;

/** Returns Raft with some handlers replaced. */
export function createRaftMutant(changes: Partial<RaftLayer>): Algorithm {
  const parts = { raft: { ...typedLayer, ...changes } };
  return { ...raft, kinds: { replica: { parts, order: ['raft'] } } };
}

export function createMutantWithMessageHandlers(on: Partial<RaftLayer['on']>): Algorithm {
  return createRaftMutant({ on: { ...typedLayer.on, ...on } });
}

/** Returns the same context with `persist` disabled. */
export function createContextWithoutPersistence<C extends Ctx>(ctx: C): C {
  return Object.create(ctx, { persist: { value: () => undefined } }) as C;
}

/** Returns the distinct IDs of the properties that a scenario violates, in order. */
export function findViolatedProperties(
  scenario: Scenario,
  algorithm: Algorithm,
  untilMs = 3000,
): readonly string[] {
  const { found } = runRaftScenario(scenario, algorithm).to(untilMs);
  return [...new Set(found.map((one) => one.id))];
}

/** Uses very long timeouts, so that only the commands drive the run. */
export function createScriptedScenario(
  nodes: number,
  commands: readonly Command[],
  overrides: Partial<Scenario> = {},
): Scenario {
  return {
    v: 2,
    algorithm: 'raft',
    nodes,
    seed: '1',
    network: { delayMs: 2 },
    params: { electionTimeoutMs: [100_000, 200_000], heartbeatMs: 50_000 },
    commands,
    ...overrides,
  };
}

export const createPutCommand = (atMs: number, node: string, value: string): Command => ({
  atMs,
  do: 'request',
  node,
  op: { put: ['x', value] },
});
export const createElectionTimeoutCommand = (atMs: number, node: string): Command => ({
  atMs,
  do: 'timeout',
  node,
});
export const createHeartbeatCommand = (atMs: number, node: string): Command => {
  return { atMs, do: 'timeout', node, timer: 'heartbeat' };
};
