/**
 * The examples of each algorithm, with their words. They stand in `presets.ts` of its folder, because only the library
 * needs them.
 */
import { findInFolder } from '../lib/findInFolder';
import type { Algorithm, Preset } from '../engine/protocol';

type Texts = { readonly [key: string]: string };

interface Found {
  readonly presets: readonly Preset[];
  /** Titles and what to watch, where they are not among the algorithm's own words. */
  readonly presetTexts?: Texts;
}

const files = import.meta.glob<Found>('../algorithms/*/scenarios.ts', { eager: true });

/** The examples of an algorithm in the order of its folder; at least four, one for each of how it goes. */
export function examplesOf({ id }: Pick<Algorithm, 'id'>): readonly Preset[] {
  return findInFolder(files, id)?.presets ?? [];
}

/** The words of an algorithm with those of its examples. */
export function wordsWithExamples({ id, face }: Pick<Algorithm, 'id' | 'face'>): Texts {
  return { ...face.texts.en, ...findInFolder(files, id)?.presetTexts };
}
