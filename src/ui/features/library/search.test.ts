/**
 * Tests that library search finds scenarios by their description and ranks the closest match first.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { registry } from '../../../algorithms/registry';
import { libraryOf, workloadShelves } from '../../../scenario/library';
import { libraryTexts } from '../../../i18n/en/library';
import { findable } from './offers';
import { librarySearch } from './search';

let first: (typed: string) => string;

beforeAll(async () => {
  const shelves = await Promise.all(
    registry.map(async ({ id, name, load }) => {
      const { algorithm } = await load();
      return { id, name, entries: libraryOf(algorithm) };
    }),
  );
  const above = (await workloadShelves()).map((shelf) => ({ ...shelf, id: shelf.kind }));
  const all = [...shelves, ...above].flatMap(({ id, name, entries }) =>
    entries.map((entry) => ({ ...entry, shelf: { id, name } })),
  );
  const find = librarySearch(all, (one) =>
    findable(one, libraryTexts[`library.also.${one.question}`]),
  );
  first = (typed) => find(typed)[0]?.id ?? 'nothing';
});

describe("library search", () => {
  it("finds a partition by synonyms, even if no scenario matches every word", () => {
    expect(first('raft network split')).toMatch(/^raft\//);
    expect(first('raft network split')).not.toBe('raft/split-vote');
  });

  it("finds a Bully scenario for \"two leaders bully\"", () => {
    expect(first('two leaders bully')).toMatch(/^bully\//);
  });

  it("ranks the scenario where fencing works above the one where it fails", () => {
    expect(first('fence')).toBe('payments/fenced-bank');
  });

  it("ranks an algorithm's or workload's own scenarios above ones that mention it", () => {
    expect(first('bully')).toMatch(/^bully\//);
    expect(first('ring election')).toMatch(/^ring\//);
    expect(first('kubernetes cut')).toMatch(/^kubernetes\//);
    expect(first('double payment')).toMatch(/^payments\//);
  });

  it("finds nothing for an unknown word", () => {
    expect(first('zzzzz')).toBe('nothing');
  });
});
