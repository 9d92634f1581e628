/** The progress of a computation. `StepProgress` shows steps instead. */
import type { ReactNode } from 'react';
import { ProgressBar as AriaProgressBar } from 'react-aria-components';
import './progressBar.css';

interface ProgressBarProps {
  readonly label: string;
  /** From 0 to 1, or null while the amount of work is unknown. */
  readonly value: number | null;
}

export function ProgressBar({ label, value }: ProgressBarProps): ReactNode {
  return (
    <AriaProgressBar
      className="progress-bar"
      aria-label={label}
      value={value ?? 0}
      maxValue={1}
      isIndeterminate={value === null}
    >
      <span style={{ width: `${(value ?? 1) * 100}%` }} />
    </AriaProgressBar>
  );
}
