/**
 * Runs the golden scenarios and computes their hashes. Uses no file or browser APIs, so it works in
 * any JavaScript engine.
 */
import type { RunSpec } from '../../engine/types/runSpec';
import { buildRunSpec } from '../../scenario/buildRunSpec';
import { withProgramsAllowed } from '../../programs/testing/withProgramsAllowed';
import { loadScenarioDocument } from '../../scenario/loadScenario';
import type { RecordedRun } from '../../session/replay/findRunDivergence';
import { recordRunHashes } from '../../session/replay/findRunDivergence';
import type { HashCheckpoints } from './hashCheckpoints';
import { computeHashCheckpoints } from './hashCheckpoints';
import type { GoldenScenario } from './scenarios';
import { GOLDEN_SCENARIOS } from './scenarios';

/** The checkpoint hashes of a golden run, with its name. */
export interface NamedHashCheckpoints extends HashCheckpoints {
  readonly name: string;
}

/** Validates the scenario like a share link and assembles its run. Rejects if it is invalid. */
export async function loadGoldenRunSpec({ name, scenario }: GoldenScenario): Promise<RunSpec> {
  const loaded = await withProgramsAllowed(() => loadScenarioDocument(scenario, 'link'));
  if (!loaded.ok) {
    const problems = loaded.problems.map(({ path, problem }) => `${path}: ${problem}`);
    throw new Error(`Invalid scenario ${name}: ${problems.join(' ')}`);
  }
  return buildRunSpec(loaded.value.scenario, loaded.value.algorithm);
}

/**
 * Computes the hashes of every golden run, in order. `expected` holds each run's expected event
 * count, by index.
 */
export async function computeGoldenHashes(
  expected: readonly (number | undefined)[] = [],
): Promise<readonly NamedHashCheckpoints[]> {
  const all: NamedHashCheckpoints[] = [];
  for (const [index, one] of GOLDEN_SCENARIOS.entries()) {
    const spec = await loadGoldenRunSpec(one);
    all.push({ name: one.name, ...computeHashCheckpoints(spec, expected[index]) });
  }
  return all;
}

/**
 * Records every event of a golden run, to locate the first divergence. Rejects if the name is
 * unknown.
 */
export async function recordGoldenRun(name: string): Promise<RecordedRun> {
  const one = GOLDEN_SCENARIOS.find((golden) => golden.name === name);
  if (one === undefined) throw new Error(`There is no golden scenario ${name}`);
  return recordRunHashes(await loadGoldenRunSpec(one));
}
