/**
 * The examples of each algorithm, with their words. They stand in `presets.ts` of its folder, because only the library
 * needs them.
 */
import { findInFolder } from '../lib/findInFolder';
import type { Algorithm, Preset } from '../engine/protocol';
import { createDefaultScenarios } from './defaultScenarios';

type Texts = { readonly [key: string]: string };

interface Found {
  readonly presets: readonly Preset[];
  /** Titles and what to watch, where they are not among the algorithm's own words. */
  readonly presetTexts?: Texts;
}

const files = import.meta.glob<Found>('../algorithms/*/scenarios.ts', { eager: true });

export const hasOwnScenarios = (id: string): boolean => findInFolder(files, id) !== undefined;

/** The scenarios in an algorithm's `scenarios.ts`, or the default ones if it has no such file. */
export function examplesOf(algorithm: Algorithm): readonly Preset[] {
  return findInFolder(files, algorithm.id)?.presets ?? createDefaultScenarios(algorithm);
}

/** The words of an algorithm with those of its examples. */
export function wordsWithExamples({ id, face }: Pick<Algorithm, 'id' | 'face'>): Texts {
  return { ...face.texts.en, ...findInFolder(files, id)?.presetTexts };
}
