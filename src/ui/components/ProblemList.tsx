/** Lists validation problems, each with its hint. */
import type { ReactNode } from 'react';

interface ProblemListProps {
  readonly problems: readonly { readonly problem: string; readonly hint: string }[];
}

export function ProblemList({ problems }: ProblemListProps): ReactNode {
  return problems.map(({ problem, hint }, at) => (
    <p key={at} className="error-text" role="alert">
      {problem} {hint}
    </p>
  ));
}
