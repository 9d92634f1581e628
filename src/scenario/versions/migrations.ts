/** Migrates documents of an older format version (`v`). Migrations never mutate their input. */
import type { Result } from '../types';
import { migrateFormatV1ToV2 } from './migrateFormatV1';
import type { JsonObject } from '../copyAsPlainJson';
import { formatValueForErrorMessage, failWithProblem } from '../validation/validationProblems';

/** The current scenario format version. */
export const SCHEMA_VERSION = 2;

/**
 * Migrates a document to the current schema. Rejects a missing or invalid `v`, and advises updating
 * the app for a newer one.
 */
export function migrateSchemaVersion(document: JsonObject): Result<JsonObject> {
  const version = document['v'];
  if (version === undefined) {
    return failWithProblem('v', 'The format version is missing.', `Add "v": ${SCHEMA_VERSION}.`);
  }
  if (typeof version !== 'number' || !Number.isInteger(version) || version < 1) {
    return failWithProblem(
      'v',
      `${formatValueForErrorMessage(version)} is not a valid format version.`,
      `Use "v": ${SCHEMA_VERSION}.`,
    );
  }
  if (version > SCHEMA_VERSION) {
    return failWithProblem(
      'v',
      `This scenario was saved by a newer version of Conclave (format version ${version}; the latest supported is ${SCHEMA_VERSION}).`,
      'Reload the page to update Conclave, then open the scenario again.',
    );
  }
  return { ok: true, value: version === 1 ? { ...migrateFormatV1ToV2(document), v: 2 } : document };
}
