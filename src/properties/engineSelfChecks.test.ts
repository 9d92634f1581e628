/**
 * Tests the engine's self-checks. They must pass on runs with every kind of fault, and each must
 * fail on a tampered step.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { algorithm as bully } from '../algorithms/bully/index';
import { createCheckerRunInfo as createRunFacts } from '../algorithms/bully/tests/runScenario';
import { algorithm as raft } from '../algorithms/raft/index';
import { Kernel } from '../engine/kernel';
import type { Algorithm, Command, Fact, NodeView, Step, WorldView } from '../engine/protocol';
import type { RunSpec } from '../engine/types/runSpec';
import { toyAlgorithm } from '../engine/testing/toyAlgorithm';
import { Trace } from '../engine/packedTrace';
import { buildRunSpec } from '../scenario/buildRunSpec';
import type { Scenario } from '../scenario/types';
import { properties } from './engineSelfChecks';
import type { Violation, Checker, CheckerRunInfo } from './types';
import { listSeeds } from '../lib/testing/testDepth';

const commands: readonly Command[] = [
  { atMs: 300, do: 'request', node: 'any', op: { put: ['x', '1'] } },
  { atMs: 500, do: 'crash', node: 'leader' },
  { atMs: 900, do: 'pause', node: 'any', forMs: 300 },
  { atMs: 1300, do: 'restart', node: 'crashed' },
  { atMs: 1500, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
  { atMs: 2300, do: 'heal' },
  { atMs: 2500, do: 'cut', from: 'n1', to: 'n3', oneWay: true },
  { atMs: 2700, do: 'timeout', node: ['n2', 'n3'] },
  { atMs: 2800, do: 'pause', node: 'n3', forMs: 200, resumeFirst: 'messages' },
  { atMs: 2900, do: 'crash', node: ['n3', 'n4'] },
  { atMs: 3100, do: 'restart', node: ['n3', 'n4'] },
  { atMs: 3200, do: 'join', from: 'n1', to: 'n3', oneWay: true },
];

function createChaosSpec(algorithm: Algorithm, more: Partial<Scenario> = {}): RunSpec {
  return buildRunSpec(
    {
      v: 2,
      algorithm: algorithm.id,
      nodes: 5,
      seed: 'chaos',
      network: {
        delayMs: [5, 15],
        loss: 0.05,
        duplicate: 0.1,
        links: { 'n1>n2': { fifo: true, delayMs: [1, 40] }, 'n2>n1': { fifo: true } },
      },
      disk: { writeMs: [0, 6] },
      clocks: { n4: { ppm: 200_000 } },
      commands,
      ...more,
    },
    algorithm,
  );
}

function createRunInfo(spec: RunSpec): CheckerRunInfo {
  const keepsOrder = (from: string, to: string): boolean =>
    (spec.links.get(`${from}>${to}`) ?? spec.link).fifo;
  return { ...createRunFacts(spec), keepsOrder };
}

/** Transforms each step before the checkers see it. */
type Tamper = (step: Step) => Step;

/** Runs a scenario, passing each step through `tamper` before the checkers see it. */
function run(spec: RunSpec, checkers: readonly Checker[], tamper: Tamper) {
  const kernel = new Kernel(spec);
  const facts: Fact[] = [];
  const found: (Violation | null)[] = checkers.map(() => null);
  let reported = 0;
  kernel.observe({
    trace: new Trace(spec.actors.map((actor) => actor.id)),
    facts,
    onStep: (step) => {
      const seen = tamper(step);
      const fresh = facts.slice(reported);
      reported = facts.length;
      checkers.forEach((checker, i) => {
        found[i] ??= checker.see(seen, fresh);
      });
    },
  });
  while ((kernel.nextUs() ?? Infinity) <= 5_000_000) kernel.step();
  const faultStats = {} as Parameters<NonNullable<Checker['judge']>>[1];
  checkers.forEach((checker, i) => {
    found[i] ??= checker.judge?.(kernel.view, faultStats) ?? null;
  });
  return { found, kernel };
}

/** Returns the reason for one checker's violation on tampered steps, or null if it finds none. */
function findViolation(id: string, tamper: Tamper): string | null {
  const spec = createChaosSpec(raft);
  const property = properties.find((one) => one.id === id);
  if (property === undefined) throw new Error(`no property ${id}`);
  return run(spec, [property.start(createRunInfo(spec))], tamper).found[0]?.why ?? null;
}

/**
 * Returns a factory for a tamper function that changes only the first matching step. Each run needs
 * a fresh one.
 */
function tamperOnce(matches: (step: Step) => boolean, change: (step: Step) => Step): () => Tamper {
  return () => {
    let done = false;
    return (step) => {
      if (done || !matches(step)) return step;
      done = true;
      return change(step);
    };
  };
}

function withEvent(step: Step, event: Partial<Step['event']>): Step {
  return { ...step, event: { ...step.event, ...event } };
}

