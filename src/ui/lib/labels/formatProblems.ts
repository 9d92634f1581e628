/** Formats problems as sentences. */
import type { Problem } from '../../../scenario/types';

export const formatProblem = ({ path, problem, hint }: Problem): string =>
  `${path && `${path}: `}${problem} ${hint}`;

export const formatProblems = (problems: readonly Problem[] = []): string =>
  problems.map(formatProblem).join(' ');
