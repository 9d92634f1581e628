/**
 * Tests the migration mechanism with fake migrations: they run forward in order, never mutate their
 * input and are idempotent.
 */
import { describe, expect, it } from 'vitest';
import type { JsonObject } from '../copyAsPlainJson';
import type { SchemaMigration } from './migrations';
import { migrateSchemaVersion } from './migrations';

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
