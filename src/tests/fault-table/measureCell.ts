/**
 * Measures one cell of the fault table by injecting a fault into a stable cluster with several
 * seeds. Verdicts come from the algorithm's own properties and the cluster's status, so this code
 * is independent of any algorithm.
 */
import { selectAlgorithmVariant } from '../../engine/algorithmVariants';
import { Kernel } from '../../engine/kernel';
import type { Algorithm, Fact, Json, NodeId, Micros } from '../../engine/protocol';
import { getClusterStatus } from '../../measure/clusterStatus';
import { StatusRecorder } from '../../measure/statusHistory';
import type { Property } from '../../properties/types';
import { buildRunSpec } from '../../scenario/buildRunSpec';
import { supportsClientRequests } from '../../scenario/editing/algorithmCompatibility';
import { getCandidateIds } from '../../scenario/expandNodeList';
import { validateScenario } from '../../scenario/validation/validateScenario';
import type { Scenario } from '../../scenario/types';
import { SelfDeclaredLeaderTracker } from '../../fuzz/coverage/finishedRunQueries';
import { PropertyCheckedRun } from '../../fuzz/propertyCheckedRun';
import type { FaultTableRow, ClusterBeforeFault } from './faultCases';

/** One column of the table: an algorithm variant and its properties. */
export interface FaultTableColumn {
  /** For example, `bully` or `bully garcia-molina`. */
  readonly id: string;
  readonly algorithm: Algorithm;
  readonly params: { readonly [name: string]: Json };
  readonly properties: readonly Property[];
}

export interface FaultRunOutcome {
  /** The IDs of the violated safety properties that must hold under any fault. */
  readonly brokenMust: readonly string[];
  readonly brokenIf: readonly string[];
  /**
   * The IDs of properties violated although their assumptions held. Either the implementation or
   * the property is wrong.
   */
  readonly bugs: readonly string[];
  /** True if two leaders were active at the same time. */
  readonly activeTogether: boolean;
  readonly believedTogether: boolean;
  /**
   * The fraction of time with a working leader, from 0 to 1. The time allowed for detecting
   * the fault is excluded.
   */
  readonly led: number;
  /**
   * The number of times that a leader took over, not counting the time allowed for detecting the
   * fault.
   */
  readonly leaderships: number;
}

/**
 * The outcomes of one table cell across its seeds. `refused` means that validation rejects the
 * scenario.
 */
export type FaultMeasurement =
  | { readonly refused: true }
  | {
      readonly refused: false;
      readonly seeds: number;
      readonly outcomes: readonly FaultRunOutcome[];
    };

const SEEDS_PER_FAULT_TABLE_CELL = 10;
const NODES = 5;
/** A prime, so that the samples do not fall in step with the heartbeats. */
const STATUS_SAMPLES = 101;
/**
 * The cluster must elect its first leader within this many time units. A unit is the longer of the
 * failure detection time and the heartbeat interval.
 */
const MAX_ELECTION_UNITS = 20;
/**
 * The run ends this many time units after the fault begins. A unit is the longer of the failure
 * detection time and the heartbeat interval.
 */
const OBSERVATION_UNITS = 8;
/**
 * The time allowed for detecting a fault before measuring starts. The unit is the longer of the
 * failure detection time and the heartbeat interval.
 */
const GRACE_UNITS = 3;
/** With this many new leaders in the measured period, leadership counts as flapping. */
const FLAPPING_THRESHOLD = 3;

/**
 * Returns the time unit for an algorithm variant: the longer of its failure detection time and its
 * heartbeat interval.
 */
function getTimeUnitMs(column: FaultTableColumn): number {
  const variant = selectAlgorithmVariant(column.algorithm, column.params);
  const given = Object.fromEntries(
    variant.params.map(({ name, default: defaultValue }) => [name, defaultValue]),
  );
  const periods = variant.presentation.periods(
    variant.resolveParams({ ...given, ...column.params }),
  );
  return Math.max(periods.detectionUs, periods.routineUs) / 1000;
}

