/**
 * Runs one scenario with many seeds as fast as possible: it saves no snapshots, copies no states,
 * records only sends, and checks properties only on request. Each run goes to the scenario's end,
 * so its hash equals that of `sim run` with the same seed. An exercise is also run in full, for its answer.
 */
import { ProgramError } from '../lib/programs/programError';
import { isRunLimitReason } from '../engine/runLimits';
import type { RunLimitReason } from '../engine/runLimits';
import { Kernel } from '../engine/kernel';
import type { Algorithm, Command, Fact } from '../engine/protocol';
import { ElectionHistory } from '../measure/electionHistory';
import type { ElectionRecord } from '../measure/electionHistory';
import type { Property } from '../properties/types';
import type { RunSpec } from '../engine/types/runSpec';
import { buildRunSpec, reseedRunSpec } from '../scenario/buildRunSpec';
import type { Scenario } from '../scenario/types';
import { computeElectionMetrics } from '../measure/electionMetrics';
import type { ElectionMetrics } from '../measure/electionMetrics';
import type { ExerciseCounts } from '../session/exercises/exerciseAnswer';
import { countToEnd, isExercise } from '../session/exercises/exerciseAnswer';
import { getMetricsEndUs } from '../session/runEndReasonAndTime';
import { DEFAULT_HEADLESS_UNTIL_MS, runToEnd } from '../session/runToEnd';
import type { MessageCounts } from '../session/runSummary';
import type { ElectionOutcome } from './rightCensoredMetrics';
import { findElectionOutcome, listMetricsCutOffByRunEnd } from './rightCensoredMetrics';
import { PropertyEvaluator } from './batchPropertyChecks';
import type { PropertyViolationWithSeed } from './batchPropertyChecks';
import { selectElectionsToMeasure } from './selectElectionsToMeasure';
import type { ElectionToMeasure } from './selectElectionsToMeasure';
import { MessageCountLog } from './messageCountLog';
import { RunMeter } from './runMeter';
import type { MetricId, Totals } from '../measure/metrics';

/** A range of consecutive seeds for one worker. Must be serializable. */
export interface BatchRunJob {
  readonly scenario: Scenario;
  /** The seeds are `firstSeed`, `firstSeed + 1` and so on, as strings. */
  readonly firstSeed: number;
  readonly runs: number;
  readonly election: ElectionToMeasure;
  /** Check the properties in every run, which takes several times as long. */
  readonly claims?: boolean;
}

/** The fields shared by all rows of one run. */
interface RunMetrics {
  readonly seed: string;
  readonly traceHash: string;
  /** These three are absent from the rows of older reports. */
  readonly outageMs?: number;
  readonly twoActiveLeadersMs?: number;
  /** The metrics from the first fault, or from the start if there is none. */
  readonly afterFault?: Totals;
  /** The metrics from the first intervention. Absent if that is where `afterFault` starts. */
  readonly afterIntervention?: Totals;
  /** The durations that were still growing when the run ended. Absent if there are none. */
  readonly ongoing?: readonly MetricId[];
  /** The workload's metrics. Absent if the scenario has no workload. */
  readonly workload?: { readonly [name: string]: number };
  /** Present only for an exercise. */
  readonly answer?: RunAnswer;
  /** The number of commands that could not be executed. Absent if there are none. */
  readonly skippedCommands?: number;
}

type NewRunMetrics = RunMetrics &
  Required<Pick<RunMetrics, 'outageMs' | 'twoActiveLeadersMs' | 'afterFault'>>;

type RunAnswer = Pick<ExerciseCounts, 'winner' | 'total' | 'duration'>;

/** Scenario settings that are chosen separately for each seed when clusters are compared. */
export interface PerSeedOverrides {
  readonly shiftMs: number;
  readonly untilMs: number;
  readonly commands: readonly Command[];
}

/** One election of one run. Times are in milliseconds, or null if the run ended without a value. */
export interface ElectionResultRow extends RunMetrics, Omit<ElectionMetrics, 'startMs'> {
  readonly startMs: number | null;
  /** The number of messages sent during the election, by message type. */
  readonly messages: MessageCounts;
  readonly outcome: ElectionOutcome;
  /**
   * The names of the metrics that were still growing when the run ended. Absent if there are none.
   */
  readonly neverRecovered?: readonly string[];
}

