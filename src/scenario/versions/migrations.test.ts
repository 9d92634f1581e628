/**
 * Tests the migration mechanism with fake migrations: they run forward in order, never mutate their
 * input and are idempotent.
 */
import { describe, expect, it } from 'vitest';
import type { JsonObject } from '../copyAsPlainJson';
import type { AlgorithmMigration, SchemaMigration } from './migrations';
import { migrateAlgorithmVersion, migrateSchemaVersion, withDefaultParam } from './migrations';

function deepFreeze(document: JsonObject): JsonObject {
  for (const value of Object.values(document)) {
    if (typeof value === 'object' && value !== null) deepFreeze(value as JsonObject);
  }
  return Object.freeze(document);
}

/** Version 2 renames a key, and version 3 wraps a value in a list. */
const CHAIN: readonly SchemaMigration[] = [
  {
    from: 1,
    change: ({ title = 'none', ...rest }) => ({ ...rest, name: title }),
  },
  { from: 2, change: (document) => ({ ...document, nodes: [document['nodes'] ?? null] }) },
];

function migrateOrThrow(document: JsonObject): JsonObject {
  const result = migrateSchemaVersion(document, CHAIN, 3);
  if (!result.ok) throw new Error(result.problems[0]?.problem);
  return result.value;
}

describe('schema migrations', () => {
  it('apply every step up to the current version', () => {
    expect(migrateOrThrow(deepFreeze({ v: 1, title: 'a', nodes: 5 }))).toEqual({
      v: 3,
      name: 'a',
      nodes: [5],
    });
    expect(migrateOrThrow(deepFreeze({ v: 2, name: 'b', nodes: 5 }))).toEqual({
      v: 3,
      name: 'b',
      nodes: [5],
    });
  });

  it('leave a current document unchanged', () => {
    const once = migrateOrThrow(deepFreeze({ v: 1, title: 'a', nodes: 5 }));
    expect(migrateOrThrow(deepFreeze(once))).toBe(once);
  });

  it('reject a newer version with a hint, and reject invalid versions', () => {
    expect(migrateSchemaVersion({ v: 4 }, CHAIN, 3)).toMatchObject({
      ok: false,
      problems: [{ path: 'v', hint: expect.stringContaining('Reload the page') as string }],
    });
    for (const v of [0, -1, 1.5, '1', null, true]) {
      expect(migrateSchemaVersion({ v }, CHAIN, 3).ok).toBe(false);
    }
    expect(migrateSchemaVersion({}, CHAIN, 3)).toMatchObject({
      problems: [{ hint: 'Add "v": 3.' }],
    });
  });

  it('fail if a migration step is missing', () => {
    expect(migrateSchemaVersion({ v: 1 }, CHAIN.slice(1), 3)).toMatchObject({
      problems: [{ problem: 'Format version 1 is not supported.' }],
    });
  });
});

describe('algorithm migrations', () => {
  /** Migrations for an algorithm whose default was 5, 6 and 7 in versions 1, 2 and 3. */
  const table: readonly AlgorithmMigration[] = [
    { algorithm: 'toy', from: 1, change: (document) => withDefaultParam(document, 'tries', 5) },
    { algorithm: 'toy', from: 2, change: (document) => withDefaultParam(document, 'tries', 6) },
    { algorithm: 'other', from: 1, change: () => ({}) },
  ];

  it("write the saved version's default into an older document", () => {
    const document = deepFreeze({ v: 1, algorithm: 'toy', nodes: 3 });
    expect(migrateAlgorithmVersion(document, 1, 3, table)['params']).toEqual({ tries: 5 });
    expect(migrateAlgorithmVersion(document, 2, 3, table)['params']).toEqual({ tries: 6 });
    expect(migrateAlgorithmVersion(document, 3, 3, table)).toBe(document);
  });

  it('are applied once each, oldest first', () => {
    const steps: AlgorithmMigration[] = [1, 2, 3].map((from) => ({
      algorithm: 'toy',
      from,
      change: (document) => ({ ...document, notes: `${String(document['notes'])}${from}` }),
    }));
    const document = deepFreeze({ v: 1, algorithm: 'toy', notes: '' });
    expect(migrateAlgorithmVersion(document, 1, 4, steps)['notes']).toBe('123');
    expect(migrateAlgorithmVersion(document, 2, 3, steps)['notes']).toBe('2');
  });

  it('keep explicit values', () => {
    const document = deepFreeze({ v: 1, algorithm: 'toy', params: { tries: 1, winner: 'min' } });
    expect(migrateAlgorithmVersion(document, 1, 3, table)).toEqual(document);
  });

  it('are idempotent', () => {
    const once = migrateAlgorithmVersion(deepFreeze({ v: 1, algorithm: 'toy' }), 1, 3, table);
    expect(migrateAlgorithmVersion(deepFreeze(once), 1, 3, table)).toEqual(once);
  });

  it('leave a document from a newer version unchanged', () => {
    const document = deepFreeze({ v: 1, algorithm: 'toy' });
    expect(migrateAlgorithmVersion(document, 9, 3, table)).toBe(document);
  });
});
