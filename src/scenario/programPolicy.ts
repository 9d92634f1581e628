/**
 * Decides whether the program in a scenario may run. Every loader goes through the host's policy, and the default policy
 * refuses, so opening a link, a file or a lesson never runs code by accident.
 */
import type { Algorithm } from '../engine/protocol';
import { formatProgramError } from '../lib/programs/programError';
import type { ProgramErrorDetails } from '../lib/programs/programError';
import type { ProgramOptions, Result, Scenario } from './types';

/** The `algorithm` of a scenario that has a `program`. */
export const PROGRAM_ALGORITHM_ID = 'custom';

/** Without a `language`, the source shows it. */
export type ProgramLoadOptions = ProgramOptions & { readonly language?: Scenario['language'] };

export const getProgramLoadOptions = ({
  language,
  programOptions,
}: Pick<Scenario, 'language' | 'programOptions'>): ProgramLoadOptions => ({
  ...programOptions,
  language,
});

/** A scenario names only Python, so that those of JavaScript programs stay as they were released. */
export const getLanguageKey = (language: Scenario['language']): Pick<Scenario, 'language'> =>
  language === 'python' ? { language } : {};

/** Returns `loadProgram(source, options)` or `refuseProgram(source)`. It may first wait for the user's consent. */
export type ProgramPolicy = (
  source: string,
  options?: ProgramLoadOptions,
) => Promise<Result<Algorithm>>;

/** Returns the source unexecuted, as the problem's `unapprovedProgram`. */
export function refuseProgram(source: string): Promise<Result<never>> {
  const problem = 'This scenario contains a program, which was not run.';
  const hint = 'If you trust its author, run it with the CLI: conclave run.';
  return Promise.resolve({
    ok: false,
    problems: [{ path: 'program', problem, hint, unapprovedProgram: source }],
  });
}

export function failWithProgramError(programError: ProgramErrorDetails): Result<never> {
  const problem = formatProgramError(programError);
  return {
    ok: false,
    problems: [{ path: 'program', problem, hint: programError.hint, programError }],
  };
}

let policy: ProgramPolicy = refuseProgram;

/** Sets the policy for this thread. */
export function setProgramPolicy(next: ProgramPolicy): void {
  policy = next;
}

export const applyProgramPolicy: ProgramPolicy = (source, options) => policy(source, options);
