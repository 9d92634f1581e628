/**
 * Runs one scenario with many seeds as fast as possible: no keyframes, no state copies, only sends
 * recorded, and property checks only on request. Each run goes to the scenario's end, so its hash
 * equals that of `sim run` with the same seed.
 */
import { isGuardReason } from '../engine/guards';
import type { GuardReason } from '../engine/guards';
import { Kernel } from '../engine/kernel';
import type { Algorithm, Fact, Micros } from '../engine/protocol';
import { History } from '../properties/reigns';
import type { ElectionRecord } from '../properties/reigns';
import type { Property } from '../properties/types';
import type { RunSpec } from '../engine/spec';
import { assemble, reseeded } from '../scenario/assemble';
import type { Command, Scenario } from '../scenario/types';
import { electionFigures } from '../session/electionFigures';
import type { ElectionFigures } from '../session/electionFigures';
import { leaderlessSpans, sharedUs } from '../session/leaderless';
import { countedUs } from '../session/runEnd';
import { UNTIL_MS_HEADLESS } from '../session/runToEnd';
import { splitBrainUs } from '../session/summary';
import type { Counts } from '../session/summary';
import type { SelfBelief } from '../session/types';
import type { Outcome } from './censoring';
import { findEndState, findOutcome, listCensored } from './censoring';
import { Judge } from './claims';
import type { Broken } from './claims';
import { selected } from './selection';
import type { Selection } from './selection';
import { SendLog } from './sendLog';

/** A range of consecutive seeds for one worker. Must be serializable. */
export interface LabJob {
  readonly scenario: Scenario;
  /** The seeds are `firstSeed`, `firstSeed + 1` and so on, as strings. */
  readonly firstSeed: number;
  readonly runs: number;
  readonly election: Selection;
  /** Check the properties in every run, which takes several times as long. */
  readonly claims?: boolean;
}

/** The fields shared by all rows of one run. */
interface OfRun {
  readonly seed: string;
  readonly traceHash: string;
  /** Time without an established leader. */
  readonly leaderlessMs: number;
  /** Time during which two or more live nodes each believe that they lead. */
  readonly splitBrainMs: number;
  /** The workload's metrics. Absent if the scenario has no workload. */
  readonly workload?: { readonly [name: string]: number };
  /**
   * Leaderless and split-brain time since the start of the comparison. Present only when clusters
   * are compared.
   */
  readonly compared?: Compared;
}

/** Metrics measured over the same time range in each of the compared clusters. */
export interface Compared {
  readonly leaderlessMs: number;
  readonly splitBrainMs: number;
}

/** Scenario settings that differ from seed to seed in a comparison. */
export interface Own {
  readonly shiftMs: number;
  readonly untilMs: number;
  readonly commands: readonly Command[];
  /** The time at which the comparison starts. */
  readonly fromUs: Micros;
}

/** One election of one run. Times are in milliseconds, or null if the run ended without a value. */
export interface LabRow extends OfRun, Omit<ElectionFigures, 'startMs'> {
  readonly startMs: number | null;
  /** The number of messages sent during the election, by wire name. */
  readonly messages: Counts;
  readonly outcome: Outcome;
  /** The metrics that the end of the run cut off; absent if there are none. */
  readonly neverRecovered?: readonly string[];
}

/** A run that reached a resource limit before its end. */
export interface Stopped {
  readonly seed: string;
  readonly reason: GuardReason;
}

export interface BatchResult {
  readonly rows: readonly LabRow[];
  readonly stopped: readonly Stopped[];
  /** The violated properties. Empty unless properties were checked. */
  readonly broken: readonly Broken[];
}

type Figures = Omit<LabRow, keyof OfRun | 'messages' | 'outcome' | 'neverRecovered'>;

/** Placeholder metrics for a run without the requested election. */
const NO_ELECTION: Figures = {
  startMs: null,
  electedMs: null,
  endMs: null,
  downtimeMs: null,
  doubtMs: null,
  rounds: 0,
  winner: null,
};

/**
 * The election's fields come after the run's identity and before its totals, which fixes the key
 * order in the JSON.
 */
function rowOf(
  run: OfRun,
  election: Figures,
  messages: Counts,
  outcome: Outcome,
  censored: readonly string[],
): LabRow {
  const { seed, traceHash, leaderlessMs, splitBrainMs, workload, compared } = run;
  const { startMs, electedMs, endMs, downtimeMs, doubtMs, rounds, winner } = election;
  // Assigned field by field, because a spread gives each row its own hidden class and slows down
  // all code that reads rows.
  const row: { -readonly [Key in keyof LabRow]: LabRow[Key] } = {
    seed,
    traceHash,
    startMs,
    electedMs,
    endMs,
    downtimeMs,
    doubtMs,
    rounds,
    winner,
    messages,
    leaderlessMs,
    splitBrainMs,
    outcome,
  };
  if (censored.length > 0) row.neverRecovered = censored;
  if (workload !== undefined) row.workload = workload;
  if (compared !== undefined) row.compared = compared;
  return row;
}

function since(spans: readonly SelfBelief[], us: Micros): readonly SelfBelief[] {
  return spans
    .filter(({ toUs }) => toUs === null || toUs > us)
    .map((span) => ({ ...span, fromUs: Math.max(span.fromUs, us) }));
}

