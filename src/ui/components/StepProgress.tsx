/** One dash for each step, such as a lesson's scene or a test. It is decorative, so put the numbers in a text beside it. */
import type { ReactNode } from 'react';
import './stepProgress.css';

export type StepState = 'ahead' | 'current' | 'done' | 'passed' | 'failed';

/** Returns the states of `count` steps that are taken in order. */
export const listStepStates = (current: number, count: number): readonly StepState[] =>
  Array.from({ length: count }, (_, at) =>
    at < current ? 'done' : at === current ? 'current' : 'ahead',
  );

export function StepProgress({ steps }: { readonly steps: readonly StepState[] }): ReactNode {
  return (
    <div className="step-progress" aria-hidden>
      {steps.map((state, at) => (
        <span key={at} data-state={state} />
      ))}
    </div>
  );
}
