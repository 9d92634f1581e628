/**
 * The program name shown in help and messages. It differs between a source checkout and the
 * installed package.
 */

export const INSTALLED = 'conclave';

/** Starts the CLI in a source checkout. Fuzzing reports always use this prefix. */
const IN_PROJECT = 'npm run -s sim --';

/** `program` is the path of the script that Node.js was started with. */
export function calledAs(program: string = process.argv[1] ?? ''): string {
  return /(^|[\\/])conclave(\.mjs)?$/.test(program) ? INSTALLED : IN_PROJECT;
}

/** Rewrites a command line from a report to use the name that the CLI was started with. */
export function typedHere(command: string, program?: string): string {
  return command.replace(IN_PROJECT, calledAs(program));
}
