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
} from './types';

const RUNS_PER_JOB = 12;
/** After an expected violation or a bug in an internal rule, this many more runs look for a better finding. */
const EXTRA_RUNS = 300;
/** The extra runs stop early after this many events, because some algorithms have very long runs. */
const EXTRA_EVENTS = 150_000;

export interface SearchHost {
  /**
   * Runs a job on the worker with this index, by calling `loadAndRunSearchJob` there. Each worker
   * gets one job at a time. By default, jobs run in the calling thread.
   */
  readonly runJob?: (job: SearchJob, worker: number) => Promise<SearchJobResult>;
  readonly workers?: number;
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
  private eventsSinceFinding = 0;
  private readonly waiting = new Map<number, SearchRangeResult>();

  /** @param limit Runs from this index on are not needed. It falls when something is found. */
  constructor(public limit: number) {}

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
      if (this.best !== null) this.eventsSinceFinding += next.events;
      if (this.eventsSinceFinding > EXTRA_EVENTS) this.limit = this.runs;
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
  const { workers = 1, onProgress, signal } = host;
  const runJob = host.runJob ?? (async (job: SearchJob) => runSearchJob(target, job));
  const options = resolveSearchOptions(target, given);
  const { scenario } = target;
  const { faults, seed, runs: maxRuns } = options;
  const tally = new SearchTally(maxRuns);
  const isCanceled = (): boolean => signal?.aborted === true;
  let next = 0;
  const work = async (worker: number): Promise<void> => {
    while (next < tally.limit && !isCanceled()) {
      const from = next;
      next += RUNS_PER_JOB;
      const to = Math.min(next, maxRuns);
      const result = await runJob({ task: 'search', scenario, options, from, to }, worker);
      tally.add(from, result as SearchRangeResult);
      onProgress?.({ phase: 'searching', runs: tally.runs, maxRuns });
    }
  };
  await Promise.all(Array.from({ length: workers }, (_, worker) => work(worker)));
  const { best: finding, runs, incompleteRuns } = tally;
  if (finding === null || isCanceled()) {
    const property = options.property === ANY_PROPERTY ? null : options.property;
    const canceled = isCanceled();
    return { found: false, property, runs, faults, seed, scenario: null, incompleteRuns, canceled };
  }
  onProgress?.({ phase: 'shrinking', runs, maxRuns });
  const shrunk = await runJob({ task: 'shrink', scenario, options, finding }, 0);
  return { found: true, runs: finding.run + 1, faults, seed, ...(shrunk as Counterexample) };
}
