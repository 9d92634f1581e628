/**
 * Runs two or three clusters with the same seeds and the faults of the first scenario. Targets such
 * as "leader" are resolved in each cluster separately. For each seed, the faults wait until every
 * cluster has a leader, and the runs continue until every cluster has recovered or clearly never
 * will. Rows record these times as `shiftMs` and `untilMs`, so each row can be replayed as an
 * ordinary run with the same hash.
 */
import { Kernel } from '../engine/kernel';
import type { Algorithm, Fact, Micros } from '../engine/protocol';
import { History } from '../properties/reigns';
import { assemble } from '../scenario/assemble';
import { TIME_MS_MAX } from '../scenario/limits';
import { shiftUsOf } from '../scenario/shift';
import type { NodeSwap } from '../scenario/swapNodes';
import { swapInCommands } from '../scenario/swapNodes';
import type { Command, Scenario } from '../scenario/types';
import { findLeaderSwap } from '../session/comparedStart';
import type { Property } from '../properties/types';
import type { LabRow, Stopped } from './batch';
import { Batch } from './batch';
import { claimReports } from './claims';
import type { Broken } from './claims';
import type { RunJobs } from './lab';
import { seedRanges } from './lab';
import type { LabReport } from './measures';
import { report } from './measures';
import type { Selection } from './selection';
import { usualSelection } from './selection';
import { periodsMs, varied } from './vary';

/** A range of consecutive seeds for the compared clusters. Must be serializable. */
export interface CompareJob {
  /** Every scenario has the commands and `shiftMs` of the first. */
  readonly scenarios: readonly Scenario[];
  readonly firstSeed: number;
  readonly runs: number;
  /** Check each cluster's properties in every run, which takes several times as long. */
  readonly claims?: boolean;
}

/** A row with the per-seed settings needed to replay its run. */
export interface CompareRow extends LabRow {
  readonly shiftMs: number;
  readonly untilMs: number;
  /** False if the run ended without a leader, in split brain, or with an election still open. */
  readonly recovered: boolean;
  /** The first cluster's leader and this cluster's, if their names were swapped in the commands. */
  readonly swapped?: NodeSwap;
}

interface ClusterResult {
  readonly rows: readonly CompareRow[];
  readonly stopped: readonly Stopped[];
  readonly broken: readonly Broken[];
}

export interface ClusterReport extends Omit<LabReport, 'perRun'> {
  readonly scenario: Scenario;
  /** The number of runs that ended before the cluster recovered. */
  readonly neverRecovered: number;
  readonly perRun: readonly CompareRow[];
}

export interface Comparison {
  readonly election: Selection;
  readonly clusters: readonly ClusterReport[];
  readonly stopped: readonly Stopped[];
}

/** The other clusters stop waiting for a cluster that has no leader by this time. */
const LEADER_US_MAX = 120_000_000;
/**
 * A cluster counts as never recovering after this multiple of the longest failure detection time.
 */
export const PATIENCE = 10;

/** An open-ended run, used to find out how long the measured run must last. */
class Probe {
  private readonly kernel: Kernel;
  private readonly facts: Fact[] = [];
  private readonly history: History;

  constructor(scenario: Scenario, algorithm: Algorithm) {
    const { untilMs: _, ...endless } = scenario;
    const spec = assemble(endless, algorithm);
    this.kernel = new Kernel(spec);
    this.kernel.observe({ trace: null, facts: this.facts, onStep: null });
    const candidates = spec.actors.filter(({ candidate }) => candidate).map(({ id }) => id);
    this.history = new History(candidates, (spec.initial.seating?.leader ?? null) !== null);
  }

  /**
   * Returns the first time from `fromUs` on at which `predicate` holds, or null if it does not hold
   * by `limitUs`.
   */
  first(isSo: () => boolean, fromUs: Micros, limitUs: Micros): Micros | null {
    for (;;) {
      const next = this.kernel.nextUs();
      if ((next === null || next > fromUs) && isSo()) return Math.max(fromUs, this.kernel.us);
      if (next === null || next > limitUs) return null;
      this.kernel.step();
    }
  }

