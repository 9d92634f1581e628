/**
 * Migrates old documents after a schema change (`v`) or a change in an algorithm's behavior or
 * defaults (its version in `made`). Migrations are forward-only and idempotent, and never mutate
 * their input.
 */
import type { Json } from '../../engine/protocol';
import type { Result } from '../types';
import { migrateFormatV1ToV2 } from './migrateFormatV1';
import type { JsonObject } from '../copyAsPlainJson';
import { isJsonObject } from '../copyAsPlainJson';
import { formatValueForErrorMessage, failWithProblem } from '../validation/validationProblems';

/** The current scenario format version. */
export const SCHEMA_VERSION = 2;

/** Migrates from schema version `from` to the next. `migrateSchemaVersion` increments `v` itself. */
export interface SchemaMigration {
  readonly from: number;
  readonly change: (document: JsonObject) => JsonObject;
}

/** All schema migrations, oldest first, with no gaps. */
const SCHEMA_MIGRATIONS: readonly SchemaMigration[] = [{ from: 1, change: migrateFormatV1ToV2 }];

/**
 * Migrates a document to the current schema. Rejects a missing or invalid `v`, and advises updating
 * the app for a newer one. The optional arguments are for tests.
 */
export function migrateSchemaVersion(
  document: JsonObject,
  migrations: readonly SchemaMigration[] = SCHEMA_MIGRATIONS,
  current: number = SCHEMA_VERSION,
): Result<JsonObject> {
  const version = document['v'];
  if (version === undefined) {
    return failWithProblem('v', 'The format version is missing.', `Add "v": ${current}.`);
  }
  if (typeof version !== 'number' || !Number.isInteger(version) || version < 1) {
    return failWithProblem(
      'v',
      `${formatValueForErrorMessage(version)} is not a valid format version.`,
      `Use "v": ${current}.`,
    );
  }
  if (version > current) {
    return failWithProblem(
      'v',
      `This scenario was saved by a newer version of Conclave (format version ${version}; the latest supported is ${current}).`,
      'Reload the page to update Conclave, then open the scenario again.',
    );
  }
  let migrated = document;
  for (let from = version; from < current; from++) {
    const step = migrations.find((migration) => migration.from === from);
    if (step === undefined)
      return failWithProblem(
        'v',
        `Format version ${from} is not supported.`,
        'Recreate the scenario.',
      );
    migrated = { ...step.change(migrated), v: from + 1 };
  }
  return { ok: true, value: migrated };
}

/**
 * Migrates from algorithm version `from` to the next, usually by writing the old default
 * explicitly.
 */
export interface AlgorithmMigration {
  readonly algorithm: string;
  readonly from: number;
  readonly change: (document: JsonObject) => JsonObject;
}

/**
 * Migrations for behavior changes that a scenario can undo by setting the old value. Oldest first.
 */
const ALGORITHM_MIGRATIONS: readonly AlgorithmMigration[] = [];

/**
 * Rewrites a document so that it runs as it did with `savedVersion` of its algorithm. If no
 * migration applies, or that version is newer than the current one, the document is returned
 * unchanged. It still runs, and the link's trace hash shows whether the run was reproduced.
 */
export function migrateAlgorithmVersion(
  document: JsonObject,
  savedVersion: number,
  current: number,
  migrations: readonly AlgorithmMigration[] = ALGORITHM_MIGRATIONS,
): JsonObject {
  const id = document['algorithm'];
  let migrated = document;
  for (let from = savedVersion; from < current; from++) {
    for (const migration of migrations) {
      if (migration.algorithm === id && migration.from === from) {
        migrated = migration.change(migrated);
      }
    }
  }
  return migrated;
}

/** Helper for migrations: sets a parameter unless the document already specifies it. */
export function withDefaultParam(document: JsonObject, name: string, value: Json): JsonObject {
  const params = isJsonObject(document['params']) ? document['params'] : {};
  if (Object.hasOwn(params, name)) return document;
  return { ...document, params: { ...params, [name]: value } };
}
