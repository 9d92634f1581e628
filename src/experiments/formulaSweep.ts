/**
 * Measures an algorithm's messages against its formulas, for several node counts. Each formula is
 * run as an exercise in the situation that it assumes, and counted as the exercise's answer is.
 */
import type { Algorithm, GraphSize, TopologyKind } from '../engine/protocol';
import { getGraphSize } from '../lib/graphs/graphSearch';
import { getConventionValues } from '../scenario/exercise/conventions';
import { findDefinition, getNamedVariant } from '../scenario/exercise/definitions';
import { EMPTY_EXERCISE, buildExerciseScenario } from '../scenario/exercise/exerciseScenario';
import type { ExerciseNode } from '../scenario/exercise/parseIds';
import { orderNodes } from '../scenario/exercise/parseIds';
import type { FormulaSetup, PlottedFormula, Scenario } from '../scenario/types';
import type { ExerciseAnswer } from '../session/exercises/exerciseAnswer';
import { computeExerciseAnswer } from '../session/exercises/exerciseAnswer';
import { runToEnd } from '../session/runToEnd';
import type { JobRunner } from './runBatchExperiment';

/** The runs keep their whole trace, which makes them slower than those of a batch. */
export const MAX_FORMULA_RUNS = 20;

export interface FormulaSweepRequest {
  /** Supplies the variant, the conventions and the kind of topology. The rest is ignored. */
  readonly scenario: Scenario;
  readonly nodeCounts: readonly number[];
  /** The number of seeds for a point whose IDs or graph are random. */
  readonly runs: number;
  readonly firstSeed: number;
}

/** Measures one point of the formula with this index in `listPlottedFormulas`. */
export interface FormulaJob extends Omit<FormulaSweepRequest, 'nodeCounts'> {
  readonly formula: number;
  readonly n: number;
}

export interface FormulaPoint {
  readonly n: number;
  readonly runs: number;
  /** The mean number of edges and the mean diameter. Present only if the runs have a topology. */
  readonly m?: number;
  readonly diameter?: number;
  /** The mean of the formula's values, each for the graph of one run. */
  readonly expected: number;
  readonly measured: { readonly min: number; readonly mean: number; readonly max: number };
  /** Whether every run equals the formula or stays within the bound. Null for an average. */
  readonly holds: boolean | null;
}

export interface FormulaSeries extends Pick<
  PlottedFormula,
  'case' | 'when' | 'text' | 'starters' | 'types'
> {
  /** The kind of graph, for an algorithm that runs on several kinds. */
  readonly topology?: TopologyKind;
  /** In ascending order of n, without the node counts for which the formula does not hold. */
  readonly points: readonly FormulaPoint[];
}

/** Lists the formulas for the scenario's variant and conventions. Empty if there are none. */
export function listPlottedFormulas(scenario: Scenario): readonly PlottedFormula[] {
  const definition = findDefinition(scenario);
  if (definition === null) return [];
  const { getFormulas, conventions, averageFormula } = definition;
  // A sweep chooses its own crashed nodes.
  const formulas = (getFormulas?.(getConventionValues(scenario, conventions)) ?? []).filter(
    ({ needsAllUp }) => !needsAllUp,
  );
  return averageFormula === undefined ? formulas : [...formulas, averageFormula];
}

/** An edge list describes a graph of only one size, so the algorithm's default replaces it. */
function getTopologyKind(scenario: Scenario, algorithm: Algorithm): TopologyKind | undefined {
  if (findDefinition(scenario)?.fields.includes('topology') !== true) return undefined;
  const given = scenario.topology;
  const spec = given && 'kind' in given ? given : algorithm.topology?.default;
  return spec && 'kind' in spec ? spec.kind : undefined;
}

function listIds({ ids = 'random' }: FormulaSetup, n: number, seed: string): readonly string[] {
  if (typeof ids !== 'string') return ids.map(String);
  const nodes = Array.from({ length: n }, (_, at): ExerciseNode => ({
    id: String(at + 1),
    priority: at + 1,
  }));
  return orderNodes(nodes, ids, seed).map(({ id }) => id);
}