  readonly hasLeader = (): boolean => this.kernel.view.seats.length > 0;

  /** True if there is a leader, no other node believes that it leads, and no election is open. */
  readonly isCalm = (): boolean => {
    if (!this.hasLeader()) return false;
    const { elections, selfBeliefs } = this.history.upTo(this.facts, 0);
    if (elections.at(-1)?.endEvent === null) return false;
    const leaders = selfBeliefs.filter(({ toUs }) => toUs === null).map(({ node }) => node);
    return new Set(leaders).size <= 1;
  };
}

/** Returns the first time at which all the clusters have a leader when run without commands. */
export function allLedUs(scenarios: readonly Scenario[], algorithms: readonly Algorithm[]): Micros {
  const waiting = scenarios.map(
    (scenario, index) => new Probe({ ...scenario, commands: [] }, algorithms[index] as Algorithm),
  );
  let us: Micros = 0;
  for (let before = -1; before < us;) {
    before = us;
    for (const probe of waiting) us = probe.first(probe.hasLeader, us, LEADER_US_MAX) ?? us;
  }
  return us;
}

/** Returns the time of the last command, or the end of a timed pause if that is later. */
function lastDeedUs(scenario: Scenario, algorithm: Algorithm): Micros {
  const spec = assemble(scenario, algorithm);
  const pauseMs = ({ command }: { readonly command: Command }): number =>
    command.do === 'pause' ? (command.forMs ?? 0) : 0;
  const times = new Kernel(spec).commandTimes();
  return spec.commands.reduce(
    (last, command, index) => Math.max(last, (times[index] ?? 0) + 1000 * pauseMs(command)),
    shiftUsOf(scenario),
  );
}

/** The timing that all clusters share for one seed. */
interface Frame {
  readonly fromUs: Micros;
  readonly shiftUs: Micros;
  readonly endUs: Micros;
  /** Indexed by cluster. */
  readonly recovered: readonly boolean[];
  readonly swaps: readonly (NodeSwap | null)[];
}

function applySwap(scenario: Scenario, swap: NodeSwap | null = null): Scenario {
  if (swap === null) return scenario;
  return { ...scenario, commands: swapInCommands(scenario.commands ?? [], swap) };
}

function frameOf(given: readonly Scenario[], algorithms: readonly Algorithm[]): Frame {
  const fromUs = allLedUs(given, algorithms);
  const shiftUs = fromUs + shiftUsOf(given[0] as Scenario);
  const of = (index: number): Algorithm => algorithms[index] as Algorithm;
  const clusters = given.map((one, index) => ({
    scenario: { ...one, shiftMs: shiftUs / 1000 },
    algorithm: of(index),
  }));
  const swaps = clusters.map((one, index) =>
    index === 0 ? null : findLeaderSwap(one, clusters[0] ?? one),
  );
  const scenarios = clusters.map(({ scenario }, index) => applySwap(scenario, swaps[index]));
  const noticedUs = Math.max(
    ...scenarios.map((one, index) => 1000 * periodsMs(one, of(index)).detectionMs),
  );
  const lastUs = Math.max(...scenarios.map((one, index) => lastDeedUs(one, of(index))));
  const limitUs = Math.min(lastUs + PATIENCE * noticedUs, shiftUs + 1000 * TIME_MS_MAX);
  // An undetected fault looks like recovery, so every cluster first runs for the slowest cluster's
  // detection time.
  const ends = scenarios.map((one, index) => {
    const probe = new Probe(one, of(index));
    return probe.first(probe.isCalm, Math.min(lastUs + noticedUs, limitUs), limitUs);
  });
  return {
    fromUs,
    shiftUs,
    endUs: Math.ceil(Math.max(...ends.map((us) => us ?? limitUs))),
    recovered: ends.map((us) => us !== null),
    swaps,
  };
}

