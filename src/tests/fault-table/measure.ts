/**
 * Measures one cell of the fault table by injecting a fault into a stable cluster with several
 * seeds. Verdicts come from the algorithm's own properties, so this code is independent of any
 * algorithm.
 */
import { variantFor } from '../../engine/variants';
import { Kernel } from '../../engine/kernel';
import type { Algorithm, Fact, Json, Mandate, NodeId, Micros } from '../../engine/protocol';
import type { Property } from '../../properties/types';
import { assemble } from '../../scenario/assemble';
import { canServe } from '../../scenario/fitting';
import { nodeIds } from '../../scenario/nodes';
import { validate } from '../../scenario/schema';
import type { Scenario } from '../../scenario/types';
import { SelfBelievers } from '../../fuzz/coverage/facts';
import { ObservedRun } from '../../fuzz/observed';
import type { FaultRow, Quiet } from '../../lab/faultRows';

/** One column of the table: an algorithm variant and its properties. */
export interface Column {
  /** For example, `bully` or `bully garcia-molina`. */
  readonly id: string;
  readonly algorithm: Algorithm;
  readonly variant: string | null;
  readonly properties: readonly Property[];
}

export interface Outcome {
  /**
   * The IDs of violated safety properties: unconditional ones here, and conditional ones in
   * `brokenIf`.
   */
  readonly brokenMust: readonly string[];
  readonly brokenIf: readonly string[];
  /**
   * The IDs of properties violated although their assumptions held. Either the implementation or
   * the property is wrong.
   */
  readonly bugs: readonly string[];
  /**
   * True if two established leaders existed at once. `believedTogether` is true if two nodes
   * believed that they led at once.
   */
  readonly seatedTogether: boolean;
  readonly believedTogether: boolean;
  /** The fraction of time with an established leader after the grace period, from 0 to 1. */
  readonly led: number;
  /** The number of leadership periods that began after the grace period. */
  readonly reigns: number;
}

/**
 * The outcomes of one table cell across its seeds. `refused` means that validation rejects the
 * scenario.
 */
export type Measured =
  | { readonly refused: true }
  | {
      readonly refused: false;
      readonly seeds: number;
      readonly mandate: Mandate;
      readonly outcomes: readonly Outcome[];
    };

export const SEEDS = 10;
const NODES = 5;
/** The fault-free cluster must elect a leader within this many time units. */
const PATIENCE = 20;
/** The run ends this many time units after the fault begins. */
const WATCHED = 8;
/**
 * Leadership is measured from this many time units after the fault, to allow for failure detection.
 */
const GRACE = 3;
/** With this many new leaders in the measured period, leadership counts as flapping. */
const FLAPS = 3;

function paramsOf({ variant }: Column): { readonly [name: string]: Json } {
  return variant === null ? {} : { variant };
}

/**
 * A column's time unit is the longer of its variant's failure detection time and routine interval.
 */
function unitOf(column: Column): number {
  const variant = variantFor(column.algorithm, paramsOf(column));
  const given = Object.fromEntries(variant.params.map(({ name, default: usual }) => [name, usual]));
  const periods = variant.face.periods(variant.resolveParams({ ...given, ...paramsOf(column) }));
  return Math.max(periods.detectionUs, periods.routineUs) / 1000;
}

function scenarioOf(column: Column, seed: string, more: Partial<Scenario>): Scenario {
  const { algorithm } = column;
  return {
    v: 2,
    algorithm: algorithm.id,
    nodes: NODES,
    seed,
    params: paramsOf(column),
    ...more,
  };
}

/**
 * Runs the cluster until it has a leader and describes its state. Returns null if no leader is
 * elected.
 */
function quietOf(column: Column, seed: string): Quiet | null {
  const unitMs = unitOf(column);
  const scenario = scenarioOf(column, seed, { untilMs: PATIENCE * unitMs });
  const kernel = new Kernel(assemble(scenario, column.algorithm));
  while (kernel.view.seats.length === 0 && kernel.step());
  const leader: NodeId | undefined = kernel.view.seats[0]?.node;
  if (leader === undefined) return null;
  const variant = variantFor(column.algorithm, paramsOf(column));
  return {
    leader,
    others: nodeIds(NODES).filter((id) => id !== leader),
    atMs: Math.ceil(kernel.us / 1000 + unitMs),
    unitMs,
    serves: canServe(variant),
    isBacked: variant.mandate !== 'component',
  };
}