function createScenario(
  column: FaultTableColumn,
  { params = {} }: FaultTableRow,
  seed: string,
  overrides: Partial<Scenario>,
): Scenario {
  const { algorithm } = column;
  const variant = selectAlgorithmVariant(algorithm, column.params);
  const known = Object.entries(params).filter(([key]) =>
    variant.params.some(({ name }) => name === key),
  );
  return {
    v: 2,
    algorithm: algorithm.id,
    nodes: NODES,
    seed,
    params: { ...column.params, ...Object.fromEntries(known) },
    ...overrides,
  };
}

/**
 * Runs the cluster until it has a leader and describes its state. Returns null if no leader is
 * elected.
 */
function runUntilStable(
  column: FaultTableColumn,
  row: FaultTableRow,
  seed: string,
): ClusterBeforeFault | null {
  const unitMs = getTimeUnitMs(column);
  const scenario = createScenario(column, row, seed, { untilMs: MAX_ELECTION_UNITS * unitMs });
  const kernel = new Kernel(buildRunSpec(scenario, column.algorithm));
  while (kernel.view.leaderships.length === 0 && kernel.step());
  const leader: NodeId | undefined = kernel.view.leaderships[0]?.node;
  if (leader === undefined) return null;
  const variant = selectAlgorithmVariant(column.algorithm, column.params);
  return {
    leader,
    others: getCandidateIds(NODES).filter((id) => id !== leader),
    servers: kernel.view.ids.filter((id) => !kernel.view.node(id).candidate),
    atMs: Math.ceil(kernel.us / 1000 + unitMs),
    unitMs,
    serves: supportsClientRequests(variant),
    isBacked: variant.leadershipRule !== 'component',
  };
}

/** Replays the facts to detect overlapping leaders and to count takeovers. */
function measureLeadership(facts: readonly Fact[], fromUs: Micros) {
  const believers = new SelfDeclaredLeaderTracker();
  let believedTogether = false;
  let leaderships = 0;
  const sample = (): void => {
    believedTogether ||= believers.count > 1;
  };
  let event = -1;
  for (const fact of facts) {
    if (fact.event !== event) sample(); // The facts of one event take effect together, so the state is sampled only between events.
    event = fact.event;
    believers.note(fact);
    if (fact.fact === 'seated' && fact.us > fromUs) leaderships += 1;
  }
  sample();
  return { believedTogether, leaderships };
}

/** Finishes the run, and returns the share of the period with a working leader. */
function runAndMeasureLed(
  { kernel }: PropertyCheckedRun,
  algorithm: Algorithm,
  fromUs: Micros,
  endUs: Micros,
): number {
  let led = 0;
  for (let sample = 1; sample <= STATUS_SAMPLES; sample++) {
    const us = fromUs + ((endUs - fromUs) * sample) / STATUS_SAMPLES;
    while ((kernel.nextUs() ?? Infinity) <= us && kernel.step());
    if (getClusterStatus({ algorithm, world: kernel.view }).working !== null) led++;
  }
  while (kernel.step());
  return led / STATUS_SAMPLES;
}

function computeOutcome(
  run: PropertyCheckedRun,
  column: FaultTableColumn,
  cluster: ClusterBeforeFault,
  untilMs: number,
): Omit<FaultRunOutcome, 'activeTogether'> {
  const fromUs = Math.round((cluster.atMs + GRACE_UNITS * cluster.unitMs) * 1000);
  const algorithm = selectAlgorithmVariant(column.algorithm, column.params);
  const led = runAndMeasureLed(run, algorithm, fromUs, untilMs * 1000);
  const broken = run.findings(run.kernel.us).filter(({ breach }) => breach !== null);
  const ids = (kind: 'MUST' | 'IF'): readonly string[] =>
    broken
      .filter((one) => one.kind === kind)
      .map(({ id }) => id)
      .filter((id) => column.properties.some((one) => one.id === id && one.liveness !== true));
  const leading = measureLeadership(run.facts, fromUs);
  const bugs = broken.filter(({ verdict }) => verdict === 'bug').map(({ id }) => id);
  return { brokenMust: ids('MUST'), brokenIf: ids('IF'), bugs, led, ...leading };
}

