/** The ways to make a scenario simpler. Each lists candidates, and the shrinker tests them. */
import type { Command, Fact } from '../../engine/protocol';
import type { Scenario } from '../../scenario/types';
import { roundToMicrosecond } from '../generateTrial';

/** In a smaller cluster, a majority is every node, which makes a counterexample misleading. */
export const MIN_SHRUNK_NODES = 3;

/** Settings are compared as JSON text, so a different key order costs at most one extra replay. */
export const isSameJson = (a: unknown, b: unknown): boolean =>
  JSON.stringify(a) === JSON.stringify(b);

const getTimeMs = ({ atMs }: Command): number => (typeof atMs === 'number' ? atMs : atMs[0]);

export function omitKey<T extends object>(value: T, key: string): T {
  return Object.fromEntries(Object.entries(value).filter(([name]) => name !== key)) as T;
}

/** Drops the commands after the violation, and ends the run at the next whole millisecond. */
export function cutAtViolation(scenario: Scenario, { atMs }: { readonly atMs: number }): Scenario {
  const commands = (scenario.commands ?? []).filter((command) => getTimeMs(command) <= atMs);
  return { ...scenario, commands, untilMs: Math.floor(atMs) + 1 };
}

/** Replaces roles such as `leader` with the nodes that the command acted on. */
export function resolveRoles(command: Command, index: number, facts: readonly Fact[]): Command {
  const fact = facts.find((one) => one.fact === 'command' && one.index === index);
  if (fact?.fact !== 'command' || fact.targets.length === 0) return command;
  const { targets } = fact;
  if (command.do === 'partition') {
    // The targets are listed group by group. Only `rest`, which comes last, names several nodes.
    let next = 0;
    const groups = command.groups.map((group) =>
      targets.slice(next, (next += group.includes('rest') ? targets.length : group.length)),
    );
    return { ...command, groups };
  }
  if (!('node' in command)) return command;
  return { ...command, node: targets.length === 1 ? (targets[0] as string) : targets };
}

const OPTIONAL_KEYS = [
  'after',
  'how',
  'resumeFirst',
  'oneWay',
  'fifo',
  'loss',
  'duplicate',
  'delayMs',
];
const LIST_KEYS = ['node', 'nodes', 'from', 'to', 'types'];

/** Lists versions of a command, or of its settings, that have one key or one list item fewer. */
export function* listSimplerForms<T extends object>(value: T): Generator<T> {
  for (const [key, one] of Object.entries(value) as [string, unknown][]) {
    if (OPTIONAL_KEYS.includes(key)) yield omitKey(value, key);
    if (LIST_KEYS.includes(key) && Array.isArray(one)) {
      if (one.length === 1 && key !== 'types') yield { ...value, [key]: one[0] };
      for (let index = 0; one.length > 1 && index < one.length; index++) {
        yield { ...value, [key]: one.filter((_, other) => other !== index) };
      }
    }
    if (key === 'link' || key === 'network') {
      for (const simpler of listSimplerForms(one as object)) yield { ...value, [key]: simpler };
    }
    if (key === 'delayMs' && typeof one === 'object' && one !== null) {
      yield { ...value, delayMs: Array.isArray(one) ? one[1] : Reflect.get(one, 'p50') };
    }
  }
}

/** Lists versions of the scenario in which one setting, or one part of it, is as in `baseline`. */
export function* listRestoredSettings(scenario: Scenario, baseline: Scenario): Generator<Scenario> {
  for (const key of ['workload', 'params', 'network', 'disk', 'clocks', 'initial'] as const) {
    const current: object | undefined = scenario[key];
    // The initial state is not a setting, so it is removed instead of restored.
    const usual: object | undefined = key === 'initial' ? undefined : baseline[key];
    if (current === undefined || isSameJson(current, usual)) continue;
    yield usual === undefined ? omitKey(scenario, key) : { ...scenario, [key]: usual };
    for (const [name, value] of Object.entries(current)) {
      if (usual === undefined || !Object.hasOwn(usual, name)) {
        yield { ...scenario, [key]: omitKey(current, name) };
      } else if (key !== 'clocks' && !isSameJson(value, Reflect.get(usual, name))) {
        yield { ...scenario, [key]: { ...current, [name]: Reflect.get(usual, name) } };
      }
    }
  }
}

/** Lists versions in which a command also does the work of a later one that differs only in its nodes. */
export function* listMergedCommands(scenario: Scenario): Generator<Scenario> {
  const { commands = [] } = scenario;
  const getAction = (command: Command): object => ['atMs', 'id', 'node'].reduce(omitKey, command);
  for (const [index, first] of commands.entries()) {
    const later = commands
      .slice(index + 1)
      .find((one) => isSameJson(getAction(one), getAction(first)));
    if (later === undefined || !('node' in first) || !('node' in later)) continue;
    const merged = { ...first, node: [...new Set([first.node, later.node].flat())] };
    const others = commands.filter((one) => one !== later);
    yield { ...scenario, commands: others.map((one) => (one === first ? merged : one)) };
  }
}

/** Lists versions in which the commands from `index` on happen earlier. They are sorted by time. */
export function* listEarlierSchedules(scenario: Scenario, index: number): Generator<Scenario> {
  const { commands = [] } = scenario;
  const times = commands.map(getTimeMs);
  const gapMs = (times[index] ?? 0) - (times[index - 1] ?? 0);
  const shift = (byMs: number): Scenario => ({
    ...scenario,
    commands: commands.map((command, at) =>
      at < index ? command : { ...command, atMs: roundToMicrosecond(getTimeMs(command) - byMs) },
    ),
  });
  for (const share of [1, 0.9, 0.5, 0.25]) {
    const byMs = Math.floor(gapMs * share);
    if (byMs < 1) return;
    yield shift(byMs);
  }
}

/** Lists rounder values near a number, roundest first. */
function listRounderValues(value: number): readonly number[] {
  const values = new Set<number>();
  for (const step of [100_000, 10_000, 1000, 100, 10, 1, 0.1]) {
    const [down, up] = [Math.floor(value / step) * step, Math.ceil(value / step) * step];
    if (roundToMicrosecond(down) === value || roundToMicrosecond(up) === value) break;
    if (step > Math.max(1, Math.abs(value))) continue;
    values.add(roundToMicrosecond(down)).add(roundToMicrosecond(up));
  }
  return [...values];
}

/** Lists versions of a command, or of its settings, with one rounder time or rate. */
export function* listRounderForms<T extends object>(value: T): Generator<T> {
  for (const [key, one] of Object.entries(value) as [string, unknown][]) {
    if (typeof one === 'number' && (key.endsWith('Ms') || key === 'ppm')) {
      for (const rounder of listRounderValues(one)) yield { ...value, [key]: rounder };
    } else if (key === 'link' || key === 'network' || key === 'disk') {
      for (const rounder of listRounderForms(one as object)) yield { ...value, [key]: rounder };
    }
  }
}
