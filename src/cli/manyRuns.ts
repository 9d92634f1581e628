/** What all verbs that make many runs have in common: how many, from which seed on, on how many threads. */
import { GUARD_TEXT } from '../session/runEnd';
import { availableParallelism } from 'node:os';
import type { RunJobs } from '../lab/lab';
import type { Stopped } from '../lab/batch';
import type { LabReport } from '../lab/measures';
import type { Selection } from '../lab/selection';
import type { Args } from './args';
import type { Io } from './io';
import { wholeOption } from './args';
import { usage } from './exit';
import { runJobs } from './pool';

const RUNS_MAX = 200_000;
const FIRST_SEED_MAX = 1_000_000_000;
const JOBS_MAX = 64;
const ELECTION_MAX = 10_000;
/** Runs that a guard stopped are named, so many of them at most. */
const STOPPED_NAMED_MAX = 5;

export interface ManyRuns {
  readonly runs: number;
  readonly firstSeed: number;
  readonly workers: number;
}

/** `--runs`, `--first-seed` and `--jobs`. */
export function manyRuns(verb: string, options: Args['options']): ManyRuns {
  if (options['runs'] === undefined) {
    throw usage(`${verb} needs --runs N: how many seeds to run.`);
  }
  const runs = wholeOption('runs', options['runs'], 1, RUNS_MAX);
  const firstSeed = wholeOption('first-seed', options['first-seed'] ?? '1', 0, FIRST_SEED_MAX);
  const defaultJobs = String(Math.min(JOBS_MAX, availableParallelism()));
  const workers = wholeOption('jobs', options['jobs'] ?? defaultJobs, 1, JOBS_MAX);
  return { runs, firstSeed, workers };
}

/** `--election`; null where nobody says which. */
export function electionOption(text: string | undefined): Selection | null {
  if (text === undefined) return null;
  if (text === 'fault' || text === 'first' || text === 'last' || text === 'all') return text;
  if (/^[1-9][0-9]{0,4}$/.test(text) && Number(text) <= ELECTION_MAX) return Number(text);
  const wanted = `fault, first, last, all or a number from 1 to ${ELECTION_MAX}`;
  throw usage(`--election must be ${wanted}, not ${text}.`);
}

/** The pool of threads as the lab wants it, telling how far it is where a person looks on. */
export function poolOf(workers: number, io: Io): RunJobs {
  const onDone = (done: number, of: number): void =>
    io.progress?.(done === of ? '' : `${Math.floor((100 * done) / of)} %`);
  return (kind, jobs) => runJobs(kind, jobs, workers, { onDone });
}

/** Reports the runs that the percentiles alone do not explain. `prefix` names the cluster or the sweep value. */
export function reportOutcomes(report: LabReport, io: Io, prefix = ''): void {
  const { runs, outcomes, measures } = report;
  const lines: readonly (readonly [string, number])[] = [
    ['The leader survived', outcomes.leaderSurvived],
    ['No leader was elected', outcomes.noLeader],
    ['A leader was in place, but the election never ended', outcomes.unresolved],
    ['The requested election did not occur', outcomes.noSuchElection],
    [
      'Never recovered from the loss of the leader (leaderlessMs)',
      measures.leaderlessMs.neverRecovered,
    ],
    ['Never recovered from split brain (splitBrainMs)', measures.splitBrainMs.neverRecovered],
    ...Object.entries(measures.workload ?? {}).map(
      ([name, { neverRecovered }]) =>
        [`The workload never recovered (${name})`, neverRecovered] as const,
    ),
  ];
  for (const [what, count] of lines) {
    if (count > 0) io.say(`${prefix}${what} in ${count} of ${runs} runs.`);
  }
  if (outcomes.unknown > 0) {
    io.say(
      'Some shards come from a version that did not record which runs never recovered, so whole-run times may be too low. Run those shards again.',
    );
  }
}

/** Names the first runs that a guard stopped, and says how many there were. */
export function sayStopped(stopped: readonly Stopped[], io: Io): void {
  for (const { seed, reason } of stopped.slice(0, STOPPED_NAMED_MAX)) {
    io.say(`The run of seed ${seed} was stopped at the limit of ${GUARD_TEXT[reason]}.`);
  }
  if (stopped.length > STOPPED_NAMED_MAX) io.say(`In all ${stopped.length} runs were stopped.`);
}