/** Replays the facts to detect overlapping leaders and to measure the time with a leader. */
function leadingIn(facts: readonly Fact[], fromUs: Micros, endUs: Micros) {
  const believers = new SelfBelievers();
  const seats = new Set<NodeId>();
  let believedTogether = false;
  let seatedTogether = false;
  let reigns = 0;
  let ledUs = 0;
  let lastUs = fromUs;
  const look = (us: Micros): void => {
    believedTogether ||= believers.count > 1;
    seatedTogether ||= seats.size > 1;
    if (us > lastUs && seats.size > 0) ledUs += us - lastUs;
    lastUs = Math.max(lastUs, us);
  };
  let event = -1;
  for (const fact of facts) {
    if (fact.event !== event) look(fact.us); // The facts of one event take effect together, so the state is sampled only between events.
    event = fact.event;
    believers.note(fact);
    if (fact.fact === 'seated') {
      seats.add(fact.node);
      if (fact.us > fromUs) reigns += 1;
    }
    if (fact.fact === 'unseated') seats.delete(fact.node);
  }
  look(endUs);
  return { believedTogether, seatedTogether, reigns, led: ledUs / (endUs - fromUs) };
}

function outcomeOf(run: ObservedRun, column: Column, quiet: Quiet): Outcome {
  const endUs = run.kernel.us;
  const fromUs = Math.round((quiet.atMs + GRACE * quiet.unitMs) * 1000);
  const broken = run.findings(endUs).filter(({ breach }) => breach !== null);
  const ids = (kind: 'MUST' | 'IF'): readonly string[] =>
    broken
      .filter((one) => one.kind === kind)
      .map(({ id }) => id)
      .filter((id) => column.properties.some((one) => one.id === id && one.liveness !== true));
  const leading = leadingIn(run.facts, fromUs, Math.max(endUs, fromUs + 1));
  const bugs = broken.filter(({ verdict }) => verdict === 'bug').map(({ id }) => id);
  return { brokenMust: ids('MUST'), brokenIf: ids('IF'), bugs, ...leading };
}

/** Returns null if the cluster elects no leader before the fault. */
export function playCell(column: Column, row: FaultRow, seed: string): Outcome | null {
  const quiet = quietOf(column, seed);
  if (quiet === null) return null;
  const scenario = scenarioOf(column, seed, {
    commands: row.disturb(quiet),
    untilMs: Math.ceil(quiet.atMs + WATCHED * quiet.unitMs),
  });
  const checked = validate(scenario, column.algorithm, 'file');
  if (!checked.ok) throw new Error(`${column.id}, ${row.id}: ${JSON.stringify(checked.problems)}`);
  const run = new ObservedRun(assemble(checked.value, column.algorithm), column.properties);
  while (run.kernel.step());
  return outcomeOf(run, column, quiet);
}

export function measure(column: Column, row: FaultRow, seeds: number = SEEDS): Measured {
  const { mandate } = variantFor(column.algorithm, paramsOf(column));
  if (row.refused !== undefined) {
    const { ok } = validate(scenarioOf(column, '1', row.refused), column.algorithm, 'file');
    return ok ? { refused: false, seeds: 0, mandate, outcomes: [] } : { refused: true };
  }
  const outcomes: Outcome[] = [];
  for (let seed = 1; seed <= seeds; seed++) {
    const outcome = playCell(column, row, String(seed));
    if (outcome !== null) outcomes.push(outcome);
  }
  return { refused: false, seeds, mandate, outcomes };
}

/**
 * True if an unconditional property was violated, or a conditional one in a run with split brain.
 */
function isViolated(outcome: Outcome): boolean {
  const { brokenMust, brokenIf, believedTogether } = outcome;
  return brokenMust.length > 0 || (brokenIf.length > 0 && believedTogether);
}

/**
 * The safety code reflects the worst run. The liveness code (`S` or `f`) is added if at least half
 * of the runs show it.
 */
export function lettersOf(measured: Measured): string {
  if (measured.refused) return 'X';
  const { outcomes, seeds, mandate } = measured;
  const any = (holds: (outcome: Outcome) => boolean): boolean => outcomes.some(holds);
  const most = (holds: (outcome: Outcome) => boolean): boolean =>
    2 * (outcomes.filter(holds).length + seeds - outcomes.length) >= seeds;
  // When leadership requires a majority or a grant, an overlapping older leader has no support and
  // does not count as a second leader.
  const isComponent = mandate === 'component';
  const together = isComponent && any(({ seatedTogether }) => seatedTogether) ? 'B' : 'b';
  const split = any(({ believedTogether }) => believedTogether) ? together : 'H';
  const safety = any(isViolated) ? 'V' : split;
  if (most(({ led }) => led < 0.5)) return `${safety} S`;
  return most(({ reigns }) => reigns >= FLAPS) ? `${safety} f` : safety;
}
