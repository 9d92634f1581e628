/**
 * Tests Bully's properties. They hold on hundreds of random schedules that meet the assumptions,
 * and report expected violations on schedules that do not. Each checker is also shown to catch a
 * buggy implementation.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { algorithm as bully } from '../../index';
import { layer } from '../singleNodeHarness';
import { createTestRun, startScenarioRun } from '../runScenario';
import type { MessageContext, State } from '../../protocol/types';
import type { Command, Context, ProtocolLayer } from '../../../../engine/protocol';
import { RandomStream } from '../../../../lib/seededRandomStream';
import { buildRunSpec } from '../../../../scenario/buildRunSpec';
import type { Scenario } from '../../../../scenario/types';
import { properties } from '../../properties/index';
import {
  BASE_SCENARIO,
  listViolations,
  LEADER_CRASH_SCENARIO,
  createMutantWithHandlers,
} from './mutantBuilders';
import { listSeeds } from '../../../../lib/testing/testDepth';

/** A schedule of crashes, restarts and timeouts, dense enough to hit elections in progress. */
function createRandomFaults(random: RandomStream, nodes: number): readonly Command[] {
  const count = random.between(1, 8);
  const commands: Command[] = [];
  let atMs = random.between(0, 1500);
  for (let i = 0; i < count; i++) {
    const node = `n${random.between(1, nodes)}`;
    const roll = random.between(0, 9);
    if (roll < 5) commands.push({ atMs, do: 'crash', node });
    else if (roll < 9) commands.push({ atMs, do: 'restart', node });
    else commands.push({ atMs, do: 'timeout', node });
    atMs += random.between(0, 9) < 7 ? random.between(1, 120) : random.between(200, 2500);
  }
  return commands;
}

function randomScenario(seed: number): Scenario {
  const random = new RandomStream(`bully-properties/${seed}`);
  const nodes = random.between(1, 7);
  const commands = createRandomFaults(random, nodes);
  // Enable the `shortcut` option only if no timeout is forced. Together they can cause split brain,
  // which is expected and not tested here.
  const allowsShortcut = commands.every((command) => command.do !== 'timeout');
  return {
    v: 2,
    algorithm: 'bully',
    nodes,
    seed: String(seed),
    params: {
      shortcut: allowsShortcut && random.between(0, 1) === 1,
      announceTo: random.between(0, 1) === 1 ? 'all' : 'lower',
      incumbent: random.between(0, 1) === 1 ? 'coordinator' : 'election',
    },
    network: { delayMs: [1, random.between(2, 24)] },
    commands,
  };
}

describe('when all assumptions hold', () => {
  it('B1 to B6 hold on 400 random schedules of crashes, restarts and suspicions', () => {
    let assumed = 0;
    for (const seed of listSeeds(400, 400).map((one) => one - 1)) {
      const run = startScenarioRun(randomScenario(seed)).to(16_000);
      expect(listViolations(run), `schedule ${seed}`).toEqual([]);
      if (run.finding('B1')?.assumed === true) assumed += 1;
    }
    // Most runs must meet the assumptions, or the test would prove nothing.
    expect(assumed).toBeGreaterThan(360);
  });

  it.each(['election', 'coordinator'])(
    'B6 does not count an ELECTION that crosses the announcement, with incumbent %s',
    (incumbent) => {
      for (let atMs = 20; atMs < 90; atMs += 3) {
        const run = startScenarioRun({
          ...BASE_SCENARIO,
          params: { incumbent },
          initial: { leader: 'n5' },
          network: { delayMs: 10 },
          commands: [
            { atMs: 10, do: 'crash', node: 'n5' },
            { atMs: 20, do: 'timeout', node: 'n4' },
            { atMs, do: 'timeout', node: 'n1' },
          ],
        }).to(500);
        expect(listViolations(run), `at ${atMs} ms`).toEqual([]);
      }
    },
  );

  it('B3 allows two leaders to overlap for one message delay', () => {
    let overlaps = 0;
    for (let seed = 0; seed < 40; seed++) {
      const run = startScenarioRun({
        ...BASE_SCENARIO,
        seed: String(seed),
        initial: { leader: 'n5' },
        commands: [
          { atMs: 300, do: 'crash', node: 'n5' },
          { atMs: 320, do: 'timeout', node: 'n4' },
          { atMs: 600, do: 'restart', node: 'n5' },
        ],
      }).to(600);
      if (run.nodesInRole('leader').length === 2) overlaps += 1;
      expect(listViolations(run.to(3000))).toEqual([]);
    }
    expect(overlaps).toBe(40);
  });
});

