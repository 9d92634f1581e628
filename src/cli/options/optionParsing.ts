/** The parsed arguments of a subcommand, and validation of option values. */
import {
  parseTypedNumber,
  getAmbiguousNumberReadings,
} from '../../scenario/parsing/parseTypedNumber';
import { findClosestWord, matchIgnoringCase } from '../../scenario/validation/fuzzyMatch';
import { createUsageError } from '../exitCodesAndErrors';

export interface CliArgs {
  /** The positional arguments. */
  readonly given: readonly string[];
  /** Option values by long name, such as `first-seed`. */
  readonly options: { readonly [name: string]: string };
  readonly flags: ReadonlySet<string>;
}

/** Returns " Did you mean 'x'?", with its leading space, or an empty string if no name is close. */
export function formatDidYouMean(typed: string, known: readonly string[]): string {
  const closest = findClosestWord(typed, known);
  return closest === null ? '' : ` Did you mean '${closest}'?`;
}

/** Throws `CliError` unless the name is in a short list of valid ones, in any case. */
export function parseName<T extends string>(kind: string, typed: string, known: readonly T[]): T {
  const name = matchIgnoringCase(typed, known);
  if (name !== null) return name;
  throw createUsageError(
    `Unknown ${kind} '${typed}'.${formatDidYouMean(typed, known)} Choose from: ${known.join(', ')}.`,
  );
}

/** Accepts `1500` and `1,500`, and rejects ambiguous input such as `1,5`. */
function parseNumber(name: string, text: string): number {
  const [one, other] = getAmbiguousNumberReadings(text) ?? [];
  if (one === undefined) return parseTypedNumber(text) ?? NaN;
  throw createUsageError(`--${name} ${text} is ambiguous. Write either ${one} or ${other}.`);
}

/** Throws `CliError` unless the value is a number within the bounds. */
export function parseNumberOption(name: string, text: string, min: number, max: number): number {
  const value = parseNumber(name, text);
  if (value >= min && value <= max) return value;
  throw createUsageError(`--${name} must be a number from ${min} to ${max}, not '${text}'.`);
}

/** Throws `CliError` unless the value is an integer within the bounds. */
export function parseIntegerOption(name: string, text: string, min: number, max: number): number {
  const value = parseNumber(name, text);
  if (Number.isInteger(value) && value >= min && value <= max) return value;
  throw createUsageError(`--${name} must be an integer from ${min} to ${max}, not '${text}'.`);
}

/** Throws `CliError` unless the value is one of the choices. */
export function parseChoiceOption<T extends string>(
  name: string,
  text: string,
  choices: readonly T[],
): T {
  const found = choices.find((choice) => choice === text);
  if (found !== undefined) return found;
  const list = `${choices.slice(0, -1).join(', ')} or ${choices.at(-1)}`;
  throw createUsageError(
    `--${name} must be ${list}, not '${text}'.${formatDidYouMean(text, choices)}`,
  );
}
