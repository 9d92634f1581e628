/** Migrates documents of an older format version (`v`). Migrations never mutate their input. */
import type { Result } from '../types';
import { migrateFormatV1ToV2 } from './migrateFormatV1';
import type { JsonObject } from '../copyAsPlainJson';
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