describe('when assumptions are not met', () => {
  it('a partition causes an expected violation of B1, while B5 holds on each side', () => {
    const run = startScenarioRun({
      ...BASE_SCENARIO,
      initial: { leader: 'n5' },
      commands: [{ atMs: 300, do: 'partition', groups: [['n1', 'n4'], ['rest']] }],
    }).to(8000);

    expect(run.beliefs()).toEqual(['n1>n4', 'n2>n5', 'n3>n5', 'n4>n4', 'n5>n5']);
    expect(run.finding('B1')).toMatchObject({
      verdict: 'lesson',
      why: expect.stringMatching(
        /^n4 and n5 both remain coordinators, and neither is aware of the other;/,
      ) as unknown,
    });
    expect(run.finding('B5')).toMatchObject({ verdict: 'holds', assumed: true });
  });

  it.each<[string, Partial<Scenario>, string]>([
    [
      'a delay beyond the bound: two leaders for longer than one message delay',
      { network: { delayMs: 10, links: { 'n4>n3': { delayMs: 80 } } } },
      'B3',
    ],
    [
      'lost messages: a node declares itself coordinator while the leader is alive',
      { network: { loss: 0.4 } },
      'B3',
    ],
    [
      'undelivered announcements: no agreement within the time limit',
      { network: { loss: 0.8 } },
      'B2',
    ],
  ])('%s', (_, overrides, id) => {
    const commands: Command[] = [
      { atMs: 300, do: 'crash', node: 'n5' },
      { atMs: 320, do: 'timeout', node: 'n3' },
    ];
    const seeds = Array.from({ length: 20 }, (__, i) => String(i));
    const found = seeds.flatMap((seed) => {
      const run = startScenarioRun({
        ...BASE_SCENARIO,
        seed,
        initial: { leader: 'n5' },
        commands,
        ...overrides,
      });
      return run.to(4000).findings();
    });

    const all = found.filter((finding) => finding.breach !== null);
    expect(all.filter((finding) => finding.id === id).length).toBeGreaterThanOrEqual(4);
    expect(all.every((finding) => finding.verdict === 'lesson')).toBe(true);
  });

  it('a pause longer than the OK timeout causes split brain, reported as an expected violation', () => {
    const run = startScenarioRun({
      ...BASE_SCENARIO,
      initial: { leader: 'n5' },
      commands: [
        { atMs: 300, do: 'pause', node: 'n5', forMs: 900 },
        { atMs: 400, do: 'timeout', node: 'n4' },
      ],
    }).to(2000);

    expect(run.finding('B3')).toMatchObject({
      verdict: 'lesson',
      why: expect.stringMatching(/n5 and n4|n4 and n5/) as unknown,
    });
  });

  it('a manually fired timeout is reported as the unmet assumption', () => {
    const run = startScenarioRun({
      ...BASE_SCENARIO,
      commands: [{ atMs: 5, do: 'timeout', node: 'n3', timer: 'okWait' }],
    }).to(1000);

    expect(run.finding('B3')).toMatchObject({
      assumed: false,
      why: 'n3 timed out early while waiting for an OK',
    });
  });
});

describe('timeouts changed during a run', () => {
  const network = { delayMs: 16 } as const;
  const garciaMolina = { variant: 'garcia-molina' } as const;
  const shorter: readonly Command[] = [
    { atMs: 300, do: 'crash', node: 'n5' },
    { atMs: 310, do: 'set', params: { okWaitMs: 20, coordinatorWaitMs: 60 } },
    { atMs: 320, do: 'timeout', node: ['n3', 'n4'] },
  ];

  it('a timeout shorter than a round trip causes an expected violation of B7 in the Garcia-Molina variant', () => {
    const run = startScenarioRun({
      ...BASE_SCENARIO,
      params: garciaMolina,
      network,
      initial: { leader: 'n5' },
      commands: shorter,
    }).to(1500);

    expect(run.finding('B7')).toMatchObject({
      verdict: 'lesson',
      why: expect.stringMatching(/as coordinator, but .* the reply timeout of 20 ms/) as unknown,
    });
  });

  it('the assumptions stay unmet after a short timeout is restored', () => {
    const restoreTimeout: Command = { atMs: 1000, do: 'set', params: { okWaitMs: 50 } };
    const commands = [...shorter, restoreTimeout];
    const run = startScenarioRun({
      ...BASE_SCENARIO,
      network,
      initial: { leader: 'n5' },
      commands,
    }).to(1500);

    expect(run.finding('B3')).toMatchObject({ assumed: false });
  });

  it.each([{}, garciaMolina])(
    'a longer ping interval extends the allowed detection time: %j',
    (params) => {
      const run = startScenarioRun({
        ...BASE_SCENARIO,
        params,
        initial: { leader: 'n5' },
        commands: [
          { atMs: 100, do: 'set', params: { pingEveryMs: 10_000 } },
          { atMs: 1500, do: 'crash', node: 'n5' },
        ],
      });

      expect(listViolations(run.to(20_000))).toEqual([]);
      expect(run.beliefs().slice(0, 4)).toEqual(['n1>n4', 'n2>n4', 'n3>n4', 'n4>n4']);
      expect(run.finding('B1')).toMatchObject({ assumed: true });
    },
  );
});

