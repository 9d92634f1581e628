/** Loads what a counterexample search needs for a scenario. */
import type { Algorithm } from '../../engine/protocol';
import { loadProperties } from '../../properties/registry';
import { loadAlgorithmWithWorkload, loadScenarioAlgorithm } from '../../scenario/loadWorkload';
import type { Scenario } from '../../scenario/types';
import type { SearchTarget } from './types';

/** `scenario` must be valid. Its algorithm is loaded unless the caller already has it. */
export async function loadSearchTarget(
  scenario: Scenario,
  loaded?: Algorithm,
): Promise<SearchTarget> {
  const kind = scenario.workload?.kind;
  const algorithm = loaded ?? (await loadScenarioAlgorithm(scenario));
  const target = { scenario, algorithm, properties: await loadProperties(algorithm) };
  if (algorithm.bug === undefined) return target;
  const correct = await loadAlgorithmWithWorkload(algorithm.id, kind);
  if (correct === null) throw new Error(`Unknown algorithm '${algorithm.id}'`);
  return { ...target, bug: { property: algorithm.bug.property, correct } };
}
