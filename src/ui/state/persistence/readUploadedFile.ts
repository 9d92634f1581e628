/** Reads files that the user opens. */
import { decodeTextFile } from '../../../scenario/parsing/decodeTextFile';
import { MAX_SCENARIO_FILE_BYTES } from '../../../scenario/limits';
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
