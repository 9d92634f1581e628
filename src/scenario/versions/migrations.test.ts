/** Tests which format versions are migrated, kept or rejected. */
import { describe, expect, it } from 'vitest';
import type { JsonObject } from '../copyAsPlainJson';
import { migrateSchemaVersion } from './migrations';

function deepFreeze(document: JsonObject): JsonObject {
  for (const value of Object.values(document)) {
    if (typeof value === 'object' && value !== null) deepFreeze(value as JsonObject);
  }
  return Object.freeze(document);
}

function migrateOrThrow(document: JsonObject): JsonObject {
  const result = migrateSchemaVersion(document);
  if (!result.ok) throw new Error(result.problems[0]?.problem);
  return result.value;
}

describe('schema migrations', () => {
  it('raise the version without mutating the document', () => {
    expect(
      migrateOrThrow(deepFreeze({ v: 1, algorithm: 'raft', nodes: 5, params: {} })),
    ).toMatchObject({ v: 2, nodes: 5 });
  });

  it('leave a current document unchanged', () => {
    const once = migrateOrThrow(deepFreeze({ v: 1, algorithm: 'raft', nodes: 5 }));
    expect(migrateOrThrow(deepFreeze(once))).toBe(once);
  });

  it('reject a newer version with a hint, and reject invalid versions', () => {
    expect(migrateSchemaVersion({ v: 3 })).toMatchObject({
      ok: false,
      problems: [{ path: 'v', hint: expect.stringContaining('Reload the page') as string }],
    });
    for (const v of [0, -1, 1.5, '1', null, true]) {
      expect(migrateSchemaVersion({ v }).ok).toBe(false);
    }
    expect(migrateSchemaVersion({})).toMatchObject({
      problems: [{ hint: 'Add "v": 2.' }],
    });
  });
});
