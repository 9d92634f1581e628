/** Reads files that the user opens, and detects whether they contain a lesson. */
import { textIn } from '../../../scenario/bytes';
import { parseFile } from '../../../scenario/document';
import { FILE_BYTES_MAX } from '../../../scenario/limits';
import { isJsonObject } from '../../../scenario/plain';
import type { Result } from '../../../scenario/types';

/** An oversized file is not read. It yields placeholder text that fails the later size check. */
export async function textOfFile(file: Blob): Promise<Result<string>> {
  if (file.size > FILE_BYTES_MAX) return { ok: true, value: ' '.repeat(FILE_BYTES_MAX + 1) };
  return textIn(new Uint8Array(await file.arrayBuffer()));
}

/**
 * True if the text is meant to be a lesson, even an invalid one, so that its errors are reported as
 * lesson errors.
 */
export function isLessonText(text: string): boolean {
  const document = parseFile(text);
  return document.ok && isJsonObject(document.value) && Object.hasOwn(document.value, 'scenes');
}
