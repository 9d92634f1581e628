/**
 * Detects options that npm consumed. Without `--`, as in `npm run sim run x.json --seed 3`, npm
 * keeps `--seed` for itself and the CLI would silently do a different run. npm leaves such options
 * in environment variables.
 */
import type { Command } from 'commander';

export type EnvironmentVariables = { readonly [name: string]: string | undefined };

/**
 * The `jobs` option is ignored here, because it is also an npm setting that may come from `.npmrc`.
 * It does not affect the CLI's output.
 */
const NPM_OWN_OPTION = 'jobs';

const getConsumedValue = (env: EnvironmentVariables, option: string): string | undefined =>
  env[`npm_config_${option.replaceAll('-', '_')}`];

const quoteForShell = (word: string): string =>
  /^[\w./:=,@%+-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;

/**
 * Reconstructs the command line that the user typed, or returns null if npm consumed no options.
 * Some npm versions also consume an option's value, and others leave the value among the arguments.
 */
export function reconstructCommandLine(
  subcommand: Command,
  words: readonly string[],
  env: EnvironmentVariables,
): string | null {
  if (env['npm_lifecycle_event'] !== 'sim') return null;
  const findConsumed = (takesValue: boolean): readonly (readonly [string, string])[] =>
    subcommand.options.flatMap((option) => {
      const name = option.name();
      const value = option.required === takesValue && getConsumedValue(env, name);
      return value && name !== NPM_OWN_OPTION ? [[name, value] as const] : [];
    });
  const options = findConsumed(true);
  const flags = findConsumed(false);
  if (options.length + flags.length === 0) return null;
  // npm may have taken the argument after a flag as the flag's value.
  const all = [...flags.flatMap(([, value]) => (value === 'true' ? [] : [value])), ...words];
  const missingValues = options.filter(([, value]) => value === 'true');
  const strayValues = all.slice(
    Math.max(subcommand.registeredArguments.length, all.length - missingValues.length),
  );
  const valueOf = (name: string, value: string): string => {
    if (value !== 'true') return quoteForShell(value);
    // Reattach a stray value only if exactly one option lost its value. With several, the pairing
    // would be ambiguous.
    if (missingValues.length === 1 && strayValues[0] !== undefined)
      return quoteForShell(strayValues[0]);
    const { flags: syntax = '' } = subcommand.options.find((one) => one.name() === name) ?? {};
    return syntax.replace(/.*<(.*)>/, '$1').toUpperCase();
  };
  return [
    subcommand.name(),
    ...all.slice(0, all.length - strayValues.length).map(quoteForShell),
    ...options.map(([name, value]) => `--${name} ${valueOf(name, value)}`),
    ...flags.map(([name]) => `--${name}`),
  ].join(' ');
}
