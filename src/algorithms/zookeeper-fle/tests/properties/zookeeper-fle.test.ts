/**
 * Tests that the ZooKeeper FLE properties hold in normal and faulty runs, and that the checkers
 * detect injected bugs.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { algorithm } from '../../index';
import type { State } from '../../protocol/types';
import type { Algorithm, Command, ProtocolLayer } from '../../../../engine/protocol';
import type { Scenario } from '../../../../scenario/types';
import { runToEnd } from '../../../../session/runToEnd';
import { loadProperties, getLoadedProperties } from '../../../../properties/registry';
import type { PropertyResult } from '../../../../properties/types';
import { getAlgorithmPresets } from '../../../../scenario/library/loadAlgorithmPresets';

beforeAll(() => loadProperties('zookeeper-fle'));

const PROPERTY_IDS = ['F1', 'F2', 'F3', 'F4', 'F5', 'F6', 'F7', 'F8', 'F9', 'F10', 'F11', 'F12'];

const CRASHES: readonly Command[] = [
  { atMs: 400, do: 'request', node: 'leader', op: { put: ['x', '1'] } },
  { atMs: 600, do: 'crash', node: 'leader' },
  { atMs: 2500, do: 'restart', node: 'crashed' },
  { atMs: 3000, do: 'request', node: 'leader', op: { put: ['x', '2'] } },
];

function createScenario(seed: string, commands: readonly Command[] = CRASHES): Scenario {
  return {
    v: 2,
    algorithm: 'zookeeper-fle',
    nodes: 5,
    seed,
    untilMs: 5000,
    commands,
    network: { delayMs: [1, 15] },
  };
}

/** Runs the scenario and returns the results by property ID. */
function checkProperties(
  scenario: Scenario,
  played: Algorithm = algorithm,
): ReadonlyMap<string, PropertyResult> {
  const results = runToEnd(scenario, played, getLoadedProperties).findings();
  return new Map(results.map((one) => [one.id, one]));
}

/** Returns the algorithm with a modified `fle` layer. */
function withModifiedLayer(change: (part: ProtocolLayer) => Partial<ProtocolLayer>): Algorithm {
  const part = algorithm.kinds['replica']?.parts['fle'];
  if (part === undefined) throw new Error('Protocol layer not found');
  const parts = { fle: { ...part, ...change(part) } };
  return { ...algorithm, kinds: { replica: { parts, order: ['fle'] } } };
}

/** Returns an algorithm that corrupts a leader's state at the moment it starts serving. */
function corruptOnActivation(corrupt: (s: State) => void): Algorithm {
  return withModifiedLayer(({ on }) => ({
    on: {
      ...on,
      ACK: (state, m, ctx) => {
        const s = state as State;
        const was = s.zab;
        on['ACK']?.(s, m, ctx);
        if (was === 'SYNCHRONIZATION' && s.zab === 'BROADCAST') corrupt(s);
      },
    },
  }));
}

describe('a leader crashes and restarts', () => {
  it.each(['1', '2', '3'])('seed %s: all properties hold', (seed) => {
    const results = checkProperties(createScenario(seed));
    expect(PROPERTY_IDS.map((id) => [id, results.get(id)?.verdict])).toEqual(
      PROPERTY_IDS.map((id) => [id, 'holds']),
    );
    expect(results.get('F12')).toMatchObject({ assumed: true });
  });
});

describe('property checkers', () => {
  it('F1: detects a leader that reuses another leader’s epoch', () => {
    const again = corruptOnActivation((s) => {
      s.epoch = 1;
    });
    expect(checkProperties(createScenario('1'), again).get('F1')?.breach?.why).toContain(
      'in which',
    );
  });

  it('F2: detects a decreasing epoch on disk', () => {
    const forgetful = withModifiedLayer(({ onRestart }) => ({
      onRestart: (state, ctx) => {
        (state as State).stable.acceptedEpoch = 0;
        onRestart(state, ctx);
        ctx.persist();
      },
    }));
    expect(checkProperties(createScenario('1'), forgetful).get('F2')?.breach?.why).toContain(
      'has gone back to epoch 0',
    );
  });

  it('F8: detects a leader that is missing a committed transaction', () => {
    const empty = corruptOnActivation((s) => {
      if (s.epoch > 1) s.stable.log = { length: 0, chunks: [] };
    });
    expect(checkProperties(createScenario('1'), empty).get('F8')?.breach?.why).toContain(
      'without transaction 1.1',
    );
  });

  it('F10: detects a committed zxid that is not in the log', () => {
    const commitsTooEarly = corruptOnActivation((s) => {
      s.committed += 1;
    });
    expect(checkProperties(createScenario('1'), commitsTooEarly).get('F10')?.breach?.why).toContain(
      'missing from the log',
    );
  });

  it('F12: reports a stall when no leader is ever established', () => {
    const silent = withModifiedLayer(({ on }) => ({
      on: { ...on, FOLLOWERINFO: () => undefined },
    }));
    const run = { ...createScenario('1', []), untilMs: 40_000 };
    expect(checkProperties(run, silent).get('F12')).toMatchObject({ verdict: 'stalled' });
  });

  it('F12: holds while the follower needed for the quorum is still joining (swarm, seed 1856)', () => {
    // n1 recognizes the leader at 40 ms and its ACK arrives at 50 ms. In between, a ping is due and
    // n2 counts its responsive followers.
    const run: Scenario = {
      ...createScenario('1', []),
      nodes: 2,
      params: { pingEveryMs: 45 },
      network: { delayMs: 10 },
      initial: { leader: 'n2', logs: { n2: [1] } },
    };
    expect(checkProperties(run).get('F12')).toMatchObject({ verdict: 'holds', assumed: true });
  });

  it('reports data loss after a disk wipe as an expected violation', () => {
    const preset = getAlgorithmPresets(algorithm).find(({ id }) => id === 'forgetful')?.scenario;
    const result = checkProperties(preset as unknown as Scenario).get('F8');
    expect(result).toMatchObject({ verdict: 'lesson' });
  });
});

describe('F8 after every disk was wiped, so that epochs start over', () => {
  const all = ['n1', 'n2', 'n3'];
  const put = (atMs: number): Command => ({
    atMs,
    do: 'request',
    node: 'leader',
    op: { put: ['x', '1'] },
  });
  const checkF8 = (request: Command, keep: readonly string[] = []): PropertyResult | undefined =>
    checkProperties({
      v: 2,
      algorithm: 'zookeeper-fle',
      nodes: 3,
      untilMs: 4000,
      initial: { leader: 'n3', logs: { n1: [3], n2: [3], n3: [3] } },
      commands: [
        { atMs: 500, do: 'wipe', node: all, keep },
        { atMs: 600, do: 'restart', node: all },
        request,
      ],
    }).get('F8');

  it('does not blame a leadership that ended before the wipe', () => {
    expect(checkF8(put(3000), ['log'])?.breach).toBeNull();
  });

  it('blames the new leader for a lost transaction, although its epoch is lower', () => {
    expect(checkF8(put(100))?.breach?.why).toMatch(
      /became the leader in epoch 1 without .* committed in epoch 3$/,
    );
  });
});