/** Runs all seeds of a job and returns one result per cluster. */
export function compareBatch(
  { scenarios, firstSeed, runs }: CompareJob,
  algorithms: readonly Algorithm[],
  properties: readonly (readonly Property[])[] = [],
): readonly ClusterResult[] {
  const batches = scenarios.map(
    (one, index) => new Batch(one, algorithms[index] as Algorithm, properties[index]),
  );
  const election = usualSelection(scenarios[0] as Scenario);
  const results = scenarios.map(() => ({
    rows: [] as CompareRow[],
    stopped: [] as Stopped[],
    broken: [] as Broken[],
  }));
  for (let number = firstSeed; number < firstSeed + runs; number++) {
    const seed = String(number);
    const { fromUs, shiftUs, endUs, recovered, swaps } = frameOf(
      scenarios.map((one) => ({ ...one, seed })),
      algorithms,
    );
    const own = { shiftMs: shiftUs / 1000, untilMs: (endUs - shiftUs) / 1000 };
    for (const [index, batch] of batches.entries()) {
      const swapped = swaps[index];
      const { commands = [] } = applySwap(scenarios[index] as Scenario, swapped);
      const { rows, stopped, broken } = batch.run(seed, election, { ...own, fromUs, commands });
      const more = { ...own, recovered: recovered[index] === true, ...(swapped && { swapped }) };
      results[index]?.rows.push(...rows.map((row) => ({ ...row, ...more })));
      results[index]?.stopped.push(...stopped);
      results[index]?.broken.push(...broken);
    }
  }
  return results;
}

/** Returns a standalone scenario that reproduces the row's trace hash. */
export function scenarioOfRow(scenario: Scenario, row: CompareRow): Scenario {
  const { seed, shiftMs, untilMs, swapped } = row;
  return { ...applySwap(scenario, swapped), seed, shiftMs, untilMs };
}

/**
 * Gives every scenario the commands and `shiftMs` of the first. With `vary`, a scenario without a
 * shift gets a random one, up to the longest heartbeat or ping interval of any cluster.
 */
export function underOneScript(
  scenarios: readonly Scenario[],
  algorithms: readonly Algorithm[],
  vary: boolean,
): readonly Scenario[] {
  const [first] = scenarios;
  if (first === undefined) return [];
  const periods = scenarios.map(
    (one, index) => periodsMs(one, algorithms[index] as Algorithm).routineMs,
  );
  const { commands = [], shiftMs = 0 } = vary ? varied(first, Math.max(...periods)) : first;
  return scenarios.map(({ untilMs: _, ...one }) => ({ ...one, commands, shiftMs }));
}

export interface CompareOrder extends Omit<CompareJob, 'claims'> {
  /** The properties to check, indexed by cluster. If absent, none are checked. */
  readonly properties?: readonly (readonly Property[])[];
}

/**
 * Runs all seeds of all clusters. The scenarios must come from `applySharedFaults` and be
 * validated.
 */
export async function runComparison(order: CompareOrder, runJobs: RunJobs): Promise<Comparison> {
  const { scenarios, runs, properties } = order;
  const claims = properties !== undefined && { claims: true };
  const jobs = seedRanges(order).map((range) => ({ scenarios, ...range, ...claims }));
  const results = await runJobs<readonly ClusterResult[]>('compare', jobs);
  const clusters = scenarios.map((scenario, index): ClusterReport => {
    const perRun = results.flatMap((one) => one[index]?.rows ?? []);
    const neverRecovered = perRun.filter(({ recovered }) => !recovered).length;
    const judged = properties?.[index];
    const broken = results.flatMap((one) => one[index]?.broken ?? []);
    return {
      scenario,
      neverRecovered,
      ...report(perRun, runs),
      perRun,
      ...(judged && { claims: claimReports(judged, broken) }),
    };
  });
  return {
    election: usualSelection(scenarios[0] as Scenario),
    clusters,
    stopped: results.flatMap((one) => one.flatMap(({ stopped }) => stopped)),
  };
}
