/** Tells what a file is meant to be, even if it is invalid, so that the right reader reports its errors. */
import { isJsonObject } from '../copyAsPlainJson';
import { findFirstJsonTokenOffset } from './jsonParser';
import { parseJsonFile, stripTextAroundJson } from './parseJsonText';

/** True if the text starts with a JSON object, other than the output of `sim link`. */
export function looksLikeJsonObject(text: string): boolean {
  const document = stripTextAroundJson(text);
  return /^\{(?!\s*"link")/.test(document.slice(findFirstJsonTokenOffset(document)));
}

function hasKey(text: string, key: string): boolean {
  const document = parseJsonFile(text);
  return document.ok && isJsonObject(document.value) && Object.hasOwn(document.value, key);
}

export const looksLikeLessonDocument = (text: string): boolean => hasKey(text, 'scenes');

/** The key that only an assignment has. */
export const ASSIGNMENT_KEY = 'starter';

export const looksLikeAssignment = (text: string): boolean => hasKey(text, ASSIGNMENT_KEY);
