/** Reads files that the user opens, and detects whether they contain a lesson. */
import { decodeTextFile } from '../../../scenario/decodeTextFile';
import { parseJsonFile } from '../../../scenario/parseJsonText';
import { MAX_SCENARIO_FILE_BYTES } from '../../../scenario/limits';
import { isJsonObject } from '../../../scenario/copyAsPlainJson';
import type { Result } from '../../../scenario/types';

/**
 * Reads a file that the user opened. An oversized file is not read: placeholder text is returned
 * that fails the later size check.
 */
export async function readUploadedFile(
  file: Blob,
  decode = decodeTextFile,
): Promise<Result<string>> {
  if (file.size > MAX_SCENARIO_FILE_BYTES)
    return { ok: true, value: ' '.repeat(MAX_SCENARIO_FILE_BYTES + 1) };
  return decode(new Uint8Array(await file.arrayBuffer()));
}

/**
 * True if the text is meant to be a lesson, even an invalid one, so that its errors are reported as
 * lesson errors.
 */
export function looksLikeLessonDocument(text: string): boolean {
  const document = parseJsonFile(text);
  return document.ok && isJsonObject(document.value) && Object.hasOwn(document.value, 'scenes');
}

export function looksLikeAssignment(text: string): boolean {
  const document = parseJsonFile(text);
  return document.ok && isJsonObject(document.value) && Object.hasOwn(document.value, 'starter');
}
