/** Test fixtures for the drawing code: simulation sessions and display options. */
import { loadAlgorithmWithWorkload } from '../../scenario/loadWorkload';
import type { Scenario } from '../../scenario/types';
import { createSession } from '../../session/createSession';
import type { Session } from '../../session/types';
import type { StageViewOptions } from '../types';

/** Creates a session without property checkers. Defaults to Raft with five nodes. */
export async function createTestSession(scenario: Partial<Scenario> = {}): Promise<Session> {
  const fullScenario: Scenario = { v: 2, algorithm: 'raft', nodes: 5, seed: '1', ...scenario };
  const algorithm = await loadAlgorithmWithWorkload(
    fullScenario.algorithm,
    fullScenario.workload?.kind,
  );
  if (algorithm === null) throw new Error(`no algorithm ${fullScenario.algorithm}`);
  return createSession(fullScenario, algorithm, undefined, () => []);
}

/** Creates view options that default to Focus mode, no selection and a desktop-sized stage. */
export function createTestViewOptions(overrides: Partial<StageViewOptions> = {}): StageViewOptions {
  return {
    width: 920,
    height: 530,
    messages: 'focus',
    positions: {},
    selected: null,
    gathered: [],
    pickedMessage: null,
    pickedLink: null,
    glide: null,
    stroke: null,
    words: (key) => key.slice(key.indexOf('.') + 1),
    ...overrides,
  };
}

/**
 * A scenario in which the leader crashes at 1 s, and the network is partitioned at 2 s and healed
 * at 3 s.
 */
export const CRASH_AND_PARTITION_SCENARIO: Partial<Scenario> = {
  network: { loss: 0.05 },
  commands: [
    { atMs: 1000, do: 'crash', node: 'leader' },
    { atMs: 1500, do: 'restart', node: 'crashed' },
    { atMs: 2000, do: 'partition', groups: [['leader', 'any'], ['rest']] },
    { atMs: 3000, do: 'heal' },
  ],
};
