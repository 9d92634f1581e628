/**
 * Runs one of a workload's built-in scenarios to its end with all properties checked, and returns
 * the summary.
 */
import type { ScenarioPreset } from '../../engine/protocol';
import { loadProperties } from '../../properties/registry';
import { loadScenarioDocument } from '../../scenario/loadScenario';
import { runToEnd } from '../../session/runToEnd';
import { buildRunSummary } from '../../session/runSummary';
import type { Summary } from '../../session/runSummary';

export async function runPresetAndSummarize(
  presets: readonly ScenarioPreset[],
  id: string,
): Promise<Summary> {
  const preset = presets.find((one) => one.id === id);
  return runScenarioAndSummarize(preset?.scenario);
}

/** Runs a scenario document to its end and returns the summary. */
export async function runScenarioAndSummarize(document: unknown): Promise<Summary> {
  const loaded = await loadScenarioDocument(document, 'link');
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const { scenario, algorithm } = loaded.value;
  await loadProperties(algorithm.id, algorithm.workload?.id);
  return buildRunSummary(runToEnd(scenario, algorithm));
}