describe('each checker detects a bug', () => {
  it('B1: a node that never pings follows a crashed leader forever', () => {
    const neverSuspects = createMutantWithHandlers(
      {},
      { ping: () => undefined, pingWait: () => undefined },
    );
    // No event follows the crash, so the violation is detected at a later event or at the end of
    // the run.
    const run = startScenarioRun(
      {
        ...LEADER_CRASH_SCENARIO,
        commands: [...(LEADER_CRASH_SCENARIO.commands ?? []), { atMs: 3000, do: 'heal' }],
      },
      neverSuspects,
    ).to(4000);

    expect(listViolations(run)).toContain('B1 bug');
    expect(run.finding('B1')?.why).toBe('n1 follows n5, even though n4 is the highest live node');
  });

  it('B2: no leader is elected if nodes ignore the OK timeout', () => {
    const neverTimesOut = createMutantWithHandlers({}, { okWait: () => undefined });
    const run = startScenarioRun(
      {
        ...LEADER_CRASH_SCENARIO,
        commands: [...(LEADER_CRASH_SCENARIO.commands ?? []), { atMs: 9000, do: 'heal' }],
      },
      neverTimesOut,
    ).to(5000);

    expect(listViolations(run)).toContain('B2 stalled');
    expect(run.finding('B2')?.why).toMatch(/has no coordinator/);
  });

  it('B3: a leader that ignores COORDINATOR from a higher node never steps down', () => {
    const neverStepsDown = createMutantWithHandlers({
      COORDINATOR: (s: State, m: { leader: string }, ctx: MessageContext) => {
        if (s.leader !== ctx.self) layer.on.COORDINATOR(s, m, ctx);
      },
    });
    const run = startScenarioRun(
      {
        ...BASE_SCENARIO,
        initial: { leader: 'n4' },
        commands: [
          { atMs: 100, do: 'crash', node: 'n5' },
          { atMs: 200, do: 'restart', node: 'n5' },
        ],
      },
      neverStepsDown,
    ).to(3000);

    expect(listViolations(run)).toContain('B3 bug');
    expect(run.finding('B3')?.breach?.nodes).toEqual(['n4', 'n5']);
  });

  it('B5: one side of a partition never holds an election', () => {
    const neverSuspects = createMutantWithHandlers({}, { pingWait: () => undefined });
    const run = startScenarioRun(
      {
        ...BASE_SCENARIO,
        initial: { leader: 'n5' },
        commands: [{ atMs: 300, do: 'partition', groups: [['n1', 'n2'], ['rest']] }],
      },
      neverSuspects,
    ).to(5000);

    expect(listViolations(run)).toContain('B5 stalled');
    expect(run.finding('B5')?.why).toMatch(
      /n1 follows n5 .*, even though n2 is up and has the highest ID/,
    );
  });

  it('B6: an extra OK breaks the message count', () => {
    const twice = createMutantWithHandlers({
      ELECTION: (s: State, m: object, ctx: MessageContext) => {
        layer.on.ELECTION(s, m, ctx);
        const lowest = ctx.all.find((id) => id !== ctx.self && ctx.rank(id) < ctx.rank(ctx.from));
        if (lowest !== undefined) ctx.send(lowest, { type: 'OK' });
      },
    });
    const run = startScenarioRun(LEADER_CRASH_SCENARIO, twice).to(3000);

    expect(listViolations(run)).toContain('B6 bug');
    expect(run.finding('B6')?.why).toMatch(/OK messages instead of 6/);
  });
});

