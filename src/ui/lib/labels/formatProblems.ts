/** Formats problems as sentences. */
import type { Problem, Result } from '../../../scenario/types';

export const formatProblem = ({ path, problem, hint }: Problem): string =>
  `${path && `${path}: `}${problem} ${hint}`;

export const formatProblems = (problems: readonly Problem[] = []): string =>
  problems.map(formatProblem).join(' ');

/** Returns the value, or throws an error with the first problems. */
export function requireValue<T>(result: Result<T>): T {
  if (result.ok) return result.value;
  throw new Error(formatProblems(result.problems.slice(0, 3)));
}
