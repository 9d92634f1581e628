/**
 * Loads the clusters that a lesson step shows beside its main cluster for comparison. Each gets the
 * main cluster's faults unless it has its own commands.
 */
import type { Algorithm } from '../engine/protocol';
import { loadProperties } from '../properties/registry';
import { adaptScenarioToAlgorithm } from '../scenario/editing/adaptToAlgorithm';
import { loadScenarioDocument } from '../scenario/loadScenario';
import {
  createValidationProblem,
  failWithProblems,
} from '../scenario/validation/validationProblems';
import type { ValidationMode } from '../scenario/validation/validateScenario';
import type { Problem, Result, Scenario } from '../scenario/types';
import { findVersionWarning } from '../scenario/versions/versionWarning';
import {
  withElectableInitialLeader,
  retargetFaultsToClusterLeader,
} from '../session/alignComparedClusterLeaders';
import { getSharedCommands } from '../session/exercises/alignComparedExercises';

/** A cluster that a lesson step shows beside its main cluster for comparison. */
export interface SceneComparisonCluster {
  readonly scenario: Scenario;
  readonly algorithm: Algorithm;
}

export function prefixProblemPaths(path: string, problems: readonly Problem[]): readonly Problem[] {
  return problems.map(({ path: inner, problem, hint }) =>
    createValidationProblem(inner === '' ? path : `${path}.${inner}`, problem, hint),
  );
}

/**
 * Loads the comparison clusters of a lesson step. They get the same faults and end time as the main
 * cluster, `first`.
 */
export async function loadSceneComparisonClusters(
  documents: readonly Scenario[],
  first: SceneComparisonCluster,
  path: string,
  mode: ValidationMode,
): Promise<Result<readonly SceneComparisonCluster[]>> {
  const { shiftMs = 0 } = first.scenario;
  const runs: SceneComparisonCluster[] = [];
  const notes: Problem[] = [];
  for (const [at, one] of documents.entries()) {
    const read = await loadScenarioDocument(one, mode);
    if (!read.ok) return failWithProblems(prefixProblemPaths(`${path}[${at}]`, read.problems));
    const warning = findVersionWarning(read.value);
    if (warning !== null) notes.push({ ...warning, path: `${path}[${at}]` });
    const { algorithm } = read.value;
    const { untilMs: _, ...scenario } = read.value.scenario;
    await loadProperties(algorithm);
    const inheritsCommands = scenario.commands === undefined;
    // A cluster with its own commands is a recorded run, which must replay exactly as it was saved.
    const start = inheritsCommands
      ? withElectableInitialLeader({ scenario, algorithm }, first)
      : scenario;
    const commands = getSharedCommands(first, { scenario: start, algorithm });
    const fit = adaptScenarioToAlgorithm(
      { ...start, ...(inheritsCommands && { commands, shiftMs }) },
      algorithm,
    );
    if (!fit.ok) return fit;
    const run = { scenario: fit.value.scenario, algorithm };
    runs.push(
      inheritsCommands ? { scenario: retargetFaultsToClusterLeader(run, first), algorithm } : run,
    );
  }
  return { ok: true, value: runs, ...(notes.length > 0 && { notes }) };
}
