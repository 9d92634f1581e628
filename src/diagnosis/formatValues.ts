/** Formats a program's values and the run's times for one line of text. */
import type { AnyMessage, Micros } from '../engine/protocol';
import { formatProgramValue, readTaggedValue } from '../lib/programs/programValues';

const MAX_VALUE_LENGTH = 80;

/** Makes control characters visible, so that a program cannot move the cursor or reorder a report's text. */
export const escapeInvisible = (text: string): string =>
  text.replaceAll(
    /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu,
    (character) => `\\u${(character.codePointAt(0) ?? 0).toString(16).padStart(4, '0')}`,
  );

export const shorten = (text: string, length = MAX_VALUE_LENGTH): string =>
  text.length <= length ? text : `${text.slice(0, length - 1).replace(/\p{Cs}$/u, '')}…`;

export const formatName = (name: string): string =>
  shorten(/^[\w$]+$/.test(name) ? name : escapeInvisible(JSON.stringify(name)));

function formatWhole(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatWhole).join(', ')}]`;
  if (typeof value === 'number') return String(Number(value.toFixed(3)) || value);
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'undefined';
  if (readTaggedValue(value) !== null) return formatProgramValue(value);
  const entries = Object.entries(value);
  return `{${entries.map(([name, one]) => `${formatName(name)}: ${formatWhole(one)}`).join(', ')}}`;
}

export const formatValue = (value: unknown): string => shorten(escapeInvisible(formatWhole(value)));

/** Returns, for example, `Vote {term: 1, granted: true}`. */
export function formatMessage({ type, ...fields }: AnyMessage): string {
  if ('body' in fields) return `${type} (${formatValue(fields['body'])})`;
  return Object.keys(fields).length === 0 ? type : `${type} ${formatValue(fields)}`;
}

export const formatTime = (us: Micros): string =>
  `${us < 1000 ? us / 1000 : Math.round(us / 100) / 10} ms`;
