/**
 * Options that npm has taken for itself: `npm run sim run x.json --seed 3` lacks the `--` after which npm hands on what
 * it is given, and would make another run than was asked for. What npm took stands in the environment.
 */
import type { Command } from 'commander';

export type Environment = { readonly [name: string]: string | undefined };

/** Also a setting of npm's own, which may stand in its files; and the output is the same without it. */
const OF_NPM = 'jobs';

const taken = (env: Environment, option: string): string | undefined =>
  env[`npm_config_${option.replaceAll('-', '_')}`];

/** As it has to be typed in a shell. */
const typed = (word: string): string =>
  /^[\w./:=,@%+-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;

/**
 * The line that was meant, without what stands before the verb; null if npm took nothing. Some versions of npm take
 * the value of an option along, others leave it among the words.
 */
export function lineMeant(
  subcommand: Command,
  words: readonly string[],
  env: Environment,
): string | null {
  if (env['npm_lifecycle_event'] !== 'sim') return null;
  const lost = (takesValue: boolean): readonly (readonly [string, string])[] =>
    subcommand.options.flatMap((option) => {
      const name = option.name();
      const value = option.required === takesValue && taken(env, name);
      return value && name !== OF_NPM ? [[name, value] as const] : [];
    });
  const options = lost(true);
  const flags = lost(false);
  if (options.length + flags.length === 0) return null;
  // A word behind a flag may have been taken for its value.
  const all = [...flags.flatMap(([, value]) => (value === 'true' ? [] : [value])), ...words];
  const without = options.filter(([, value]) => value === 'true');
  const left = all.slice(
    Math.max(subcommand.registeredArguments.length, all.length - without.length),
  );
  const valueOf = (name: string, value: string): string => {
    if (value !== 'true') return typed(value);
    // Of several nobody knows any more which was whose.
    if (without.length === 1 && left[0] !== undefined) return typed(left[0]);
    const { flags: syntax = '' } = subcommand.options.find((one) => one.name() === name) ?? {};
    return syntax.replace(/.*<(.*)>/, '$1').toUpperCase();
  };
  return [
    subcommand.name(),
    ...all.slice(0, all.length - left.length).map(typed),
    ...options.map(([name, value]) => `--${name} ${valueOf(name, value)}`),
    ...flags.map(([name]) => `--${name}`),
  ].join(' ');
}
