/** Finds the title of an exercise and, for a Textbook scenario, the work that it comes from. */
import type { Algorithm, Citation } from '../engine/protocol';
import { getNamedVariant, listExerciseAlgorithms } from '../scenario/exercise/definitions';
import { findEquivalentLibraryEntry } from '../scenario/scenarioLibrary';
import type { Scenario } from '../scenario/types';

export interface ExerciseSource {
  /** The algorithm's display name, with its variant if it has several. */
  readonly algorithmName: string;
  readonly title: string;
  readonly citation: Citation | null;
}

export async function findExerciseSource(
  scenario: Scenario,
  { id, presentation }: Algorithm,
): Promise<ExerciseSource> {
  const { name = id, variants = [] } = listExerciseAlgorithms().find((one) => one.id === id) ?? {};
  const variant = presentation.texts.en[`variant.${getNamedVariant(scenario) ?? variants[0]}`];
  const label = variant?.replace(/ \((.*)\)$/, ', $1');
  const algorithmName = label === undefined ? name : `${name} (${label})`;
  const entry = await findEquivalentLibraryEntry(scenario);
  return {
    algorithmName,
    title: scenario.name ?? entry?.title ?? `${name} election`,
    citation: entry?.citation ?? null,
  };
}
