/**
 * Tests that the ring properties hold in fault-free runs of every variant, and that each checker
 * detects a violation.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { algorithm } from '../../index';
import type { Algorithm, Command, Json, ProtocolLayer } from '../../../../engine/protocol';
import type { Scenario } from '../../../../scenario/types';
import { runToEnd } from '../../../../session/runToEnd';
import { loadProperties, getLoadedProperties } from '../../../../properties/registry';
import type { PropertyResult } from '../../../../properties/types';
import { listSeeds } from '../../../../lib/testing/testDepth';

beforeAll(() => loadProperties('ring'));

const IDS = [3, 1, 4, 2, 5];

function createRingScenario(params: { readonly [name: string]: Json }, seed = '7'): Scenario {
  return {
    v: 2,
    algorithm: 'ring',
    seed,
    untilMs: 3000,
    params,
    nodes: IDS.map((priority, index) => ({ id: `n${index + 1}`, priority })),
    network: { delayMs: [1, 15], fifo: true },
  };
}

/** Runs the scenario and returns its property results by property ID. */
function getResultsById(
  scenario: Scenario,
  implementation: Algorithm = algorithm,
): ReadonlyMap<string, PropertyResult> {
  const findings = runToEnd(scenario, implementation, getLoadedProperties).findings();
  return new Map(findings.map((result) => [result.id, result]));
}

/** Returns Chang-Roberts with the handler for one message type replaced. */
function createMutant(
  type: string,
  handle: (layer: ProtocolLayer) => ProtocolLayer['on'][string],
): Algorithm {
  const variant = algorithm.variants?.['chang-roberts'];
  const layer = variant?.kinds?.['replica']?.parts['ring'];
  if (layer === undefined) throw new Error('Protocol layer not found');
  const parts = { ring: { ...layer, on: { ...layer.on, [type]: handle(layer) } } };
  const kinds = { replica: { parts, order: ['ring'] } };
  return {
    ...algorithm,
    variants: { ...algorithm.variants, 'chang-roberts': { ...variant, kinds } },
  };
}

describe('a fault-free election', () => {
  it.each(algorithm.variantNames)(
    '%s: meets all assumptions and violates no property',
    (variant) => {
      for (const seed of listSeeds(3).map(String)) {
        const findings = getResultsById(createRingScenario({ variant }, seed));
        for (const id of ['G1', 'G2', 'G3', 'G5']) {
          expect(findings.get(id), `${id}, seed ${seed}`).toMatchObject({
            breach: null,
            assumed: true,
          });
        }
      }
    },
  );

  it('G4 applies when all nodes or exactly one node initiate the election', () => {
    for (const initiators of ['all', ['n2']] as const) {
      const counted = getResultsById(createRingScenario({ initiators: initiators as Json })).get(
        'G4',
      );
      expect(counted).toMatchObject({ breach: null, assumed: true, verdict: 'holds' });
    }
    expect(
      getResultsById(createRingScenario({ initiators: ['n1', 'n2'] })).get('G4')?.verdict,
    ).not.toBe('holds');
  });
});

/** A ring in which no election starts until a command triggers one. */
function createIdleRing(
  nodes: number,
  params: { readonly [name: string]: Json },
  commands: readonly Command[],
): Scenario {
  return {
    v: 2,
    algorithm: 'ring',
    nodes,
    params: { initiators: 'detector', ...params },
    network: { delayMs: 10, fifo: true },
    commands,
    untilMs: 1000,
  };
}

const crash = (atMs: number, ...node: string[]): Command => ({ atMs, do: 'crash', node });
const timeout = (atMs: number, node: string): Command => ({ atMs, do: 'timeout', node });

function listViolations(scenario: Scenario): readonly string[] {
  return [...getResultsById(scenario).values()].flatMap(({ id, breach }) =>
    breach === null ? [] : [`${id}: ${breach.why}`],
  );
}