function withOverrides<T extends object>(real: T, change: object): T {
  const descriptors = Object.fromEntries(
    Object.entries(change).map(([name, value]) => [name, { value: value as unknown }]),
  );
  return Object.create(real, descriptors) as T;
}

/** Returns the step with parts of its world view overridden. */
function withWorld(step: Step, change: Partial<Pick<WorldView, 'node' | 'linked'>>): Step {
  return { ...step, world: withOverrides(step.world, change) };
}

/** Returns the step with the view of its own node overridden. */
function withNode(step: Step, change: Partial<NodeView>): Step {
  return withWorld(step, {
    node: (id) => {
      const real = step.world.node(id);
      return id === step.node ? withOverrides(real, change) : real;
    },
  });
}

const is = (kind: Step['event']['kind']) => (step: Step) => step.event.kind === kind;
const after = (us: number, matches: (step: Step) => boolean) => (step: Step) =>
  step.event.us > us && matches(step);

describe('engine self-checks pass on correct runs', () => {
  it.each<[string, Algorithm, Partial<Scenario>]>([
    ['raft with all faults', raft, {}],
    ['bully with all faults', bully, {}],
    ['toy with all faults', toyAlgorithm, {}],
    ['raft with inboxes kept', raft, { network: { crashedInbox: 'kept', delayMs: [1, 60] } }],
    ['bully on FIFO links', bully, { network: { fifo: true, delayMs: [1, 60] } }],
    ['raft with all delays equal', raft, { network: { delayMs: 10 }, disk: { writeMs: 0 } }],
    [
      'raft with a wide spread of delays',
      raft,
      { network: { delayMs: [0.001, 300], duplicate: 0.3 }, disk: { writeMs: [0, 80] } },
    ],
  ])('%s', (_, algorithm, more) => {
    for (const seed of listSeeds(3).map(String)) {
      const spec = createChaosSpec(algorithm, { ...more, seed });
      const checkers = properties.map((one) => one.start(createRunInfo(spec)));
      const { found, kernel } = run(spec, checkers, (step) => step);
      expect(found.map((breach) => breach?.why ?? null)).toEqual(properties.map(() => null));
      expect(kernel.events).toBeGreaterThan(100);
    }
  });
});

