/** Clusters beside the run of a scene: whole scenarios, each under the faults of that run unless it has its own. */
import type { Algorithm } from '../engine/protocol';
import { loadProperties } from '../properties/registry';
import { fitted } from '../scenario/fitted';
import { loadDocument } from '../scenario/load';
import { problemAt, refuse } from '../scenario/problems';
import type { Mode } from '../scenario/schema';
import type { Problem, Result, Scenario } from '../scenario/types';
import { findVersionWarning } from '../scenario/versionWarning';
import { makeStartReachable, retargetFaults } from '../session/comparedStart';

/** A cluster that stands beside the first. */
export interface BesideRun {
  readonly scenario: Scenario;
  readonly algorithm: Algorithm;
}

/** The clusters of a scene, under the faults of its run: `first`. They end when it does. */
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
    // A cluster with commands of its own is a recorded run, which must replay as it was stored.
    const start = isBare ? makeStartReachable({ scenario, algorithm }, first) : scenario;
    const fit = fitted({ ...start, ...(isBare && { commands, shiftMs }) }, algorithm);
    if (!fit.ok) return fit;
    const run = { scenario: fit.value.scenario, algorithm };
    runs.push(isBare ? { scenario: retargetFaults(run, first), algorithm } : run);
  }
  return { ok: true, value: runs, ...(notes.length > 0 && { notes }) };
}
