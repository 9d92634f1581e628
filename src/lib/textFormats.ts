/** The formats that a placeholder can declare, as in `{{waitMs, duration}}`. */
import { roundDecimal } from './roundDecimal';
import { getOwnProperty } from './collections/getOwnProperty';
import { formatNode } from './nodeNames';

/** What one simulated millisecond is called. Under textbook timing, it is a message delay or a round. */
export type TimeUnit = 'ms' | 'rounds' | 'message delays';

/** Returns `3 ms`, `3 rounds` or `1 round`. */
export function appendTimeUnit(amount: number | string, unit: TimeUnit | 'delays'): string {
  return `${amount} ${String(amount) === '1' && unit !== 'ms' ? unit.slice(0, -1) : unit}`;
}

/** Returns `7.5 ms`, `1,240 ms`, `1.5 s`, `10.6 s` or `18.9 min`. */
export function formatDuration(ms: number, unit: TimeUnit = 'ms'): string {
  if (unit !== 'ms' || ms < 1000) return appendTimeUnit(roundDecimal(ms, 3), unit);
  const tenths = roundDecimal(ms, 1);
  if (tenths < 10_000 && tenths % 100 !== 0) return `${String(tenths).replace(/^\d/, '$&,')} ms`;
  return ms < 300_000 ? `${roundDecimal(ms / 1000, 1)} s` : `${roundDecimal(ms / 60_000, 1)} min`;
}

export const formatExactTime = (us: number): string => `${us / 1000} ms`;

/** Rounds to a tenth, like the page's clock, unless the time would then look like 0 or one of `others`. */
export function formatRoundedTime(ms: number, unit: TimeUnit = 'ms', ...others: number[]): string {
  const round = (one: number): number => Math.round(one * 10) / 10;
  const isAmbiguous = [0, ...others].some((other) => other !== ms && round(other) === round(ms));
  return appendTimeUnit(isAmbiguous ? ms : round(ms), unit);
}

/** The page shows times to a tenth, but a shorter duration would look like 0. */
const roundLikeClock = (ms: number, unit: TimeUnit): number =>
  unit === 'ms' && ms >= 0.05 ? Math.round(Math.round(ms * 1000) / 100) / 10 : ms;

type Value = string | number;

const FORMATS: { readonly [name: string]: (value: Value, unit: TimeUnit, noun: string) => string } =
  {
    node: (ids, _, noun) => formatNode(String(ids), noun),
    /** At the start of a sentence. */
    Node: (ids, _, noun) => formatNode(String(ids), noun.charAt(0).toUpperCase() + noun.slice(1)),
    duration: (ms, unit) => formatDuration(roundLikeClock(Number(ms), unit), unit),
    /** Never in seconds: for the end of a range, and for a value that a form takes in milliseconds. */
    ms: appendTimeUnit,
  };

/** Returns undefined for a missing value or an unknown format, so that the placeholder stays visible. */
export function formatPlaceholder(
  value: Value | undefined,
  format: string,
  unit: TimeUnit,
  nodeWord: string = 'node',
): string | undefined {
  return value === undefined ? value : getOwnProperty(FORMATS, format)?.(value, unit, nodeWord);
}

/** Captures a placeholder's name and its format, if it has one. */
export const PLACEHOLDER = /\{\{\s*(\w+)(?:, (\w+))?\s*\}\}/g;

/** Fills in a template where i18next is not available. A placeholder without a value stays. */
export function fillTemplate(
  template: string,
  values: { readonly [name: string]: Value } = {},
  nodeWord?: string,
): string {
  return template.replaceAll(PLACEHOLDER, (all, name: string, format?: string) => {
    const value = values[name];
    return String(
      (format === undefined ? value : formatPlaceholder(value, format, 'ms', nodeWord)) ?? all,
    );
  });
}
