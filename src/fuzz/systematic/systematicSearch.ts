/**
 * The systematic search for programs. Start here. It uses no randomness, and its budgets count events, transitions and
 * the work of the handlers, so its result is the same on every machine.
 */
import { getPropertyCategory } from '../../properties/propertyCategory';
import { buildRunSpec } from '../../scenario/buildRunSpec';
import type { Scenario } from '../../scenario/types';
import { getLongestTimeLimitUs } from '../propertyCheckedRun';
import { JudgedRun, replayScenario } from '../search/judgedRun';
import { RANKS, findInRun, selectChecks } from '../search/searchGoal';
import { buildSearchSpace } from '../search/searchSpace';
import type { SearchCluster } from '../search/searchSpace';
import type { SearchOptions, SearchTarget, SystematicResult } from '../search/types';
import type { Budget, ExplorationContext } from './explorationContext';
import { exploreOrders } from './exploreOrders';
import { placeFaults } from './placeFaults';

/** The budgets for an effort of 1. Work is in the units of `Algorithm.meterWork`. */
const PLACEMENT = { steps: 80_000, work: 3_000_000 };
const ORDERS = { steps: 240_000, work: 2_000_000 };
/** Progress is reported in this many steps. */
const PROGRESS_STEPS = 50;

/** A random topology is drawn with this many seeds, and the first few different graphs are searched. */
const GRAPH_SEEDS = 12;
const MAX_GRAPHS = 4;

function listGraphs({ algorithm }: SearchTarget, cluster: SearchCluster, seed: string): Scenario[] {
  const { commands: _commands, initial: _initial, ...settings } = cluster.scenario;
  const byEdges = new Map<string, Scenario>();
  for (let index = 0; index < GRAPH_SEEDS && byEdges.size < MAX_GRAPHS; index++) {
    const scenario = { ...settings, seed: index === 0 ? seed : String(index) };
    const edges = JSON.stringify(buildRunSpec(scenario, algorithm).topology?.edges);
    if (!byEdges.has(edges)) byEdges.set(edges, scenario);
  }
  return [...byEdges.values()];
}

function createContext(target: SearchTarget, options: Required<SearchOptions>): ExplorationContext {
  const { algorithm } = target;
  const space = buildSearchSpace(target, options.faults);
  const selected = selectChecks(target, options.property);
  const properties = selected.properties.filter((one) => getPropertyCategory(one) !== 'simulator');
  const spec = buildRunSpec(target.scenario, algorithm);
  const limitUs = getLongestTimeLimitUs(spec, properties);
  // The recovery check takes much longer to fail than a liveness property.
  const checks = { properties, recovery: selected.recovery && limitUs === 0 };
  const has = (property: string): boolean => properties.some(({ id }) => id === property);
  return {
    space,
    clusters: space.clusters.map((cluster) => ({
      nodes: cluster.candidates.length,
      scenarios: listGraphs(target, cluster, options.seed),
    })),
    safety: properties.filter((one) => getPropertyCategory(one) === 'safety'),
    timeLimitUs:
      limitUs || (new JudgedRun(target.scenario, algorithm, checks).recovery?.limitUs ?? null),
    winner: has('highestIdWins') ? 'highest' : has('lowestIdWins') ? 'lowest' : null,
    confirm: (scenario) => {
      const judged = replayScenario(scenario, algorithm, checks);
      return findInRun(target, options.property, { scenario, judged }, RANKS.expected);
    },
  };
}

/** `effort` scales the budgets. `onProgress` gets the share of them that is used. */
export function searchSystematically(
  target: SearchTarget,
  options: Required<SearchOptions>,
  effort: number,
  onProgress?: (done: number) => void,
): SystematicResult {
  const { meterWork } = target.algorithm;
  if (meterWork === undefined) throw new Error('Only a program can be searched systematically.');
  const context = createContext(target, options);
  const hasOrders = options.faults.includes('delay');
  const parts = hasOrders ? 2 : 1;
  return meterWork((getWork) => {
    let reported = 0;
    const startBudget = (limits: typeof PLACEMENT, part: number, isHalved: boolean): Budget => {
      const workBefore = getWork();
      const scale = isHalved ? effort / 2 : effort;
      return (steps) => {
        const used = Math.max(steps / limits.steps, (getWork() - workBefore) / limits.work) / scale;
        const done = Math.min(1, (part + used) / parts);
        if (done >= reported + 1 / PROGRESS_STEPS) onProgress?.((reported = done));
        return used;
      };
    };
    // The orders cover much of what placed faults would, and there are far fewer of them without timeouts.
    const placed = placeFaults(context, startBudget(PLACEMENT, 0, hasOrders));
    const ordered =
      hasOrders && placed.finding === null
        ? exploreOrders(context, startBudget(ORDERS, 1, !context.space.forcesTimeouts))
        : null;
    return {
      finding: placed.finding ?? ordered?.finding ?? null,
      summary: { faults: placed.summary, orders: ordered?.summary ?? null },
    };
  });
}
