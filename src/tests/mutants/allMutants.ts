/**
 * Collects all algorithm and engine mutants, and formats the table of how often fuzzing detects
 * each.
 */
import { findModuleByFolderId } from '../../lib/findGlobbedModule';
import { algorithmRegistry } from '../../algorithms/registry';
import { engineMutants } from './engineMutants';
import type { MutantDetectionResult } from './fuzzMutant';
import type { Mutant } from '../../fuzz/mutation/types';

/** The exports of an algorithm's mutants module. */
interface MutantModule {
  readonly mutants: readonly Mutant[];
  /** Fuzzing must detect each of these mutants within this many seeds. */
  readonly seeds?: number;
}

const files = import.meta.glob<MutantModule>('../../{algorithms,workloads}/*/tests/mutants.ts', {
  eager: true,
});

const getMutantModule = (id: string): MutantModule | undefined => findModuleByFolderId(files, id);

export const ALL_MUTANTS: readonly Mutant[] = [
  ...algorithmRegistry.flatMap(({ id }) => getMutantModule(id)?.mutants ?? []),
  ...engineMutants,
];

const DEFAULT_SEED_BUDGET = 200;

/** Returns the number of seeds within which fuzzing must detect the mutant. */
export function getMutantSeedBudget({ of }: Mutant): number {
  return getMutantModule(of)?.seeds ?? DEFAULT_SEED_BUDGET;
}

export const MUTANT_TABLE_HEADER = [
  '<!-- prettier-ignore -->',
  '| breaks | mutant | the mistake | must be noticed by | first found | found in |',
  '| --- | --- | --- | --- | --- | --- |',
].join('\n');

/** Formats the start of a mutant's table row: the columns that do not depend on fuzzing results. */
export function formatMutantDescriptionCells({ of, id, breaks, detectedBy }: Mutant): string {
  return `| ${of} | ${id} | ${breaks} | ${detectedBy.join(', ')} |`;
}

/** Formats a mutant's search result as a Markdown table row. */
export function formatMutantTableRow({
  mutant,
  tried,
  found,
  firstSeed,
  firstBy,
  by,
}: MutantDetectionResult): string {
  const first = firstSeed === null ? 'never' : `seed ${firstSeed}, ${firstBy.join(', ')}`;
  const counts = by.map(({ id, seeds }) => `${id} ${seeds}`).join(', ');
  return `${formatMutantDescriptionCells(mutant)} ${first} | ${found} of ${tried}${counts && ` (${counts})`} |`;
}
