/** Formats state and message values as short text. */
import type { Json } from '../../../../engine/protocol';
import type { ProgramLanguage } from '../../../../lib/programs/programLanguage';
import { formatProgramValue, readTaggedValue } from '../../../../lib/programs/programValues';

/** Longer values are truncated with an ellipsis. */
const MAX_LENGTH = 400;
/** If any item is at least this long, each item of the list gets its own line. */
const MULTILINE_ITEM_LENGTH = 12;

/** Shown for null, and for a variable that a state does not have. */
export const NO_VALUE_TEXT = '–';

/**
 * Formats a state value as short text, such as `n1 1, n2 4`. Null becomes a dash, and only nested
 * arrays and objects keep their brackets. A Python program's values are written as in Python.
 */
export function formatStateValue(value: unknown, language?: ProgramLanguage): string {
  const text =
    language === 'python' && value !== undefined
      ? formatProgramValue(value, language)
      : formatTopLevel(value as Json);
  return text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH - 1)}…` : text;
}

function formatTopLevel(value: Json | undefined): string {
  if (value === null || typeof value !== 'object' || readTaggedValue(value) !== null)
    return formatNested(value);
  const items = formatItems(value);
  if (items.length === 0) return 'empty';
  const isLong = Array.isArray(value) && items.some((item) => item.length >= MULTILINE_ITEM_LENGTH);
  return items.join(isLong ? '\n' : ', ');
}

function formatItems(value: object): readonly string[] {
  if (Array.isArray(value)) return value.map((item) => formatNested(item as Json));
  return Object.entries(value).map(([name, inner]) => `${name} ${formatNested(inner as Json)}`);
}

function formatNested(value: Json | undefined): string {
  if (value === null || value === undefined) return NO_VALUE_TEXT;
  if (typeof value === 'boolean') return value ? 'true' : 'false';
  if (typeof value !== 'object') return String(value);
  if (readTaggedValue(value) !== null) return formatProgramValue(value);
  const items = formatItems(value).join(', ');
  return Array.isArray(value) ? `[${items}]` : `{${items}}`;
}
