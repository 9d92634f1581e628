/** Lists validation problems, each with its hint. */
import type { ReactNode } from 'react';
import type { Problem } from '../../../scenario/types';

export function ProblemList({
  problems,
}: {
  readonly problems: readonly Omit<Problem, 'path'>[];
}): ReactNode {
  return problems.map(({ problem, hint }, at) => (
    <p key={at} className="note error-text strong writing__wrong" role="alert">
      {problem} {hint}
    </p>
  ));
}
