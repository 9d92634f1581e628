/** Turns the request of the Experiments dialog into validated scenarios. */
import type { Algorithm, Command, Json } from '../../../engine/protocol';
import { copyFaultsFromFirstScenario } from '../../../experiments/clusterComparison';
import {
  applySweepValueToScenario,
  isNodeCount,
} from '../../../experiments/parseAndApplySweepValues';
import { findSweptValueType } from '../../../experiments/sweepSuggestions';
import { adaptScenarioToAlgorithm } from '../../../scenario/editing/adaptToAlgorithm';
import type { Problem, Result, Scenario } from '../../../scenario/types';
import { validateScenario } from '../../../scenario/validation/validateScenario';
import { omitTexts } from '../../../scenario/editing/scenarioKeys';
import { isTiedToRun } from '../../../session/commands/faultIntent';
import { withElectableInitialLeader } from '../../../session/alignComparedClusterLeaders';

export interface ExperimentCluster {
  readonly name: string;
  readonly scenario: Scenario;
  readonly algorithm: Algorithm;
  /** Those of the scenario's commands that the user gave. */
  readonly manualCommands?: readonly Command[];
}

export interface ExperimentRequest {
  /** At least one cluster. The first cluster's faults are applied to all. */
  readonly clusters: readonly ExperimentCluster[];
  readonly runs: number;
  /**
   * If true, each run delays its faults by a random offset of up to one period of the cluster's
   * routine traffic.
   */
  readonly randomizeFaultTimes: boolean;
  /** If true, each run has its own order of nodes on a ring, provided that `canShuffleNodes`. */
  readonly shuffleNodes?: boolean;
  /** Checks the algorithm's properties in every run. */
  readonly checkProperties: boolean;
  /** The parameter to sweep and its values, or null for no sweep. */
  readonly over: { readonly name: string; readonly values: readonly Json[] } | null;
  /** Repeats an experiment that the user stopped after this many runs of each cluster, over all values. */
  readonly stoppedAfter?: number;
}

/** Lists the unset parameters that accept `random`, such as a ring's node order. */
function listRandomizableParams({ scenario, algorithm }: ExperimentCluster): readonly string[] {
  // Shuffling could give an initial leader an ID that cannot win, and the order of an exercise's
  // nodes is part of its question.
  if (scenario.initial?.leader !== undefined || scenario.timing === 'textbook') return [];
  return algorithm.params.flatMap(({ name, choices }) =>
    choices?.includes('random') === true && scenario.params?.[name] === undefined ? name : [],
  );
}

/** False if any ring would keep its order, because the clusters would then run on different rings. */
export function canShuffleNodes(clusters: readonly ExperimentCluster[]): boolean {
  const rings = clusters.filter(({ algorithm }) => algorithm.topology?.requires === 'ring');
  return rings.length > 0 && rings.every((one) => listRandomizableParams(one).length > 0);
}

export interface PlannedCluster extends ExperimentCluster {
  readonly value: Json;
  /** False if there is no sweep, or if this cluster's algorithm lacks the swept parameter. */
  readonly isSwept: boolean;
  readonly isShuffled: boolean;
}

/** Two algorithms may use one name for a range and for a single number. The first one decides. */
function listSweptClusters({ clusters, over }: ExperimentRequest): readonly ExperimentCluster[] {
  if (over === null) return [];
  const kinds = clusters.map(({ scenario, algorithm }) =>
    findSweptValueType(scenario, algorithm, over.name),
  );
  const wanted = kinds.find((kind) => kind !== undefined);
  return clusters.filter((_, index) => kinds[index] === wanted);
}

/** A cluster's own initial leader, such as Bully's highest node, may not exist among fewer nodes. */
function withLeaderOf(first: ExperimentCluster, { scenario }: ExperimentCluster): Scenario {
  const leader = first.scenario.initial?.leader;
  const { initial } = scenario;
  // A crashed leader is part of an exercise's question.
  if (scenario.timing === 'textbook' || initial?.down?.length) return scenario;
  if (leader === undefined || initial?.leader === undefined) return scenario;
  return { ...scenario, initial: { ...initial, leader } };
}