/** Runs one scenario with one seed after another, reusing buffers between runs. */
export class Batch {
  /**
   * The scenario with `seed` and `untilMs` already present, because copying an object is much
   * faster when no key is added.
   */
  private readonly complete: Scenario;
  /** The spec of the first run, which later runs reuse with a new seed. */
  private first: RunSpec | null = null;
  private readonly log = new SendLog();

  /**
   * The scenario must already be validated against the algorithm. `untilMs` defaults to 10 s, as
   * for `run`. `properties` are checked in every run.
   */
  constructor(
    scenario: Scenario,
    private readonly algorithm: Algorithm,
    private readonly properties: readonly Property[] = [],
  ) {
    this.complete = { seed: '', ...scenario, untilMs: scenario.untilMs ?? UNTIL_MS_HEADLESS };
  }

  /**
   * Runs one seed to the end. An error from a handler is rethrown with the seed and time in its
   * message.
   */
  run(seed: string, selection: Selection, own?: Own): BatchResult {
    const facts: Fact[] = [];
    this.log.clear();
    const spec = this.specOf(seed, own);
    const kernel = new Kernel(spec);
    const judge = this.properties.length > 0 ? new Judge(spec, this.properties, facts) : null;
    kernel.observe({
      trace: judge?.trace ?? null,
      facts,
      onStep: judge?.see ?? null,
      sends: this.log,
    });
    try {
      while (kernel.step());
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      throw new Error(`Seed ${seed}, at ${kernel.us / 1000} ms: ${why}`, { cause: error });
    }
    return this.report(kernel, facts, seed, selection, judge, own?.fromUs);
  }

  private specOf(seed: string, own?: Own): RunSpec {
    const { complete, algorithm } = this;
    if (own !== undefined) {
      const { shiftMs, untilMs: endMs, commands } = own;
      return assemble({ ...complete, seed, shiftMs, untilMs: endMs, commands }, algorithm);
    }
    const seeded = { ...complete, seed };
    this.first ??= assemble(seeded, algorithm);
    return reseeded(this.first, seeded, algorithm);
  }

  private report(
    kernel: Kernel,
    facts: readonly Fact[],
    seed: string,
    selection: Selection,
    judge: Judge | null,
    fromUs?: Micros,
  ): BatchResult {
    const { ended, spec } = kernel;
    const endUs = ended === null ? kernel.us : countedUs(ended, spec.untilUs, kernel.us);
    const startsSeated = (spec.initial.seating?.leader ?? null) !== null;
    const history = new History(kernel.view.candidates, startsSeated).upTo(facts, 0);
    const leaderless = leaderlessSpans(history.reigns, endUs);
    const workload = spec.algorithm.workload?.figures(kernel.view, facts, endUs);
    const run: OfRun = {
      seed,
      traceHash: kernel.hash(),
      leaderlessMs: sharedUs(leaderless, 0, endUs) / 1000,
      splitBrainMs: splitBrainUs(history.selfBeliefs, endUs) / 1000,
      ...(workload && { workload }),
      ...(fromUs !== undefined && {
        compared: {
          leaderlessMs: sharedUs(leaderless, fromUs, endUs) / 1000,
          splitBrainMs: splitBrainUs(since(history.selfBeliefs, fromUs), endUs) / 1000,
        },
      }),
    };
    const end = findEndState(history);
    const ongoing = spec.algorithm.workload?.ongoing?.(kernel.view) ?? [];
    const buildRow = (election: ElectionRecord | null, metrics: Figures, sends: Counts): LabRow =>
      rowOf(run, metrics, sends, findOutcome(election, history, end, selection), [
        ...listCensored(election, end),
        ...ongoing.map((name) => `workload.${name}`),
      ]);
    const rows = selected(history.elections, facts, selection).map((one) => {
      let metrics = electionFigures(one, leaderless);
      // The election is still open, but the outage is over, so its length is known.
      if (one.endUs === null && end.hasLeader) {
        metrics = { ...metrics, downtimeMs: sharedUs(leaderless, one.startUs, endUs) / 1000 };
      }
      return buildRow(one, metrics, this.log.between(one.startEvent, one.endEvent));
    });
    const reason = ended?.reason;
    return {
      // A run without the requested election still gets a row, so that no run is dropped from the
      // statistics.
      rows: rows.length === 0 ? [buildRow(null, NO_ELECTION, {})] : rows,
      stopped: isGuardReason(reason) ? [{ seed, reason }] : [],
      broken: judge?.broken(kernel, endUs, seed) ?? [],
    };
  }
}

/** Runs all seeds of a job in order, and checks the given properties in each run. */
export function runBatch(
  { scenario, firstSeed, runs, election }: Omit<LabJob, 'claims'>,
  algorithm: Algorithm,
  properties: readonly Property[] = [],
): BatchResult {
  const batch = new Batch(scenario, algorithm, properties);
  const rows: LabRow[] = [];
  const stopped: Stopped[] = [];
  const broken: Broken[] = [];
  for (let seed = firstSeed; seed < firstSeed + runs; seed++) {
    const one = batch.run(String(seed), election);
    rows.push(...one.rows);
    stopped.push(...one.stopped);
    broken.push(...one.broken);
  }
  return { rows, stopped, broken };
}
