/**
 * Searches for a violation and shrinks it. Start here. The results of the jobs are combined in run
 * order, so the outcome does not depend on the number of workers or their speed.
 */
import { RANKS } from './searchGoal';
import { runSearchJob } from './searchJobs';
import { ANY_PROPERTY, resolveSearchOptions } from './searchOptions';
import type {
  Counterexample,
  SearchFinding,
  SearchJob,
  SearchJobResult,
  SearchOptions,
  SearchProgress,
  SearchRangeResult,
  SearchResult,
  SearchTarget,
  SystematicResult,
} from './types';

const RUNS_PER_JOB = 12;
/** After an expected violation or a bug in an internal rule, this many more runs look for a better finding. */
const EXTRA_RUNS = 300;
/** The extra runs stop early after this many events, because some algorithms have very long runs. */
const EXTRA_EVENTS = 150_000;

/** For a program, the systematic search follows this many random runs, which find most bugs more cheaply. */
const RUNS_BEFORE_SYSTEMATIC = 10 * RUNS_PER_JOB;
/** The systematic search has an effort of 1 beside a random search with these limits. */
const UNIT_EFFORT = { runs: 600, events: 150_000 } as const;
/** The explored states stay in memory. */
const MAX_EFFORT = 20;

export interface SearchHost {
  /**
   * Runs a job on the worker with this index, by calling `loadAndRunSearchJob` there. Each worker
   * gets one job at a time. By default, jobs run in the calling thread.
   */
  readonly runJob?: (job: SearchJob, worker: number) => Promise<SearchJobResult>;
  readonly workers?: number;
  /** The random search also ends once its runs have had this many events without a finding. */
  readonly maxEvents?: number;
  readonly onProgress?: (progress: SearchProgress) => void;
  /**
   * Read whenever a job finishes. An `AbortSignal` fits. To cancel at once, the host can also
   * terminate its workers and abandon the search.
   */
  readonly signal?: { readonly aborted: boolean };
}

/** Combines the results of the ranges in run order. */
class SearchTally {
  best: SearchFinding | null = null;
  /** All runs below this index have been combined. */
  runs = 0;
  incompleteRuns = 0;
  private events = 0;
  private eventsSinceFinding = 0;
  private readonly waiting = new Map<number, SearchRangeResult>();

  /** @param limit Runs from this index on are not needed. It falls when something is found. */
  constructor(
    public limit: number,
    private readonly maxEvents: number,
  ) {}

  get isComplete(): boolean {
    return this.runs >= this.limit;
  }

  add(from: number, result: SearchRangeResult): void {
    this.waiting.set(from, result);
    while (!this.isComplete) {
      const next = this.waiting.get(this.runs);
      if (next === undefined) return;
      this.waiting.delete(this.runs);
      for (const finding of next.findings) this.consider(finding);
      this.incompleteRuns += next.incompleteRuns;
      this.runs = Math.min(this.limit, this.runs + RUNS_PER_JOB);
      if (this.best === null) this.events += next.events;
      else this.eventsSinceFinding += next.events;
      if (this.events >= this.maxEvents || this.eventsSinceFinding > EXTRA_EVENTS)
        this.limit = this.runs;
    }
  }

  private consider(finding: SearchFinding): void {
    if (finding.run >= this.limit || finding.rank >= (this.best?.rank ?? Infinity)) return;
    this.best = finding;
    const extra = finding.rank === RANKS.visibleBug ? 0 : EXTRA_RUNS;
    this.limit = Math.min(this.limit, finding.run + 1 + extra);
  }
}

/** Rejects with a `RangeError` if an option is invalid, and with a job's error if a job fails. */
export async function findCounterexample(
  target: SearchTarget,
  given: SearchOptions = {},
  host: SearchHost = {},
): Promise<SearchResult> {
  const { workers = 1, maxEvents = Infinity, onProgress, signal } = host;
  const runJob = host.runJob ?? (async (job: SearchJob) => runSearchJob(target, job));
  const options = resolveSearchOptions(target, given);
  const { scenario } = target;
  const { faults, seed, runs: maxRuns } = options;
  const tally = new SearchTally(maxRuns, maxEvents);
  const isCanceled = (): boolean => signal?.aborted === true;
  let next = 0;
  const work = async (worker: number, end: number): Promise<void> => {
    while (next < Math.min(end, tally.limit) && !isCanceled()) {
      const from = next;
      next += RUNS_PER_JOB;
      const to = Math.min(next, maxRuns);
      const result = await runJob({ task: 'search', scenario, options, from, to }, worker);
      tally.add(from, result as SearchRangeResult);
      onProgress?.({ phase: 'searching', runs: tally.runs, maxRuns });
    }
  };
  const searchRandomly = (end: number): Promise<unknown> =>
    Promise.all(Array.from({ length: workers }, (_, worker) => work(worker, end)));
  let explored: SystematicResult | null = null;
  if (target.algorithm.program !== undefined) {
    await searchRandomly(RUNS_BEFORE_SYSTEMATIC);
    if ((tally.best?.rank ?? RANKS.expected) === RANKS.expected && !isCanceled()) {
      onProgress?.({ phase: 'exploring', runs: tally.runs, maxRuns });
      const effort = Math.min(
        maxRuns / UNIT_EFFORT.runs,
        maxEvents / UNIT_EFFORT.events,
        MAX_EFFORT,
      );
      const job = { task: 'explore', scenario, options, effort } as const;
      explored = (await runJob(job, 0)) as SystematicResult;
    }
  }
  const placed = explored?.finding ?? null;
  if (placed === null) await searchRandomly(maxRuns);
  const { runs, incompleteRuns } = tally;
  const finding = placed === null ? tally.best : { ...placed, run: runs - 1 };
  const systematic = explored && { systematic: { ...explored.summary, found: placed !== null } };
  if (finding === null || isCanceled()) {
    const property = options.property === ANY_PROPERTY ? null : options.property;
    const outcome = { scenario: null, incompleteRuns, canceled: isCanceled(), ...systematic };
    return { found: false, property, runs, faults, seed, ...outcome };
  }
  onProgress?.({ phase: 'shrinking', runs, maxRuns });
  const shrunk = (await runJob(
    { task: 'shrink', scenario, options, finding },
    0,
  )) as Counterexample;
  return { found: true, runs: finding.run + 1, faults, seed, ...shrunk, ...systematic };
}
