/**
 * Loads each algorithm's preset scenarios and their texts. Presets are in a separate module in the
 * algorithm's folder because only the scenario library needs them.
 */
import { findInFolder } from '../lib/findInFolder';
import type { Algorithm, Preset } from '../engine/protocol';
import { createDefaultScenarios } from './defaultScenarios';

type Texts = { readonly [key: string]: string };

interface Found {
  readonly presets: readonly Preset[];
  /** Preset titles and descriptions that are not among the algorithm's own texts. */
  readonly presetTexts?: Texts;
}

const files = import.meta.glob<Found>('../algorithms/*/scenarios.ts', { eager: true });

export const hasOwnScenarios = (id: string): boolean => findInFolder(files, id) !== undefined;

/** The scenarios in an algorithm's `scenarios.ts`, or the default ones if it has no such file. */
export function examplesOf(algorithm: Algorithm): readonly Preset[] {
  return findInFolder(files, algorithm.id)?.presets ?? createDefaultScenarios(algorithm);
}

/** Returns the algorithm's texts merged with the texts of its presets. */
export function wordsWithExamples({ id, face }: Pick<Algorithm, 'id' | 'face'>): Texts {
  return { ...face.texts.en, ...findInFolder(files, id)?.presetTexts };
}
