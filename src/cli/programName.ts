/**
 * The program name shown in help and messages. It differs between a source checkout and the
 * installed package.
 */

export const INSTALLED_PROGRAM_NAME = 'conclave';

/** The command that starts the CLI in a source checkout. Fuzzing reports always use this form. */
const NPM_SCRIPT_PREFIX = 'npm run -s sim --';

/**
 * Returns the command name to show in help and messages. `program` is the path of the script that
 * Node.js started.
 */
export function getProgramName(program: string = process.argv[1] ?? ''): string {
  return /(^|[\\/])conclave(\.mjs)?$/.test(program) ? INSTALLED_PROGRAM_NAME : NPM_SCRIPT_PREFIX;
}

/** Rewrites a command line from a report to use the name that the CLI was started with. */
export function replaceProgramName(command: string, program?: string): string {
  return command.replace(NPM_SCRIPT_PREFIX, getProgramName(program));
}
