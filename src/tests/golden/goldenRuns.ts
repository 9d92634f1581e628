/**
 * Runs the golden scenarios and computes their hashes. Uses no file or browser APIs, so it works in
 * any JavaScript engine.
 */
import type { RunSpec } from '../../engine/spec';
import { assemble } from '../../scenario/assemble';
import { loadDocument } from '../../scenario/load';
import type { RunRecord } from '../../session/divergence';
import { recordRun } from '../../session/divergence';
import type { Quarters } from './quarters';
import { quartersOf } from './quarters';
import type { GoldenScenario } from './scenarios';
import { GOLDEN } from './scenarios';

/** The checkpoint hashes of a golden run, with its name. */
export interface NamedQuarters extends Quarters {
  readonly name: string;
}

/** Validates the scenario like a share link and assembles its run. Rejects if it is invalid. */
export async function goldenSpec({ name, scenario }: GoldenScenario): Promise<RunSpec> {
  const loaded = await loadDocument(scenario, 'link');
  if (!loaded.ok) {
    const problems = loaded.problems.map(({ path, problem }) => `${path}: ${problem}`);
    throw new Error(`${name} is refused: ${problems.join(' ')}`);
  }
  return assemble(loaded.value.scenario, loaded.value.algorithm);
}

/**
 * Computes the hashes of every golden run, in order. `expected` holds each run's expected event
 * count, by index.
 */
export async function goldenQuarters(
  expected: readonly (number | undefined)[] = [],
): Promise<readonly NamedQuarters[]> {
  const all: NamedQuarters[] = [];
  for (const [place, one] of GOLDEN.entries()) {
    const spec = await goldenSpec(one);
    all.push({ name: one.name, ...quartersOf(spec, expected[place]) });
  }
  return all;
}

/**
 * Records every event of a golden run, to locate the first divergence. Rejects if the name is
 * unknown.
 */
export async function goldenRecord(name: string): Promise<RunRecord> {
  const one = GOLDEN.find((golden) => golden.name === name);
  if (one === undefined) throw new Error(`There is no golden scenario ${name}`);
  return recordRun(await goldenSpec(one));
}
