/**
 * Two or three clusters under one list of faults, seed by seed. The faults are the first scenario's; where they
 * name a role or its leader, each cluster has its own node for it. For each seed the faults wait until every cluster has a
 * leader, and the runs go on until every cluster has recovered, or until it is plain that one never will. Both
 * are written into the row as `shiftMs` and `untilMs`, so a row is a plain run and has its hash.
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

/** Consecutive seeds of clusters that are compared. Plain data. */
export interface CompareJob {
  /** All with the commands and the shift of the first. */
  readonly scenarios: readonly Scenario[];
  readonly firstSeed: number;
  readonly runs: number;
  /** True: the properties of each cluster judge its runs, which takes several times as long. */
  readonly claims?: boolean;
}

/** What is different in each seed, so that its rows can be run again. */
export interface CompareRow extends LabRow {
  readonly shiftMs: number;
  readonly untilMs: number;
  /** False: at the end nobody led, two did, or somebody still looked for a leader. */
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
  /** Runs at whose end the cluster had not recovered. */
  readonly neverRecovered: number;
  readonly perRun: readonly CompareRow[];
}

export interface Comparison {
  readonly election: Selection;
  readonly clusters: readonly ClusterReport[];
  readonly stopped: readonly Stopped[];
}

/** A cluster that has no leader by then gets none: the others are not kept waiting for it. */
const LEADER_US_MAX = 120_000_000;
/** After so many times the longest that a dead leader can go unnoticed, a cluster will not recover. */
export const PATIENCE = 10;

/** A run of which nobody knows yet how long it must last. */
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

  /** The first instant from `fromUs` on at which `isSo`; null if that is not before `limitUs`. */
  first(isSo: () => boolean, fromUs: Micros, limitUs: Micros): Micros | null {
    for (;;) {
      const next = this.kernel.nextUs();
      if ((next === null || next > fromUs) && isSo()) return Math.max(fromUs, this.kernel.us);
      if (next === null || next > limitUs) return null;
      this.kernel.step();
    }
  }

  readonly hasLeader = (): boolean => this.kernel.view.seats.length > 0;

  /** One leads, nobody else believes that it does, and nobody looks for another. */
  readonly isCalm = (): boolean => {
    if (!this.hasLeader()) return false;
    const { elections, selfBeliefs } = this.history.upTo(this.facts, 0);
    if (elections.at(-1)?.endEvent === null) return false;
    const leaders = selfBeliefs.filter(({ toUs }) => toUs === null).map(({ node }) => node);
    return new Set(leaders).size <= 1;
  };
}

/** The first instant at which all of these clusters have a leader, were nothing done to them. */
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

/** When the last thing has been done to a cluster; the end of a pause is one. */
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

/** All that is common to the runs of one seed. */
interface Frame {
  readonly fromUs: Micros;
  readonly shiftUs: Micros;
  readonly endUs: Micros;
  /** By cluster. */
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
  // What nobody has noticed yet looks calm: every cluster gets the time that the slowest takes to notice.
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

/** All seeds of a job, cluster by cluster. */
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

/** The scenario of a row: a plain run with the row's hash. */
export function scenarioOfRow(scenario: Scenario, row: CompareRow): Scenario {
  const { seed, shiftMs, untilMs, swapped } = row;
  return { ...applySwap(scenario, swapped), seed, shiftMs, untilMs };
}

/**
 * The same faults for all: commands and shift of the first scenario. `vary`: without a shift of its own it gets
 * one over the longest routine period of them all.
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
  /** By cluster: what judges its runs; absent: nothing does. */
  readonly properties?: readonly (readonly Property[])[];
}

/** Runs all seeds of all clusters; they must have gone through `underOneScript` and been checked. */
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
