/** All mutants there are, and the table that says in how many seeds the swarm found each. */
import { findInFolder } from '../../lib/findInFolder';
import { registry } from '../../algorithms/registry';
import { engineMutants } from './engine';
import type { Hunted } from './hunt';
import type { Mutant } from '../../fuzz/mutation/types';

/** What the file of an algorithm gives. */
interface Mutants {
  readonly mutants: readonly Mutant[];
  /** In how many seeds the swarm has to find each. */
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

/** How many seeds the swarm has to find a mutant. */
const SEEDS = 200;

/** How many seeds the swarm has to find this one. */
export function seedsFor({ of }: Mutant): number {
  return fileOf(of)?.seeds ?? SEEDS;
}

export const TABLE_HEAD = [
  '<!-- prettier-ignore -->',
  '| breaks | mutant | the mistake | must be noticed by | first found | found in |',
  '| --- | --- | --- | --- | --- | --- |',
].join('\n');

/** The columns of a row that need no hunt. */
export function labelOf({ of, id, breaks, noticedBy }: Mutant): string {
  return `| ${of} | ${id} | ${breaks} | ${noticedBy.join(', ')} |`;
}

/** The row of a mutant, as Markdown. */
export function rowOf({ mutant, tried, found, firstSeed, firstBy, by }: Hunted): string {
  const first = firstSeed === null ? 'never' : `seed ${firstSeed}, ${firstBy.join(', ')}`;
  const counts = by.map(({ id, seeds }) => `${id} ${seeds}`).join(', ');
  return `${labelOf(mutant)} ${first} | ${found} of ${tried}${counts && ` (${counts})`} |`;
}
