/**
 * One scenario under many seeds, as fast as the kernel goes: no keyframes, no copies of states, of the
 * trace only which event sent what, and checkers only where somebody asks for them. A trial is a whole run, to the scenario's end,
 * so its hash is that of `sim run` with the same seed. Statistics are `measures.ts`.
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

/** Consecutive seeds of one scenario: what one worker does at a time. Plain data. */
export interface LabJob {
  readonly scenario: Scenario;
  /** The seeds are the texts of firstSeed, firstSeed + 1, ... */
  readonly firstSeed: number;
  readonly runs: number;
  readonly election: Selection;
  /** True: the properties judge every run, which takes several times as long. */
  readonly claims?: boolean;
}

/** What all rows of a run share. */
interface OfRun {
  readonly seed: string;
  readonly traceHash: string;
  /** Time with nobody seated. */
  readonly leaderlessMs: number;
  /** Time with two or more live nodes that each believe they lead. */
  readonly splitBrainMs: number;
  /** The figures of its workload; absent where there is none. */
  readonly workload?: { readonly [name: string]: number };
  /** The same two times from the instant on from which clusters are compared; absent where none are. */
  readonly compared?: Compared;
}

/** What clusters that are compared have in the same stretch of time, each in its own run. */
export interface Compared {
  readonly leaderlessMs: number;
  readonly splitBrainMs: number;
}

/** What a trial has of its own, besides its seed. */
export interface Own {
  readonly shiftMs: number;
  readonly untilMs: number;
  readonly commands: readonly Command[];
  /** From when on clusters are compared. */
  readonly fromUs: Micros;
}

/** One election of one run. Times in ms; null where there is none (yet) at the run's end. */
export interface LabRow extends OfRun, Omit<ElectionFigures, 'startMs'> {
  readonly startMs: number | null;
  /** Sends within the election, by wire name. */
  readonly messages: Counts;
  readonly outcome: Outcome;
  /** The metrics that the end of the run cut off; absent if there are none. */
  readonly neverRecovered?: readonly string[];
}

/** A run that a guard stopped before its end. */
export interface Stopped {
  readonly seed: string;
  readonly reason: GuardReason;
}

export interface BatchResult {
  readonly rows: readonly LabRow[];
  readonly stopped: readonly Stopped[];
  /** What broke, if the runs were judged. */
  readonly broken: readonly Broken[];
}

type Figures = Omit<LabRow, keyof OfRun | 'messages' | 'outcome' | 'neverRecovered'>;

/** Stands for the election that a run does not have. */
const NO_ELECTION: Figures = {
  startMs: null,
  electedMs: null,
  endMs: null,
  downtimeMs: null,
  doubtMs: null,
  rounds: 0,
  winner: null,
};

/** Figures of an election between those that name the run and those that sum it up. */
function rowOf(
  run: OfRun,
  election: Figures,
  messages: Counts,
  outcome: Outcome,
  censored: readonly string[],
): LabRow {
  const { seed, traceHash, leaderlessMs, splitBrainMs, workload, compared } = run;
  const { startMs, electedMs, endMs, downtimeMs, doubtMs, rounds, winner } = election;
  // Field by field: with a spread each row gets a shape of its own, which slows down all that reads rows.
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

/** What is left of these spans from an instant on. */
function since(spans: readonly SelfBelief[], us: Micros): readonly SelfBelief[] {
  return spans
    .filter(({ toUs }) => toUs === null || toUs > us)
    .map((span) => ({ ...span, fromUs: Math.max(span.fromUs, us) }));
}

/** Runs trials of one scenario, one after the other, in buffers that serve all of them. */
export class Batch {
  /** The scenario with a seed and an end: a copy that gains no key is made far sooner. */
  private readonly complete: Scenario;
  /** What all runs share, from the first of them. */
  private first: RunSpec | null = null;
  private readonly log = new SendLog();

  /**
   * The scenario must have been checked against the algorithm. Without `untilMs`: 10 s, as `run`.
   * `properties`: what judges every run; nothing does by default.
   */
  constructor(
    scenario: Scenario,
    private readonly algorithm: Algorithm,
    private readonly properties: readonly Property[] = [],
  ) {
    this.complete = { seed: '', ...scenario, untilMs: scenario.untilMs ?? UNTIL_MS_HEADLESS };
  }

  /** Runs one trial to its end. An error in a handler is thrown with the seed before it. */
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
      // A run in which the wanted election never began has a row too: nothing is dropped.
      rows: rows.length === 0 ? [buildRow(null, NO_ELECTION, {})] : rows,
      stopped: isGuardReason(reason) ? [{ seed, reason }] : [],
      broken: judge?.broken(kernel, endUs, seed) ?? [],
    };
  }
}

/** All trials of a job, in the order of their seeds, judged by these properties if there are any. */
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
