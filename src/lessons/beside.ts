/** Clusters beside the run of a scene: whole scenarios, each under the faults of that run unless it has its own. */
import type { Algorithm } from '../engine/protocol';
import { loadProperties } from '../properties/registry';
import { fitted } from '../scenario/fitted';
import { loadDocument } from '../scenario/load';
import { problemAt, refuse } from '../scenario/problems';
import type { Mode } from '../scenario/schema';
import type { Problem, Result, Scenario } from '../scenario/types';
import { findVersionWarning } from '../scenario/versionWarning';

/** A cluster that stands beside the first. */
export interface BesideRun {
  readonly scenario: Scenario;
  readonly algorithm: Algorithm;
}

/** The clusters of a scene, under the faults of its run: `first`. They end when it does. */
export async function loadBeside(
  given: readonly Scenario[],
  { commands = [], shiftMs = 0 }: Scenario,
  path: string,
  mode: Mode,
): Promise<Result<readonly BesideRun[]>> {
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
    const fit = fitted({ ...scenario, ...(isBare && { commands, shiftMs }) }, algorithm);
    if (!fit.ok) return fit;
    runs.push({ scenario: fit.value.scenario, algorithm });
  }
  return { ok: true, value: runs, ...(notes.length > 0 && { notes }) };
}