/**
 * Injects a fault into a stable cluster and returns the outcome for one seed. Returns null if no
 * leader is elected before the fault.
 */
export function runFaultWithSeed(
  column: FaultTableColumn,
  row: FaultTableRow,
  seed: string,
): FaultRunOutcome | null {
  const cluster = runUntilStable(column, row, seed);
  if (cluster === null) return null;
  const { durationFactor = 1 } = row;
  const untilMs = Math.ceil(cluster.atMs + OBSERVATION_UNITS * durationFactor * cluster.unitMs);
  const scenario = createScenario(column, row, seed, {
    commands: row.createCommands(cluster),
    untilMs,
  });
  const checked = validateScenario(scenario, column.algorithm, 'file');
  if (!checked.ok) throw new Error(`${column.id}, ${row.id}: ${JSON.stringify(checked.problems)}`);
  const spec = buildRunSpec(checked.value, column.algorithm);
  const statuses = new StatusRecorder(spec.algorithm);
  const run = new PropertyCheckedRun(spec, column.properties, undefined, statuses.record);
  const outcome = computeOutcome(run, column, cluster, untilMs);
  const activeTogether = statuses.changes.some(
    ({ conflicting, us }, at, all) => conflicting.length > 0 && all[at + 1]?.us !== us,
  );
  // Flapping is a rate, so a longer run may have more leaders.
  return { ...outcome, activeTogether, leaderships: outcome.leaderships / durationFactor };
}

export function measureFaultTableCell(
  column: FaultTableColumn,
  row: FaultTableRow,
): FaultMeasurement {
  if (row.refused !== undefined) {
    const { ok } = validateScenario(
      createScenario(column, row, '1', row.refused),
      column.algorithm,
      'file',
    );
    return ok ? { refused: false, seeds: 0, outcomes: [] } : { refused: true };
  }
  const outcomes: FaultRunOutcome[] = [];
  for (let seed = 1; seed <= SEEDS_PER_FAULT_TABLE_CELL; seed++) {
    const outcome = runFaultWithSeed(column, row, String(seed));
    if (outcome !== null) outcomes.push(outcome);
  }
  return { refused: false, seeds: SEEDS_PER_FAULT_TABLE_CELL, outcomes };
}

/**
 * Lists the safety properties that any run violated. One that holds only under assumptions counts
 * only if two nodes of that run believed that they led.
 */
export function listViolated(measured: FaultMeasurement): readonly string[] {
  if (measured.refused) return [];
  const ids = measured.outcomes.flatMap(({ brokenMust, brokenIf, believedTogether }) =>
    believedTogether ? [...brokenMust, ...brokenIf] : brokenMust,
  );
  return [...new Set(ids)].sort();
}

export const hasSplitBrain = (measured: FaultMeasurement): boolean =>
  !measured.refused && measured.outcomes.some(({ activeTogether }) => activeTogether);

/**
 * Formats a table cell's result code. Its safety part reflects the worst run. `S` (no leader) or
 * `f` (flapping) is appended if at least half of the runs show that problem.
 */
export function formatFaultResultCode(measured: FaultMeasurement): string {
  if (measured.refused) return 'X';
  const { outcomes, seeds } = measured;
  const most = (holds: (outcome: FaultRunOutcome) => boolean): boolean =>
    2 * (outcomes.filter(holds).length + seeds - outcomes.length) >= seeds;
  const stale = outcomes.some(({ believedTogether }) => believedTogether) ? 'b' : 'H';
  const split = hasSplitBrain(measured) ? 'B' : stale;
  const safety = listViolated(measured).length > 0 ? 'V' : split;
  if (most(({ led }) => led < 0.5)) return `${safety} S`;
  return most(({ leaderships }) => leaderships >= FLAPPING_THRESHOLD) ? `${safety} f` : safety;
}
