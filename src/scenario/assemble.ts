/**
 * Converts a validated scenario to the kernel's `RunSpec`, with defaults filled in and times in
 * integer microseconds. Time ranges stay ranges. Only the two random values that apply to the
 * entire run are drawn here: the node order and the command shift.
 */
import type { Algorithm, Json, NodeId, Seating, Micros } from '../engine/protocol';
import type {
  ActorSpec,
  CommandSpec,
  DelaySpec,
  DiskSpec,
  LinkSpec,
  RunSpec,
} from '../engine/spec';
import type { Command, Delay, LinkRules, Range, Scenario } from './types';
import {
  DEFAULT_CRASHED_INBOX,
  DEFAULT_DELAY_MS,
  DEFAULT_DUPLICATE,
  DEFAULT_FIFO,
  DEFAULT_LOSS,
  DEFAULT_SEED,
  DEFAULT_TIMERS,
  DEFAULT_WRITE_MS,
} from './defaults';
import { variantFor } from '../engine/variants';
import { Stream } from '../lib/random';
import { otherNodeIds, otherNodeSpecs } from '../engine/otherNodes';
import { nodeIds, nodePriorities } from './nodes';
import { commandShiftUs, shiftUsOf, untilUsOf } from './shift';
import { rangeUs, usOf } from './times';

export { usOf };

function delaySpec(delay: Delay): DelaySpec {
  if (typeof delay === 'object' && 'dist' in delay) {
    const { dist, p50, p99, min } = delay;
    return { dist, p50Us: usOf(p50), p99Us: usOf(p99), minUs: usOf(min) };
  }
  const [loUs, hiUs] = rangeUs(delay);
  return loUs === hiUs ? { dist: 'fixed', us: loUs } : { dist: 'uniform', loUs, hiUs };
}

/** Converts only the link settings that are specified, without adding defaults. */
function changeSpec({ delayMs, loss, duplicate, fifo }: LinkRules): Partial<LinkSpec> {
  return {
    ...(delayMs !== undefined && { delay: delaySpec(delayMs) }),
    ...(loss !== undefined && { loss }),
    ...(duplicate !== undefined && { duplicate }),
    ...(fifo !== undefined && { fifo }),
  };
}

function linkSpec(rules: LinkRules, base: LinkSpec): LinkSpec {
  return Object.assign({}, base, changeSpec(rules));
}

/** Returns the link settings that a command changes, or undefined if it changes none. */
function rulesOf(command: Command): LinkRules | undefined {
  if (command.do !== 'set') return undefined;
  if ('network' in command) return command.network;
  return 'link' in command ? command.link : undefined;
}

function diskSpec(writeMs: Range): DiskSpec {
  const [loUs, hiUs] = rangeUs(writeMs);
  return { loUs, hiUs };
}

/** Returns the disk write latency that a command sets, or undefined if it sets none. */
function diskOf(command: Command): DiskSpec | undefined {
  if (command.do !== 'set' || !('disk' in command)) return undefined;
  const { writeMs } = command.disk;
  return writeMs === undefined ? undefined : diskSpec(writeMs);
}

const DEFAULT_LINK: LinkSpec = {
  delay: delaySpec(DEFAULT_DELAY_MS),
  loss: DEFAULT_LOSS,
  duplicate: DEFAULT_DUPLICATE,
  fifo: DEFAULT_FIFO,
};

function actorSpecs(
  scenario: Scenario,
  algorithm: Algorithm,
  given: { readonly [name: string]: Json },
): ActorSpec[] {
  const priorities = placed(nodePriorities(scenario.nodes), scenario);
  const candidates = nodeIds(scenario.nodes).map((id, index) => ({
    id,
    kind: algorithm.candidates,
    candidate: true,
    priority: priorities[index] ?? index + 1,
  }));
  return [...candidates, ...otherNodeSpecs(algorithm, given)];
}

/**
 * With `placement: "random"`, shuffles the priorities (Fisher-Yates, using the seed's `layout`
 * stream). Otherwise returns them unchanged.
 */
function placed(priorities: readonly number[], { params, seed }: Scenario): readonly number[] {
  if (params?.['placement'] !== 'random') return priorities;
  const stream = new Stream(`${seed ?? DEFAULT_SEED}/layout`);
  const drawn = [...priorities];
  for (let last = drawn.length - 1; last > 0; last--) {
    const other = stream.between(0, last);
    const kept = drawn[last] as number;
    drawn[last] = drawn[other] as number;
    drawn[other] = kept;
  }
  return drawn;
}

/**
 * Returns a value for every parameter, from the scenario or else the default. Ranges are normalized
 * to [lo, hi], so that algorithms never see a bare number. The first variant is the default.
 */