function buildScenario(
  { scenario, n }: FormulaJob,
  algorithm: Algorithm,
  setup: FormulaSetup,
  seed: string,
): Scenario {
  const crashedLeader = String(setup.crashedLeader ?? '');
  const built = buildExerciseScenario(
    {
      ...EMPTY_EXERCISE,
      algorithm: scenario.algorithm,
      variant: getNamedVariant(scenario),
      ids: listIds(setup, n, seed).join(', '),
      topology: getTopologyKind(scenario, algorithm) ?? '',
      leader: crashedLeader,
      down: crashedLeader,
      starters: String(setup.starter ?? 'all'),
      conventions: getConventionValues(scenario, findDefinition(scenario)?.conventions ?? []),
    },
    algorithm,
  );
  if (!built.ok) {
    const problems = Object.values(built.problems).map(({ problem }) => problem);
    throw new Error(`A formula cannot be measured with ${n} nodes. ${problems.join(' ')}`);
  }
  const { getNodeParams, rounds } = setup;
  const nodes = built.scenario.nodes as readonly ExerciseNode[];
  return {
    ...built.scenario,
    seed,
    params: { ...built.scenario.params, ...setup.params },
    ...(getNodeParams && {
      nodes: nodes.map((node) => ({ ...node, params: getNodeParams(node.priority) })),
    }),
    // The messages of round r are sent at r − 1 ms.
    ...(rounds !== undefined && { untilMs: rounds - 0.5 }),
  };
}

interface Measurement {
  readonly graph: GraphSize;
  readonly hasTopology: boolean;
  readonly expected: number;
  readonly count: number;
  /** False if the run was cut short, so that its count proves nothing. */
  readonly isComplete: boolean;
}

/** Runs one job. `algorithm` must be the plain algorithm, without a workload or a bug. */
export function measureFormulaPoint(job: FormulaJob, algorithm: Algorithm): FormulaPoint {
  const { n, runs, firstSeed } = job;
  const formula = listPlottedFormulas(job.scenario)[job.formula] as PlottedFormula;
  const setup = formula.getSetup?.(n) ?? {};
  const measurements = Array.from({ length: runs }, (_, at): Measurement => {
    const scenario = buildScenario(job, algorithm, setup, String(firstSeed + at));
    const run = runToEnd(scenario, algorithm, () => []);
    const { messages, isFinal } = computeExerciseAnswer(run) as ExerciseAnswer;
    const graph = getGraphSize(n, run.world.topology);
    return {
      graph,
      hasTopology: Boolean(run.world.topology),
      expected: formula.evaluate(n, graph),
      count: messages
        .filter(({ type }) => formula.types?.includes(type) ?? true)
        .reduce((sum, { count }) => sum + count, 0),
      isComplete: isFinal || setup.rounds !== undefined,
    };
  });
  const getMean = (select: (one: Measurement) => number): number =>
    measurements.reduce((sum, one) => sum + select(one), 0) / runs;
  const counts = measurements.map(({ count }) => count);
  const agrees = ({ count, expected, isComplete }: Measurement): boolean =>
    isComplete && (formula.case === 'upperBound' ? count <= expected : count === expected);
  return {
    n,
    runs,
    ...(measurements[0]?.hasTopology && {
      m: getMean(({ graph }) => graph.edges),
      diameter: getMean(({ graph }) => graph.diameter),
    }),
    expected: getMean(({ expected }) => expected),
    measured: {
      min: Math.min(...counts),
      mean: getMean(({ count }) => count),
      max: Math.max(...counts),
    },
    holds: formula.case === 'average' ? null : measurements.every(agrees),
  };
}

/** Plans one job for each formula and node count. A point without randomness needs only one run. */
export function planFormulaSweep(
  { scenario, nodeCounts, runs, firstSeed }: FormulaSweepRequest,
  algorithm: Algorithm,
): readonly FormulaJob[] {
  const kind = getTopologyKind(scenario, algorithm);
  const counts = [...new Set(nodeCounts)].toSorted((a, b) => a - b);
  return listPlottedFormulas(scenario).flatMap(({ minNodes = 2, getSetup }, formula) =>
    counts
      .filter((n) => n >= minNodes)
      .map((n) => {
        const isRandom =
          kind === 'random' || kind === 'tree' || (getSetup?.(n).ids ?? 'random') === 'random';
        const seeds = { runs: isRandom ? Math.min(runs, MAX_FORMULA_RUNS) : 1, firstSeed };
        return { scenario, formula, n, ...seeds };
      }),
  );
}

/** Runs the jobs of `planFormulaSweep`. Resolves to no series if the runner is stopped early. */
export async function runFormulaSweep(
  jobs: readonly FormulaJob[],
  algorithm: Algorithm,
  runJobs: JobRunner,
): Promise<readonly FormulaSeries[]> {
  const scenario = jobs[0]?.scenario;
  if (scenario === undefined) return [];
  const points = await runJobs<FormulaPoint>('formula', jobs);
  if (points.length < jobs.length) return [];
  const topology = getTopologyKind(scenario, algorithm);
  return listPlottedFormulas(scenario)
    .map(({ case: kind, when, text, starters, types }, index) => ({
      case: kind,
      when,
      text,
      ...(starters && { starters }),
      ...(types && { types }),
      ...(topology && { topology }),
      points: points.filter((_, at) => jobs[at]?.formula === index),
    }))
    .filter((series) => series.points.length > 0);
}