/** A run that reached a resource limit before its end. */
export interface RunStoppedAtLimit {
  readonly seed: string;
  readonly reason: RunLimitReason;
}

export interface BatchResult {
  readonly rows: readonly ElectionResultRow[];
  readonly stopped: readonly RunStoppedAtLimit[];
  /** The violated properties. Empty unless properties were checked. */
  readonly broken: readonly PropertyViolationWithSeed[];
}

type RowElection = Pick<ElectionResultRow, keyof ElectionMetrics>;

/** Placeholder metrics for a run without the requested election. */
const NO_ELECTION: RowElection = {
  startMs: null,
  electedMs: null,
  endMs: null,
  rounds: 0,
  winner: null,
};

/**
 * Creates a result row. The property order determines the JSON output: first the run's identity,
 * then the election's metrics, then the run's totals.
 */
function createRow(
  run: NewRunMetrics,
  election: RowElection,
  messages: MessageCounts,
  outcome: ElectionOutcome,
  censored: readonly string[],
): ElectionResultRow {
  const { seed, traceHash, workload, answer } = run;
  const { startMs, electedMs, endMs, rounds, winner } = election;
  // Assign the fields one by one. With a spread, V8 gives each row its own hidden class, which
  // slows down all code that reads rows.
  const row: { -readonly [Key in keyof ElectionResultRow]: ElectionResultRow[Key] } = {
    seed,
    traceHash,
    startMs,
    electedMs,
    endMs,
    rounds,
    winner,
    messages,
    outcome,
    outageMs: run.outageMs,
    twoActiveLeadersMs: run.twoActiveLeadersMs,
    afterFault: run.afterFault,
  };
  if (run.afterIntervention) row.afterIntervention = run.afterIntervention;
  if (run.afterFault.ongoing.length > 0) row.ongoing = run.afterFault.ongoing;
  if (censored.length > 0) row.neverRecovered = censored;
  if (workload !== undefined) row.workload = workload;
  if (answer !== undefined) row.answer = answer;
  if (run.skippedCommands) row.skippedCommands = run.skippedCommands;
  return row;
}

/** Runs one scenario with one seed after another, reusing buffers between runs. */
export class BatchRunner {
  /**
   * The scenario with `seed` and `untilMs` already present, because copying an object is much
   * faster when no key is added.
   */
  private readonly complete: Scenario;
  /**
   * The configuration built for the first run, which later runs reuse with a new seed. Null before
   * the first run.
   */
  private first: RunSpec | null = null;
  private readonly log = new MessageCountLog();
  /** By trace hash, because most exercises run the same way with every seed. */
  private readonly answers = new Map<string, RunAnswer>();

  /**
   * The scenario must already be validated against the algorithm. `untilMs` defaults to 10 s, as
   * for `run`. `properties` are checked in every run.
   */
  constructor(
    scenario: Scenario,
    private readonly algorithm: Algorithm,
    private readonly properties: readonly Property[] = [],
  ) {
    this.complete = {
      seed: '',
      ...scenario,
      untilMs: scenario.untilMs ?? DEFAULT_HEADLESS_UNTIL_MS,
    };
  }

  /**
   * Runs one seed to the end. An error from a handler is rethrown with the seed and time in its
   * message.
   */
  run(seed: string, selection: ElectionToMeasure, overrides?: PerSeedOverrides): BatchResult {
    const facts: Fact[] = [];
    const spec = this.createSpec(seed, overrides);
    const kernel = new Kernel(spec);
    const evaluator =
      this.properties.length > 0 ? new PropertyEvaluator(spec, this.properties, facts) : null;
    const meter = new RunMeter(kernel, facts, this.log, evaluator);
    try {
      while (kernel.step());
    } catch (error) {
      if (error instanceof ProgramError)
        throw new ProgramError({
          ...error.details,
          seed,
          event: kernel.events - 1,
          atMs: kernel.us / 1000,
        });
      const why = error instanceof Error ? error.message : String(error);
      throw new Error(`Seed ${seed}, at ${kernel.us / 1000} ms: ${why}`, { cause: error });
    }
    return this.report(kernel, meter, seed, selection, evaluator, overrides);
  }

