/**
 * The exit codes of the CLI, and the errors that end a subcommand with a code and a message on
 * stderr.
 */
import { formatProgramError } from '../lib/programs/programError';
import type { ProgramErrorDetails } from '../lib/programs/programError';
import type { Problem } from '../scenario/types';
import { stripControlCharacters } from './output/terminalFormatting';

export const EXIT_CODES = {
  fine: 0,
  usage: 1,
  refused: 2,
  crash: 10,
  safety: 11,
  liveness: 12,
  nondeterminism: 13,
  weak: 14,
  budget: 15,
  program: 16,
  failedTest: 17,
} as const;

export type ExitCode = (typeof EXIT_CODES)[keyof typeof EXIT_CODES];

/** What `--help` lists. The type requires an entry for every code. */
export const EXIT_CODE_MEANINGS: Readonly<Record<ExitCode, string>> = {
  [EXIT_CODES.fine]: 'success',
  [EXIT_CODES.usage]: 'usage error',
  [EXIT_CODES.refused]: 'invalid scenario, lesson, link or other input',
  [EXIT_CODES.crash]: 'internal error',
  [EXIT_CODES.safety]: 'safety violation',
  [EXIT_CODES.liveness]: 'liveness violation',
  [EXIT_CODES.nondeterminism]: 'run is not reproducible',
  [EXIT_CODES.weak]: 'coverage gap or faulty lesson scene',
  [EXIT_CODES.budget]: 'run stopped at a resource limit, or program not graded',
  [EXIT_CODES.program]: 'error in a program',
  [EXIT_CODES.failedTest]: 'program failed a test',
};

/**
 * Ends a subcommand early with an exit code and a message. `runCommandLine` prints the message and
 * returns the code.
 */
export class CliError extends Error {
  constructor(
    readonly code: ExitCode,
    readonly lines: readonly string[],
  ) {
    super(lines.join('\n'));
  }
}

export function createUsageError(message: string): CliError {
  return new CliError(EXIT_CODES.usage, [message]);
}

/**
 * Formats a validation problem on one line: `commands[2].node: There is no node "n9". The nodes are
 * n1, n2 or n3.`
 */
export function formatValidationProblem({ path, problem, hint }: Problem): string {
  return `${path === '' ? '' : `${path}: `}${problem} ${hint}`;
}

/**
 * Creates the error for an input that fails validation. `action` completes the message "SOURCE
 * cannot be ...".
 */
export function createInvalidInputError(
  source: string,
  problems: readonly Problem[],
  action = 'opened',
): CliError {
  const count = problems.length === 1 ? '' : ` (${problems.length} problems)`;
  return new CliError(EXIT_CODES.refused, [
    `${source} cannot be ${action}${count}:`,
    ...problems.map((problem) => `  ${formatValidationProblem(problem)}`),
  ]);
}

/** Describes an error in a user's program, with its hint and the output of the event that failed. */
export function formatProgramErrorLines(details: ProgramErrorDetails): string[] {
  const { event, atMs, seed, hint, logs = [] } = details;
  const when = event === undefined ? '' : ` in event ${event + 1}, at ${atMs} ms`;
  const lines = [formatProgramError(details), hint, ...logs.map((line) => `log: ${line}`)];
  return [
    `Program error${when}${seed === undefined ? '' : `, with seed ${seed}`}:`,
    ...lines.map((line) => `  ${stripControlCharacters(line)}`),
  ];
}
