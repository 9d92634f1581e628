/**
 * Collects all algorithm and engine mutants, and formats the table of how often fuzzing detects
 * each.
 */
import { findInFolder } from '../../lib/findInFolder';
import { registry } from '../../algorithms/registry';
import { engineMutants } from './engine';
import type { Hunted } from './hunt';
import type { Mutant } from '../../fuzz/mutation/types';

/** The exports of an algorithm's mutants module. */
interface Mutants {
  readonly mutants: readonly Mutant[];
  /** Fuzzing must detect each of these mutants within this many seeds. */
  readonly seeds?: number;
}

const files = import.meta.glob<Mutants>('../../{algorithms,workloads}/*/fuzz/mutants.ts', {
  eager: true,
});

const fileOf = (id: string): Mutants | undefined => findInFolder(files, id);

export const collection: readonly Mutant[] = [
  ...registry.flatMap(({ id }) => fileOf(id)?.mutants ?? []),
  ...engineMutants,
];

const SEEDS = 200;

/** Returns the number of seeds within which fuzzing must detect the mutant. */
export function seedsFor({ of }: Mutant): number {
  return fileOf(of)?.seeds ?? SEEDS;
}

export const TABLE_HEAD = [
  '<!-- prettier-ignore -->',
  '| breaks | mutant | the mistake | must be noticed by | first found | found in |',
  '| --- | --- | --- | --- | --- | --- |',
].join('\n');

/** Formats the table columns that do not depend on search results. */
export function labelOf({ of, id, breaks, noticedBy }: Mutant): string {
  return `| ${of} | ${id} | ${breaks} | ${noticedBy.join(', ')} |`;
}

/** Formats a mutant's search result as a Markdown table row. */
export function rowOf({ mutant, tried, found, firstSeed, firstBy, by }: Hunted): string {
  const first = firstSeed === null ? 'never' : `seed ${firstSeed}, ${firstBy.join(', ')}`;
  const counts = by.map(({ id, seeds }) => `${id} ${seeds}`).join(', ');
  return `${labelOf(mutant)} ${first} | ${found} of ${tried}${counts && ` (${counts})`} |`;
}