  private createScenario(seed: string, overrides?: PerSeedOverrides): Scenario {
    return { ...this.complete, seed, ...overrides };
  }

  private createSpec(seed: string, overrides?: PerSeedOverrides): RunSpec {
    const { algorithm } = this;
    const seeded = this.createScenario(seed, overrides);
    if (overrides !== undefined) return buildRunSpec(seeded, algorithm);
    this.first ??= buildRunSpec(seeded, algorithm);
    return reseedRunSpec(this.first, seeded, algorithm);
  }

  private getAnswer(traceHash: string, seed: string, overrides?: PerSeedOverrides): RunAnswer {
    const known = this.answers.get(traceHash);
    if (known !== undefined) return known;
    const run = runToEnd(this.createScenario(seed, overrides), this.algorithm, () => []);
    const { winner, total, duration } = countToEnd(run) as ExerciseCounts;
    const answer = { winner, total, duration };
    this.answers.set(traceHash, answer);
    return answer;
  }

  private report(
    kernel: Kernel,
    meter: RunMeter,
    seed: string,
    selection: ElectionToMeasure,
    evaluator: PropertyEvaluator | null,
    overrides?: PerSeedOverrides,
  ): BatchResult {
    const { ended, spec } = kernel;
    const { facts } = meter;
    const traceHash = kernel.hash();
    const endUs = ended === null ? kernel.us : getMetricsEndUs(ended, spec.untilUs, kernel.us);
    const startsWithLeader = (spec.initial.state?.leader ?? null) !== null;
    const history = new ElectionHistory(
      kernel.view.candidates,
      startsWithLeader,
      kernel.view.topology,
    ).upTo(facts, 0);
    const workload = spec.algorithm.workload?.metrics(kernel.view, facts, endUs);
    const run: NewRunMetrics = {
      seed,
      traceHash,
      ...meter.measureUntil(endUs),
      skippedCommands: facts.filter((one) => one.fact === 'command' && one.effect === 'missed')
        .length,
      ...(workload && { workload }),
      ...(isExercise(this.complete) && { answer: this.getAnswer(traceHash, seed, overrides) }),
    };
    const ongoing = spec.algorithm.workload?.ongoing?.(kernel.view) ?? [];
    const buildRow = (election: ElectionRecord | null): ElectionResultRow => {
      const outcome = findElectionOutcome(election, history, selection);
      return createRow(
        run,
        election ? computeElectionMetrics(election) : NO_ELECTION,
        election ? this.log.between(election.startEvent, election.endEvent) : {},
        outcome,
        [
          ...listMetricsCutOffByRunEnd(election, outcome),
          ...ongoing.map((name) => `workload.${name}`),
        ],
      );
    };
    const rows = selectElectionsToMeasure(history, facts, selection).map(buildRow);
    const reason = ended?.reason;
    return {
      // A run without the requested election still gets a row, so that no run is dropped from the
      // statistics.
      rows: rows.length === 0 ? [buildRow(null)] : rows,
      stopped: isRunLimitReason(reason) ? [{ seed, reason }] : [],
      broken: evaluator?.broken(kernel, endUs, seed) ?? [],
    };
  }
}

/** Runs all seeds of a job in order, and checks the given properties in each run. */
export function runScenarioBatch(
  { scenario, firstSeed, runs, election }: Omit<BatchRunJob, 'claims'>,
  algorithm: Algorithm,
  properties: readonly Property[] = [],
): BatchResult {
  const batch = new BatchRunner(scenario, algorithm, properties);
  const rows: ElectionResultRow[] = [];
  const stopped: RunStoppedAtLimit[] = [];
  const broken: PropertyViolationWithSeed[] = [];
  for (let seed = firstSeed; seed < firstSeed + runs; seed++) {
    const one = batch.run(String(seed), election);
    rows.push(...one.rows);
    stopped.push(...one.stopped);
    broken.push(...one.broken);
  }
  return { rows, stopped, broken };
}
