/**
 * Tests that the stale read property (R14) detects stale reads and does not report the safe read
 * modes.
 */
import { describe, expect, it } from 'vitest';
import { algorithm as raft } from '../../index';
import type { Command } from '../../../../engine/protocol';
import type { Scenario } from '../../../../scenario/types';
import { findViolatedProperties, createRaftMutant, createPutCommand } from './mutantBuilders';
import { typedLayer } from '../singleServerHarness';
import type { Ctx } from '../../protocol/types';

const get = (atMs: number, node: string): Command => ({
  atMs,
  do: 'request',
  node,
  op: { get: 'x' },
});

/**
 * The old leader receives a read after the majority has elected a new leader and written a new
 * value.
 */
function createStaleReadScenario(params: NonNullable<Scenario['params']>): Scenario {
  return {
    v: 2,
    algorithm: 'raft',
    nodes: 5,
    seed: '1',
    params,
    initial: { leader: 'n1' },
    commands: [
      createPutCommand(200, 'n1', 'old'),
      { atMs: 400, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
      createPutCommand(1300, 'leader', 'new'),
      get(1500, 'n1'),
      { atMs: 2000, do: 'heal' },
    ],
  };
}

/**
 * Injected bug: the leader serves reads from its local state, whatever the configured read mode.
 */
const skipsLeadershipCheck = createRaftMutant({
  onRequest: (s, op, ctx) => {
    const params = { value: { ...ctx.params, reads: 'leader' } };
    typedLayer.onRequest?.(s, op, Object.create(ctx, { params }) as Ctx);
  },
});

describe('R14', () => {
  it.each(['log', 'readIndex', 'lease'])(
    'holds with reads: %s while the old leader is partitioned',
    (reads) => {
      expect(
        findViolatedProperties(
          createStaleReadScenario({ reads, leaderLease: reads === 'lease' }),
          raft,
        ),
      ).toEqual([]);
    },
  );

  it('detects a leader that serves a read without confirming its leadership', () => {
    expect(
      findViolatedProperties(createStaleReadScenario({ reads: 'readIndex' }), skipsLeadershipCheck),
    ).toEqual(['R14']);
    expect(findViolatedProperties(createStaleReadScenario({ reads: 'leader' }), raft)).toEqual([
      'R14',
    ]);
  });

  it('detects a server that serves a read before it learns of a commit', () => {
    const scenario = createStaleReadScenario({ reads: 'local' });
    const commands = [...(scenario.commands ?? []).slice(0, 1), get(205, 'n3'), get(222, 'n3')];
    const late = { ...scenario, network: { delayMs: 10 }, commands };
    expect(findViolatedProperties(late, raft)).toEqual(['R14']);
  });
});
