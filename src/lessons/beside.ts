/**
 * Loads the comparison clusters of a lesson scene. Each is a complete scenario that inherits the
 * faults of the main run unless it has its own commands.
 */
import type { Algorithm } from '../engine/protocol';
import { loadProperties } from '../properties/registry';
import { fitted } from '../scenario/fitted';
import { loadDocument } from '../scenario/load';
import { problemAt, refuse } from '../scenario/problems';
import type { Mode } from '../scenario/schema';
import type { Problem, Result, Scenario } from '../scenario/types';
import { findVersionWarning } from '../scenario/versionWarning';
import { makeStartReachable, retargetFaults } from '../session/comparedStart';

/** A cluster that is shown next to the scene's main cluster for comparison. */
export interface BesideRun {
  readonly scenario: Scenario;
  readonly algorithm: Algorithm;
}

/**
 * Loads a scene's comparison clusters and applies the faults of the main run, `first`. The clusters
 * end when the main run does.
 */
export async function loadBeside(
  given: readonly Scenario[],
  first: BesideRun,
  path: string,
  mode: Mode,
): Promise<Result<readonly BesideRun[]>> {
  const { commands = [], shiftMs = 0 } = first.scenario;
  const runs: BesideRun[] = [];
  const notes: Problem[] = [];
  for (const [at, one] of given.entries()) {
    const read = await loadDocument(one, mode);
    if (!read.ok) {
      return refuse(
        read.problems.map(({ path: inner, problem, hint }) =>
          problemAt(`${path}[${at}]${inner === '' ? '' : `.${inner}`}`, problem, hint),
        ),
      );
    }
    const warning = findVersionWarning(read.value);
    if (warning !== null) notes.push({ ...warning, path: `${path}[${at}]` });
    const { algorithm } = read.value;
    const { untilMs: _, ...scenario } = read.value.scenario;
    await loadProperties(algorithm.id, algorithm.workload?.id);
    const isBare = scenario.commands === undefined;
    // A cluster with its own commands is a recorded run, which must replay exactly as it was saved.
    const start = isBare ? makeStartReachable({ scenario, algorithm }, first) : scenario;
    const fit = fitted({ ...start, ...(isBare && { commands, shiftMs }) }, algorithm);
    if (!fit.ok) return fit;
    const run = { scenario: fit.value.scenario, algorithm };
    runs.push(isBare ? { scenario: retargetFaults(run, first), algorithm } : run);
  }
  return { ok: true, value: runs, ...(notes.length > 0 && { notes }) };
}