describe('a ring with crashed nodes', () => {
  it.each(['list', 'chang-roberts', 'passive'])(
    '%s: skipping crashed nodes violates no property',
    (variant) => {
      for (const down of [['n4'], ['n2'], ['n3', 'n4'], ['n2', 'n3', 'n4']]) {
        for (const winner of ['max', 'min']) {
          const commands = [crash(50, ...down), timeout(100, 'n1')];
          const scenario = createIdleRing(4, { variant, winner, ackWaitMs: 50 }, commands);
          expect(listViolations(scenario), `${down.join()} down, ${winner}`).toEqual([]);
        }
      }
    },
  );

  it('G2 holds if the winner crashes after every node has learned the result', () => {
    // n3 wins at 130 ms, and its announcement reaches n2 at 150 ms.
    const scenario = createIdleRing(3, { ackWaitMs: 50 }, [timeout(100, 'n3'), crash(155, 'n3')]);
    expect(listViolations(scenario)).toEqual([]);
  });

  it('G2 and G3 name no crashed node when the election stalls', () => {
    const commands = [timeout(100, 'n1'), crash(115, 'n1'), timeout(900, 'n2')];
    const scenario = createIdleRing(3, {}, commands);
    expect(listViolations(scenario)).toEqual([
      'G2: The election stalled, leaving every node without a coordinator',
      expect.stringContaining('G3: n2 is waiting for a result'),
    ]);
  });

  it('G2 reports both leaders of a partitioned ring', () => {
    const scenario = createIdleRing(4, { variant: 'list' }, [
      { atMs: 50, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
      timeout(100, 'n1'),
      timeout(100, 'n3'),
    ]);
    expect(getResultsById(scenario).get('G2')?.breach?.why).toContain(
      'n1 recognizes n2 as coordinator, but n3 recognizes n4',
    );
  });
});

describe('random first timers', () => {
  const createList = (timers: 'random' | 'fresh'): Scenario => ({
    v: 2,
    algorithm: 'ring',
    nodes: 3,
    seed: '7777',
    untilMs: 1000,
    params: { variant: 'list' },
    initial: { timers },
  });

  it('can cut an ACK timeout short, which is an expected violation', () => {
    expect(getResultsById(createList('random')).get('G2')).toMatchObject({
      verdict: 'lesson',
      unmet: 'the first ACK timeout of n2 expired early',
    });
    expect(getResultsById(createList('fresh')).get('G2')).toMatchObject({
      verdict: 'holds',
      assumed: true,
    });
  });
});

describe('ACKs that failure detection turns on during a run', () => {
  it.each([
    ['G4', 'chang-roberts', 'n1', [timeout(22, 'n2')]],
    ['G2', 'passive', 'n3', []],
  ])('skip a paused node, which is an expected violation of %s', (id, variant, node, more) => {
    const results = getResultsById({
      v: 2,
      algorithm: 'ring',
      nodes: 3,
      timing: 'textbook',
      untilMs: 80,
      params: { variant },
      commands: [
        timeout(0, 'n3'),
        { atMs: 13, do: 'detect' },
        { atMs: 13, do: 'pause', node, forMs: 20 },
        ...more,
      ],
    });
    expect(results.get(id)).toMatchObject({
      verdict: 'lesson',
      unmet: `${node} was paused for 20 message delays`,
    });
  });
});

describe('overlapping elections', () => {
  it('G4 does not add an election that starts during an announcement to the previous count', () => {
    // n2 wins at 130 ms, and its announcement returns at 150 ms.
    const scenario = createIdleRing(2, {}, [timeout(100, 'n1'), timeout(135, 'n2')]);
    expect(listViolations(scenario)).toEqual([]);
  });

  it('may stall without FIFO channels, which is an expected violation', () => {
    // n1 forwards the announcement at 140 ms. Its own ELECTION reaches n2 first and is discarded.
    const scenario = createIdleRing(3, {}, [
      timeout(100, 'n3'),
      { atMs: 141, do: 'set', network: { delayMs: 5, fifo: false } },
      timeout(142, 'n1'),
    ]);
    expect(getResultsById(scenario).get('G2')).toMatchObject({
      verdict: 'lesson',
      unmet: expect.stringContaining('messages were reordered'),
    });
  });

  it.each([
    ['chang-roberts', 6, '13'],
    ['hirschberg-sinclair', 4, '151'],
  ])('include one that an overtaken message starts in %s', (variant, nodes, seed) => {
    const check = (fifo: boolean) =>
      getResultsById({
        v: 2,
        algorithm: 'ring',
        seed,
        nodes,
        params: { variant, placement: 'random', pingEveryMs: 30_000 },
        network: { fifo, delayMs: { dist: 'longTail', p50: 1, p99: 300, min: 0.1 } },
      }).get('G2');
    expect(check(false)).toMatchObject({
      verdict: 'lesson',
      unmet: expect.stringContaining('after the announcement, and messages were reordered'),
    });
    expect(check(true)).toMatchObject({ verdict: 'holds', assumed: true });
  });

  it('G4 does not add a retry to the count of the first attempt', () => {
    const scenario = createIdleRing(2, { restartMs: 15 }, [timeout(100, 'n2')]);
    expect(getResultsById(scenario).get('G4')?.breach ?? null).toBeNull();
  });
});

describe('each checker detects a bug', () => {
  it('G4 and G2: nodes do not forward the announcement', () => {
    const silent = createMutant('ELECTED', () => () => undefined);
    const findings = getResultsById(createRingScenario({}), silent);
    expect(findings.get('G4')?.breach?.why).toBe(
      'An election attempt took 1 ELECTED message instead of 5',
    );
    expect(findings.get('G2')?.breach?.why).toContain('without a coordinator');
  });

  it('G3: an ELECTION message circulates forever', () => {
    const endless = createMutant('ELECTION', () => (_s, m, ctx) => {
      const next = ctx.all[(ctx.all.indexOf(ctx.self) + 1) % ctx.all.length] ?? ctx.self;
      ctx.send(next, { type: 'ELECTION', ...m });
    });
    expect(getResultsById(createRingScenario({}), endless).get('G3')?.breach?.why).toContain(
      'is waiting for a result',
    );
  });

  it('G1: a node treats the first ID it receives as its own', () => {
    const winsOnAnyId = createMutant('ELECTION', ({ on }) => (s, m, ctx) => {
      on['ELECTION']?.(s, { ...m, id: ctx.rank(ctx.self) }, ctx);
    });
    expect(getResultsById(createRingScenario({}), winsOnAnyId).get('G1')?.breach?.why).toContain(
      'before its own message had returned',
    );
  });
});
