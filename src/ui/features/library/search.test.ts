/**
 * Tests that library search finds scenarios by their description and ranks the closest match first.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { algorithmRegistry } from '../../../algorithms/registry';
import {
  getAlgorithmLibraryEntries,
  loadWorkloadCatalogs,
} from '../../../scenario/scenarioLibrary';
import { libraryTexts } from '../../../i18n/en/library';
import { toSearchableScenario } from './libraryItems';
import { createLibrarySearch } from './search';

let getTopResult: (query: string) => string;

beforeAll(async () => {
  const shelves = await Promise.all(
    algorithmRegistry.map(async ({ id, name, load }) => {
      const { algorithm } = await load();
      return { id, name, entries: getAlgorithmLibraryEntries(algorithm) };
    }),
  );
  const workloads = (await loadWorkloadCatalogs()).map((shelf) => ({ ...shelf, id: shelf.kind }));
  const all = [...shelves, ...workloads].flatMap(({ id, name, entries }) =>
    entries.map((entry) => ({ ...entry, shelf: { id, name } })),
  );
  const find = createLibrarySearch(all, (one) =>
    toSearchableScenario(one, libraryTexts[`library.also.${one.question}`]),
  );
  getTopResult = (query) => find(query)[0]?.id ?? 'nothing';
});

describe('library search', () => {
  it('finds a partition by synonyms, even if no scenario matches every word', () => {
    expect(getTopResult('raft network split')).toMatch(/^raft\//);
    expect(getTopResult('raft network split')).not.toBe('raft/split-vote');
  });

  it('finds a Bully scenario for "two leaders bully"', () => {
    expect(getTopResult('two leaders bully')).toMatch(/^bully\//);
  });

  it('ranks the scenario where fencing works above the one where it fails', () => {
    expect(getTopResult('fence')).toBe('payments/fenced-bank');
  });

  it("ranks an algorithm's or workload's own scenarios above ones that mention it", () => {
    expect(getTopResult('bully')).toMatch(/^bully\//);
    expect(getTopResult('ring election')).toMatch(/^ring\//);
    expect(getTopResult('kubernetes cut')).toMatch(/^kubernetes\//);
    expect(getTopResult('double payment')).toMatch(/^payments\//);
  });

  it('finds nothing for an unknown word', () => {
    expect(getTopResult('zzzzz')).toBe('nothing');
  });
});
