/**
 * The work of a counterexample search, in jobs that any thread can run. Run `i` depends only on
 * the scenario, the options and `i`.
 */
import { getPropertyCategory } from '../../properties/propertyCategory';
import { shrinkCounterexample } from '../shrink/shrinkCounterexample';
import { searchSystematically } from '../systematic/systematicSearch';
import { FuzzTrialRandom } from '../trialRandom';
import { playPlan } from './playPlan';
import type { PlayedRun } from './playPlan';
import { playSwarmRun } from './playSwarmRun';
import {
  createFailoverPlan,
  createFlakyNodePlan,
  createRandomPlan,
  createSystematicPlan,
} from './runPlans';
import { RANKS, findInRun, selectChecks } from './searchGoal';
import { buildSearchSpace, getSearchSettings } from './searchSpace';
import type { SearchSpace } from './searchSpace';
import { loadSearchTarget } from './searchTarget';
import type {
  Counterexample,
  SearchFinding,
  SearchJob,
  SearchJobResult,
  SearchOptions,
  SearchRangeResult,
  SearchTarget,
} from './types';

/** The strategies take turns in this order, so that none has to finish before another starts. */
const CYCLE = [
  'systematic',
  'failover',
  'flaky',
  'random',
  'systematic',
  'failover',
  'flaky',
  'random',
  'systematic',
  'failover',
  'random',
  'swarm',
] as const;

const SMALL_CLUSTER_RUNS = 120;
/** In the units of `Algorithm.meterWork`. Replaying a program that polls the clock is slow. */
const MAX_SHRINK_WORK = 5_000_000;

const PLANNERS = {
  failover: createFailoverPlan,
  flaky: createFlakyNodePlan,
  random: createRandomPlan,
};

/** Returns the number of systematic runs before this run. */
function countSystematicRuns(run: number): number {
  const countUpTo = (end: number): number =>
    CYCLE.slice(0, end).filter((strategy) => strategy === 'systematic').length;
  return Math.floor(run / CYCLE.length) * countUpTo(CYCLE.length) + countUpTo(run % CYCLE.length);
}

function playRun(
  target: SearchTarget,
  space: SearchSpace,
  { property, seed }: Required<SearchOptions>,
  run: number,
): PlayedRun {
  const random = new FuzzTrialRandom(`search/${seed}/${run}`);
  const all = selectChecks(target, property);
  const strategy = CYCLE[run % CYCLE.length] as (typeof CYCLE)[number];
  const isSwarm = strategy === 'swarm';
  const isLivenessOnly = all.properties.every(({ liveness }) => liveness === true);
  const hasLiveness = all.recovery || all.properties.some(({ timeLimitUs }) => timeLimitUs);
  // Waiting for recovery makes a run several times longer.
  const awaitsRecovery = isLivenessOnly || (hasLiveness && (isSwarm || random.chance(1, 4)));
  // The engine's self-checks are slow, and rarely depend on the algorithm.
  const properties = all.properties.filter(
    (one) => isSwarm || getPropertyCategory(one) !== 'simulator',
  );
  const checks = { properties, recovery: all.recovery && awaitsRecovery };
  const options = { target, space, checks, awaitsRecovery, random };
  if (isSwarm) return playSwarmRun(options);
  if (strategy !== 'systematic') return playPlan(PLANNERS[strategy](space, random), options);
  return playPlan(createSystematicPlan(space, countSystematicRuns(run), random), options);
}

function searchRange(
  target: SearchTarget,
  options: Required<SearchOptions>,
  from: number,
  to: number,
  isSpent = (): boolean => false,
): SearchRangeResult {
  const space = buildSearchSpace(target, options.faults);
  const findings: SearchFinding[] = [];
  let incompleteRuns = 0;
  let events = 0;
  let bestRank = Infinity;
  for (let run = from; run < to && bestRank > RANKS.visibleBug && !isSpent(); run++) {
    const played = playRun(target, space, options, run);
    events += played.judged.run.kernel.events;
    if (played.judged.isIncomplete) incompleteRuns++;
    const finding = findInRun(target, options.property, played, bestRank);
    if (finding === null) continue;
    findings.push({ run, ...finding });
    bestRank = finding.rank;
  }
  return { findings, incompleteRuns, events };
}

/**
 * Removing a node changes the timing of a run, so the shrinker often cannot do it. A short search
 * on the smallest cluster may find the same violation there instead.
 */
function findOnSmallestCluster(
  target: SearchTarget,
  options: Required<SearchOptions>,
  { property, verdict, after }: Counterexample,
  isSpent: () => boolean,
): SearchFinding | undefined {
  const [smallest] = buildSearchSpace(target, options.faults).clusters;
  if (smallest === undefined || smallest.candidates.length >= after.nodes) return undefined;
  const small = { ...target, scenario: smallest.scenario };
  const { findings } = searchRange(small, { ...options, property }, 0, SMALL_CLUSTER_RUNS, isSpent);
  return findings.find(({ violation }) => violation.verdict === verdict);
}

function shrinkFinding(
  target: SearchTarget,
  options: Required<SearchOptions>,
  finding: SearchFinding,
  getWork = (): number => 0,
): Counterexample {
  const isSpent = (): boolean => getWork() > MAX_SHRINK_WORK;
  const baseline = getSearchSettings(target.scenario, options.faults);
  const shrink = ({ scenario, violation }: SearchFinding): Counterexample =>
    shrinkCounterexample(target, scenario, violation, baseline, isSpent);
  const first = shrink(finding);
  const other = findOnSmallestCluster(target, options, first, isSpent);
  if (other === undefined) return first;
  const second = shrink(other);
  const getSize = ({ after }: Counterexample): number => after.commands + after.nodes;
  return getSize(second) <= getSize(first) ? second : first;
}

/** Runs a job on a target that is already loaded. Only the systematic search is long enough to report progress. */
export function runSearchJob(
  target: SearchTarget,
  job: SearchJob,
  onProgress?: (done: number) => void,
): SearchJobResult {
  if (job.task === 'explore')
    return searchSystematically(target, job.options, job.effort, onProgress);
  if (job.task === 'search') return searchRange(target, job.options, job.from, job.to);
  const shrink = (getWork?: () => number): Counterexample =>
    shrinkFinding(target, job.options, job.finding, getWork);
  return target.algorithm.meterWork?.(shrink) ?? shrink();
}

/** The job handler for a worker. */
export async function loadAndRunSearchJob(job: SearchJob): Promise<SearchJobResult> {
  return runSearchJob(await loadSearchTarget(job.scenario), job);
}