export function filledParams(
  scenario: Scenario,
  algorithm: Algorithm,
): { readonly [name: string]: Json } {
  const given = scenario.params ?? {};
  const filled: { [name: string]: Json } = {};
  for (const { name, shape, default: usual } of algorithm.params) {
    const value = given[name] ?? (Object.hasOwn(given, name) ? null : usual);
    filled[name] = shape === 'range' && typeof value === 'number' ? [value, value] : value;
  }
  const variant = given['variant'] ?? algorithm.variantNames[0];
  if (variant !== undefined) filled['variant'] = variant;
  if (scenario.workload !== undefined) filled['workload'] = scenario.workload;
  return filled;
}

/**
 * Returns the IDs of the non-candidate nodes that the algorithm adds to this scenario, in list
 * order.
 */
export function otherNodesOf(scenario: Scenario, whole: Algorithm): readonly NodeId[] {
  const algorithm = variantFor(whole, scenario.params);
  return otherNodeIds(algorithm, filledParams(scenario, algorithm));
}

function seatingOf({ initial }: Scenario): Seating | null {
  if (initial?.leader === undefined && initial?.logs === undefined) return null;
  return { leader: initial.leader ?? null, logs: initial.logs ?? {} };
}

/**
 * Converts the command at `index` to microseconds. Its random draws come from the stream named by
 * `key`.
 */
export function assembleCommand(command: Command, index: number): CommandSpec {
  const [atLoUs, atHiUs] = rangeUs(command.atMs);
  const rules = rulesOf(command);
  const disk = diskOf(command);
  return {
    command,
    atLoUs,
    atHiUs,
    after: command.after ?? 0,
    key: command.id ?? String(index),
    ...(rules !== undefined && { rules: changeSpec(rules) }),
    ...(disk !== undefined && { disk }),
  };
}

/** Converts the commands and delays the scripted ones by `shiftUs`. */
export function assembleCommands(
  commands: readonly Command[],
  shiftUs: Micros,
): readonly CommandSpec[] {
  return commands.map((command, index) => {
    const spec = assembleCommand(command, index);
    const byUs = commandShiftUs(command, shiftUs);
    return byUs === 0 ? spec : { ...spec, atLoUs: spec.atLoUs + byUs, atHiUs: spec.atHiUs + byUs };
  });
}

/**
 * Builds the kernel's input. The scenario must have passed `validateScenario` for this algorithm.
 */
export function assemble(scenario: Scenario, whole: Algorithm): RunSpec {
  const algorithm = variantFor(whole, scenario.params);
  const { network, disk, clocks, initial, commands } = scenario;
  const link = linkSpec(network ?? {}, DEFAULT_LINK);
  const links = new Map<string, LinkSpec>();
  for (const [name, rules] of Object.entries(network?.links ?? {})) {
    links.set(name, linkSpec(rules, link));
  }
  const clockSpecs = new Map<NodeId, { readonly ppm: number; readonly offsetUs: Micros }>();
  for (const [node, { ppm, offsetMs }] of Object.entries(clocks ?? {})) {
    clockSpecs.set(node, { ppm: ppm ?? 0, offsetUs: usOf(offsetMs ?? 0) });
  }
  const disks = new Map(
    Object.entries(disk?.nodes ?? {}).map(([node, writeMs]) => [node, diskSpec(writeMs)]),
  );
  const given = filledParams(scenario, algorithm);
  return {
    algorithm,
    seed: scenario.seed ?? DEFAULT_SEED,
    given,
    params: algorithm.resolveParams(given),
    actors: actorSpecs(scenario, algorithm, given),
    link,
    links,
    crashedInbox: network?.crashedInbox ?? DEFAULT_CRASHED_INBOX,
    disk: diskSpec(disk?.writeMs ?? DEFAULT_WRITE_MS),
    disks,
    clocks: clockSpecs,
    initial: { timers: initial?.timers ?? DEFAULT_TIMERS, seating: seatingOf(scenario) },
    commands: assembleCommands(commands ?? [], shiftUsOf(scenario)),
    untilUs: untilUsOf(scenario),
  };
}

/**
 * Returns `spec` adapted to the seed of `scenario`. Seed-independent data is shared, so that a
 * batch run builds it only once.
 */
export function reseeded(spec: RunSpec, scenario: Scenario, whole: Algorithm): RunSpec {
  const isDrawn = scenario.params?.['placement'] === 'random' || Array.isArray(scenario.shiftMs);
  if (isDrawn) return assemble(scenario, whole);
  // Avoid object spread: V8 gives the first copies a different hidden class than later ones, and
  // then compiles the kernel twice.
  return Object.assign({}, spec, { seed: scenario.seed ?? DEFAULT_SEED });
}
