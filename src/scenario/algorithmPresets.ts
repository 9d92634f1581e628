/**
 * Loads each algorithm's preset scenarios and their texts. Presets are in a separate module in the
 * algorithm's folder because only the scenario library needs them.
 */
import { findInFolder } from '../lib/findInFolder';
import type { Algorithm, Preset } from '../engine/protocol';
import { createDefaultScenarios } from './defaultScenarios';

type Texts = { readonly [key: string]: string };

interface PresetModule {
  readonly scenarios: readonly Preset[];
  /** Preset titles and descriptions that are not among the algorithm's own texts. */
  readonly scenarioTexts?: Texts;
}

const files = import.meta.glob<PresetModule>('../algorithms/*/scenarios.ts', { eager: true });

export const hasOwnScenarios = (id: string): boolean => findInFolder(files, id) !== undefined;

/** Returns the algorithm's own built-in scenarios, or the default ones if it defines none. */
export function getAlgorithmPresets(algorithm: Algorithm): readonly Preset[] {
  return findInFolder(files, algorithm.id)?.scenarios ?? createDefaultScenarios(algorithm);
}

/** Returns the algorithm's texts merged with the texts of its presets. */
export function getTextsWithPresets({
  id,
  presentation,
}: Pick<Algorithm, 'id' | 'presentation'>): Texts {
  return { ...presentation.texts.en, ...findInFolder(files, id)?.scenarioTexts };
}
