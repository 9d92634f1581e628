/**
 * Test helpers for the conformance suites: every variant of every registered algorithm, and runs
 * with crashes, restarts, pauses, partitions, message loss and slow disks.
 */
import { variantFor, variantOf } from '../../engine/variants';
import { Kernel } from '../../engine/kernel';
import type { Algorithm, Fact, Guards, Json, ParamSpec, Step } from '../../engine/protocol';
import type { CommandSpec, RunSpec } from '../../engine/spec';
import { specOf } from '../../engine/testing/driver';
import { Trace } from '../../engine/trace';
import { assemble } from '../../scenario/assemble';
import { validate } from '../../scenario/schema';
import type { Deed } from '../../scenario/types';
import { registry } from '../registry';
import { SERVICE_DEEDS } from '../shared/testing/serviceDeeds';
import { examplesOf } from '../../scenario/examples';

type Given = { readonly [name: string]: Json };

/** One variant of an algorithm. `whole` is the base algorithm that it belongs to. */
export interface One {
  readonly name: string;
  readonly whole: Algorithm;
  readonly algorithm: Algorithm;
  readonly guards: Guards;
  /** The scenario parameters that select this variant; empty for the default variant. */
  readonly given: Given;
}

/** Lists the distinct variants of an algorithm. */
function eachVariant(whole: Algorithm, guards: Guards): readonly One[] {
  const found = new Map<Algorithm, One>();
  const names = whole.variantNames.length === 0 ? [undefined] : whole.variantNames;
  for (const variant of names) {
    const algorithm = variantOf(whole, variant);
    if (found.has(algorithm)) continue;
    const given: Given = variant === undefined ? {} : { variant };
    const name = algorithm === whole ? whole.id : `${whole.id} ${variant}`;
    found.set(algorithm, { name, whole, algorithm, guards, given });
  }
  return [...found.values()];
}

const loaded = await Promise.all(
  registry.map(async (line) => {
    const { algorithm } = await line.load();
    return eachVariant(algorithm, algorithm.guards ?? {});
  }),
);
export const variants = loaded.flat();

const DEEDS: readonly (readonly [number, Deed])[] = [
  [900, { do: 'request', node: 'leader', op: { put: ['x', '1'] } }],
  [1000, { do: 'crash', node: 'leader' }],
  [3000, { do: 'restart', node: 'crashed' }],
  [4500, { do: 'partition', groups: [['leader', 'any'], ['rest']] }],
  [7000, { do: 'heal' }],
  [7500, { do: 'request', node: 'any', op: { put: ['y', '2'] } }],
  [8000, { do: 'pause', node: 'leader', forMs: 1500 }],
  [10_000, { do: 'timeout', node: 'follower' }],
  [10_000, { do: 'timeout', node: 'any' }],
  [11_000, { do: 'crash', node: ['n1', 'n2', 'n3'] }],
  [12_000, { do: 'restart', node: ['n1', 'n2', 'n3'] }],
  // Only n5 survives, and it tries to reach the others.
  [14_000, { do: 'crash', node: ['n1', 'n2', 'n3', 'n4'] }],
  [14_000, { do: 'timeout', node: 'n5' }],
];

function commands(deeds: readonly (readonly [number, Deed])[]): CommandSpec[] {
  return deeds.map(([atMs, deed], index) => {
    const us = atMs * 1000;
    return { command: { atMs, ...deed }, atLoUs: us, atHiUs: us, after: 0, key: String(index) };
  });
}

/**
 * Returns the shortened values that random trials use for durations that are too long for these
 * runs.
 */
function short({ params }: Algorithm): Given {
  return Object.fromEntries(params.flatMap(({ name, trial }) => (trial ? [[name, trial]] : [])));
}

export function spec(
  { whole, given }: Pick<One, 'whole' | 'given'>,
  nodes: number,
  seed: string,
  more: Partial<RunSpec> = {},
): RunSpec {
  return {
    ...specOf(whole, { nodes, seed, params: { ...short(whole), ...given }, timers: true }),
    link: {
      delay: { dist: 'uniform', loUs: 5000, hiUs: 15_000 },
      loss: 0.05,
      duplicate: 0.05,
      fifo: false,
    },
    commands: commands(DEEDS),
    untilUs: 15_000_000,
    ...more,
  };
}

export function calm(one: Pick<One, 'whole' | 'given'>, nodes: number): RunSpec {
  const { link } = specOf(one.whole, { nodes });
  return spec(one, nodes, 'calm', { link, commands: [], untilUs: 5_000_000 });
}

/** A network that never loses or duplicates messages. Node faults still occur. */
const WHOLE: Partial<RunSpec> = {
  link: {
    delay: { dist: 'uniform', loUs: 5000, hiUs: 15_000 },
    loss: 0,
    duplicate: 0,
    fifo: false,
  },
};

/** A request from n1 to its leader n4 arrives long after n5 has started an election. */
const OLD_NEWS: Partial<RunSpec> = {
  ...WHOLE,
  initial: { timers: 'fresh', seating: { leader: 'n4', logs: {} } },
  links: new Map([
    ['n1>n4', { delay: { dist: 'fixed', us: 800_000 }, loss: 0, duplicate: 0, fifo: false }],
  ]),
  commands: commands([[1005, { do: 'timeout', node: 'n5' }]]),
};

/**
 * Leaders transfer leadership if they can, and every message is duplicated with widely varying
 * delays.
 */