function planValue(request: ExperimentRequest, value: Json): Result<readonly PlannedCluster[]> {
  const { clusters, shuffleNodes = false, over } = request;
  const shuffles = shuffleNodes && canShuffleNodes(clusters);
  const swept = listSweptClusters(request);
  const planned: PlannedCluster[] = [];
  for (const cluster of clusters) {
    const isSwept = over !== null && swept.includes(cluster);
    const [first] = planned;
    const given = over?.name === 'nodes' && first ? withLeaderOf(first, cluster) : cluster.scenario;
    const document = isSwept ? applySweepValueToScenario(given, over.name, value) : given;
    const result = validateScenario(document, cluster.algorithm, 'link');
    if (!result.ok) {
      const problems = over?.name === 'nodes' ? nameSize(value, result.problems) : result.problems;
      return { ok: false, problems: nameCluster(request, cluster, problems) };
    }
    const own = { ...cluster, scenario: result.value };
    const led = first === undefined ? own.scenario : withElectableInitialLeader(own, first);
    const random = shuffles ? listRandomizableParams({ ...own, scenario: led }) : [];
    const isShuffled = random.length > 0;
    const params = { ...led.params, ...Object.fromEntries(random.map((name) => [name, 'random'])) };
    const run = isShuffled ? { ...led, params } : led;
    const scenario = isShuffled || isSwept ? omitTexts(run) : run;
    planned.push({ ...cluster, scenario, value, isSwept, isShuffled });
  }
  return { ok: true, value: planned };
}

/** The scenario is valid at its own size, so the hints on how to correct it would mislead. */
function nameSize(count: Json, problems: readonly Problem[]): readonly Problem[] {
  if (!isNodeCount(count)) return problems;
  return problems.map(({ path, problem }) => ({
    path,
    problem: `The run cannot be repeated with ${count} node${count === 1 ? '' : 's'}. ${problem}`,
    hint: `Remove ${count} from the values.`,
  }));
}

const nameCluster = (
  { clusters }: ExperimentRequest,
  { name }: ExperimentCluster,
  problems: readonly Problem[],
): readonly Problem[] =>
  problems.map((one) =>
    clusters.length > 1 ? { ...one, problem: `${name}: ${one.problem}` } : one,
  );

const copyFaults = (group: readonly ExperimentCluster[], vary: boolean): readonly Scenario[] =>
  copyFaultsFromFirstScenario(
    group.map(({ scenario }) => scenario),
    group.map(({ algorithm }) => algorithm),
    vary,
  );

const TIED_TO_RUN: Problem = {
  path: 'commands',
  problem: 'One of your actions is about a single message or event, which other seeds do not have.',
  hint: 'Undo that action, or block the message type instead.',
};

/** Returns one group of clusters per sweep value, all under the same faults. */
export function planExperiment(
  request: ExperimentRequest,
): Result<readonly (readonly PlannedCluster[])[]> {
  const [first] = request.clusters;
  // An exercise sends the same messages with every seed.
  if (first?.manualCommands?.some(isTiedToRun) && first.scenario.timing !== 'textbook')
    return { ok: false, problems: [TIED_TO_RUN] };
  const values = new Map(request.over?.values.map((value) => [JSON.stringify(value), value]));
  const groups: (readonly PlannedCluster[])[] = [];
  for (const value of request.over === null ? [null] : values.values()) {
    const group = planValue(request, value);
    if (!group.ok) return group;
    groups.push(group.value);
  }
  // All values share one range of fault times, so that the runs differ only in the value.
  const shiftMs = copyFaults(groups.flat(), request.randomizeFaultTimes)[0]?.shiftMs ?? 0;
  const fitted: PlannedCluster[][] = [];
  for (const group of groups) {
    const scripts = copyFaults(group, false);
    const fits: PlannedCluster[] = [];
    for (const [index, one] of group.entries()) {
      const script = { ...(scripts[index] ?? one.scenario), shiftMs };
      const fit = adaptScenarioToAlgorithm(script, one.algorithm);
      if (!fit.ok) return { ok: false, problems: nameCluster(request, one, fit.problems) };
      fits.push({ ...one, scenario: fit.value.scenario });
    }
    fitted.push(fits);
  }
  return { ok: true, value: fitted };
}
