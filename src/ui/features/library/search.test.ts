/** Shows that the library finds a scenario by what happens in it, and puts first what fits most of the words. */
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

describe('the library finds', () => {
  it('a cut network by other words for it, though no scenario has them all', () => {
    expect(first('raft network split')).toMatch(/^raft\//);
    expect(first('raft network split')).not.toBe('raft/split-vote');
  });

  it('two leaders before one', () => {
    expect(first('two leaders bully')).toMatch(/^bully\//);
  });

  it('the fence that keeps its promise before the one that does not', () => {
    expect(first('fence')).toBe('payments/fenced-bank');
  });

  it('an algorithm or a use by its name, before others that speak of it', () => {
    expect(first('bully')).toMatch(/^bully\//);
    expect(first('ring election')).toMatch(/^ring\//);
    expect(first('kubernetes cut')).toMatch(/^kubernetes\//);
    expect(first('double payment')).toMatch(/^payments\//);
  });

  it('nothing by words that are nowhere', () => {
    expect(first('zzzzz')).toBe('nothing');
  });
});