describe('mark and rewind', () => {
  it('a rewound checker reports the same results when the steps are replayed', () => {
    const scenario: Scenario = {
      ...BASE_SCENARIO,
      initial: { leader: 'n5' },
      network: { delayMs: 10, links: { 'n4>n3': { delayMs: 60 } } },
      commands: [
        { atMs: 300, do: 'crash', node: 'n5' },
        { atMs: 320, do: 'timeout', node: 'n3' },
        { atMs: 900, do: 'restart', node: 'n5' },
        { atMs: 1500, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
      ],
    };
    const run = createTestRun(buildRunSpec(scenario, bully)).to(6000);
    const results = run.findings();
    expect(results.some((finding) => finding.breach !== null)).toBe(true);

    for (const stop of [0, 20, 40, 45, 60, 90]) {
      const checkers = properties.map((property) => property.start(createRunFacts(scenario)));
      const feed = (from: number, to: number): (string | null)[] =>
        run.steps.slice(from, to).flatMap((step) => {
          const facts = run.facts.filter((fact) => fact.event === step.event.number);
          return checkers.map((checker) => checker.see(step, facts)?.why ?? null);
        });
      feed(0, stop);
      const marks = checkers.map((checker) => checker.mark());
      const first = feed(stop, 120);
      checkers.forEach((checker, i) => checker.rewind(marks[i]));

      expect(feed(stop, 120)).toEqual(first);
    }
  });
});

function createRunFacts(scenario: Scenario): Parameters<(typeof properties)[number]['start']>[0] {
  const spec = buildRunSpec(scenario, bully);
  return {
    algorithm: 'bully',
    candidates: spec.actors.map((actor) => actor.id),
    params: spec.params,
    delayUs: { min: 0, max: 15_000 },
    writeUsMax: 0,
    rank: (id) => Number(id.slice(1)),
  };
}

describe('the Garcia-Molina variant', () => {
  const garciaMolina = { variant: 'garcia-molina' } as const;

  it('B1 to B3, B5 and B7 to B10 hold on 300 random schedules that meet the assumptions', () => {
    let assumed = 0;
    let counted = 0;
    for (const seed of listSeeds(300, 300).map((one) => one - 1)) {
      const scenario = { ...randomScenario(seed), params: { ...garciaMolina, pingEveryMs: 500 } };
      const run = startScenarioRun(scenario).to(14_000);
      expect(listViolations(run), `schedule ${seed}`).toEqual([]);
      if (run.finding('B7')?.assumed === true) assumed += 1;
      if (run.finding('B10') !== undefined) counted += 1;
    }
    expect(assumed).toBeGreaterThan(270);
    expect(counted).toBeGreaterThan(5);
  });

  it('lists only the properties that apply to each variant', () => {
    const listed = (params: object): readonly string[] =>
      startScenarioRun({
        ...BASE_SCENARIO,
        params: { ...params },
        initial: { leader: 'n5' },
      })
        .to(3000)
        .findings()
        .map(({ id }) => id);
    expect(listed({})).toEqual(['B1', 'B2', 'B3', 'B4', 'B5']);
    expect(listed(garciaMolina)).toEqual(['B1', 'B2', 'B3', 'B5', 'B7', 'B8', 'B9']);
  });

  it('B10 detects a candidate that sends an extra Halt', () => {
    const variant = bully.variants?.['garcia-molina'];
    const kind = variant?.kinds?.['replica'];
    const original = kind?.parts['bully'];
    if (variant === undefined || kind === undefined || original === undefined)
      throw new Error('Protocol layer not found');
    const twice: ProtocolLayer = {
      ...original,
      timeouts: {
        ...original.timeouts,
        callWait: (s, ctx, key) => {
          const send: Context['send'] = (to, message) => {
            ctx.send(to, message);
            if (message.type === 'Halt') ctx.send('n1', message);
          };
          original.timeouts['callWait']?.(s, Object.create(ctx, { send: { value: send } }), key);
        },
      },
    };
    const changed = { ...variant, kinds: { replica: { ...kind, parts: { bully: twice } } } };
    const run = startScenarioRun(
      {
        ...BASE_SCENARIO,
        params: garciaMolina,
        initial: { leader: 'n5' },
        commands: [{ atMs: 300, do: 'crash', node: 'n5' }],
      },
      { ...bully, variants: { 'garcia-molina': changed } },
    ).to(4000);
    expect(run.finding('B10')).toMatchObject({
      verdict: 'bug',
      why: 'The election took 4 Halt calls instead of 3',
    });
  });
});
