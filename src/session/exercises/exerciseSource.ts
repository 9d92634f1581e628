/** Finds the title of an exercise and, for a Textbook scenario, the work that it comes from. */
import type { Algorithm, Citation } from '../../engine/protocol';
import { getEntryOf } from '../../scenario/library/algorithmEntries';
import { getNamedVariant, listExerciseAlgorithms } from '../../scenario/exercise/definitions';
import { findEquivalentLibraryEntry } from '../../scenario/library/scenarioLibrary';
import type { Scenario } from '../../scenario/types';
import { formatDefaultQuestion } from './exerciseTime';

export interface ExerciseSource {
  /** The algorithm's display name, with its variant if it has several. */
  readonly algorithmName: string;
  readonly title: string;
  readonly citation: Citation | null;
  /** The question that ends a Textbook scenario's description, or else the default one. */
  readonly prompt: string;
}

/** Returns the algorithm's display name, with its variant if it has several. */
export function formatAlgorithmName(scenario: Scenario, algorithm: Algorithm): string {
  const { id, presentation } = algorithm;
  const name = getEntryOf(scenario).name;
  const { variants = [] } = listExerciseAlgorithms().find((one) => one.id === id) ?? {};
  const variant = presentation.texts.en[`variant.${getNamedVariant(scenario) ?? variants[0]}`];
  const label = variant?.replace(/ \((.*)\)$/, ', $1');
  return label === undefined ? name : `${name} (${label})`;
}

export async function findExerciseSource(
  scenario: Scenario,
  algorithm: Algorithm,
): Promise<ExerciseSource> {
  const { name } = getEntryOf(scenario);
  const entry = await findEquivalentLibraryEntry(scenario);
  return {
    algorithmName: formatAlgorithmName(scenario, algorithm),
    title:
      scenario.name ??
      entry?.title ??
      (/ (election|voting)$/i.test(name) ? name : `${name} election`),
    citation: entry?.citation ?? null,
    prompt: entry?.watch.match(/[^.?]+\?$/)?.[0].trim() ?? formatDefaultQuestion(scenario),
  };
}
