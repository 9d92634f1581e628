/**
 * Tests that the ZooKeeper FLE properties hold in normal and faulty runs, and that the checkers
 * detect injected bugs.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { algorithm } from '../../index';
import type { FleState } from '../../protocol/types';
import type { Algorithm, Part } from '../../../../engine/protocol';
import type { Command, Scenario } from '../../../../scenario/types';
import { runToEnd } from '../../../../session/runToEnd';
import { loadProperties, propertiesOf } from '../../../../properties/registry';
import type { Finding } from '../../../../properties/types';
import { examplesOf } from '../../../../scenario/examples';

beforeAll(() => loadProperties('zookeeper-fle'));

const ALL = ['F1', 'F2', 'F3', 'F4', 'F5', 'F6', 'F7', 'F8', 'F9', 'F10', 'F11', 'F12'];

const CRASHES: readonly Command[] = [
  { atMs: 400, do: 'request', node: 'leader', op: { put: ['x', '1'] } },
  { atMs: 600, do: 'crash', node: 'leader' },
  { atMs: 2500, do: 'restart', node: 'crashed' },
  { atMs: 3000, do: 'request', node: 'leader', op: { put: ['x', '2'] } },
];

function five(seed: string, commands: readonly Command[] = CRASHES): Scenario {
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
function found(scenario: Scenario, played: Algorithm = algorithm): ReadonlyMap<string, Finding> {
  const findings = runToEnd(scenario, played, propertiesOf).findings();
  return new Map(findings.map((one) => [one.id, one]));
}

/** Returns the algorithm with a modified `fle` layer. */
function changed(change: (part: Part) => Partial<Part>): Algorithm {
  const part = algorithm.kinds['replica']?.parts['fle'];
  if (part === undefined) throw new Error('there is no such part');
  const parts = { fle: { ...part, ...change(part) } };
  return { ...algorithm, kinds: { replica: { parts, order: ['fle'] } } };
}

/** Returns an algorithm that corrupts a leader's state at the moment it starts serving. */
function onceServing(meddle: (s: FleState) => void): Algorithm {
  return changed(({ on }) => ({
    on: {
      ...on,
      ACK: (state, m, ctx) => {
        const s = state as FleState;
        const was = s.zab;
        on['ACK']?.(s, m, ctx);
        if (was === 'SYNCHRONIZATION' && s.zab === 'BROADCAST') meddle(s);
      },
    },
  }));
}

describe("a leader crashes and restarts", () => {
  it.each(['1', '2', '3'])("seed %s: all properties hold", (seed) => {
    const findings = found(five(seed));
    expect(ALL.map((id) => [id, findings.get(id)?.verdict])).toEqual(
      ALL.map((id) => [id, 'holds']),
    );
    expect(findings.get('F12')).toMatchObject({ assumed: true });
  });
});

describe("property checkers", () => {
  it("F1: detects a leader that reuses another leader’s epoch", () => {
    const again = onceServing((s) => {
      s.epoch = 1;
    });
    expect(found(five('1'), again).get('F1')?.breach?.why).toContain('in which');
  });

  it("F2: detects a decreasing epoch on disk", () => {
    const forgetful = changed(({ onRestart }) => ({
      onRestart: (state, ctx) => {
        (state as FleState).stable.acceptedEpoch = 0;
        onRestart(state, ctx);
        ctx.persist();
      },
    }));
    expect(found(five('1'), forgetful).get('F2')?.breach?.why).toContain(
      'has gone back to epoch 0',
    );
  });

  it("F8: detects a leader that is missing a committed transaction", () => {
    const empty = onceServing((s) => {
      if (s.epoch > 1) s.stable.log = { length: 0, chunks: [] };
    });
    expect(found(five('1'), empty).get('F8')?.breach?.why).toContain('without transaction 1.1');
  });

  it("F10: detects a committed zxid that is not in the log", () => {
    const boastful = onceServing((s) => {
      s.committed += 1;
    });
    expect(found(five('1'), boastful).get('F10')?.breach?.why).toContain('missing from the log');
  });

  it("F12: reports a stall when no leader is ever established", () => {
    const silent = changed(({ on }) => ({ on: { ...on, FOLLOWERINFO: () => undefined } }));
    const run = { ...five('1', []), untilMs: 40_000 };
    expect(found(run, silent).get('F12')).toMatchObject({ verdict: 'stalled' });
  });

  it("F12: holds while the follower needed for the quorum is still joining (swarm, seed 1856)", () => {
    // n1 recognizes the leader at 40 ms and its ACK arrives at 50 ms. In between, a ping is due and
    // n2 counts its responsive followers.
    const run: Scenario = {
      ...five('1', []),
      nodes: 2,
      params: { pingEveryMs: 45 },
      network: { delayMs: 10 },
      initial: { leader: 'n2', logs: { n2: [1] } },
    };
    expect(found(run).get('F12')).toMatchObject({ verdict: 'holds', assumed: true });
  });

  it("reports data loss after a disk wipe as an expected violation", () => {
    const preset = examplesOf(algorithm).find(({ id }) => id === 'forgetful')?.scenario;
    const finding = found(preset as unknown as Scenario).get('F8');
    expect(finding).toMatchObject({ verdict: 'lesson' });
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
  const judge = (request: Command, keep: readonly string[] = []): Finding | undefined =>
    found({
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
    expect(judge(put(3000), ['log'])?.breach).toBeNull();
  });

  it('blames the new leader for a lost transaction, although its epoch is lower', () => {
    expect(judge(put(100))?.breach?.why).toMatch(
      /became the leader in epoch 1 without .* committed in epoch 3$/,
    );
  });
});
