/** Files that are opened: their text, and whether a lesson stands in it. */
import { textIn } from '../../../scenario/bytes';
import { parseFile } from '../../../scenario/document';
import { FILE_BYTES_MAX } from '../../../scenario/limits';
import { isJsonObject } from '../../../scenario/plain';
import type { Result } from '../../../scenario/types';

/** The text of a file. Of one that is too large so much is read that its size is refused. */
export async function textOfFile(file: Blob): Promise<Result<string>> {
  if (file.size > FILE_BYTES_MAX) return { ok: true, value: ' '.repeat(FILE_BYTES_MAX + 1) };
  return textIn(new Uint8Array(await file.arrayBuffer()));
}

/** True if somebody meant it as a lesson: whatever is wrong with it is told as of one. */
export function isLessonText(text: string): boolean {
  const document = parseFile(text);
  return document.ok && isJsonObject(document.value) && Object.hasOwn(document.value, 'scenes');
}