const TWICE: Partial<RunSpec> = {
  link: {
    delay: { dist: 'uniform', loUs: 5000, hiUs: 90_000 },
    loss: 0,
    duplicate: 1,
    fifo: false,
  },
  commands: commands(
    [1500, 3000, 4500, 6000].map((atMs) => [
      atMs,
      { do: 'act', node: 'leader', action: 'transfer' },
    ]),
  ),
  untilUs: 7_000_000,
};

/** Messages from n5 reach n1 so late that other leaders have been elected in the meantime. */
const LATE: Partial<RunSpec> = {
  ...WHOLE,
  links: new Map([
    ['n5>n1', { delay: { dist: 'fixed', us: 3_000_000 }, loss: 0, duplicate: 0, fifo: false }],
  ]),
  commands: commands([[5, { do: 'timeout', node: 'n5' }], ...DEEDS]),
  untilUs: 4_000_000,
};

/** The last node starts as the leader. */
const SEATED: RunSpec['initial'] = { timers: 'fresh', seating: { leader: 'n5', logs: {} } };

/** The leader restarts before anyone notices, so the other nodes still name it. */
const QUICK_RESTART: Partial<RunSpec> = {
  ...WHOLE,
  initial: SEATED,
  commands: commands([
    [1, { do: 'crash', node: 'n5' }],
    [2, { do: 'restart', node: 'n5' }],
  ]),
  untilUs: 500_000,
};

/** Runs to the end, calling `see` for every step unless it is null. */
export function run(
  runSpec: RunSpec,
  see: ((step: Step, facts: readonly Fact[]) => void) | null,
): Kernel {
  const kernel = new Kernel(runSpec);
  if (see !== null) {
    const facts: Fact[] = [];
    const trace = new Trace(runSpec.actors.map((actor) => actor.id));
    kernel.observe({ trace, facts, reasons: true, onStep: (step) => see(step, facts) });
  }
  while (kernel.step());
  return kernel;
}

/**
 * Performs enough runs to apply every rule: faults, built-in scenarios and every parameter
 * variation.
 */
export function everyRule(one: One, see: (step: Step) => void): void {
  for (const seed of ['r1', 'r2', 'r3']) run(spec(one, 5, seed), see);
  run(calm(one, 5), see);
  run(spec(one, 5, 'seated', { initial: SEATED }), see);
  for (const seed of ['w1', 'w2', 'w3']) run(spec(one, 5, seed, WHOLE), see);
  run(spec(one, 5, 'old', OLD_NEWS), see);
  run(spec(one, 5, 'restart', QUICK_RESTART), see);
  run(spec(one, 5, 'twice', TWICE), see);
  for (const document of presetsOf(one)) run(seated(one.whole, document), see);
  for (const more of switched(one)) {
    for (const seed of ['s1']) run(spec(more, 5, seed), see);
    run(spec(more, 5, 'late', LATE), see);
    if (!one.algorithm.params.some(({ name }) => name === 'replicas')) continue;
    const given = { ...more.given, replicas: 3 };
    for (const seed of ['v1']) {
      run(spec({ ...more, given }, 3, seed, { commands: commands(SERVICE_DEEDS) }), see);
    }
  }
}

/** Returns the built-in scenarios that use this variant. */
export function presetsOf({ whole, algorithm }: One): readonly { readonly [key: string]: Json }[] {
  return examplesOf(whole)
    .map(({ scenario }) => scenario as { readonly [key: string]: Json })
    .filter(({ params }) => variantFor(whole, params as Given | undefined) === algorithm);
}

/**
 * Varies each flag, choice and limit from its default, one at a time. Also varies all limits
 * together, and all flags that default to on, because one can mask another.
 */
export function switched(one: One): readonly Pick<One, 'whole' | 'given'>[] {
  const { algorithm, whole, given } = one;
  const turned = algorithm.params.flatMap((param): Given[] => {
    const { name, shape, default: usual } = param;
    if (shape === 'flag') return [{ [name]: usual !== true }];
    if (shape === 'numberOrNull') return [{ [name]: otherLimit(param) }];
    // Services default to one replica for teaching, so also test them with three.
    if (name === 'replicas') return [{ [name]: 3 }];
    return (param.choices ?? [])
      .filter((choice) => choice !== usual)
      .map((choice) => ({ [name]: choice }));
  });
  const limits = algorithm.params.filter(({ shape }) => shape === 'numberOrNull');
  if (limits.length > 1) {
    turned.push(Object.fromEntries(limits.map((limit) => [limit.name, otherLimit(limit)])));
  }
  const on = algorithm.params.filter(({ default: usual }) => usual === true);
  if (on.length > 1) turned.push(Object.fromEntries(on.map(({ name }) => [name, false])));
  return turned.map((more) => ({ whole, given: { ...given, ...more } }));
}

/** Sets a limit that is off by default to its typical value, and turns any other limit off. */
function otherLimit({ default: usual, typical, min }: ParamSpec): Json {
  return usual === null ? (typical ?? min ?? 1) : null;
}

/** Builds the run spec for a built-in scenario, with the same validation as any other scenario. */
export function seated(whole: Algorithm, document: unknown): RunSpec {
  const checked = validate(document, whole, 'file');
  if (!checked.ok) throw new Error(JSON.stringify(checked.problems));
  return { ...assemble(checked.value, whole), untilUs: 10_000_000 };
}
