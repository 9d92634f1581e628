/** Finds the published measurements that an algorithm declares, to compare with a parameter sweep. */
import type { Algorithm, Json, PublishedCurve } from '../engine/protocol';
import { findModuleByFolderId } from '../lib/findGlobbedModule';
import { getParamsWithDefaults } from '../scenario/buildRunSpec';
import { omitTexts } from '../scenario/editing/scenarioKeys';
import { getAlgorithmLibraryEntries } from '../scenario/library/scenarioLibrary';
import { stringifySorted } from '../scenario/schema/canonicalKeyOrder';
import type { Scenario } from '../scenario/types';

const files = import.meta.glob<{ readonly publishedCurves: readonly PublishedCurve[] }>(
  '../algorithms/*/presentation/publishedCurves.ts',
  { eager: true },
);

/** Returns the algorithm's curves over the parameter `over`, whatever their setup. */
export function findPublishedReferenceCurves(
  { algorithm }: Scenario,
  over: string,
): readonly PublishedCurve[] {
  const curves = findModuleByFolderId(files, algorithm)?.publishedCurves ?? [];
  return curves.filter(({ param }) => param === over);
}

/** True if a sweep of the scenario repeats the curve's experiment. A sweep sets its own seeds and end. */
export function hasPublishedSetup(
  { scenarioId, param }: PublishedCurve,
  scenario: Scenario,
  algorithm: Algorithm,
): boolean {
  const published = getAlgorithmLibraryEntries(algorithm)
    .find(({ id }) => id === scenarioId)
    ?.load();
  const serialize = (one: Scenario): string =>
    stringifySorted({
      ...omitTexts(one, 'view', 'untilMs'),
      seed: null,
      params: { ...getParamsWithDefaults(one, algorithm), [param]: null },
    });
  return published?.ok === true && serialize(published.value.scenario) === serialize(scenario);
}

/** Returns the curve's value for a swept value, or null if the curve has none. */
export function getCurveValue({ points }: PublishedCurve, swept: Json): number | null {
  return points.find(({ at }) => JSON.stringify(at) === JSON.stringify(swept))?.value ?? null;
}