describe('engine self-checks detect tampered steps', () => {
  it.each<[string, string, () => Tamper, RegExp]>([
    [
      'E1 time goes back',
      'E1',
      tamperOnce(after(100_000, is('deliver')), (step) => withEvent(step, { us: 5 })),
      /time moved backward/,
    ],
    [
      'E1 an event is missing',
      'E1',
      tamperOnce(after(100_000, is('timer')), (step) => withEvent(step, { number: 1_000_000 })),
      /occurred when event \d+ was expected/,
    ],
    [
      'E2 a message nobody sent',
      'E2',
      tamperOnce(is('deliver'), (step) => withEvent(step, { message: 1_000_000 })),
      /was never sent/,
    ],
    [
      'E2 another message under its number',
      'E2',
      tamperOnce(is('deliver'), (step) => ({ ...step, from: step.node })),
      /differs from the message that was sent/,
    ],
    [
      'E2 it was too fast',
      'E2',
      tamperOnce(is('deliver'), (step) => withEvent(step, { us: step.event.us - 50_000 })),
      /the link delay is 1000 to 40000 µs/,
    ],
    [
      'E2 it was too slow',
      'E2',
      tamperOnce(is('deliver'), (step) => withEvent(step, { us: step.event.us + 40_000 })),
      /the link delay is/,
    ],
    [
      'E3 a delivery is never told: the message vanishes',
      'E3',
      tamperOnce(is('deliver'), (step) => withEvent(step, { kind: 'timer', message: null })),
      /is unaccounted for/,
    ],
    [
      'E3 a send is not shown',
      'E3',
      tamperOnce(
        (step) => step.effects.some((effect) => effect.do === 'send'),
        (step) => ({ ...step, effects: step.effects.filter((effect) => effect.do !== 'send') }),
      ),
      /the event records sends/,
    ],
    [
      'E4 across a cut',
      'E4',
      tamperOnce(is('deliver'), (step) => withWorld(step, { linked: () => false })),
      /crossed the link .* while it was down/,
    ],
    [
      'E4 to a node that is down',
      'E4',
      tamperOnce(is('deliver'), (step) => withNode(step, { up: false })),
      /handled a message while it was down/,
    ],
    [
      'E4 to a node that is paused',
      'E4',
      tamperOnce(is('deliver'), (step) => withNode(step, { paused: true })),
      /handled a .* while it was paused/,
    ],
    [
      'E5 a timer of an earlier life',
      'E5',
      // After a node's first restart, hide from the checker that its timers were set.
      () => (step) =>
        step.node !== null && step.world.node(step.node).incarnation > 1
          ? { ...step, effects: step.effects.filter((effect) => effect.do !== 'setTimer') }
          : step,
      /had not been set/,
    ],
    [
      'E5 the disk forgets',
      'E5',
      tamperOnce(is('restart'), (step) => ({
        ...step,
        before: { ...step.before, stable: { ...step.before?.stable, currentTerm: 99 } },
      })),
      /durable state that differs/,
    ],
    [
      'E5 memory survives',
      'E5',
      tamperOnce(is('restart'), (step) => {
        const before = { ...step.before, commitIndex: 1, stable: step.before?.stable ?? {} };
        return { ...step, before };
      }),
      /volatile state from before/,
    ],
    [
      'E5 the disk changes by itself',
      'E5',
      tamperOnce(
        after(
          50_000,
          (step) => is('deliver')(step) && step.effects.every((effect) => effect.do !== 'persist'),
        ),
        (step) => withNode(step, { durable: {} }),
      ),
      /although no write had completed/,
    ],
  ])('%s', (_, id, tamper, why) => {
    expect(findViolation(id, (step) => step)).toBeNull();
    expect(findViolation(id, tamper())).toMatch(why);
  });

  it('E1 detects simultaneous messages handled out of scheduling order', () => {
    const spec = createChaosSpec(raft, {
      network: { delayMs: 10 },
      disk: { writeMs: 0 },
      commands: [],
    });
    const steps: Step[] = [];
    run(spec, [], (step) => {
      steps.push(step);
      return step;
    });
    const first = steps.findIndex((step, i) => {
      const next = steps[i + 1]?.event;
      return is('deliver')(step) && next?.kind === 'deliver' && next.us === step.event.us;
    });
    const [a, b] = [steps[first] as Step, steps[first + 1] as Step];
    const swapped = steps.slice();
    swapped[first] = withEvent(b, { number: a.event.number });
    swapped[first + 1] = withEvent(a, { number: b.event.number });
    const check = (order: readonly Step[]): (string | undefined)[] => {
      const checker = properties.find((one) => one.id === 'E1')?.start(createRunInfo(spec));
      return order.map((step) => checker?.see(step, [])?.why).filter((why) => why !== undefined);
    };

    expect(check(steps)).toEqual([]);
    expect(check(swapped)[0]).toMatch(/was due at the same instant but scheduled later/);
  });

  it('E6 detects out-of-order delivery on a FIFO link', () => {
    const spec = createChaosSpec(raft, { network: { delayMs: [1, 80] } });
    const property = properties.find((one) => one.id === 'E6');
    const claimsOrder = { ...createRunInfo(spec), keepsOrder: () => true };
    const { found } = run(spec, [property?.start(claimsOrder) as Checker], (step) => step);

    expect(found[0]?.why).toMatch(
      /^message \d+ was delivered after message \d+ on the link n\d>n\d$/,
    );
  });

  it('E11 detects a paused node that handles an event or loses messages', () => {
    const isPaused = (step: Step): boolean =>
      step.node !== null && step.world.node(step.node).paused;
    const works = tamperOnce(isPaused, (step) => ({ ...step, before: { stable: {} } }));
    expect(findViolation('E11', works())).toMatch(/handled a .* while it was paused/);

    let arrivals = 0;
    const loses = (step: Step): Step => {
      if (!isPaused(step)) return step;
      arrivals += 1;
      return arrivals < 2 ? step : withNode(step, { inbox: 0 });
    };
    expect(findViolation('E11', loses)).toMatch(
      /the inbox of n\d shrank from \d+ to 0 while the node was paused/,
    );
    expect(findViolation('E11', (step) => step)).toBeNull();
  });
});

describe('mark and rewind', () => {
  it('restores every checker to its marked state', () => {
    const spec = createChaosSpec(bully);
    const steps: Step[] = [];
    const facts: Fact[] = [];
    const kernel = new Kernel(spec);
    kernel.observe({
      trace: new Trace(spec.actors.map((actor) => actor.id)),
      facts,
      onStep: (step) => steps.push(step),
    });
    while ((kernel.nextUs() ?? Infinity) <= 3_400_000) kernel.step();
    // Replayed steps see the final simulation state, so they may report false violations. Both
    // passes must still report the same ones.
    const feed = (checkers: readonly Checker[], from: number, to: number): string[] =>
      steps.slice(from, to).flatMap((step) => {
        const fresh = facts.filter((fact) => fact.event === step.event.number);
        return checkers.map((checker) => checker.see(step, fresh)?.why ?? '');
      });
    for (const stop of [0, 30, 90, 160]) {
      const checkers = properties.map((one) => one.start(createRunInfo(spec)));
      feed(checkers, 0, stop);
      const marks = checkers.map((checker) => checker.mark());
      const first = feed(checkers, stop, steps.length);
      checkers.forEach((checker, i) => checker.rewind(marks[i]));

      expect(feed(checkers, stop, steps.length)).toEqual(first);
    }
  });
});
